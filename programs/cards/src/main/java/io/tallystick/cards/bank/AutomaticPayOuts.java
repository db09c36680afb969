package io.tallystick.cards.bank;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.mailbox.PaymentFile;
import io.tallystick.cards.payment.CardPayments;
import io.tallystick.cards.payment.CardPayments.Payment;
import io.tallystick.cards.payment.DuePayOuts;
import io.tallystick.cards.table.Catalogue;
import io.tallystick.cards.table.TableName;
import io.tallystick.nostro.desk.OrderFolder;
import io.tallystick.nostro.desk.PayOut;
import io.tallystick.nostro.desk.PayOuts;
import io.tallystick.nostro.desk.PayOuts.Paid;
import io.tallystick.nostro.load.BankFolder;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.forgotten.PayOutTerms;
import io.tallystick.program.inbox.Retries;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Pays creditors out after each settlement, where the table {@code funding} says so, and returns
 * collateral once that is approved. It runs apart from the settlements, and one member's failure
 * delays no other. Not thread-safe.
 */
public final class AutomaticPayOuts {
  /** Between checks of a pay-out that waits for approval. Another task pays it once approved. */
  private static final Duration BETWEEN_REQUESTS = Duration.ofHours(1);

  /** After this time without a file, the copy that booked a pay-out is taken to have ended. */
  private static final Duration TO_WRITE = Duration.ofMinutes(1);

  /** A pay-out that the gate refuses for so long is withheld again, well before it is given up. */
  private static final Duration AT_GATE_MAX = Duration.ofDays(4);

  private final Ledger ledger;
  private final CardBank bank;
  private final Path folder;
  private final InstantSource clock;
  private final Results results;
  private final Catalogue catalogue;
  private final DuePayOuts payOuts;
  private final PayOutPlan plan;
  private final CardPayments payments;
  private final Retries<Payment> retries;
  private final Map<Payment, Instant> requested = new HashMap<>();

  /** By member and currency, the withheld amount that was reported last. */
  private Map<List<String>, Long> reported = Map.of();

  /** By currency, since when it is paid out without a break, as of {@link #version}. */
  private Map<String, Long> sinceNs = Map.of();

  private int version;

  /**
   * Nets that are not paid out now.
   *
   * @param payment all that is withheld from a member in a currency
   * @param owes its minor units in closed windows of that currency
   */
  public record Withheld(Payment payment, long owes, String reason) {}

  /** Receives what happens to each pay-out. */
  public interface Results {
    void ordered(Payment payment, Path file);

    void waits(Payment payment);

    void withheld(Withheld part);

    void refused(Payment payment, TallystickException reason);
  }

  /**
   * @param folder contains {@code bank}, and {@code payments} for currencies without a nostro
   *     account
   */
  public AutomaticPayOuts(
      Ledger ledger, CardBank bank, Path folder, InstantSource clock, Results results) {
    this.ledger = ledger;
    this.bank = bank;
    this.folder = folder;
    this.clock = clock;
    this.results = results;
    this.catalogue = new Catalogue(ledger);
    this.payOuts = new DuePayOuts(ledger);
    this.plan = new PayOutPlan(ledger, bank, payOuts);
    this.payments = new CardPayments(ledger);
    this.retries = new Retries<>(clock);
  }

  /** Orders what is due. A pay-out that is refused is tried again in later rounds. */
  public void run(String who) throws IOException {
    catalogue.inForce(TableName.FUNDING, Long.MAX_VALUE).ifPresent(this::readSince);
    if (!sinceNs.isEmpty()) {
      if (payOuts.fix(sinceNs)) {
        // A net first repays its member's debt.
        bank.collectDebts(ledger);
      }
      release();
    }
    List<Payment> due = payOuts.due();
    requested.keySet().retainAll(new HashSet<>(due));
    List<Payment> now = due.stream().filter(this::isDue).toList();
    if (now.isEmpty()) {
      return;
    }

    OrderFolder out =
        OrderFolder.ofServer(BankFolder.orders(folder.resolve("bank")), bank.calendars(ledger));
    BankTables tables = bank.tables(ledger);
    PayOuts orders = new PayOuts(ledger, bank, tables, out);
    for (Payment payment : now) {
      try {
        pay(payment, tables, orders, who);
        retries.succeeded(payment);
      } catch (TallystickException e) {
        refused(payment, e, who);
      }
    }
  }

  private void release() {
    Map<List<String>, Long> rests = new HashMap<>();
    for (PayOutPlan.Plan currency : plan.read(sinceNs.keySet())) {
      for (PayOutPlan.Line line : currency.lines()) {
        if (line.spent() + line.share() > 0) {
          payOuts.release(line.account(), line.spent(), line.share()).forEach(this::setOff);
        }
        List<String> key = List.of(line.account().member(), currency.currency());
        rests.put(key, line.rest());
        if (line.rest() > reported.getOrDefault(key, 0L)) {
          results.withheld(
              new Withheld(payOuts.next(line.account(), line.rest()), line.owes(), line.reason()));
        }
      }
    }
    reported = rests;
  }

  /** A net that is never paid out counts against a pay-out that a recovery has forgotten. */
  private void setOff(Payment spent) {
    OrderBook.of(bank.money(ledger))
        .forgotten()
        .payOuts()
        .withheld(
            new PayOutTerms(
                spent.member(), spent.currency(), spent.reference(), spent.amount(), List.of()));
  }

  private void readSince(Settled latest) {
    if (latest.data().data32() == version) {
      return;
    }
    Map<String, Long> since = new HashMap<>();
    Set<String> unbroken = new HashSet<>(paidOut(latest));
    Optional<Settled> table = Optional.of(latest);
    while (table.isPresent() && !unbroken.isEmpty()) {
      long loadedNs = table.get().timestampNs();
      unbroken.retainAll(paidOut(table.get()));
      unbroken.forEach(currency -> since.put(currency, loadedNs));
      table = catalogue.inForce(TableName.FUNDING, loadedNs - 1);
    }
    sinceNs = since;
    version = latest.data().data32();
  }

  private Set<String> paidOut(Settled table) {
    return catalogue.asOf(Set.of(TableName.FUNDING), table.timestampNs()).paidOut();
  }

  private boolean isDue(Payment payment) {
    Instant last = requested.get(payment);
    return retries.isDue(payment)
        && (last == null || !clock.instant().isBefore(last.plus(BETWEEN_REQUESTS)))
        && (sinceNs.containsKey(payment.currency()) || payments.purpose(payment) == Use.COLLATERAL);
  }

  private void pay(Payment payment, BankTables tables, PayOuts orders, String who)
      throws IOException {
    Use use = payments.purpose(payment);
    boolean hasNostro = tables.payingFrom(payment.currency(), use).isPresent();
    if (hasNostro && payments.isPaidOut(payment)) {
      // Repeating it would send the order again, as a possible duplicate.
      payOuts.end(payment);
      return;
    }
    PayOut payOut =
        new PayOut(payment.member(), payment.currency(), payment.amount(), payment.reference());
    Supplier<Due> since =
        () -> use == Use.COLLATERAL ? Due.at(payOuts.fixedNs(payment)) : payOuts.since(payment);
    if (!payments.isPaidOut(payment) && orders.isPaidByBank(payOut, use, since)) {
      payOuts.end(payment);
      return;
    }
    Optional<Paid> paid = orders.payByOrder(payOut, use, who);
    if (paid.isEmpty()) {
      payAtOnce(payment, who);
    } else if (paid.get().outcome() != PaymentOutcome.WAITING) {
      paid.get().file().ifPresent(path -> results.ordered(payment, path));
      payOuts.end(payment);
    } else if (requested.put(payment, clock.instant()) == null) {
      results.waits(payment);
    }
  }

  private void payAtOnce(Payment payment, String who) throws IOException {
    boolean isOwn = payments.payOut(payment, who) == PaymentOutcome.DONE;
    Settled paid = payments.paidOut(payment);
    if (!isOwn && PayOuts.leavesFileToOperator(ledger, paid, payment.reference())) {
      payOuts.end(payment);
    } else if (isOwn || clock.instant().isAfter(paid.time().plus(TO_WRITE))) {
      PaymentFile file =
          new PaymentFile(folder.resolve("payments"), catalogue.latest(Set.of(TableName.MEMBERS)));
      results.ordered(payment, file.write(payment, paid));
      payOuts.end(payment);
    }
  }

  private void refused(Payment payment, TallystickException reason, String who) {
    if (Failures.isOutage(reason)) {
      throw reason;
    }
    PayOutRefusal refusal = PayOutRefusal.of(reason);
    if (refusal.mayFollowPayOut() && payments.isPaidOut(payment)) {
      return;
    }
    if (retries.failed(payment, reason.code())) {
      results.refused(payment, reason);
    }
    boolean isOld = ledger.newestNs() - payOuts.fixedNs(payment) > AT_GATE_MAX.toNanos();
    boolean isStuck =
        refusal == PayOutRefusal.LACKS_MONEY || (refusal == PayOutRefusal.AT_GATE && isOld);
    if (isStuck && payments.purpose(payment) == Use.SETTLEMENT) {
      withholdAgain(payment, who);
    }
    if (refusal == PayOutRefusal.ENDED) {
      payOuts.end(payment);
      retries.succeeded(payment);
    }
  }

  /** The withdrawal keeps an order that was approved meanwhile from paying the amount too. */
  private void withholdAgain(Payment payment, String who) {
    MemberMoney money = bank.money(ledger);
    String key = PaymentOrder.payOut(payment.member(), payment.currency(), payment.reference());
    try {
      new OrderRequests(money).withdraw(key, who, payOuts.withholding(payment));
      retries.succeeded(payment);
    } catch (TallystickException e) {
      // Otherwise another program has made or ended the pay-out, as the next round reads.
      if (Failures.isOutage(e)) {
        throw e;
      }
    }
  }
}
