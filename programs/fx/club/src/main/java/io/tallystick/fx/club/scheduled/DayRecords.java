package io.tallystick.fx.club.scheduled;

import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.fx.club.event.day.DayEvent;
import io.tallystick.fx.club.event.day.DayEvent.BalancesFixed;
import io.tallystick.fx.club.event.day.DayEvent.BalancesFixed.Kind;
import io.tallystick.fx.club.event.day.DayEvent.Held;
import io.tallystick.fx.club.event.day.DayEvent.PayOutEnded;
import io.tallystick.fx.club.event.day.DayEvent.Scheduled;
import io.tallystick.fx.club.event.day.LongBalance;
import io.tallystick.fx.club.event.day.Round;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.ledger.ChainAttempts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.treasury.Treasury;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The progress of scheduled days, as transfers of 0. Their ids follow from the value date, so the
 * first server's record stands.
 */
final class DayRecords {
  private final Ledger ledger;
  private final Ids ids = new Ids();
  private final ChainAttempts attempts;
  private final Treasury treasury;

  DayRecords(Ledger ledger) {
    this.ledger = ledger;
    this.attempts = new ChainAttempts(ledger);
    this.treasury = new Treasury(ledger);
  }

  void schedule(LocalDate valueDate) {
    Scheduled event = new Scheduled(valueDate);
    record(event.key(), List.of(event));
  }

  boolean isScheduled(LocalDate valueDate) {
    return find(new Scheduled(valueDate).key()).isPresent();
  }

  void expectSecondRound(LocalDate valueDate) {
    Held event = new Held(valueDate);
    record(event.key(), List.of(event));
  }

  /** The round of a value date's latest close. */
  Round lastRound(LocalDate valueDate, boolean isClosed) {
    return new Round(valueDate, isClosed && find(new Held(valueDate).key()).isPresent());
  }

  /** Fixes the amounts, since a reference stands for one amount and balances change. */
  void fix(Round round, List<LongBalance> balances) {
    write(Kind.DUE, round, balances);
  }

  boolean isFixed(Round round) {
    return find(Kind.DUE.key(round)).isPresent();
  }

  /** A round and its follow-ups, as far as their amounts are fixed. */
  List<Round> withFollowUps(Round round) {
    return Stream.iterate(round, this::isFixed, Round::next).toList();
  }

  /** The pay-outs that are fixed for a round and its follow-ups. */
  List<PayOut> payOuts(Round round) {
    List<PayOut> payOuts = new ArrayList<>();
    for (Round one : withFollowUps(round)) {
      for (LongBalance due : read(Kind.DUE, one)) {
        payOuts.add(
            new PayOut(due.bank(), due.currency(), due.amount(), one.reference(due.bank())));
      }
    }
    return payOuts;
  }

  /** When the amounts of a round were fixed, in nanoseconds since 1970. */
  long fixedNs(Round round) {
    return find(Kind.DUE.key(round)).orElseThrow().timestampNs();
  }

  /** Records the whole amounts that a round owes to the banks that it cannot pay in full. */
  void owe(Round round, List<LongBalance> amounts) {
    write(Kind.OWED, round, amounts);
  }

  List<LongBalance> owed(Round round) {
    return read(Kind.OWED, round);
  }

  void keepBack(LocalDate valueDate, List<LongBalance> amounts) {
    write(Kind.KEPT, new Round(valueDate, false), amounts);
  }

  List<LongBalance> keptBack(LocalDate valueDate) {
    return read(Kind.KEPT, new Round(valueDate, false));
  }

  void end(PayOut payOut) {
    PayOutEnded event = PayOutEnded.of(payOut);
    record(event.key(), List.of(event));
  }

  boolean isEnded(PayOut payOut) {
    return find(PayOutEnded.of(payOut).key()).isPresent();
  }

  private void write(Kind kind, Round round, List<LongBalance> balances) {
    record(kind.key(round), BalancesFixed.parts(kind, balances));
  }

  private List<LongBalance> read(Kind kind, Round round) {
    String key = kind.key(round);
    Optional<Settled> first = find(key);
    if (first.isEmpty()) {
      return List.of();
    }
    UserData data = first.get().data();
    List<LongBalance> balances = new ArrayList<>(BalancesFixed.of(first.get()).balances());
    for (int part = 1; part < data.data32(); part++) {
      Settled row = ledger.find(id(key, (int) data.data64(), part)).orElseThrow();
      balances.addAll(BalancesFixed.of(row).balances());
    }
    return balances;
  }

  private Optional<Settled> find(String key) {
    return treasury.find(attempt -> id(key, attempt, 0));
  }

  private void record(String key, List<? extends DayEvent> parts) {
    RowResult result = ChainResult.of(attempts.send(attempt -> rows(key, attempt, parts))).result();
    if (!result.isSettled() && !result.isTakenOtherwise()) {
      throw Refusals.error("record of the day", result);
    }
  }

  private List<Posting> rows(String key, int attempt, List<? extends DayEvent> parts) {
    List<Posting> rows = new ArrayList<>();
    for (DayEvent part : parts) {
      rows.add(part.posting(id(key, attempt, rows.size()), Accounts.none(), attempt, parts.size()));
    }
    return Ops.chain(rows);
  }

  private Id id(String key, int attempt, int part) {
    return ids.of("day/" + key + '/' + attempt + '/' + part);
  }
}
