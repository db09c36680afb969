package io.tallystick.fx.trades.booking;

import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.CaptureRules;
import io.tallystick.fx.trades.book.CaptureRules.Alias;
import io.tallystick.fx.trades.book.CaptureRules.Decision;
import io.tallystick.fx.trades.book.CaptureRules.Fresh;
import io.tallystick.fx.trades.book.CaptureRules.Repeat;
import io.tallystick.fx.trades.book.Delivery;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRefusals;
import io.tallystick.fx.trades.book.TradeRoom;
import io.tallystick.fx.trades.book.TradeVersions;
import io.tallystick.fx.trades.book.UnbookedTrades;
import io.tallystick.fx.trades.booking.Capture.Refused;
import io.tallystick.fx.trades.booking.Capture.Taken;
import io.tallystick.fx.trades.booking.Chains.Answer;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.history.PastTrades;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides and books the new trades of files and of FIX reports, each once.
 *
 * <p>A message is first decided from memory alone. If that misses another desk's trade, or one of a
 * past value date, the ledger refuses the chain, since one of its ids is taken. The message is then
 * decided again with the ledger's records.
 */
final class NewTrades {
  private static final int SWAP_TRIES_MAX = 1_000;

  private final History history;
  private final PastTrades past;
  private final TradeVersions versions;
  private final Admission admission;
  private final UtiClaims utis;
  private final Chains chains;

  /** A message on its way to a result. */
  private static final class Pending {
    final TradeMessage message;
    Decision decision;
    boolean isLate;

    /** Begins at 0, so that the trade meets every earlier claim of its UTI. */
    int utiAttempt;

    /** A retry goes alone: a joint chain could burn each new id before the trade tries it. */
    boolean wasSubmitted;

    /** The ledger's refusal of {@link #decision}. It is final if deciding again changes nothing. */
    Optional<TallystickException> refusal = Optional.empty();

    Optional<Capture> result = Optional.empty();

    Pending(TradeMessage message) {
      this.message = message;
    }

    void take(TradeVersions versions) {
      boolean isRepeat = !(decision instanceof Fresh);
      result = Optional.of(new Taken(versions.get(decision.reported()), isRepeat));
    }

    void wasRefused(Optional<TallystickException> reason, Answer answer) {
      refusal = reason;
      utiAttempt += answer.isOfUti() && reason.isEmpty() ? 1 : 0;
    }

    void refuse(TallystickException reason) {
      result = Optional.of(new Refused(reason));
    }
  }

  NewTrades(History history, PastTrades past, Admission admission, UtiClaims utis, Chains chains) {
    this.history = history;
    this.past = past;
    this.versions = past.versions();
    this.admission = admission;
    this.utis = utis;
    this.chains = chains;
  }

  /** Returns one result per message. */
  List<Capture> capture(List<TradeMessage> messages, Arrival arrival) {
    List<Trade> trades = messages.stream().map(TradeMessage::trade).toList();
    // The ledger would take a copy that shares no id with its original, and is never asked about a
    // trade that is implausible or beyond the limit. Another desk may have captured any of them.
    if (messages.stream()
            .anyMatch(message -> message.delivery().filter(Delivery::isSuspect).isPresent())
        || trades.stream().anyMatch(trade -> admission.isImplausible(trade, arrival.moment()))
        || !trades.stream().allMatch(admission.room()::tryTake)) {
      history.catchUp();
    }
    TradeVersions inMemory = past.versionsInMemory(past.find(trades));
    List<Pending> all = messages.stream().map(Pending::new).toList();
    for (List<Pending> left = all; !left.isEmpty(); ) {
      List<Pending> round = decideRound(left, inMemory, arrival);
      if (!bookWithMatches(round)) {
        book(round);
      }
      left = left.stream().filter(one -> one.result.isEmpty()).toList();
    }
    return all.stream().map(one -> one.result.orElseThrow()).toList();
  }

  /**
   * Books the legs that the desk lacks in one chain. Returns a refusal, or the near leg's result.
   */
  Capture captureSwap(TradeMessage swap, Arrival arrival) {
    history.catchUp();
    List<Pending> legs = swap.legs().stream().map(Pending::new).toList();
    for (int tries = 0; ; tries++) {
      Checks.that(tries < SWAP_TRIES_MAX, "a refused chain changes the decision on a swap");
      TradeRoom room = admission.room();
      for (Pending leg : legs) {
        leg.result = Optional.empty();
        Optional<TallystickException> refusal = tryDecide(leg, versions, arrival);
        if (refusal.isEmpty() && leg.decision instanceof Fresh one && !room.tryTake(one.trade())) {
          refusal = Optional.of(room.refusal(one.trade()));
        }
        if (refusal.isPresent()) {
          return new Refused(refusal.get());
        }
      }
      if (bookTogether(legs.stream().filter(leg -> leg.result.isEmpty()).toList())) {
        return legs.get(0).result.orElseThrow();
      }
    }
  }

  /** Returns false if the legs have to be decided again. */
  private boolean bookTogether(List<Pending> legs) {
    if (legs.isEmpty()) {
      return true;
    }
    if (legs.size() == 2
        && legs.get(0).decision instanceof Fresh near
        && near.trade().references().equals(legs.get(1).message.trade().references())) {
      legs.get(1).utiAttempt = Math.max(legs.get(1).utiAttempt, legs.get(0).utiAttempt + 1);
    }
    List<List<Posting>> rows = legs.stream().map(this::chain).toList();
    Answer answer =
        chains.submit(List.of(Ops.chain(rows.stream().flatMap(List::stream).toList()))).get(0);
    if (answer.result().isCreated()) {
      legs.forEach(leg -> leg.take(versions));
      return true;
    }
    // A row that was there already proves nothing about the other leg.
    if (!answer.result().isSettled()) {
      boolean isFirst = rows.get(0).stream().anyMatch(row -> row.id().equals(answer.row().id()));
      legs.get(isFirst ? 0 : 1)
          .wasRefused(refusal(legs.get(isFirst ? 0 : 1).decision, answer), answer);
    }
    return false;
  }

  /**
   * Returns the messages that can be booked together. One that depends on them waits for the next
   * round; so do the reports after it, whose decisions depend on their order.
   */
  private List<Pending> decideRound(List<Pending> left, TradeVersions inMemory, Arrival arrival) {
    TradeRoom room = admission.room();
    UnbookedTrades fresh = new UnbookedTrades();
    List<Pending> round = new ArrayList<>();
    for (Pending pending : left) {
      boolean waits = fresh.mayBeRepeatedBy(pending.message);
      if (!waits) {
        decide(pending, inMemory, arrival);
      }
      if (!waits && pending.result.isEmpty() && pending.decision instanceof Fresh one) {
        if (fresh.isIndependent(pending.message, one) && room.tryTake(one.trade())) {
          fresh.add(one);
        } else if (fresh.isEmpty()) {
          pending.refuse(room.refusal(one.trade()));
        } else {
          waits = true;
        }
      }
      if (waits && pending.message.delivery().isPresent()) {
        break;
      }
      if (!waits && pending.result.isEmpty()) {
        round.add(pending);
      }
    }
    return round;
  }

  /** The refusal of a report is checked against the ledger, which may have its original. */
  private void decide(Pending pending, TradeVersions inMemory, Arrival arrival) {
    boolean isFirst = pending.refusal.isEmpty();
    Optional<TallystickException> refusal =
        tryDecide(pending, isFirst ? inMemory : versions, arrival);
    if (refusal.isPresent() && isFirst && pending.message.delivery().isPresent()) {
      refusal = tryDecide(pending, versions, arrival);
    }
    refusal.ifPresent(pending::refuse);
  }

  /** Returns the refusal of the message, if there is one. */
  private Optional<TallystickException> tryDecide(
      Pending pending, TradeVersions known, Arrival arrival) {
    try {
      Decision decision = new CaptureRules(known).decide(pending.message);
      if (pending.refusal.isPresent() && decision.equals(pending.decision)) {
        return pending.refusal;
      }
      pending.decision = decision;
      pending.refusal = Optional.empty();
      if (decision instanceof Fresh fresh) {
        pending.message.requireNoObjection();
        pending.isLate = admission.check(fresh.trade(), arrival);
        history.book().requireFreeUti(fresh.trade());
      } else if (decision instanceof Repeat
          || !admission.hasRoomForReference(pending.message.bank())) {
        // A refused copy might be sent again as a new trade, so only its reference is dropped.
        pending.take(known);
      }
      return Optional.empty();
    } catch (TallystickException e) {
      return Optional.of(Refused.reasonOrThrow(e));
    }
  }

  /**
   * Books reports and their matches in one request. They form one chain, since a match must not
   * stand without its trades. Returns false if {@link #book} has to submit each trade on its own.
   */
  private boolean bookWithMatches(List<Pending> round) {
    if (!round.stream().allMatch(one -> one.message.delivery().isPresent() && !one.wasSubmitted)) {
      return false;
    }
    List<Trade> fresh =
        round.stream()
            .flatMap(one -> one.decision instanceof Fresh f ? Stream.of(f.trade()) : Stream.empty())
            .toList();
    List<Posting> matches =
        history.book().certainMatches(fresh).stream()
            .flatMap(pair -> chains.rows().matched(pair.second().id(), pair.first().id()).stream())
            .toList();
    Stream<Posting> trades = round.stream().flatMap(one -> chain(one).stream());
    if (matches.isEmpty() || !chains.create(Stream.concat(trades, matches.stream()).toList())) {
      return false;
    }
    round.forEach(one -> one.take(versions));
    return true;
  }

  private void book(List<Pending> round) {
    List<Answer> answers = chains.submit(round.stream().map(this::chain).toList());
    for (int at = 0; at < round.size(); at++) {
      Pending pending = round.get(at);
      Answer answer = answers.get(at);
      pending.wasSubmitted = true;
      if (answer.result().isSettled()) {
        pending.take(versions);
      } else {
        pending.wasRefused(refusal(pending.decision, answer), answer);
      }
    }
  }

  private List<Posting> chain(Pending pending) {
    if (!(pending.decision instanceof Fresh fresh)) {
      return List.of(chains.rows().referenced(((Alias) pending.decision).reference()));
    }
    List<Posting> rows =
        new ArrayList<>(chains.rows().captured(fresh.trade(), pending.utiAttempt, fresh.claims()));
    if (pending.isLate) {
      rows.add(chains.rows().late(fresh.trade()));
    }
    rows.addAll(admission.records(pending.message, fresh.trade().id()));
    return Ops.chain(rows);
  }

  /** Why a chain was refused; empty if it can be retried with other ids. */
  private Optional<TallystickException> refusal(Decision decision, Answer answer) {
    if (answer.wasBurnt()) {
      return Optional.empty();
    }
    if (!(decision instanceof Fresh fresh)) {
      return Optional.of(Refusals.error("reference of a trade", answer.result()));
    }
    Trade trade = fresh.trade();
    if (!answer.result().isTakenOtherwise()) {
      return Optional.of(Refusals.error("trade " + trade.id(), answer.result()));
    }
    return answer.isOfUti()
        ? utis.refusal(trade, answer.row())
        : Optional.of(TradeRefusals.idConflict(trade.id()));
  }
}
