package io.tallystick.fx.trade.booking;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.history.History;
import io.tallystick.fx.history.PastTrades;
import io.tallystick.fx.ledger.Ids;
import io.tallystick.fx.ledger.Refusals;
import io.tallystick.fx.ledger.TradeRows;
import io.tallystick.fx.trade.Action;
import io.tallystick.fx.trade.MatchedTrade;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeBook;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeMessage;
import io.tallystick.fx.trade.TradeRefusals;
import io.tallystick.fx.trade.TradeState;
import io.tallystick.fx.trade.TradeView;
import io.tallystick.fx.trade.booking.ChainBodies.Answer;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.TransferResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Captures, matches and ends trades. Every change is submitted to the ledger first and then applied
 * to the book.
 */
public final class TradeDesk {
  /** Code of a trade that another desk changed at the same time. */
  public static final String TRADE_CHANGED = "trade_changed";

  private final History history;
  private final TradeBook book;
  private final Admission admission;
  private final ChainBodies bodies;
  private final TradeRows rows = new TradeRows(new Ids());
  private final NewTrades newTrades;
  private final PastTrades past;
  private final TradeChanges changes;
  private final ReportedTrades reported;

  /** Consecutive messages of one kind are recorded together. */
  private enum Kind {
    NEW_ROW,
    NEW_REPORT,
    CHANGE;

    static Kind of(TradeMessage message) {
      if (message.action() != Action.NEW) {
        return CHANGE;
      }
      return message.delivery().isPresent() ? NEW_REPORT : NEW_ROW;
    }
  }

  /**
   * @param past trades no longer in the book
   * @param admission rules of new trades
   */
  public TradeDesk(Ledger ledger, History history, PastTrades past, Admission admission) {
    this.history = history;
    this.book = history.book();
    this.admission = admission;
    this.bodies = new ChainBodies(history);
    this.past = past;
    this.newTrades = new NewTrades(ledger, history, bodies, rows, past.versions());
    this.reported = new ReportedTrades(history, past, admission, newTrades, rows, bodies);
    this.changes =
        new TradeChanges(past.versions(), admission, newTrades, rows, bodies, this::catchUp);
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
    book.matchWithin(admission.tolerance(), trade -> admission.canStillMatch(trade, moment));
    recordMatches();
  }

  /** Applies messages in order. Returns one result per message, as of the end of the last one. */
  public List<Capture> apply(List<TradeMessage> messages, Instant moment) {
    if (messages.stream().anyMatch(message -> message.objection().isPresent())) {
      // Such a message never reaches the ledger, which would show that another desk has taken it.
      history.catchUp();
    }
    List<Capture> results = new ArrayList<>(messages.size());
    while (results.size() < messages.size()) {
      int from = results.size();
      Kind kind = Kind.of(messages.get(from));
      List<TradeMessage> run =
          messages.subList(from, messages.size()).stream()
              .takeWhile(message -> Kind.of(message) == kind)
              .toList();
      results.addAll(
          switch (kind) {
            case NEW_ROW -> captureRows(run, moment);
            case NEW_REPORT -> captureReports(run, moment);
            case CHANGE -> changes.apply(run, moment);
          });
    }
    matchWithinTolerance(moment);
    results.replaceAll(
        result ->
            result.isTaken() && book.state(result.id()).isPresent()
                ? Capture.taken(book.get(result.id()), result.isRepeat())
                : result);
    return results;
  }

  private List<Capture> captureReports(List<TradeMessage> reports, Instant moment) {
    List<Capture> captures = reported.capture(reports, moment);
    recordMatches();
    return captures;
  }

  /** Captures and matches trades in order. Returns one result per trade. */
  public List<Capture> capture(List<Trade> trades, Instant moment) {
    return captureRows(trades.stream().map(TradeMessage::of).toList(), moment);
  }

  private List<Capture> captureRows(List<TradeMessage> messages, Instant moment) {
    List<Trade> trades = messages.stream().map(TradeMessage::trade).toList();
    Map<TradeId, TradeView> before = past.find(trades);
    Map<TradeId, Trade> fresh = new LinkedHashMap<>();
    List<TallystickException> refusals = new ArrayList<>(trades.size());
    for (TradeMessage message : messages) {
      TradeView known = before.get(message.trade().id());
      refusals.add(
          known == null ? refusal(message, fresh, moment) : conflict(message.trade(), known));
    }
    Map<TradeId, TallystickException> late = newTrades.store(fresh.values(), trade -> List.of());
    // Another desk may have captured the same trade from a FIX report, with another note.
    late.keySet().removeIf(id -> book.find(id).filter(fresh.get(id)::isRestatedBy).isPresent());
    matchWithinTolerance(moment);
    List<Capture> captures = new ArrayList<>(trades.size());
    for (int at = 0; at < trades.size(); at++) {
      TradeId id = trades.get(at).id();
      TallystickException refusal = refusals.get(at) == null ? late.get(id) : refusals.get(at);
      TradeView known = before.get(id);
      captures.add(
          refusal != null
              ? Capture.refused(id, refusal)
              : Capture.taken(known != null ? known : book.get(id), !fresh.containsKey(id)));
    }
    return captures;
  }

  private static TallystickException conflict(Trade trade, TradeView known) {
    return known.trade().isRestatedBy(trade) ? null : TradeRefusals.idConflict(trade.id());
  }

  /** Validates a trade and adds it to {@code fresh} if it is new; returns the refusal, or null. */
  private TallystickException refusal(
      TradeMessage message, Map<TradeId, Trade> fresh, Instant moment) {
    Trade trade = message.trade();
    try {
      Trade before = fresh.get(trade.id());
      if (before != null && !before.isRestatedBy(trade)) {
        return TradeRefusals.idConflict(trade.id());
      }
      if (before == null && !book.isKnown(trade)) {
        message.requireNoObjection();
        admission.check(trade, moment);
        book.requireFreeUti(trade);
        fresh.put(trade.id(), trade);
      }
      return null;
    } catch (TallystickException refused) {
      return refused;
    }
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
  private boolean submit(List<List<Posting>> chains) {
    List<Answer> answers = bodies.submit(chains);
    if (!answers.stream().allMatch(answer -> answer.result().isCreated())) {
      history.catchUp();
    }
    boolean isRenewed = false;
    for (Answer answer : answers) {
      if (answer.result().isBurnt()) {
        rows.renew(answer.row());
        isRenewed = true;
        if (!answer.result().is(TransferResult.ID_ALREADY_FAILED)) {
          throw Refusals.error("match or end of a trade", answer.result());
        }
      }
    }
    return isRenewed;
  }

  /** Matches two trades manually. */
  public TradeView match(TradeId ours, TradeId theirs) {
    book.match(ours, theirs, admission.tolerance());
    recordMatches();
    TradeView view = book.get(ours);
    if (!view.match().equals(Optional.of(theirs))) {
      throw changed(ours);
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

  /** Expires trades without a match after the cut-off. */
  public void expire(List<Trade> late) {
    end(late.stream().map(trade -> book.get(trade.id())).toList(), TradeState.EXPIRED);
  }

  /** Fails matched trades that did not settle on their value date. */
  public void fail(List<MatchedTrade> trades) {
    end(trades.stream().map(trade -> book.get(trade.first().id())).toList(), TradeState.FAILED);
    complete();
  }

  private void end(List<TradeView> views, TradeState end) {
    List<TradeView> left = views;
    while (submit(left.stream().map(view -> ended(view, end)).toList())) {
      left =
          left.stream()
              .map(view -> book.get(view.trade().id()))
              .filter(view -> !view.state().isEnd())
              .toList();
    }
    // An ambiguous match may have become unique.
    recordMatches();
  }

  private List<Posting> ended(TradeView view, TradeState end) {
    TradeId id = view.trade().id();
    return view.match()
        .map(match -> Ops.chain(List.of(rows.ended(id, match, end), rows.ended(match, id, end))))
        .orElseGet(() -> rows.endedAlone(id, end));
  }

  static TallystickException changed(TradeId id) {
    return TallystickException.field(
        ErrorKind.CONFLICT,
        TRADE_CHANGED,
        "trade_id",
        id.toString(),
        "another desk changed it at the same time: check it, then retry");
  }
}
