package io.tallystick.fx.trades.book;

import io.tallystick.base.Checks;
import io.tallystick.fx.trades.error.TradeError;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The desk's trades and their matches, without those {@linkplain #forget removed} after their value
 * date. Deterministic: the same calls in the same order produce the same book, so it can be rebuilt
 * from the ledger. Not thread-safe.
 */
public final class TradeBook {

  private final Map<TradeId, CapturedTrade> entries = new LinkedHashMap<>();

  private final Places places = new Places();
  private final UnmatchedTrades waiting = new UnmatchedTrades(places);

  /** One side of each match found by this book and not yet recorded on the ledger. */
  private final Set<CapturedTrade> found = new LinkedHashSet<>();

  private final UtiIndex utis = new UtiIndex();
  private final ExecutionIndex executions = new ExecutionIndex(entries.values());
  private final Amendments amendments = new Amendments(entries);
  private final UnadmittedTrades unadmitted = new UnadmittedTrades(entries);

  /** Number of trades ever added, including removed ones. */
  private int captured;

  /**
   * Whether this trade was captured before; fails with {@code trade_id_conflict} if its id belongs
   * to another.
   */
  public boolean isKnown(Trade trade) {
    CapturedTrade known = entries.get(trade.id());
    if (known != null && !known.trade.isRestatedBy(trade)) {
      throw TradeRefusals.idConflict(trade.id());
    }
    return known != null;
  }

  /**
   * Fails with {@code uti_used} if the trade's UTI belongs to another trade of its bank that has
   * settled or is open, and is not the other leg of a swap.
   */
  public void requireFreeUti(Trade trade) {
    utis.like(trade).stream()
        .filter(id -> !id.equals(trade.id()) && !get(id).state().endedUnsettled())
        .filter(id -> !trade.isSwapWith(entry(id).trade))
        .findFirst()
        .ifPresent(
            holder -> {
              throw TradeRefusals.utiUsed(trade, holder);
            });
  }

  /**
   * Fails with {@code uti_used} if a replacement turns one leg of a swap in the direction of the
   * other.
   */
  public void requireOppositeLegs(Trade replaced, Trade replacement) {
    for (TradeId id : utis.like(replaced)) {
      Trade leg = entry(id).trade;
      if (replaced.isSwapWith(leg)
          && replacement.paidCurrency().equals(leg.paidCurrency())
          && !get(id).state().endedUnsettled()
          && !leg.replaces().equals(Optional.of(replaced.id()))) {
        throw TradeRefusals.utiUsed(replacement, id);
      }
    }
  }

  /** Adds a trade that was validated on capture, and matches it. A replacement is held instead. */
  public void add(Trade trade) {
    if (!isKnown(trade)) {
      CapturedTrade entry = enter(trade);
      if (trade.replaces().isPresent()) {
        amendments.hold(entry);
      } else {
        waiting.add(entry);
        match(entry);
      }
    }
  }

  /**
   * Restores a trade as returned by {@link #get}, without matching it. Trades have to be restored
   * in order of capture.
   *
   * @param match id of its match, or null; that trade may be restored later
   */
  public void restore(Trade trade, TradeState state, TradeId match, ChangeState change) {
    Checks.that(!isKnown(trade), "a trade is restored once");
    CapturedTrade entry = enter(trade);
    entry.state = state;
    CapturedTrade other = match == null ? null : entries.get(match);
    if (other != null) {
      entry.linkWith(other);
    }
    amendments.set(entry, change);
    if (isWaiting(entry)) {
      waiting.add(entry);
    }
  }

  private CapturedTrade enter(Trade trade) {
    CapturedTrade entry = new CapturedTrade(trade, captured++);
    entries.put(trade.id(), entry);
    utis.add(trade);
    executions.add(entry);
    amendments.entered(entry);
    places.add(trade, 1);
    return entry;
  }

  /** Matched trades that have not ended, in order of capture. */
  public Stream<MatchedTrade> matched() {
    return matched(EnumSet.of(TradeState.MATCHED));
  }

  /** Trades with a match in one of these states, in order of capture. */
  public Stream<MatchedTrade> matched(Set<TradeState> states) {
    return entries.values().stream()
        .filter(entry -> states.contains(entry.state) && entry.match != null)
        .filter(entry -> entry.number < entry.match.number)
        .map(entry -> new MatchedTrade(entry.trade, entry.match.trade));
  }

  /**
   * The matched and settled trades of a value date, in the order in which their second sides were
   * captured. Settlement does not change this list, and a new match extends it at the end.
   *
   * @param each also receives whether the trade has settled
   */
  public void forEachMatchedOrSettled(LocalDate valueDate, BiConsumer<MatchedTrade, Boolean> each) {
    for (CapturedTrade entry : entries.values()) {
      boolean isSettled = entry.state == TradeState.SETTLED;
      if ((isSettled || entry.state == TradeState.MATCHED)
          && entry.number > entry.match.number
          && entry.trade.terms().valueDate().equals(valueDate)) {
        each.accept(new MatchedTrade(entry.match.trade, entry.trade), isSettled);
      }
    }
  }

  /** Matches found by this book and not yet confirmed by {@link #record}, each by one side. */
  public Map<TradeId, TradeId> unrecorded() {
    Map<TradeId, TradeId> matches = new LinkedHashMap<>();
    found.forEach(entry -> matches.put(entry.trade.id(), entry.match.trade.id()));
    return matches;
  }

  /** The matches that can be recorded together with these trades, which are not captured yet. */
  public List<MatchedTrade> certainMatches(List<Trade> fresh) {
    return waiting.certainMatches(fresh);
  }

  /** Applies a recorded match, which overrides matches found by this book. */
  public void record(TradeId one, TradeId other) {
    CapturedTrade ours = entry(one);
    CapturedTrade theirs = entry(other);
    if (ours.match != theirs) {
      List<CapturedTrade> left = new ArrayList<>(separate(ours));
      left.addAll(separate(theirs));
      join(ours, theirs);
      left.forEach(this::match);
    }
    found.remove(ours);
    found.remove(theirs);
  }

  /** Applies the end of a trade without a match, which overrides a match found by this book. */
  public void endAlone(TradeId id, TradeState end, List<TradeId> successors) {
    CapturedTrade entry = entry(id);
    if (!entry.state.isEnd()) {
      separate(entry);
      end(id, end, successors);
    }
  }

  /** Returns the former match. */
  private List<CapturedTrade> separate(CapturedTrade entry) {
    CapturedTrade match = entry.match;
    if (match == null) {
      return List.of();
    }
    Checks.that(found.remove(entry) || found.remove(match), "a recorded match stays");
    for (CapturedTrade side : List.of(entry, match)) {
      side.match = null;
      side.state = TradeState.ALLEGED;
      waiting.add(side);
    }
    return List.of(match);
  }

  /** Matches two trades manually whatever their references. Their terms have to agree. */
  public TradeView match(TradeId ours, TradeId theirs, Tolerance tolerance) {
    CapturedTrade one = entry(ours);
    CapturedTrade other = entry(theirs);
    if (one.match != null && one.match == other) {
      return view(one);
    }
    List<Difference> differences = tolerance.exceededBy(one.trade, other.trade);
    boolean open = isWaiting(one) && isWaiting(other);
    if (!open || !differences.isEmpty()) {
      throw TradeError.TRADES_DIFFER.field(
          "trade_id",
          theirs.toString(),
          open
              ? tolerance.explain(differences.get(0))
              : "one of the two is no longer waiting for a match");
    }
    propose(one, other);
    return view(one);
  }

  /**
   * Matches waiting trades whose amounts differ within a tolerance. Unlike exact matching, this is
   * no part of a replay, since the tolerance may have been another one at the time.
   */
  public void matchWithin(Tolerance tolerance, Predicate<Trade> isInTime) {
    if (!tolerance.equals(Tolerance.NONE)) {
      waiting.matchWithin(tolerance, isInTime, this::propose);
    }
  }

  /**
   * Ends a trade and its match. The first final state stands and is returned to later callers.
   *
   * @param end one of the final states
   */
  public TradeView end(TradeId id, TradeState end) {
    return end(id, end, List.of());
  }

  /**
   * The same, in favour of held replacements. They match each other if they can, else any trade.
   */
  public TradeView end(TradeId id, TradeState end, List<TradeId> successors) {
    Checks.that(end.isEnd(), "a trade ends in a final state");
    CapturedTrade entry = entry(id);
    if (entry.state.isEnd()) {
      return view(entry);
    }
    Checks.that(
        entry.match != null || end != TradeState.SETTLED, "only a matched trade can be settled");
    if (Amendments.isHeld(entry)) {
      entry.state = end;
    } else if (entry.match == null) {
      waiting.remove(entry);
      entry.state = end;
      // With one candidate fewer, an ambiguous match may have become unique.
      waiting.candidates(entry.trade).forEach(this::match);
    } else {
      entry.state = end;
      entry.match.state = end;
      found.remove(entry);
      found.remove(entry.match);
      amendments.ended(entry.match, successors);
    }
    amendments.ended(entry, successors);
    release(amendments.release(successors));
    return view(entry);
  }

  private void release(List<CapturedTrade> released) {
    released.forEach(waiting::add);
    if (released.size() == 2 && MatchKey.canMatch(released.get(0).trade, released.get(1).trade)) {
      propose(released.get(0), released.get(1));
    }
    released.forEach(this::match);
  }

  private static boolean isWaiting(CapturedTrade entry) {
    return entry.state == TradeState.ALLEGED && !Amendments.isHeld(entry);
  }

  /**
   * The room for new trades, as of now.
   *
   * @param closed value dates, whose trades take no places
   */
  public TradeRoom room(int placesMax, Set<LocalDate> closed, Tolerance tolerance) {
    return new TradeRoom(
        placesMax, places.byBank(closed), trade -> waiting.matches(trade, tolerance));
  }

  public ExecutionIndex executions() {
    return executions;
  }

  public Amendments amendments() {
    return amendments;
  }

  public UnadmittedTrades unadmitted() {
    return unadmitted;
  }

  /** Unmatched trades past their cut-off. */
  public List<Trade> late(CutOffs cutOffs, Instant moment) {
    Predicate<Trade> isLate = trade -> cutOffs.matching().isOver(trade.terms().valueDate(), moment);
    return Stream.concat(waiting.having(isLate).stream(), amendments.held().filter(isLate))
        .toList();
  }

  /** A trade and its state; fails with {@code trade_not_found}. */
  public TradeView get(TradeId id) {
    return view(entry(id));
  }

  /** A trade as captured; empty if it is not in the book. */
  public Optional<Trade> find(TradeId id) {
    return Optional.ofNullable(entries.get(id)).map(entry -> entry.trade);
  }

  /** A trade's state; empty if it is not in the book. */
  public Optional<TradeState> state(TradeId id) {
    return Optional.ofNullable(entries.get(id)).map(entry -> entry.state);
  }

  /** Number of ended trades by value date, counting each side. */
  public NavigableMap<LocalDate, Integer> ended(Set<LocalDate> valueDates) {
    NavigableMap<LocalDate, Integer> counts = new TreeMap<>();
    entries.values().stream()
        .filter(entry -> entry.state.isEnd())
        .map(entry -> entry.trade.terms().valueDate())
        .filter(valueDates::contains)
        .forEach(valueDate -> counts.merge(valueDate, 1, Integer::sum));
    return counts;
  }

  /** Removes the ended trades of a value date. They cannot change, and the ledger keeps them. */
  public void forget(LocalDate valueDate) {
    Iterator<CapturedTrade> all = entries.values().iterator();
    while (all.hasNext()) {
      CapturedTrade entry = all.next();
      if (entry.state.isEnd() && entry.trade.terms().valueDate().equals(valueDate)) {
        all.remove();
        utis.remove(entry.trade);
        places.add(entry.trade, -1);
      }
    }
    amendments.forget(valueDate);
    executions.forget();
  }

  /** Number of trades, counting each side. */
  public int size() {
    return entries.size();
  }

  /** All trades in order of capture. */
  public Stream<TradeView> trades() {
    return entries.values().stream().map(this::view);
  }

  /** Trades of other banks with this one that it has not captured. */
  public List<Trade> allegedTo(String bank) {
    return waiting.having(trade -> trade.counterparty().equals(bank));
  }

  /** Near matches between a bank's own unmatched trades and those alleged to it. */
  public List<NearMiss> nearMisses(String bank) {
    return NearMiss.between(waiting.having(trade -> trade.party().equals(bank)), allegedTo(bank));
  }

  /** The trades in one state, in order of capture. */
  public Stream<Trade> trades(TradeState state) {
    return entries.values().stream()
        .filter(entry -> entry.state == state)
        .map(entry -> entry.trade);
  }

  private void match(CapturedTrade entry) {
    List<CapturedTrade> candidates = waiting.candidates(entry.trade);
    if (entry.state == TradeState.ALLEGED && !candidates.isEmpty()) {
      MatchChoice.among(entry.trade, candidates).ifPresent(theirs -> propose(entry, theirs));
    }
  }

  private void propose(CapturedTrade one, CapturedTrade other) {
    join(one, other);
    found.add(one);
  }

  private void join(CapturedTrade one, CapturedTrade other) {
    waiting.remove(one);
    waiting.remove(other);
    one.linkWith(other);
    one.state = TradeState.MATCHED;
    other.state = TradeState.MATCHED;
  }

  private CapturedTrade entry(TradeId id) {
    CapturedTrade entry = entries.get(id);
    if (entry == null) {
      throw TradeRefusals.notFound("trade_id", id.toString(), "no trade has this id");
    }
    return entry;
  }

  private TradeView view(CapturedTrade entry) {
    List<TradeId> ambiguous =
        isWaiting(entry)
            ? waiting.candidates(entry.trade).stream().map(one -> one.trade.id()).toList()
            : List.of();
    return new TradeView(
        entry.trade,
        entry.state,
        Optional.ofNullable(entry.match).map(match -> match.trade.id()),
        ambiguous,
        entry.change,
        entry.match == null ? entry.trade.receivedAmount() : entry.match.trade.paidAmount(),
        unadmitted.includes(entry));
  }
}
