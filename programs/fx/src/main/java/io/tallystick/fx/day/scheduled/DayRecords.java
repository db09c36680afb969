package io.tallystick.fx.day.scheduled;

import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.fx.funding.Payment;
import io.tallystick.fx.ledger.Accounts;
import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.ledger.Ids;
import io.tallystick.fx.ledger.Refusals;
import io.tallystick.fx.report.LongBalance;
import io.tallystick.program.ledger.ChainAttempts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.Treasury;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The progress of scheduled days, as transfers of 0. Their ids follow from the value date, so the
 * first server's record stands.
 */
final class DayRecords {
  private static final String FIRST_WORD = "due";

  private final Ledger ledger;
  private final Ids ids = new Ids();
  private final ChainAttempts attempts;
  private final Treasury treasury;

  /**
   * The pay-outs after a close. If a short bank kept the value date open, a second round pays the
   * rest once it has closed. Either round has follow-ups, which pay what it had to withhold.
   *
   * @param number 1 for the round itself, then its follow-ups
   */
  record Round(LocalDate valueDate, boolean isSecond, int number) {
    Round(LocalDate valueDate, boolean isSecond) {
      this(valueDate, isSecond, 1);
    }

    Round next() {
      return new Round(valueDate, isSecond, number + 1);
    }

    private String key() {
      return valueDate + (isSecond ? "/rest" : "/due") + suffix();
    }

    String reference(String bank) {
      return (isSecond ? "rest" : "day") + suffix() + '-' + valueDate + '-' + bank;
    }

    private String suffix() {
      return number == 1 ? "" : Integer.toString(number);
    }
  }

  DayRecords(Ledger ledger) {
    this.ledger = ledger;
    this.attempts = new ChainAttempts(ledger);
    this.treasury = new Treasury(ledger);
  }

  /** Marks a value date as one whose close is followed by pay-outs. */
  void schedule(LocalDate valueDate) {
    record(valueDate + "/scheduled", List.of("scheduled day " + valueDate));
  }

  boolean isScheduled(LocalDate valueDate) {
    return find(valueDate + "/scheduled").isPresent();
  }

  /** Marks a value date whose first round begins while it is still open. */
  void expectSecondRound(LocalDate valueDate) {
    record(valueDate + "/held", List.of("held day " + valueDate));
  }

  /** The last round of a closed value date. */
  Round lastRound(LocalDate valueDate) {
    return new Round(valueDate, find(valueDate + "/held").isPresent());
  }

  /** Fixes the amounts, since a reference stands for one amount and balances change. */
  void fix(Round round, List<LongBalance> balances) {
    write(round.key(), FIRST_WORD, balances);
  }

  /** Records the whole amounts that a round owes to the banks that it cannot pay in full. */
  void owe(Round round, List<LongBalance> amounts) {
    write(round.key() + "/owed", "owed", amounts);
  }

  List<LongBalance> owed(Round round) {
    return read(round.key() + "/owed").orElse(List.of());
  }

  void keepBack(LocalDate valueDate, List<LongBalance> amounts) {
    write(valueDate + "/kept", "kept", amounts);
  }

  List<LongBalance> keptBack(LocalDate valueDate) {
    return read(valueDate + "/kept").orElse(List.of());
  }

  private void write(String key, String firstWord, List<LongBalance> balances) {
    List<String> notes =
        NoteText.ofWords(
            firstWord,
            balances.stream()
                .map(one -> one.bank() + ' ' + one.currency() + ' ' + one.amount())
                .toList());
    record(key, notes.isEmpty() ? List.of(firstWord) : notes);
  }

  /** The amounts of a round; empty until they are fixed. */
  Optional<List<LongBalance>> fixed(Round round) {
    return read(round.key());
  }

  private Optional<List<LongBalance>> read(String key) {
    return find(key)
        .map(
            first -> {
              List<LongBalance> balances = new ArrayList<>();
              for (int part = 0; part < first.data().data32(); part++) {
                Settled row =
                    part == 0
                        ? first
                        : ledger.find(id(key, (int) first.data().data64(), part)).orElseThrow();
                String[] words = row.note().split(" ");
                for (int at = 1; at < words.length; at += 3) {
                  balances.add(
                      new LongBalance(words[at], words[at + 1], Long.parseLong(words[at + 2])));
                }
              }
              return balances;
            });
  }

  /** When the amounts of a round were fixed, in nanoseconds since 1970. */
  long fixedNs(Round round) {
    return find(round.key()).orElseThrow().timestampNs();
  }

  /** Marks a pay-out whose order is written, or that will never be made. */
  void end(Payment payment) {
    record(endKey(payment), List.of("ended " + payment.reference() + ' ' + payment.currency()));
  }

  boolean isEnded(Payment payment) {
    return find(endKey(payment)).isPresent();
  }

  private static String endKey(Payment payment) {
    return "ended/" + payment.reference() + '/' + payment.currency();
  }

  private Optional<Settled> find(String key) {
    return treasury.find(attempt -> id(key, attempt, 0));
  }

  /**
   * Each row has the attempt in {@code user_data_64} and the number of rows in {@code
   * user_data_32}.
   */
  private void record(String key, List<String> notes) {
    RowResult result = ChainResult.of(attempts.send(attempt -> rows(key, attempt, notes))).result();
    if (!result.isSettled() && !result.isTakenOtherwise()) {
      throw Refusals.error("record of the day", result);
    }
  }

  private List<Posting> rows(String key, int attempt, List<String> notes) {
    List<Posting> rows = new ArrayList<>();
    for (String note : notes) {
      Posting row = Posting.of(id(key, attempt, rows.size()), Code.PAY_OUT, Accounts.none());
      rows.add(row.with(new UserData(Id.ZERO, attempt, notes.size())).with(note));
    }
    return Ops.chain(rows);
  }

  private Id id(String key, int attempt, int part) {
    return ids.of("day/" + key + '/' + attempt + '/' + part);
  }
}
