package io.tallystick.nostro.payout;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.desk.MemberPayment;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.order.PayOutFileDue;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.OrderProgress;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.reconcile.NostroFunds;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.PaymentReport;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes one pay-out, for a command or a server: checks, approval, the money, then the file. */
public final class PayOuts {

  private static final int ATTEMPTS_MAX = 20;

  private final Ledger ledger;
  private final BankProgram program;
  private final BankTables tables;
  private final Booker booker;
  private final PayOutFiles files;
  private final MemberMoney money;
  private final OrderBook orders;
  private final OrderRequests requests;
  private final RecoveryGuard guard;

  /**
   * Result of a pay-out.
   *
   * @param file the order or advice; empty while it waits, and once the bank is known to have it
   * @param progress of the order; empty while it waits, and if the money left without an order
   * @param isElsewhere whether no file was written because this is not the program's folder
   */
  public record Paid(
      PaymentOutcome outcome,
      Optional<Path> file,
      Optional<OrderProgress> progress,
      boolean isElsewhere) {
    public Paid(PaymentOutcome outcome, Optional<Path> file, Optional<OrderProgress> progress) {
      this(outcome, file, progress, /* isElsewhere= */ false);
    }

    private static Paid elsewhere(PaymentOutcome outcome, Optional<Placed> order) {
      return new Paid(
          outcome, Optional.empty(), order.map(Placed::progress), /* isElsewhere= */ true);
    }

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
      if (progress.isEmpty() && file.isPresent()) {
        return PaymentReport.of(outcome).withFile(file.get());
      }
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
      ErrorCode code =
          failed.state() == OrderState.REJECTED
              ? BankError.ORDER_REJECTED
              : ProgramError.ORDER_RETURNED;
      throw code.error("this order was " + state + ", " + next);
    }

    /** Explains why no file was written. */
    public Optional<String> remark() {
      if (isElsewhere) {
        return Optional.of(
            outcome == PaymentOutcome.DONE
                ? "this is not the program's folder, so the server writes the file in its own"
                : "this is not the program's folder, so no file was written. For a copy, repeat the command there");
      }
      return file.isEmpty() ? progress.map(Paid::whyUnwritten) : Optional.empty();
    }

    private static String whyUnwritten(OrderProgress known) {
      return known.isInDoubt()
          ? "the bank sent a rejection, but may have paid: wait for the debit, or use bank order reject. Until then a new reference may pay twice"
          : "the order is %s, so no file was written; a new payment needs a new reference"
              .formatted(known.state().text());
    }
  }

  public PayOuts(
      Ledger ledger, BankProgram program, BankTables tables, PayOutFolders folders, Booker booker) {
    this.ledger = ledger;
    this.program = program;
    this.tables = tables;
    this.booker = booker;
    this.money = program.money(ledger);
    this.files = new PayOutFiles(money, program, folders);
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
  public boolean isPaidByBank(PayOut payOut, Supplier<Due> due) {
    return guard.isPaid(payOut, money.use(payOut), due);
  }

  /**
   * Pays a member: by an order if the table {@code nostros} has the currency, and otherwise with an
   * advice.
   *
   * @param who pays, for the note
   */
  public Paid pay(PayOut payOut, String who) throws IOException {
    Nostro.Use use = money.use(payOut);
    Optional<Nostro> nostro = tables.payingFrom(payOut.currency(), use);
    if (nostro.isPresent()) {
      return pay(payOut, nostro.get(), who);
    }
    Optional<Paid> repeated = repeat(payOut);
    if (repeated.isPresent()) {
      return repeated.get();
    }
    if (guard.isPaidElseFree(payOut, use, who)) {
      return Paid.withoutOrder(PaymentOutcome.DONE_BEFORE);
    }
    boolean isLeft = files.prepare(booker, /* isAdvice= */ true);
    Posting entry = fileDue(payOut, /* isAdvice= */ true, newWriter(), isLeft);
    try {
      program.requirePayable(ledger, payOut.member());
      MemberPayment payment = program.payment(ledger, payOut, booker, who);
      if (ledger.guardsImports() && !isAdviceApproved(payOut, use, payment)) {
        return Paid.withoutOrder(PaymentOutcome.WAITING);
      }
      payment.move(List.of(entry));
    } catch (TallystickException e) {
      requireOvertaken(payOut, entry, e);
    }
    if (!isOwn(entry)) {
      return repeat(payOut).orElseThrow();
    }
    if (isLeft) {
      return Paid.elsewhere(PaymentOutcome.DONE, Optional.empty());
    }
    // If this process has stalled, a server has written the advice in its place.
    return new UnwrittenFiles(money).contains(payOut)
        ? advise(payOut, PaymentOutcome.DONE)
        : Paid.withoutOrder(PaymentOutcome.DONE);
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

    if (guard.isPaidElseFree(payOut, nostro.use(), who)) {
      return Paid.withoutOrder(PaymentOutcome.DONE_BEFORE);
    }
    MemberPayment payment = program.payment(ledger, payOut, booker, who);
    Instruction payee = tables.instruction(payOut.member(), payOut.currency());
    PaymentOrder order = payOut.order(program.scale(ledger, payOut.currency()), payee, nostro);
    return place(order.quoting(payment.quotes().stream().findFirst().orElse("")), payment);
  }

  private boolean isAdviceApproved(PayOut payOut, Nostro.Use use, MemberPayment payment) {
    payment.refuseUnfunded();
    return isApproved(payOut.advice(program.scale(ledger, payOut.currency()), use), payment);
  }

  /** Requests the approval unless it is given. */
  private boolean isApproved(PaymentOrder order, MemberPayment payment) {
    if (booker == Booker.SERVER) {
      requests.requireRoom(order);
    }
    return requests.isApproved(order, payment.evidence());
  }

  /** Places the return of a credit. */
  Paid placeReturn(PaymentOrder order, MemberPayment payment) throws IOException {
    files.requireBookings();
    return guard.isPaidElseFree(order)
        ? Paid.withoutOrder(PaymentOutcome.DONE_BEFORE)
        : place(order, payment);
  }

  private Paid place(PaymentOrder order, MemberPayment payment) throws IOException {
    PayOut payOut = PayOut.of(order);
    long writer = newWriter();
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      ledger.requirePayOutsAllowed();
      // Taken before the checks, so that an order which is placed meanwhile fails this attempt.
      List<Posting> rows =
          new ArrayList<>(requests.placing(order, writer, payment.settlementDate()));
      Posting turn = rows.get(0);
      boolean isLeft = false;
      try {
        if (order.isToPayer()) {
          program.requireReturnable(ledger, order.payee());
        } else {
          program.requirePayable(ledger, payOut.member());
        }
        payment.refuseUnfunded();
        new NostroFunds(money).require(order, tables, payment::freeCash);
        if (!isApproved(order, payment)) {
          return Paid.withoutOrder(PaymentOutcome.WAITING);
        }
        isLeft = files.prepare(booker, /* isAdvice= */ false);
        rows.add(fileDue(payOut, /* isAdvice= */ false, writer, isLeft));
        payment.move(rows);
      } catch (TallystickException e) {
        requireOvertaken(payOut, turn, e);
      }
      if (isOwn(turn)) {
        return send(orders.find(payOut.key()).orElseThrow(), isLeft);
      }
      Optional<Paid> repeated = repeat(payOut);
      if (repeated.isPresent()) {
        return repeated.get();
      }
    }
    throw BankError.ORDER_CHANGING.error(
        "other orders from " + order.nostro().name() + " were first: run the command again");
  }

  private Paid send(Placed placed, boolean isLeftToServer) throws IOException {
    if (isLeftToServer) {
      return Paid.elsewhere(PaymentOutcome.DONE, Optional.of(placed));
    }
    Path file = files.writeOrder(placed, /* isRepeated= */ false);
    return Paid.of(PaymentOutcome.DONE, Optional.of(file), placed);
  }

  /** Any value serves, as long as another process has another. */
  private static long newWriter() {
    return new SecureRandom().nextLong() >>> 1;
  }

  private Posting fileDue(PayOut payOut, boolean isAdvice, long writer, boolean isLeft) {
    return new PayOutFileDue(payOut, isAdvice, writer, isLeft).posting(money.ids(), money.none());
  }

  /** Whether this process has booked the row, and not another one under the same id. */
  private boolean isOwn(Posting row) {
    return ledger.find(row.id()).filter(booked -> booked.data().equals(row.data())).isPresent();
  }

  /** Throws the failure unless the row's id was taken or the pay-out withdrawn meanwhile. */
  private void requireOvertaken(PayOut payOut, Posting row, TallystickException failure) {
    if (ledger.find(row.id()).isEmpty() && !requests.isWithdrawn(payOut.key())) {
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

  /** The result of a pay-out that was booked before; empty if it was not. */
  Optional<Paid> repeat(PayOut payOut) throws IOException {
    ledger.requirePayOutsAllowed();
    files.requireBookings();
    // Read first, or an order that is booked in between would pass for an advice.
    boolean isBooked =
        !payOut.member().equals(PaymentOrder.PAYER) && program.booking(ledger, payOut).isPresent();
    Optional<Placed> placed = orders.find(payOut.key());
    if (placed.isEmpty()) {
      if (isBooked) {
        return Optional.of(repeatAdvice(payOut));
      }
      if (requests.isWithdrawn(payOut.key())) {
        throw ProgramError.ORDER_WITHDRAWN.error(
            "the pay-out with this reference was withdrawn, so nothing was paid: use a new reference");
      }
      return Optional.empty();
    }
    if (placed.get().order().amount() != payOut.amount()) {
      throw ProgramError.REFERENCE_USED.error(
          "another amount was paid out under this reference: use a new one");
    }
    Optional<Path> file = Optional.empty();
    if (booker == Booker.OPERATOR && placed.get().progress().mayBeUnsent()) {
      if (!placed.get().order().isToPayer()) {
        requireStillPayable(payOut.member());
      }
      if (files.isElsewhere()) {
        return Optional.of(repeatElsewhere(payOut, placed));
      }
      file = Optional.of(files.writeOrder(placed.get(), /* isRepeated= */ true));
    }
    return Optional.of(Paid.of(PaymentOutcome.DONE_BEFORE, file, placed.get()));
  }

  /** Once the currency has a nostro account, only an advice that is still missing is written. */
  private Paid repeatAdvice(PayOut payOut) throws IOException {
    boolean hasNostro = tables.payingFrom(payOut.currency(), money.use(payOut)).isPresent();
    if (booker == Booker.SERVER || (hasNostro && !new UnwrittenFiles(money).contains(payOut))) {
      return Paid.withoutOrder(PaymentOutcome.DONE_BEFORE);
    }
    return files.isElsewhere()
        ? repeatElsewhere(payOut, Optional.empty())
        : advise(payOut, PaymentOutcome.DONE_BEFORE);
  }

  /** Fails if the file is missing, and no server will write it. */
  private Paid repeatElsewhere(PayOut payOut, Optional<Placed> order) throws IOException {
    if (new UnwrittenFiles(money).contains(payOut)) {
      try {
        files.prepare(booker, order.isEmpty());
      } catch (TallystickException e) {
        throw e.withMessage("this pay-out is booked, but lacks its file: " + e.getMessage());
      }
    }
    return Paid.elsewhere(PaymentOutcome.DONE_BEFORE, order);
  }

  private Paid advise(PayOut payOut, PaymentOutcome outcome) throws IOException {
    return new Paid(outcome, Optional.of(files.writeAdvice(payOut)), Optional.empty());
  }
}
