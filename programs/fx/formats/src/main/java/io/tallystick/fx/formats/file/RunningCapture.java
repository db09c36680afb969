package io.tallystick.fx.formats.file;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.fx.formats.file.CapturedFile.Row;
import io.tallystick.fx.formats.file.WaitingChanges.Submitted;
import io.tallystick.fx.formats.source.MessageFile;
import io.tallystick.fx.formats.swift.Mt370File;
import io.tallystick.fx.formats.swift.NetAdvice;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.MessageHeading;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.report.ChangeText;
import io.tallystick.program.cli.Failures;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Captures a file of trades in parts, so that other files get their turn in between. */
final class RunningCapture implements Closeable {
  /** Rows of a part: the most transfers of one request. */
  static final int ROWS_AT_ONCE = 8_190;

  /** Amendments and cancellations of a part. Each may need requests of its own. */
  private static final int CHANGES_AT_ONCE = 100;

  /**
   * Refusals of each code with a message; later ones have the code alone. Otherwise millions of
   * short rows would have a result of 45 times their size.
   */
  static final int EXPLAINED_MAX = 1_000;

  private final Desk desk;
  private final MessageFile trades;
  private final AdviceRows advices;
  private final Optional<String> bank;
  private final RowSpool rows;
  private final WaitingChanges waiting;
  private final RefusalTasks tasks;

  /** Changes whose row was spooled while they waited, by number. */
  private final Map<Long, Submitted> late = new LinkedHashMap<>();

  /** The final rows of those changes. */
  private final Map<Long, Row> lateRows = new HashMap<>();

  /** Refused rows by code. */
  private final Map<String, Integer> refusals = new HashMap<>();

  private boolean isHandedOver;
  private long known;

  /**
   * @param bank the only party allowed; empty for any
   */
  RunningCapture(
      Desk desk,
      MessageFile trades,
      AdviceRows advices,
      Optional<String> bank,
      WaitingChanges waiting)
      throws IOException {
    this.desk = desk;
    this.trades = trades;
    this.advices = advices;
    this.bank = bank;
    this.waiting = waiting;
    this.tasks = new RefusalTasks(desk, bank);
    this.rows = new RowSpool(this::asItStands);
  }

  /** Captures the next part; returns whether more may follow. */
  boolean next() throws IOException {
    List<Submitted> part = new ArrayList<>();
    List<Row> outcomes = new ArrayList<>();
    boolean isAtEnd = false;
    int changes = 0;
    for (int row = 0; row < ROWS_AT_ONCE && changes < CHANGES_AT_ONCE && !isAtEnd; row++) {
      try {
        TradeMessage message = trades.next();
        isAtEnd = message == null;
        if (!isAtEnd) {
          requireParty(message.bank());
          part.add(submitted(message));
          changes += message.action() == Action.NEW ? 0 : 1;
        }
      } catch (TallystickException refusal) {
        if (refusal.kind() != ErrorKind.INVALID && refusal.kind() != ErrorKind.UNPROCESSABLE) {
          throw refusal;
        }
        outcomes.add(refused(trades.number(), "", refusal));
        tasks.refused(trades.number(), trades.heading(), refusal);
      }
    }
    capture(part, outcomes);
    recordAdvices(isAtEnd ? Long.MAX_VALUE : trades.number(), outcomes);
    tasks.write();
    outcomes.sort(Comparator.comparingLong(Row::number));
    for (Row row : outcomes) {
      rows.add(row);
    }
    if (isAtEnd) {
      rows.finish();
      trades.close();
    }
    return !isAtEnd;
  }

  private Submitted submitted(TradeMessage message) {
    if (!desk.rules().intake().recordsSettledElsewhere()
        && message.settlement().system().isElsewhere()) {
      throw TradeError.SETTLED_ELSEWHERE.error(
          "line "
              + trades.number()
              + ": the trade would settle twice: send a club only the trades that it is to settle");
    }
    return new Submitted(trades.number(), message, trades.heading());
  }

  /** Records the file's MT370 up to a line. */
  private void recordAdvices(long lastLine, List<Row> outcomes) {
    for (Mt370File.Read advice : advices.upTo(lastLine)) {
      try {
        AdviceReceiver.Accepted accepted = advices.accept(advice);
        requireParty(accepted.sender());
        known += accepted.record() ? 1 : 0;
        outcomes.add(accepted.row(advice.line()));
      } catch (TallystickException refusal) {
        if (refusal.kind() != ErrorKind.INVALID && refusal.kind() != ErrorKind.UNPROCESSABLE) {
          throw refusal;
        }
        outcomes.add(refused(advice.line(), "", refusal));
        tasks.refused(
            advice.line(),
            MessageHeading.unknown(
                advice.advice().map(NetAdvice::reference).orElse("") + refusal.getMessage()),
            refusal);
      }
    }
  }

  private void requireParty(String party) {
    if (bank.isPresent() && !bank.get().equals(party)) {
      throw TradeError.PARTY_DIFFERS.field(
          "party", party, "this folder takes trades of " + bank.get() + " only");
    }
  }

  private void capture(List<Submitted> part, List<Row> outcomes) {
    try {
      waiting.apply(part);
    } finally {
      // Also after an outage, so that closing this capture ends their wait.
      part.stream().filter(Submitted::isWaiting).forEach(one -> late.put(one.number(), one));
    }
    for (Submitted one : part) {
      outcomes.add(one.isWaiting() ? placeholder(one) : outcome(one));
    }
  }

  private static Row placeholder(Submitted one) {
    return new Row(one.number(), "", Optional.empty(), "", "", "");
  }

  private Row outcome(Submitted one) {
    Capture capture = one.result();
    tasks.applied(one);
    known += capture.isRepeat() ? 1 : 0;
    return capture instanceof Capture.Refused refused
        ? refused(
            one.number(), one.message().bank() + '/' + one.message().reference(), refused.reason())
        : row(one.number(), capture.view());
  }

  /** Changes of this file whose trade is still missing. */
  long waitingChanges() {
    return late.values().stream().filter(Submitted::isWaiting).count();
  }

  /** Makes the last attempt at some of the waiting changes. */
  void stopWaiting() {
    waiting.apply(
        late.values().stream().filter(Submitted::isWaiting).limit(CHANGES_AT_ONCE).toList());
  }

  private Row row(long number, TradeView view) {
    String match =
        view.match()
            .map(id -> desk.book().find(id).map(Trade::label).orElse(id.toString()))
            .orElse("");
    return new Row(
        number, view.trade().label(), Optional.of(view.state()), match, "", ChangeText.of(view));
  }

  private Row refused(long number, String trade, TallystickException refusal) {
    boolean isExplained = refusals.merge(refusal.code(), 1, Integer::sum) <= EXPLAINED_MAX;
    String message = isExplained ? TerminalText.of(Failures.text(refusal)) : "";
    return new Row(number, trade, Optional.empty(), "", refusal.code(), message);
  }

  private Row asItStands(Row spooled) {
    boolean isPlaceholder = !spooled.isTaken() && spooled.code().isEmpty();
    Row row = isPlaceholder ? lateRows.get(spooled.number()) : spooled;
    if (row.state().map(TradeState::isEnd).orElse(true) || advices.has(row.number())) {
      return row;
    }
    TradeId id = TradeId.ofLabel(row.trade());
    // Trades of a value date closed in the meantime may have left the book.
    return desk.book().state(id).isEmpty() ? row : row(row.number(), desk.book().get(id));
  }

  /** The result of the whole file, which the caller closes. Changes that still wait are refused. */
  CapturedFile finish() throws IOException {
    waiting.forget(late.values());
    late.forEach((number, one) -> lateRows.put(number, outcome(one)));
    tasks.write();
    CapturedFile result = new CapturedFile(rows, known);
    isHandedOver = true;
    return result;
  }

  @Override
  public void close() throws IOException {
    waiting.forget(late.values());
    try (trades) {
      if (!isHandedOver) {
        rows.close();
      }
    }
  }
}
