package io.tallystick.fx.trades.booking;

import io.tallystick.base.Checks;
import io.tallystick.fx.trades.book.CutOffs;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRefusals;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeVersions;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Capture.Taken;
import io.tallystick.fx.trades.booking.Capture.Withdrawn;
import io.tallystick.fx.trades.booking.Chains.Answer;
import io.tallystick.fx.trades.event.trade.TradeRows;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.history.PastTrades;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Captures, matches and ends trades. Every change is submitted to the ledger first and then applied
 * to the book.
 */
public final class TradeDesk {
  private final Ledger ledger;
  private final History history;
  private final TradeBook book;
  private final PastTrades past;
  private final Admission admission;
  private final Chains chains;
  private final TradeRows rows;
  private final NewTrades newTrades;
  private final TradeChanges changes;

  /**
   * @param past trades no longer in the book
   * @param admission rules of new trades
   */
  public TradeDesk(Ledger ledger, History history, PastTrades past, Admission admission) {
    this.ledger = ledger;
    this.history = history;
    this.book = history.book();
    this.past = past;
    this.admission = admission;
    this.chains = new Chains(history);
    this.rows = chains.rows();
    UtiClaims utis = new UtiClaims(ledger, rows, past.versions());
    this.newTrades = new NewTrades(history, past, admission, utis, chains);
    this.changes = new TradeChanges(book, past.versions(), admission, utis, chains, this::catchUp);
  }

  /** Reads other desks' transfers, and records what follows from them. */
  public void catchUp() {
    history.catchUp();
    complete();
  }

  /**
   * Records the matches found by the book, and cancels replacements of trades that ended otherwise.
   */
  public void complete() {
    recordMatches();
    List<TradeId> lapsed = book.amendments().lapsed();
    if (!lapsed.isEmpty()) {
      end(lapsed.stream().map(book::get).toList(), TradeState.CANCELLED);
    }
  }

  /** Matches waiting trades within the tolerance, and records all matches that the book found. */
  public void matchWithinTolerance(Instant moment) {
    matchWithinTolerance(new Arrival(moment, ledger));
  }

  private void matchWithinTolerance(Arrival arrival) {
    book.matchWithin(admission.tolerance(), trade -> admission.canStillMatch(trade, arrival));
    recordMatches();
  }

  /** Applies messages in order. Returns one result per message, as of the end of the last one. */
  public List<Capture> apply(List<TradeMessage> messages, Instant moment) {
    return apply(messages, moment, any -> false, UnaryOperator.identity());
  }

  /**
   * The same, where the meaning of some messages depends on those before them. Each of these goes
   * alone.
   *
   * @param restate returns the message to apply in its place, once the earlier ones are booked
   */
  public List<Capture> apply(
      List<TradeMessage> messages,
      Instant moment,
      Predicate<TradeMessage> isDependent,
      UnaryOperator<TradeMessage> restate) {
    if (messages.stream().anyMatch(message -> message.objection().isPresent())) {
      // Such a message never reaches the ledger, which would show that another desk has taken it.
      history.catchUp();
    }
    Arrival arrival = new Arrival(moment, ledger);

    List<Capture> results = new ArrayList<>(messages.size());
    while (results.size() < messages.size()) {
      List<TradeMessage> left = messages.subList(results.size(), messages.size());
      boolean isNew = left.get(0).isNew();
      if (isDependent.test(left.get(0))) {
        List<TradeMessage> one = List.of(restate.apply(left.get(0)));
        results.addAll(
            one.get(0).isNew() ? newTrades.capture(one, arrival) : changes.apply(one, arrival));
      } else if (isNew && left.get(0).isSwap()) {
        results.add(newTrades.captureSwap(left.get(0), arrival));
      } else {
        List<TradeMessage> run =
            left.stream()
                .takeWhile(
                    one ->
                        one.isNew() == isNew && !(isNew && one.isSwap()) && !isDependent.test(one))
                .toList();
        results.addAll(isNew ? newTrades.capture(run, arrival) : changes.apply(run, arrival));
      }
      matchWithinTolerance(arrival);
    }
    TradeVersions versions = past.versions();
    results.replaceAll(result -> result.isTaken() ? asItStands(result, versions) : result);
    return results;
  }

  /** Cancels an unmatched confirmation. Later messages that name it concern the affirmed side. */
  public TradeView drop(TradeId confirmation, TradeId affirmed) {
    TradeView view = book.get(confirmation);
    if (view.state() == TradeState.ALLEGED) {
      end(List.of(view), TradeState.CANCELLED, List.of(affirmed));
      complete();
    }
    return book.get(confirmation);
  }

  private Capture asItStands(Capture taken, TradeVersions versions) {
    TradeId id = taken.view().id();
    TradeView view = book.state(id).isPresent() ? book.get(id) : taken.view();
    return versions
        .keptInsteadOf(view)
        .<Capture>map(kept -> new Withdrawn(view, taken.isRepeat(), kept))
        .orElseGet(() -> new Taken(view, taken.isRepeat()));
  }

  /**
   * Records the matches found by the book. If another desk recorded a different match, that one
   * stands.
   */
  private void recordMatches() {
    Map<TradeId, TradeId> found = book.unrecorded();
    while (!found.isEmpty()) {
      boolean isRenewed =
          submit(
              found.entrySet().stream()
                  .map(pair -> rows.matched(pair.getKey(), pair.getValue()))
                  .toList());
      Map<TradeId, TradeId> left = book.unrecorded();
      Checks.that(
          isRenewed || !left.equals(found), "a match is recorded, or another one was before");
      found = left;
    }
  }

  /**
   * Submits matches or ends. If another desk was first, its transfers are read.
   *
   * @return whether ids had been burnt, so that the rows have to be submitted again under new ones
   */
  private boolean submit(List<List<Posting>> matchesOrEnds) {
    List<Answer> answers = chains.submit(matchesOrEnds);
    for (Answer answer : answers) {
      if (answer.result().isBurnt() && !answer.wasBurnt()) {
        throw Refusals.error("match or end of a trade", answer.result());
      }
    }
    return answers.stream().anyMatch(Answer::wasBurnt);
  }

  /** Matches two trades manually. */
  public TradeView match(TradeId ours, TradeId theirs) {
    book.match(ours, theirs, admission.tolerance());
    recordMatches();
    TradeView view = book.get(ours);
    if (!view.match().equals(Optional.of(theirs))) {
      throw TradeRefusals.changed(ours);
    }
    return view;
  }

  /**
   * Cancels a trade and its match. The first final state stands, so the result may show another
   * one.
   */
  public TradeView cancel(TradeId id) {
    if (book.state(id).isEmpty()) {
      return past.find(id).orElseGet(() -> book.get(id));
    }
    TradeView view = book.get(id);
    if (!view.state().isEnd()) {
      end(List.of(view), TradeState.CANCELLED);
      complete();
    }
    return book.get(id);
  }

  /**
   * Expires trades without a match after the cut-off, and late trades that were not admitted. After
   * a recovery both wait until pay-outs resume, since a lost side may still be resent.
   */
  public void expire(CutOffs cutOffs, Instant moment) {
    if ((book.late(cutOffs, moment).isEmpty() && book.unadmitted().sides().isEmpty())
        || ledger.holdsPayOuts()) {
      return;
    }
    if (!book.unadmitted().sides().isEmpty()) {
      // An admission may have settled just before the resumption.
      catchUp();
      expire(book.unadmitted().matched().stream().map(trade -> trade.first().id()).toList());
      expire(book.unadmitted().sides());
    }
    expire(book.late(cutOffs, moment).stream().map(Trade::id).toList());
  }

  private void expire(List<TradeId> trades) {
    end(trades.stream().map(book::get).toList(), TradeState.EXPIRED);
  }

  /** Fails matched trades that did not settle on their value date. */
  public void fail(List<MatchedTrade> trades) {
    end(trades.stream().map(trade -> book.get(trade.first().id())).toList(), TradeState.FAILED);
    complete();
  }

  private void end(List<TradeView> views, TradeState end) {
    end(views, end, List.of());
  }

  /**
   * @param successors the affirmed side in whose favour an unmatched confirmation ends, or none
   */
  private void end(List<TradeView> views, TradeState end, List<TradeId> successors) {
    List<TradeView> left = views;
    while (submit(left.stream().map(view -> ended(view, end, successors)).toList())) {
      left =
          left.stream()
              .map(view -> book.get(view.trade().id()))
              .filter(view -> !view.state().isEnd())
              .toList();
    }
    // An ambiguous match may have become unique.
    recordMatches();
  }

  private List<Posting> ended(TradeView view, TradeState end, List<TradeId> successors) {
    TradeId id = view.trade().id();
    return view.match()
        .map(match -> Ops.chain(List.of(rows.ended(id, match, end), rows.ended(match, id, end))))
        .orElseGet(() -> rows.endedAlone(id, end, successors));
  }
}
