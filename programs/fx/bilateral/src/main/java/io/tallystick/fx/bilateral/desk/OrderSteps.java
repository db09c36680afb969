package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.book.Advice;
import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.OrderReference;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.bilateral.rules.SwiftReferences;
import io.tallystick.fx.bilateral.rules.TermsRules;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.event.PayOutBooked;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Books the orders of payables, and numbers their attempts. */
public final class OrderSteps {
  private static final Ids IDS = new Ids();

  private final BilateralDesk desk;

  /** A payable with its fixing. */
  public record Payable(Fixing fixing, Leg leg) {
    /** Its current order, which pays all that is open. */
    public PayOut payOut() {
      OrderReference reference = new OrderReference(fixing.name(), leg.orders().attempt());
      return new PayOut(
          fixing.name().counterparty(), leg.currency(), leg.open().size(), reference.toString());
    }
  }

  OrderSteps(BilateralDesk desk) {
    this.desk = desk;
  }

  /** The open payables, earliest value date first. */
  public List<Payable> open() {
    return desk.settlements()
        .fixings()
        .sorted(Comparator.comparing(Fixing::valueDate))
        .flatMap(fixing -> fixing.openPayables().map(leg -> new Payable(fixing, leg)))
        .toList();
  }

  /** The payable whose current attempt has a pay-out's reference, whatever its amount. */
  public Optional<Payable> find(PayOut payOut) {
    return OrderReference.parse(payOut.member(), payOut.reference())
        .flatMap(
            reference ->
                desk.settlements()
                    .find(reference.fixing())
                    .flatMap(
                        fixing ->
                            fixing
                                .leg(payOut.currency())
                                .filter(
                                    leg ->
                                        leg.isPayable()
                                            && leg.orders().attempt() == reference.attempt())
                                .map(leg -> new Payable(fixing, leg))));
  }

  /** Refuses a pay-out that is not exactly an open payable, or whose order may not be requested. */
  public Payable require(PayOut payOut) {
    Payable payable =
        find(payOut)
            .filter(one -> one.payOut().equals(payOut))
            .orElseThrow(
                () ->
                    DeskError.PAYABLE_CHANGED.error(
                        "no open payable has the reference and the amount of "
                            + payOut.key()
                            + ": see fx fixing list"));
    refuse(desk.paymentRules().beforeRequest(payable.fixing, payable.leg));
    return payable;
  }

  /**
   * The references by which the counterparty knows a payable, best first. They include those of
   * what it replaces, which an order may have quoted before a recovery.
   */
  public List<String> quotes(Payable payable) {
    Stream<String> all = payable.fixing.isNet() ? nettings(payable) : commonReferences(payable);
    return all.distinct().toList();
  }

  private Stream<String> nettings(Payable payable) {
    FixingName name = payable.fixing.name();
    String currency = payable.leg.currency();
    CounterpartyBook book = desk.settlements().of(name.counterparty());
    Stream<String> ours =
        IntStream.iterate(name.number(), number -> number > 0, number -> number - 1)
            .mapToObj(number -> new FixingName(name.counterparty(), name.series(), number))
            .map(SwiftReferences::of);
    Stream<String> advised =
        book.advices().stream()
            .filter(one -> one.valueDate().equals(payable.fixing.valueDate()))
            .filter(one -> one.amount().currency().equals(currency) && !one.netting().isEmpty())
            .map(Advice::netting);
    return Stream.of(book.theirNetting(payable.fixing, currency).stream(), ours, advised)
        .flatMap(some -> some);
  }

  private Stream<String> commonReferences(Payable payable) {
    TermsRules terms = desk.termsRules();
    return desk.lines(payable.fixing.name()).stream()
        .sorted(Comparator.comparingInt(line -> -line.sign()))
        .flatMap(line -> terms.lineage(line.trade().id()))
        .flatMap(version -> desk.commonReference(version.trade()).stream());
  }

  private static void refuse(Optional<Wait> wait) {
    if (wait.isPresent()) {
      throw wait.get().refusal();
    }
  }

  /**
   * Books an approved order, unless it is booked. The limit is checked within the step, so that
   * each order sees the exposure of all earlier ones.
   *
   * @param records the pay-out runner's rows for the order
   */
  public void book(PayOut payOut, String who, List<Posting> records) {
    desk.history().catchUp();
    desk.take(
        "payment order",
        key -> {
          boolean isBooked =
              find(payOut).filter(one -> one.leg.orders().isSpent()).isPresent()
                  && booking(payOut).isPresent();
          return isBooked ? List.of() : rows(payOut, who, records, key);
        });
  }

  private List<Posting> rows(PayOut payOut, String who, List<Posting> records, String key) {
    Payable payable = require(payOut);
    refuse(desk.paymentRules().atBooking(payable.fixing));
    refuse(desk.paymentRules().untilLeaving(payable.fixing, payOut.currency()));
    String currency = payOut.currency();
    Movement out =
        new Movement(
            BilateralAccounts.of(payOut.member(), currency),
            Accounts.bank(payOut.member(), currency),
            payOut.amount(),
            currency);
    List<Posting> rows = new ArrayList<>();
    rows.add(
        new PaymentEvent.Ordered(
                payable.fixing.name(), payable.leg.orders().attempt(), payable.leg.open())
            .posting(id(payOut)));
    rows.addAll(BilateralRows.claimFirst(payable.fixing));
    rows.add(BilateralRows.claim(payable.fixing, payable.leg));
    rows.add(
        new PayOutBooked(Code.PAY_OUT, payOut.reference(), who)
            .posting(IDS.of("bilateral/paid/" + key + '/' + payOut.key()), out));
    rows.addAll(records);
    return rows;
  }

  private static Id id(PayOut payOut) {
    return IDS.of("bilateral/order/" + payOut.key());
  }

  /** The record of a pay-out's order; empty until its money has moved. */
  public Optional<Settled> booking(PayOut payOut) {
    return desk.ledger().find(id(payOut));
  }

  /** Records that a pay-out will never be booked, unless it is. */
  public void stop(PayOut payOut) {
    desk.history().catchUp();
    desk.take(
        "end of an order",
        key ->
            find(payOut)
                .filter(one -> one.leg.isOpen() && !one.leg.orders().isSpent())
                .map(
                    one ->
                        change(
                            one,
                            new PaymentEvent.Stopped(
                                one.fixing.name(), one.leg.orders().attempt(), payOut.currency()),
                            key))
                .orElse(List.of()));
  }

  /** Gives an open payable a new reference, if its order has come back or was withdrawn. */
  public void renew(PayOut payOut) {
    desk.take(
        "new order",
        key ->
            find(payOut)
                .filter(one -> one.leg.isOpen() && one.leg.orders().isSpent())
                .map(
                    one ->
                        change(
                            one,
                            new PaymentEvent.Renewed(
                                one.fixing.name(),
                                one.leg.orders().attempt() + 1,
                                payOut.currency()),
                            key))
                .orElse(List.of()));
  }

  private static List<Posting> change(Payable payable, PaymentEvent event, String key) {
    return List.of(event.posting(key), BilateralRows.claim(payable.fixing, payable.leg));
  }
}
