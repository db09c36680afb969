package io.tallystick.fx.app.kind;

import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.desk.MemberPayment;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.cli.UndecidedView;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.queue.cli.QueueReconcileCommand;
import io.tallystick.queue.settle.QueueFunding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Connects the desk of the tables in force to its settlement banks. Its kind may change while a
 * server runs.
 */
public final class DeskBank implements BankProgram {
  private final Opening opening;
  private final BankBooks books = new BankBooks();

  /** Opens the desk on a ledger, by the tables in force. */
  public interface Opening {
    DeskRules rules(Ledger ledger) throws IOException;

    Desk desk(Ledger ledger) throws IOException;

    /** See {@link BankTables#clock}. */
    default InstantSource clock() {
      return BankTables.NO_CLOCK;
    }
  }

  public DeskBank(Opening opening) {
    this.opening = opening;
  }

  /** A process shares these among all its desks. */
  public BankBooks books() {
    return books;
  }

  @Override
  public BankTables tables(Ledger ledger) {
    return rules(ledger).banks().withClock(opening.clock());
  }

  @Override
  public List<UndecidedView.Line> undecidedInQueue(Ledger ledger) {
    return QueueReconcileCommand.lines(new QueueFunding(ledger));
  }

  @Override
  public MemberMoney money(Ledger ledger) {
    return current(ledger).money(ledger);
  }

  @Override
  public Calendars calendars(Ledger ledger, long bookedNs) {
    return current(ledger).calendars(ledger, bookedNs);
  }

  @Override
  public int scale(Ledger ledger, String currency) {
    return current(ledger).scale(ledger, currency);
  }

  @Override
  public void afterImport(Ledger ledger) {
    current(ledger).afterImport(ledger);
  }

  @Override
  public Map<String, List<OpenItem>> ownItems(Ledger ledger) {
    return current(ledger).ownItems(ledger);
  }

  @Override
  public void requirePayable(Ledger ledger, String member) {
    current(ledger).requirePayable(ledger, member);
  }

  @Override
  public void requireReturnable(Ledger ledger, Instruction payer) {
    current(ledger).requireReturnable(ledger, payer);
  }

  @Override
  public long recordedExcess(Ledger ledger, String currency) {
    return current(ledger).recordedExcess(ledger, currency);
  }

  @Override
  public void correctRecord(Ledger ledger, String currency, String who) {
    current(ledger).correctRecord(ledger, currency, who);
  }

  @Override
  public MemberPayment payment(Ledger ledger, PayOut payOut, Booker booker, String who) {
    return current(ledger).payment(ledger, payOut, booker, who);
  }

  @Override
  public Optional<Settled> booking(Ledger ledger, PayOut payOut) {
    return current(ledger).booking(ledger, payOut);
  }

  @Override
  public Pacs009.Order advice(Ledger ledger, PayOut payOut, Settled booking) {
    return current(ledger).advice(ledger, payOut, booking);
  }

  private BankProgram current(Ledger ledger) {
    DeskRules rules = rules(ledger);
    return DeskKind.of(rules).bank(rules, () -> desk(ledger), books);
  }

  private Desk desk(Ledger ledger) {
    try {
      return opening.desk(ledger);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private DeskRules rules(Ledger ledger) {
    try {
      return opening.rules(ledger);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
