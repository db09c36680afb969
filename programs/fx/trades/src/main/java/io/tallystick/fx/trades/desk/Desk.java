package io.tallystick.fx.trades.desk;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRoom;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Admission;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.booking.CapturePolicy;
import io.tallystick.fx.trades.booking.RefusedReports;
import io.tallystick.fx.trades.booking.SessionTasks;
import io.tallystick.fx.trades.booking.TradeDesk;
import io.tallystick.fx.trades.calendar.FormerDates;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.PastDays.Stretch;
import io.tallystick.fx.trades.history.PastTrades;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.fx.trades.tables.LimitResult;
import io.tallystick.fx.trades.tables.NewTables;
import io.tallystick.fx.trades.tables.SharedTables;
import io.tallystick.fx.trades.tables.TableLoading;
import io.tallystick.fx.trades.tables.TablePolicy;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.calendar.HolidayTable;
import io.tallystick.program.ledger.Ledger;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A currency desk captures and matches trades, and loads tables. A subclass settles them. Its only
 * state is on the ledger, so it is safe to kill and restart, and several desks may work on one
 * ledger. Not thread-safe.
 */
public abstract class Desk {
  private final Ledger ledger;

  private final DeskRules rules;
  private final InstantSource clock;

  private final History history;
  private final PastTrades past;
  private final TradeDesk trades;
  private final SharedTables shared;

  protected Desk(
      Ledger ledger,
      DeskRules rules,
      HistorySource source,
      InstantSource clock,
      CapturePolicy policy) {
    this.ledger = ledger;
    this.rules = rules;
    this.clock = clock;
    this.history = new History(ledger, source);
    this.past = new PastTrades(ledger, history);
    int placesMax = TradeRoom.placesMax(Runtime.getRuntime().maxMemory());
    this.trades =
        new TradeDesk(ledger, history, past, new Admission(rules, policy, history, placesMax));
    this.shared = new SharedTables(ledger);
  }

  public Ledger ledger() {
    return ledger;
  }

  public DeskRules rules() {
    return rules;
  }

  public InstantSource clock() {
    return clock;
  }

  public History history() {
    return history;
  }

  protected PastTrades past() {
    return past;
  }

  protected TradeDesk trades() {
    return trades;
  }

  protected abstract TablePolicy tablePolicy();

  /** Reads other desks' transfers, and copies the snapshot to the ledger if that is due. */
  public abstract void catchUp();

  /**
   * Reads other desks' transfers, and leaves expiry and snapshots to them. For a desk that must not
   * pause.
   */
  public void refresh() {
    trades.catchUp();
  }

  /** Writes the snapshot if the next command would otherwise read many transfers again. */
  public void saveForNextCommand() {
    history.saveIfDue();
  }

  /**
   * Writes the snapshot, which speeds up the next start.
   *
   * @return whether it was written; the desk also works without it
   */
  public boolean save() {
    return history.save();
  }

  /** Parses rows of trades. Trades captured before keep their original value dates. */
  public TradeRow tradeRow() {
    return new TradeRow(
        rules.scales(),
        new ValueDates(rules.calendars()),
        FormerDates.of(
            () -> shared.textsOf(TableFiles.HOLIDAYS).stream().map(HolidayTable::of).toList()),
        id -> book().find(id));
  }

  /** Captures and matches trades. Returns one result per trade, in the same order. */
  public List<Capture> capture(List<Trade> captured) {
    return apply(captured.stream().map(TradeMessage::of).toList());
  }

  /**
   * Applies banks' messages in order: new trades, amendments and cancellations. Returns one result
   * each.
   */
  public abstract List<Capture> apply(List<TradeMessage> messages);

  /** Matches two trades that references cannot distinguish from other candidates. */
  public TradeView match(TradeId ours, TradeId theirs) {
    catchUp();
    return trades.match(ours, theirs);
  }

  /**
   * Cancels a trade for an operator. A trade has one final state: a settled one is returned as
   * settled.
   */
  public abstract TradeView cancel(TradeId id);

  /** A trade by its id, also if it is no longer in memory. */
  public Optional<TradeView> find(TradeId id) {
    return book().state(id).isPresent() ? Optional.of(book().get(id)) : past.find(id);
  }

  /** All trades of a value date; those no longer in memory come from the ledger. Read-only. */
  public TradeBook bookOf(LocalDate valueDate) {
    return past.bookOf(valueDate);
  }

  /** Closed value dates whose trades have left {@link #book}, earliest first. */
  public Set<LocalDate> pastDays() {
    return history.past().all().keySet();
  }

  /** Number of trades ever captured, counting each side. */
  public long captured() {
    return book().size() + history.past().all().values().stream().mapToLong(Stretch::trades).sum();
  }

  /** Open trades and those of the latest closed value dates. Read-only. */
  public TradeBook book() {
    return history.book();
  }

  public RefusedReports refusedReports() {
    return new RefusedReports(history, rules);
  }

  public SessionTasks sessionTasks() {
    return new SessionTasks(history);
  }

  /** Puts this desk's tables and their limits in force, unless they have to wait for approval. */
  public LimitResult load(NewTables fresh) {
    return load(fresh, new ImportApprovals(ledger));
  }

  public LimitResult load(NewTables fresh, ImportApprovals approvals) {
    shared.keep(fresh.texts().values());
    catchUp();
    return new TableLoading(ledger, history, rules, tablePolicy()).load(fresh, approvals);
  }

  /** Whether the desk's tables are still in force. If not, open a new desk. */
  public boolean isUpToDate() {
    return history.turns().tables().equals(rules.versions());
  }

  protected Instant now() {
    return clock.instant();
  }
}
