package io.tallystick.fx.exchange;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.trades.Capture;
import io.tallystick.fx.exchange.CapturedFile.Counts;
import io.tallystick.fx.exchange.CapturedFile.Row;
import io.tallystick.fx.load.TradeFile;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeState;
import io.tallystick.fx.trade.TradeView;
import io.tallystick.program.cli.Failures;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Captures a file of trades in parts, so that other files get their turn in between. */
final class RunningCapture implements Closeable {
  /** Rows of a part: the most transfers of one request. */
  static final int ROWS_AT_ONCE = 8_190;

  /** Refusals shown to operators. The result has all of them. */
  static final int REFUSALS_SHOWN = 20;

  /**
   * Refusals of each code with a message; later ones have the code alone. Otherwise millions of
   * short rows would have a result of 45 times their size.
   */
  static final int EXPLAINED_MAX = 1_000;

  private final Desk desk;
  private final TradeFile trades;
  private final Optional<String> bank;
  private final RowSpool rows;
  private final List<Row> firstRefused = new ArrayList<>();

  /** Refused rows by code. */
  private final Map<String, Integer> refusals = new HashMap<>();

  private boolean isHandedOver;
  private long taken;
  private long refused;
  private long known;

  /** A trade with its row number. */
  private record Numbered(long number, Trade trade) {}

  /**
   * @param bank the only party allowed; empty for any
   */
  RunningCapture(Desk desk, TradeFile trades, Optional<String> bank) throws IOException {
    this.desk = desk;
    this.trades = trades;
    this.bank = bank;
    this.rows = new RowSpool(this::asItStands);
  }

  /** Captures the next part; returns whether more may follow. */
  boolean next() throws IOException {
    List<Numbered> part = new ArrayList<>();
    List<Row> outcomes = new ArrayList<>();
    boolean isAtEnd = false;
    for (int row = 0; row < ROWS_AT_ONCE && !isAtEnd; row++) {
      try {
        Trade trade = trades.next();
        isAtEnd = trade == null;
        if (!isAtEnd) {
          requireParty(trade);
          part.add(new Numbered(trades.number(), trade));
        }
      } catch (TallystickException refusal) {
        if (refusal.kind() != ErrorKind.INVALID && refusal.kind() != ErrorKind.UNPROCESSABLE) {
          throw refusal;
        }
        outcomes.add(refused(trades.number(), "", refusal));
      }
    }
    capture(part, outcomes);
    outcomes.sort(Comparator.comparingLong(Row::number));
    for (Row row : outcomes) {
      count(row);
      rows.add(row);
    }
    return !isAtEnd;
  }

  private void requireParty(Trade trade) {
    if (bank.isPresent() && !bank.get().equals(trade.party())) {
      throw TallystickException.field(
          ErrorKind.INVALID,
          FileCapture.PARTY_DIFFERS,
          "party",
          trade.party(),
          TallystickException.NO_ROW,
          "this folder takes trades of " + bank.get() + " only");
    }
  }

  private void capture(List<Numbered> part, List<Row> outcomes) {
    if (part.isEmpty()) {
      return;
    }
    List<Boolean> inBook = part.stream().map(one -> isKnown(one.trade())).toList();
    List<Capture> captures = desk.capture(part.stream().map(Numbered::trade).toList());
    for (int at = 0; at < captures.size(); at++) {
      Capture capture = captures.get(at);
      long number = part.get(at).number();
      // A new trade is open. One in a final state was captured before and may have left the book.
      known += capture.isTaken() && (inBook.get(at) || capture.view().state().isEnd()) ? 1 : 0;
      outcomes.add(
          capture.isTaken()
              ? row(number, capture.id(), capture.view())
              : refused(number, capture.id().toString(), capture.refusal()));
    }
  }

  private boolean isKnown(Trade trade) {
    try {
      return desk.book().isKnown(trade);
    } catch (TallystickException otherTerms) {
      return false;
    }
  }

  private void count(Row row) {
    taken += row.isTaken() ? 1 : 0;
    refused += row.isTaken() ? 0 : 1;
    if (!row.isTaken() && firstRefused.size() < REFUSALS_SHOWN) {
      firstRefused.add(row);
    }
  }

  private static Row row(long number, TradeId id, TradeView view) {
    String match = view.match().map(TradeId::toString).orElse("");
    return new Row(number, id.toString(), view.state(), match, "", "");
  }

  private Row refused(long number, String trade, TallystickException refusal) {
    boolean isExplained = refusals.merge(refusal.code(), 1, Integer::sum) <= EXPLAINED_MAX;
    String message = isExplained ? TerminalText.of(Failures.text(refusal)) : "";
    return new Row(number, trade, null, "", refusal.code(), message);
  }

  private Row asItStands(Row row) {
    if (!row.isTaken() || row.state().isEnd()) {
      return row;
    }
    TradeId id = TradeId.parse(row.trade());
    // Trades of a value date closed in the meantime may have left the book.
    return desk.book().state(id).isEmpty() ? row : row(row.number(), id, desk.book().get(id));
  }

  /** The result of the whole file, which the caller closes. */
  CapturedFile finish() throws IOException {
    long[] matched = new long[1];
    rows.read(row -> matched[0] += row.state() == TradeState.MATCHED ? 1 : 0);
    isHandedOver = true;
    return new CapturedFile(rows, new Counts(taken, matched[0], refused, known), firstRefused);
  }

  @Override
  public void close() throws IOException {
    try (trades) {
      if (!isHandedOver) {
        rows.close();
      }
    }
  }
}
