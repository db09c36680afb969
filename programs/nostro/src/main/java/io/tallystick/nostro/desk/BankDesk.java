package io.tallystick.nostro.desk;

import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.nostro.load.BankFolder;
import io.tallystick.nostro.money.AccountClaims;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.inbox.QuietFiles;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;

/**
 * A server's repeated work with settlement banks: loads received files, and collects debts. Only
 * debts are collected if the table {@code nostros} is empty.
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

  /** Time of the newest transfer in the last complete round. Without a later one nothing is due. */
  private OptionalLong checkedNs = OptionalLong.empty();

  private volatile int undecided;

  public interface Results extends BankFolder.Results {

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

  /** Runs one round. */
  public void run() throws IOException {
    BankTables tables = program.tables(ledger);
    if (tables.members().isEmpty()) {
      return;
    }
    MemberMoney money = program.money(ledger);
    if (!hasStarted) {
      start(money, tables);
    }
    new RefundedFiles(money, folder).setAside(tables);
    ForgottenPayOuts forgotten = updateForgottenPayOuts(money);
    if (!tables.nostros().isEmpty()) {
      loadFiles(tables);
      bookDueCredits(money, tables);
    }
    afterNewTransfers(forgotten);
  }

  private void start(MemberMoney money, BankTables tables) throws IOException {
    new ForgottenFiles(money, folder).setAside();
    hasStarted = true;
    // An earlier release may have loaded the tables.
    new AccountClaims(money).update(List.of(), tables.nostros());
  }

  private static ForgottenPayOuts updateForgottenPayOuts(MemberMoney money) {
    ForgottenPayOuts forgotten = OrderBook.of(money).forgotten().payOuts();
    forgotten.update();
    return forgotten;
  }

  private void loadFiles(BankTables tables) throws IOException {
    new BankFolder(folder, program.loading(ledger, tables, clock), quiet, results).run();
  }

  private void bookDueCredits(MemberMoney money, BankTables tables) {
    valueDates.bookDue(money, tables).forEach(results::available);
  }

  /** Debts and undecided pay-outs change only with a transfer. */
  private void afterNewTransfers(ForgottenPayOuts forgotten) {
    long newestNs = ledger.newestNs();
    if (!checkedNs.equals(OptionalLong.of(newestNs))) {
      program.collectDebts(ledger);
      checkedNs = OptionalLong.of(newestNs);
      undecided = forgotten.undecided().size();
    }
  }

  /** The number of pay-outs that wait for a person after a recovery. Callable from any thread. */
  public int undecidedPayOuts() {
    return undecided;
  }
}
