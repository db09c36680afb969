package io.tallystick.nostro.desk;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.nostro.load.BankFolder;
import io.tallystick.nostro.money.AccountClaims;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.orderbook.OrderRequests.Unpaid;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.inbox.QuietFiles;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Restore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * A server's repeated work with settlement banks: loads received files, collects debts and makes
 * approved pay-outs. Only debts are collected if the table {@code nostros} is empty.
 */
public final class BankDesk {
  private final Ledger ledger;
  private final BankProgram program;
  private final Path folder;
  private final InstantSource clock;
  private final Results results;
  private final QuietFiles quiet;
  private final ForwardCredits valueDates;

  private boolean hasStarted;

  /** The code of each pay-out's last refusal, which is reported once. */
  private final Map<PayOut, String> refusals = new HashMap<>();

  /** Time of the newest transfer in the last complete round. Without a later one nothing is due. */
  private OptionalLong checkedNs = OptionalLong.empty();

  private volatile int undecided;

  public interface Results extends BankFolder.Results {
    void paid(PaymentOrder order, PayOuts.Paid paid);

    void notPaid(PaymentOrder order, TallystickException reason);

    /** A credit has reached its value date. */
    default void available(ForwardCredits.Credit credit) {}
  }

  /**
   * Creates the service of one program.
   *
   * @param folder holds {@code in} and {@code out}
   */
  public BankDesk(
      Ledger ledger, BankProgram program, Path folder, InstantSource clock, Results results) {
    this.ledger = ledger;
    this.program = program;
    this.folder = folder;
    this.clock = clock;
    this.results = results;

    this.quiet = new QuietFiles(clock);
    this.valueDates = new ForwardCredits(clock);
  }

  /** Runs one round. A refused pay-out is retried in later rounds. */
  public void run(String who) throws IOException {
    BankTables tables = program.tables(ledger);
    if (tables.members().isEmpty()) {
      return;
    }
    MemberMoney money = program.money(ledger);

    if (!hasStarted) {
      new ForgottenFiles(money, folder).setAside();
      hasStarted = true;
      // An earlier release may have loaded the tables.
      new AccountClaims(money).update(List.of(), tables.nostros());
    }
    OrderFolder out = OrderFolder.ofServer(BankFolder.orders(folder), program.calendars(ledger));
    ForgottenPayOuts forgotten = OrderBook.of(money).forgotten().payOuts();
    // Statements still load meanwhile: they show what the bank has paid.
    if (forgotten.update().filter(Restore::holdsPayOuts).isEmpty()) {
      out.finish(money);
    }
    if (!tables.nostros().isEmpty()) {

      new BankFolder(folder, program.loading(ledger, tables, clock), quiet, results).run();
      valueDates.bookDue(money, tables).forEach(results::available);
    }
    long newestNs = ledger.newestNs();
    if (!checkedNs.equals(OptionalLong.of(newestNs))) {
      program.collectDebts(ledger);
      checkedNs =
          payApproved(money, tables, out, who) ? OptionalLong.of(newestNs) : OptionalLong.empty();
      undecided = forgotten.undecided().size();
    }
  }

  /** The number of pay-outs that wait for a person after a recovery. Callable from any thread. */
  public int undecidedPayOuts() {
    return undecided;
  }

  /** Returns whether every refusal will last until the ledger changes. */
  private boolean payApproved(MemberMoney money, BankTables tables, OrderFolder out, String who)
      throws IOException {
    List<PaymentOrder> due =
        new OrderRequests(money)
            .unpaid().stream().filter(Unpaid::isDue).map(Unpaid::order).toList();
    refusals.keySet().retainAll(due.stream().map(PayOut::of).toList());
    boolean isLasting = true;
    for (PaymentOrder order : due) {
      PayOut payOut = PayOut.of(order);
      try {
        if (order.isToPayer()) {
          report(order, new Returns(ledger, program, tables, out).pay(order, who));
          continue;
        }
        // An order that was approved under other tables requests a new approval.
        Nostro nostro =
            tables
                .payingFrom(payOut.currency(), order.nostro().use())
                .orElseThrow(() -> nostroMissing(order));
        PayOuts payOuts = new PayOuts(ledger, program, tables, out);
        Supplier<Due> requested = () -> OrderBook.of(money).due(order.payOut());
        if (!payOuts.isPaidByBank(payOut, nostro.use(), requested)) {
          report(order, payOuts.pay(payOut, nostro, who));
        }
      } catch (TallystickException e) {
        isLasting &= e.kind() == ErrorKind.UNPROCESSABLE;
        if (!e.code().equals(refusals.put(payOut, e.code()))) {
          results.notPaid(order, e);
        }
      }
    }
    return isLasting;
  }

  /** An order without a file is another process's, which reports it. */
  private void report(PaymentOrder order, PayOuts.Paid paid) {
    if (paid.file().isPresent() || paid.state().isEmpty()) {
      results.paid(order, paid);
    }
  }

  private static TallystickException nostroMissing(PaymentOrder order) {
    return TallystickException.of(
        ErrorKind.UNPROCESSABLE,
        "nostro_unknown",
        "nostros no longer has an account in %s: load its row again, or withdraw the order"
            .formatted(order.payee().currency()));
  }
}
