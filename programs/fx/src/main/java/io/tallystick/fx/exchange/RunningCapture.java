package io.tallystick.fx.exchange;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.trades.Capture;
import io.tallystick.fx.exchange.CapturedFile.Counts;
import io.tallystick.fx.exchange.CapturedFile.Row;
import io.tallystick.fx.load.MessageFile;
import io.tallystick.fx.report.ChangeText;
import io.tallystick.fx.trade.Action;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeMessage;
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

  /** Amendments and cancellations of a part. Each may need requests of its own. */
  private static final int CHANGES_AT_ONCE = 100;

  /** Refusals shown to operators. The result has all of them. */
  static final int REFUSALS_SHOWN = 20;

  /**
   * Refusals of each code with a message; later ones have the code alone. Otherwise millions of
   * short rows would have a result of 45 times their size.
   */
  static final int EXPLAINED_MAX = 1_000;

  private final Desk desk;
  private final MessageFile trades;
  private final Optional<String> bank;
  private final RowSpool rows;
  private final List<Row> firstRefused = new ArrayList<>();

  /** Refused rows by code. */
  private final Map<String, Integer> refusals = new HashMap<>();

  private boolean isHandedOver;
  private long taken;
  private long refused;
  private long known;

  private record Numbered(long number, TradeMessage message) {}

  /**
   * @param bank the only party allowed; empty for any
   */
  RunningCapture(Desk desk, MessageFile trades, Optional<String> bank) throws IOException {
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
    int changes = 0;
    for (int row = 0; row < ROWS_AT_ONCE && changes < CHANGES_AT_ONCE && !isAtEnd; row++) {
      try {
        TradeMessage message = trades.next();
        isAtEnd = message == null;
        if (!isAtEnd) {
          requireParty(message.bank());
          part.add(new Numbered(trades.number(), message));
          changes += message.action() == Action.NEW ? 0 : 1;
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

  private void requireParty(String party) {
    if (bank.isPresent() && !bank.get().equals(party)) {
      throw TallystickException.field(
          ErrorKind.INVALID,
          FileCapture.PARTY_DIFFERS,
          "party",
          party,
          TallystickException.NO_ROW,
          "this folder takes trades of " + bank.get() + " only");
    }
  }

  private void capture(List<Numbered> part, List<Row> outcomes) {
    if (part.isEmpty()) {
      return;
    }
    List<Capture> captures = desk.apply(part.stream().map(Numbered::message).toList());
    for (int at = 0; at < captures.size(); at++) {
      Capture capture = captures.get(at);
      Numbered one = part.get(at);
      known += capture.isRepeat() ? 1 : 0;
      outcomes.add(
          capture.isTaken()
              ? row(one.number(), capture.view())
              : refused(
                  one.number(),
                  one.message().bank() + '/' + one.message().reference(),
                  capture.refusal()));
    }
  }

  private void count(Row row) {
    taken += row.isTaken() ? 1 : 0;
    refused += row.isTaken() ? 0 : 1;
    if (!row.isTaken() && firstRefused.size() < REFUSALS_SHOWN) {
      firstRefused.add(row);
    }
  }

  private Row row(long number, TradeView view) {
    String match =
        view.match()
            .map(id -> desk.book().find(id).map(Trade::label).orElse(id.toString()))
            .orElse("");
    return new Row(number, view.trade().label(), view.state(), match, "", ChangeText.of(view));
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
    TradeId id = TradeId.ofLabel(row.trade());
    // Trades of a value date closed in the meantime may have left the book.
    return desk.book().state(id).isEmpty() ? row : row(row.number(), desk.book().get(id));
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
