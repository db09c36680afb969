package io.tallystick.nostro.desk;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.OrderProgress;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.reconcile.NostroFunds;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.PaymentReport;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.Treasury;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Pays members by orders to the settlement bank: approval, then the money, then the file. */
public final class PayOuts {
  private static final int ATTEMPTS_MAX = 20;

  private final Ledger ledger;
  private final BankProgram program;
  private final BankTables tables;
  private final OrderFolder folder;
  private final MemberMoney money;
  private final OrderBook orders;
  private final OrderRequests requests;
  private final RecoveryGuard guard;

  /**
   * Result of a pay-out.
   *
   * @param file the order; empty while it waits, and once the bank is known to have it
   * @param progress of the order; empty while it waits, and if the money left without an order
   */
  public record Paid(
      PaymentOutcome outcome, Optional<Path> file, Optional<OrderProgress> progress) {
    private static Paid withoutOrder(PaymentOutcome outcome) {
      return new Paid(outcome, Optional.empty(), Optional.empty());
    }

    private static Paid of(PaymentOutcome outcome, Optional<Path> file, Placed order) {
      return new Paid(outcome, file, Optional.of(order.progress()));
    }

    public Optional<OrderState> state() {
      return progress.map(OrderProgress::state);
    }

    /**
     * The result as commands print it.
     *
     * @throws TallystickException {@code order_rejected}, {@code order_returned}
     */
    public PaymentReport report() {
      refuseFailed("To pay the member, use a new reference");
      return new PaymentReport(
          outcome, Optional.empty(), file, state().map(OrderState::text), remark());
    }

    /**
     * Refuses the repeat of an order that did not pay its payee, so that no script takes it for
     * paid.
     *
     * @param remedy how to pay after all
     */
    void refuseFailed(String remedy) {
      if (state().filter(OrderState::isMoneyBack).isEmpty()) {
        return;
      }
      OrderProgress failed = progress.orElseThrow();
      String state = failed.state().text();
      String next = "so nothing was paid. " + remedy;
      if (failed.isRefundInDoubt()) {
        next = "but the bank has debited it and may have paid. Ask the bank first. " + remedy;
      } else if (failed.refunded() == 0) {
        next = "and is not refunded yet: see bank item list. " + remedy;
      }
      throw TallystickException.of(
          ErrorKind.CONFLICT, "order_" + state, "this order was " + state + ", " + next);
    }

    /** Explains a repeat that wrote no file. */
    private Optional<String> remark() {
      return progress.filter(any -> file.isEmpty()).map(Paid::whyUnwritten);
    }

    private static String whyUnwritten(OrderProgress known) {
      return known.isInDoubt()
          ? "the bank sent a rejection, but may have paid: wait for the debit, or use bank order reject. Until then a new reference may pay twice"
          : "the order is %s, so no file was written; a new payment needs a new reference"
              .formatted(known.state().text());
    }
  }

  public PayOuts(Ledger ledger, BankProgram program, BankTables tables, OrderFolder folder) {
    this.ledger = ledger;
    this.program = program;
    this.tables = tables;
    this.folder = folder;
    this.money = program.money(ledger);
    this.orders = OrderBook.of(money);
    this.requests = new OrderRequests(money);
    this.guard = new RecoveryGuard(money, program, tables);
  }

  /**
   * Asked by a server before it makes a pay-out that the ledger has not booked, also while pay-outs
   * are held: what waits is then listed before the confirmation.
   *
   * @return whether the bank paid it before a recovery, so that nothing is left to do
   * @throws TallystickException {@code pay_out_undecided}, {@code order_withdrawn}
   */
  public boolean isPaidByBank(PayOut payOut, Nostro.Use use, Supplier<Due> due) {
    return guard.isPaid(payOut, use, due);
  }

  /**
   * Whether a server must not write the file of a booked pay-out without a nostro account, because
   * a recovery may have lost the record that it was written. Warns the operator if so.
   */
  public static boolean leavesFileToOperator(Ledger ledger, Settled booked, String reference) {
    boolean mayBeWritten =
        ledger.lastRestore().filter(restore -> restore.covers(booked.timestampNs())).isPresent();
    if (mayBeWritten) {
      ledger.warn(
          "the pay-out %s was booked before a recovery, so its file is not written again. If the bank lacks it, repeat it with pay-out"
              .formatted(reference));
    }
    return mayBeWritten;
  }

  /**
   * Pays a member by an order if the table {@code nostros} has the currency, or had it when the
   * pay-out was ordered.
   *
   * @return empty if the caller has to pay without an order; the member then owes nothing
   */
  public Optional<Paid> payByOrder(PayOut payOut, Nostro.Use use, String who) throws IOException {
    Optional<Nostro> nostro = tables.payingFrom(payOut.currency(), use);
    if (nostro.isPresent()) {
      return Optional.of(pay(payOut, nostro.get(), who));
    }
    Optional<Paid> repeated = repeat(payOut);
    if (repeated.isEmpty() && !program.payment(ledger, payOut, who).isDone()) {
      if (guard.isPaidElseFree(payOut, use, who)) {
        return Optional.of(Paid.withoutOrder(PaymentOutcome.DONE_BEFORE));
      }
      program.requirePayable(ledger, payOut.member());
    }
    return repeated;
  }

  /**
   * Pays a member from a nostro account. A repeat moves nothing, and writes the same order again
   * while the bank may lack it.
   *
   * @param who pays, for the note
   */
  public Paid pay(PayOut payOut, Nostro nostro, String who) throws IOException {
    Optional<Paid> repeated = repeat(payOut);
    if (repeated.isPresent()) {
      return repeated.get();
    }
    MemberPayment payment = program.payment(ledger, payOut, who);
    if (payment.isDone()) {
      // Another program may have placed the order just now.
      return repeat(payOut).orElse(Paid.withoutOrder(PaymentOutcome.DONE_BEFORE));
    }
    if (guard.isPaidElseFree(payOut, nostro.use(), who)) {
      return Paid.withoutOrder(PaymentOutcome.DONE_BEFORE);
    }
    Instruction payee = tables.instruction(payOut.member(), payOut.currency());
    return place(payOut.order(program.scale(ledger, payOut.currency()), payee, nostro), payment);
  }

  /** Places the return of a credit. */
  Paid placeReturn(PaymentOrder order, MemberPayment payment) throws IOException {
    return guard.isPaidElseFree(order)
        ? Paid.withoutOrder(PaymentOutcome.DONE_BEFORE)
        : place(order, payment);
  }

  private Paid place(PaymentOrder order, MemberPayment payment) throws IOException {
    PayOut payOut = PayOut.of(order);
    // Any value serves, as long as another program has another.
    long writer = new SecureRandom().nextLong() >>> 1;
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      ledger.requirePayOutsAllowed();
      // Taken before the checks, so that an order which is placed meanwhile fails this attempt.
      List<Posting> rows = requests.placing(order, writer);
      try {
        if (!order.isToPayer()) {
          program.requirePayable(ledger, payOut.member());
        }
        payment.refuseUnfunded();
        new NostroFunds(money).require(order, tables);
        if (!requests.isApproved(order, payment.evidence())) {
          return Paid.withoutOrder(PaymentOutcome.WAITING);
        }
      } catch (TallystickException e) {
        requireOvertaken(order, rows, e);
        Optional<Paid> repeated = repeat(payOut);
        if (repeated.isPresent()) {
          return repeated.get();
        }
        continue;
      }
      Optional<Paid> paid = book(order, payment, rows, writer);
      if (paid.isPresent()) {
        return paid.get();
      }
    }
    throw TallystickException.of(
        ErrorKind.UNAVAILABLE,
        "order_changing",
        "other orders from " + order.nostro().name() + " were first: run the command again");
  }

  /** Moves the money and writes the order. Empty if another pay-out took its turn. */
  private Optional<Paid> book(
      PaymentOrder order, MemberPayment payment, List<Posting> rows, long writer)
      throws IOException {
    Closeable announced = folder.announcements().announce(order.payOut(), writer);
    try (announced) {
      try {
        payment.move(rows);
      } catch (TallystickException e) {
        requireOvertaken(order, rows, e);
      }
      Optional<Settled> turn = ledger.find(rows.get(0).id());
      if (turn.isPresent() && turn.get().data().equals(rows.get(0).data())) {
        Placed placed = orders.find(order.payOut()).orElseThrow();
        Path file = folder.write(placed, /* isRepeated= */ false);
        return Optional.of(Paid.of(PaymentOutcome.DONE, Optional.of(file), placed));
      }
      folder.announcements().retract(order.payOut(), writer);
    }
    return repeat(PayOut.of(order));
  }

  /** Throws the failure unless the turn was taken or the pay-out withdrawn meanwhile. */
  private void requireOvertaken(
      PaymentOrder order, List<Posting> rows, TallystickException failure) {
    if (ledger.find(rows.get(0).id()).isEmpty() && !requests.isWithdrawn(order.payOut())) {
      throw failure;
    }
  }

  /** The bank may lack the first file, so a copy could pay a member that has defaulted since. */
  private void requireStillPayable(String member) {
    try {
      program.requirePayable(ledger, member);
    } catch (TallystickException e) {
      throw e.withMessage(
          "this pay-out is booked, but its order is not written again, because " + e.getMessage());
    }
  }

  /** The result of a pay-out that was ordered before; empty if it was not. */
  Optional<Paid> repeat(PayOut payOut) throws IOException {
    ledger.requirePayOutsAllowed();

    Optional<Placed> placed = orders.find(payOut.key());
    if (placed.isEmpty()) {
      if (requests.isWithdrawn(payOut.key())) {
        throw TallystickException.of(
            ErrorKind.CONFLICT,
            "order_withdrawn",
            "the pay-out with this reference was withdrawn, so nothing was paid: use a new reference");
      }
      return Optional.empty();
    }
    if (placed.get().order().amount() != payOut.amount()) {
      throw TallystickException.of(
          ErrorKind.CONFLICT,
          Treasury.REFERENCE_USED,
          "another amount was paid out under this reference: use a new one");
    }
    Optional<Path> file = Optional.empty();
    if (folder.writesRepeats() && placed.get().progress().mayBeUnsent()) {
      if (!placed.get().order().isToPayer()) {
        requireStillPayable(payOut.member());
      }
      file = Optional.of(folder.write(placed.get(), /* isRepeated= */ true));
    }
    return Optional.of(Paid.of(PaymentOutcome.DONE_BEFORE, file, placed.get()));
  }
}
