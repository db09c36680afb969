package io.tallystick.fx.history;

import io.tallystick.base.Checks;
import io.tallystick.client.RowResult;
import io.tallystick.fx.ledger.Accounts;
import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.ledger.EndNumber;
import io.tallystick.fx.ledger.TableVersions;
import io.tallystick.fx.ledger.TradeRows;
import io.tallystick.fx.trade.SharedValues;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeBook;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeReference;
import io.tallystick.fx.trade.TradeState;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.SnapshotFile;
import java.util.List;

/**
 * The desk's state, replayed from its transfers: its own as soon as they settle, other desks' on
 * {@link #catchUp}. It reads only the account {@code turn}, which records every trade, step and
 * table. Replaying a transfer twice has no effect. Not thread-safe.
 */
public final class History {
  private final Ledger ledger;
  private final SnapshotFile file;
  private final TradeBook book;
  private final Turns turns;
  private final PastDays past;
  private final SharedValues values = new SharedValues();
  private SharedTail tail = SharedTail.none();
  private LastRead readTo;
  private LastCopy lastCopy;
  private long taken;

  History(
      Ledger ledger,
      SnapshotFile file,
      TradeBook book,
      Turns turns,
      PastDays past,
      LastRead readTo,
      LastCopy lastCopy) {
    this.ledger = ledger;
    this.file = file;
    this.book = book;
    this.turns = turns;
    this.past = past;
    this.readTo = readTo;
    this.lastCopy = lastCopy;
  }

  /** A history of which nothing has been read. */
  static History begin(Ledger ledger, SnapshotFile file, TradeBook book, PastDays past) {
    return new History(ledger, file, book, new Turns(), past, LastRead.NOTHING, LastCopy.NONE);
  }

  /** Exchanges transfers with the other desks of this process from now on. */
  public void share(SharedTail shared) {
    tail = shared;
  }

  /** Reads the transfers since the last read. */
  public void catchUp() {
    readUntil(Long.MAX_VALUE);
  }

  private void readUntil(long toNs) {
    tail.following(readTo.timestampNs(), toNs).forEach(this::take);
    ledger.transfersOf(Accounts.TURN, readTo.timestampNs() + 1, toNs, this::take);
  }

  /**
   * Submits rows, waits for the results and applies the rows that this request created. Earlier
   * transfers of other desks are read first; nothing settles between the rows of one request.
   */
  public List<RowResult> submit(List<Posting> rows) {
    return tail.inTurn(() -> submitAndTake(rows));
  }

  private List<RowResult> submitAndTake(List<Posting> rows) {
    List<RowResult> results = ledger.submit(rows).join();
    Checks.equal(results.size(), rows.size(), "results of a body");
    boolean isFirst = true;
    for (int row = 0; row < rows.size(); row++) {
      RowResult result = results.get(row);
      if (result.isCreated()) {
        if (isFirst) {
          readUntil(result.timestampNs() - 1);
          isFirst = false;
        }
        Posting posting = rows.get(row);
        Settled created = Settled.of(posting, ledger.publicId(posting.id()), result.timestampNs());
        // As in a read from the ledger: an approver's evidence is not part of the history.
        if (Code.isOurs(created)) {
          take(created);
        }
      }
    }
    return results;
  }

  private void take(Settled settled) {
    take(HistoryRow.of(settled, values));
  }

  private void take(HistoryRow row) {
    Settled settled = row.transfer();
    switch (settled.code()) {
      case Code.REFERENCE -> book.amendments().add(TradeReference.read(settled.note()));
      case Code.REQUEST ->
          book.amendments()
              .count(TradeRows.trades(settled.note()), TradeRows.requestNumber(settled.note()));
      case Code.TRADE, Code.REPLACEMENT ->
          takeTrade(row.trade().orElseThrow(), settled.timestampNs());
      case Code.MATCH -> takeMatch(TradeRows.trades(settled.note()));
      case Code.END -> takeEnd(settled.note(), EndNumber.state(settled.data().data32()));
      case Code.TABLES -> turns.take(TableVersions.parse(settled.note()));
      case Code.DEFAULT_ORDER, Code.DEFAULT_RECORD -> turns.defaults().take(settled.note());
      case Code.TURN -> takeTurn(settled);
      default -> Checks.that(Code.isOurs(settled), "the ledger gives the desk's transfers");
    }
    tail.add(readTo.timestampNs(), row);
    readTo = new LastRead(settled.id(), settled.timestampNs());
    lastCopy = lastCopy.withOneMore();
    taken++;
  }

  private void takeTrade(Trade trade, long timestampNs) {
    book.add(trade);
    past.captured(trade.terms().valueDate(), timestampNs);
  }

  private void takeTurn(Settled turn) {
    int closed = turns.closed().size();
    turns.take(turn.data().data64(), turn.note());
    if (turns.closed().size() > closed) {
      past.forget(book, turns.closed(), turn.timestampNs());
    }
  }

  private void takeMatch(List<TradeId> trades) {
    // A single id belongs to a trade that ended without a match; its end follows.
    if (trades.size() == 2) {
      book.record(trades.get(0), trades.get(1));
    }
  }

  private void takeEnd(String note, TradeState end) {
    List<TradeId> trades = TradeRows.trades(note);
    if (trades.size() == 2) {
      book.end(trades.get(0), end, TradeRows.successors(note));
    } else {
      book.endAlone(trades.get(0), end, TradeRows.successors(note));
    }
  }

  /** The trades. */
  public TradeBook book() {
    return book;
  }

  /** Value dates whose trades are no longer in the book. */
  public PastDays past() {
    return past;
  }

  /** The desk's steps. */
  public Turns turns() {
    return turns;
  }

  /** Writes the present state, which the caller encodes, to the file. */
  boolean save(SnapshotFile.Content state) {
    return file.write(readTo.timestampNs(), state);
  }

  LastRead readTo() {
    return readTo;
  }

  /** Whether it has read at least as far as a copy. */
  boolean includes(SnapshotCopies.Copy copy) {
    return readTo.timestampNs() >= copy.sinceNs();
  }

  LastCopy lastCopy() {
    return lastCopy;
  }

  void copied(LastCopy copy) {
    lastCopy = copy;
  }

  /** Number of transfers applied by this instance. */
  public long taken() {
    return taken;
  }
}
