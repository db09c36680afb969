package io.tallystick.queue.settle;

import io.tallystick.base.TallystickException;
import io.tallystick.client.Attempts;
import io.tallystick.client.ChainResult;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.PayInEntered;
import io.tallystick.program.event.PayOutBooked;
import io.tallystick.program.event.PayOutTerms;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.forgotten.OperatorDecisions.Ending;
import io.tallystick.program.forgotten.Undecided;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.treasury.EqualPayIns;
import io.tallystick.program.treasury.Treasury;
import io.tallystick.program.treasury.Treasury.Booking;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.queue.settle.chain.QueueAccounts;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.chain.QueueIds;
import io.tallystick.queue.settle.payment.PaymentName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Payments between banks' balances in the queue and their external accounts. */
public final class QueueFunding {
  private final Ledger ledger;
  private final Treasury treasury;
  private final ForgottenPayOuts forgotten;
  private final QueueIds ids = new QueueIds();

  /**
   * A payment into or out of the queue.
   *
   * @param name the bank and a reference, which makes a repeated payment harmless
   * @param amount minor units, above 0
   */
  public record Money(PaymentName name, String currency, long amount) {
    String bank() {
      return name.payer();
    }
  }

  public QueueFunding(Ledger ledger) {
    this.ledger = ledger;
    this.treasury = new Treasury(ledger);
    this.forgotten =
        new ForgottenPayOuts(
            ledger,
            new ForgottenPayOuts.Program(
                "lsm", QueueAccounts.none(), "queue reconcile", this::among));
  }

  /** Records a funding payment, subject to approval. */
  public PaymentOutcome payIn(Money money, String who) {
    ledger.open(QueueAccounts.of(List.of(money.bank()), money.currency()));
    Posting posting =
        new PayInEntered(QueueCode.PAY_IN, money.name().toString(), who)
            .posting(ids.money("in", money.name(), money.currency(), 0), movement(money).back());
    List<Posting> repayment = debt(money) > 0 ? List.of(repayment(money)) : List.of();
    return treasury.manualPayIn(booking(money, attempt -> posting), repayment, this::approved);
  }

  private List<Posting> approved(Posting payIn, List<Posting> repayment) {
    Posting approval =
        Posting.of(ids.control(payIn.id()), QueueCode.CONTROL, QueueAccounts.approval());
    List<Posting> rows = new ArrayList<>(List.of(payIn, approval));
    rows.addAll(repayment);
    return Ops.chain(rows);
  }

  private long debt(Money money) {
    return -ledger.balance(QueueAccounts.debt(money.bank(), money.currency())).net();
  }

  /** The ledger moves at most the debt. */
  private Posting repayment(Money money) {
    String currency = money.currency();
    String debt = QueueAccounts.debt(money.bank(), currency);
    Movement back =
        new Movement(QueueAccounts.paying(money.bank(), currency), debt, money.amount(), currency);
    return Posting.of(ids.money("repaid", money.name(), currency, 0), Codes.QUARANTINE_DEBT, back)
        .asProbe();
  }

  /** Pays out an available balance to the bank's external account. */
  public PaymentOutcome payOut(Money money, String who) {
    ledger.open(QueueAccounts.of(List.of(money.bank()), money.currency()));
    Booking booking = payOutBooking(money, who);
    ledger.requirePayOutsAllowed();
    if (forgotten.update().isPresent() && !treasury.isBooked(booking)) {
      PayOutTerms terms = terms(money);
      if (forgotten.isPaid(() -> terms, () -> Due.NOW)) {
        return PaymentOutcome.DONE_BEFORE;
      }
      forgotten.requireUnreserved(
          terms, amount -> requireFunds(new Money(money.name(), money.currency(), amount)));
    }
    return treasury.payOut(booking, List.of(), () -> requirePayable(money));
  }

  /** Refuses a pay-out to a bank that is paid nothing, or that lacks the funds. */
  public void requirePayable(Money money) {
    new QueueGate(ledger).requirePayable(money.bank());
    requireFunds(money);
  }

  /** Throws {@code reference_used} if a different pay-out has its reference. */
  public boolean isPaidOut(Money money) {
    return treasury.isBooked(payOutBooking(money, ""));
  }

  /** The id under which a pay-out is booked, or would be. */
  public Id payOutId(Money money) {
    Booking booking = payOutBooking(money, "");
    return Attempts.first(
        attempt ->
            Optional.of(booking.row().apply(attempt).id()).filter(id -> !ledger.isRefused(id)));
  }

  /** The recent pay-outs with the same bank, currency and amount, oldest first. */
  public List<PaymentName> recentlyPaidOut(Money money) {
    long fromNs = Math.max(0, ledger.newestNs() - EqualPayIns.RECENT.toNanos());
    return ledger.find(Query.of(QueueCode.PAY_OUT).between(fromNs, Long.MAX_VALUE)).stream()
        .filter(row -> row.movement().equals(movement(money)))
        .flatMap(row -> PayOutBooked.read(row).stream())
        .map(booked -> PaymentName.parse(booked.reference()))
        .toList();
  }

  private Booking payOutBooking(Money money, String who) {
    PayOutBooked payOut = new PayOutBooked(QueueCode.PAY_OUT, money.name().toString(), who);
    return booking(
        money,
        attempt ->
            payOut.posting(
                ids.money("out", money.name(), money.currency(), attempt), movement(money)));
  }

  private static PayOutTerms terms(Money money) {
    PaymentName name = money.name();
    return new PayOutTerms(
        name.payer(), money.currency(), name.reference(), money.amount(), List.of());
  }

  /** The queue's pay-outs among discarded transfers. The recovery may have lost their accounts. */
  private List<PayOutTerms> among(List<Settled> discarded) {
    List<PayOutTerms> payOuts = new ArrayList<>();
    for (Settled row : discarded) {
      Optional<PayOutBooked> booked = PayOutBooked.read(row);
      if (row.code() == QueueCode.PAY_OUT && booked.isPresent()) {
        PaymentName name = PaymentName.parse(booked.get().reference());
        payOuts.add(terms(new Money(name, row.movement().ledger(), row.movement().amount())));
      }
    }
    payOuts.stream()
        .collect(
            Collectors.groupingBy(
                PayOutTerms::currency, Collectors.mapping(PayOutTerms::member, Collectors.toSet())))
        .forEach((currency, banks) -> ledger.open(QueueAccounts.of(banks, currency)));
    return payOuts;
  }

  /** The pay-outs that a recovery has discarded, and that wait for a person. */
  public List<Undecided> undecided() {
    forgotten.update();
    return forgotten.undecided();
  }

  /** Books an undecided pay-out that the bank has made, subject to approval. */
  public PaymentOutcome confirm(String payOut, String who) {
    Optional<Undecided> found = called(payOut, Ending.PAID);
    if (found.isEmpty()) {
      return PaymentOutcome.DONE_BEFORE;
    }
    PayOutTerms terms = found.get().terms();
    Money money =
        new Money(
            new PaymentName(terms.member(), terms.reference()), terms.currency(), terms.amount());
    requireFunds(money);
    return treasury.payIn(
        payOutBooking(money, who),
        List.of(forgotten.decisions().confirmation(found.get())),
        this::approved);
  }

  /** States that the bank has not made an undecided pay-out, subject to approval. */
  public PaymentOutcome release(String payOut) {
    return called(payOut, Ending.RELEASED)
        .map(
            found -> {
              Posting row = forgotten.decisions().release(found);
              PaymentName name = new PaymentName(found.terms().member(), found.terms().reference());
              Booking booking =
                  new Booking(
                      attempt -> row,
                      () -> Refusals.referenceUsed(name),
                      chain -> Refusals.of(ChainResult.of(chain).result()));
              return treasury.payIn(booking, List.of(), this::approved);
            })
        .orElse(PaymentOutcome.DONE_BEFORE);
  }

  /** Empty if it has had this ending before. */
  private Optional<Undecided> called(String payOut, Ending ending) {
    forgotten.update();
    Optional<Undecided> found = forgotten.decisions().called(payOut);
    if (found.isEmpty() && forgotten.decisions().ended(payOut, ending).isEmpty()) {
      throw ProgramError.ORDER_NOT_FOUND.error(
          "no undecided pay-out is named " + payOut + ": queue reconcile lists them");
    }
    return found;
  }

  /** The ledger's own limit would count foreign money, and ignore a debt. */
  private void requireFunds(Money money) {
    String bank = money.bank();
    if (new QueueReads(ledger).balances(Set.of(bank), money.currency()).get(bank)
        < money.amount()) {
      throw fundsMissing(money);
    }
  }

  private static Movement movement(Money money) {
    return new Movement(
        QueueAccounts.paying(money.bank(), money.currency()),
        QueueAccounts.outside(money.bank(), money.currency()),
        money.amount(),
        money.currency());
  }

  private TallystickException fundsMissing(Money money) {
    String account = QueueAccounts.paying(money.bank(), money.currency());
    boolean isOnHold = ledger.balance(account).debitsPending() > 0;
    return ProgramError.FUNDS_MISSING.error(
        money.bank()
            + " has insufficient funds"
            + (isOnHold ? ": part of its balance is on hold" : "")
            + (debt(money) > 0 ? "; it has spent unauthorised credits, which it still owes" : ""));
  }

  private Booking booking(Money money, IntFunction<Posting> row) {
    return new Booking(
        row,
        () -> Refusals.referenceUsed(money.name()),
        chain ->
            chain.get(0).is(TransferResult.EXCEEDS_CREDITS)
                ? fundsMissing(money)
                : Refusals.of(ChainResult.of(chain).result()));
  }
}
