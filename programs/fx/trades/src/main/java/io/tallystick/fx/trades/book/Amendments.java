package io.tallystick.fx.trades.book;

import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The requests, held replacements and further references in a {@link TradeBook}.
 *
 * <p>Invariant: a replacement is held until the trade that it replaces ends in its favour. Two
 * versions of a trade are therefore never both matched.
 */
public final class Amendments {
  private final Map<TradeId, CapturedTrade> entries;

  /** Held replacements, and trades with a request of their bank. */
  private final Set<CapturedTrade> pending = new TreeSet<>(CapturedTrade.OLDEST_FIRST);

  /** Affirmed sides and replaced trades, so that following an affirmation reads no other trade. */
  private final Set<CapturedTrade> affirmedOrReplaced = new TreeSet<>(CapturedTrade.OLDEST_FIRST);

  private final Map<TradeId, TradeReference> references = new LinkedHashMap<>();
  private final Places referencePlaces = new Places();
  private long revision;

  Amendments(Map<TradeId, CapturedTrade> entries) {
    this.entries = entries;
  }

  void entered(CapturedTrade entry) {
    if (AffirmedSides.isAffirmed(entry.trade.id())) {
      affirmedOrReplaced.add(entry);
    }
  }

  /**
   * The sides in a state that stem from an affirmation or have a successor, in order of capture.
   */
  public Stream<Trade> affirmedOrReplaced(TradeState state) {
    return affirmedOrReplaced.stream()
        .filter(entry -> entry.state == state)
        .map(entry -> entry.trade);
  }

  /** Holds a new replacement, which becomes its bank's request. */
  void hold(CapturedTrade replacement) {
    set(replacement, ChangeState.HELD);
    request(
        replacement.trade.replaces().orElseThrow(),
        ChangeState.Kind.AMEND_REQUESTED,
        Optional.of(replacement.trade.id()));
  }

  /**
   * Applies a reference. A cancellation becomes its bank's request; unchanged terms withdraw the
   * request.
   */
  public void add(TradeReference reference) {
    restore(reference);
    if (reference.action() == Action.CANCEL) {
      request(reference.trade(), ChangeState.Kind.CANCEL_REQUESTED, Optional.empty());
    } else if (reference.action() == Action.AMEND) {
      request(reference.trade(), ChangeState.Kind.NONE, Optional.empty());
    }
  }

  /** Adds a reference without its effect on requests. */
  public void restore(TradeReference reference) {
    CapturedTrade entry = entries.get(reference.trade());
    if (entry != null && references.put(reference.id(), reference) == null) {
      referencePlaces.count(entry.trade, 1);
    }
  }

  /**
   * Whether a bank has fewer references than are still free, as with the places of trades.
   *
   * @param closed value dates, whose references do not count
   */
  public boolean hasRoomForReference(String bank, int referencesMax, Set<LocalDate> closed) {
    Map<String, Integer> taken = referencePlaces.byBank(closed);
    int free = referencesMax - taken.values().stream().mapToInt(Integer::intValue).sum();
    return taken.getOrDefault(bank, 0) < free;
  }

  /**
   * A request may be recorded just after another desk has ended its trade. It then has no effect.
   */
  private void request(TradeId trade, ChangeState.Kind kind, Optional<TradeId> replacement) {
    CapturedTrade entry = entries.get(trade);
    if (entry != null && !entry.state.isEnd() && !isHeld(entry)) {
      set(entry, entry.change.with(kind, replacement));
    }
  }

  /** Applies the number of the latest request on a matched pair. */
  public void count(List<TradeId> pair, int number) {
    pair.stream()
        .map(entries::get)
        .filter(entry -> entry != null && !entry.state.isEnd())
        .forEach(entry -> set(entry, entry.change.withRequests(number)));
  }

  /**
   * Drops the request of a trade that has ended, or the request of which it was the replacement.
   */
  void ended(CapturedTrade entry, List<TradeId> successors) {
    if (isHeld(entry) && isWanted(entry)) {
      request(entry.trade.replaces().orElseThrow(), ChangeState.Kind.NONE, Optional.empty());
    }
    if (!successors.isEmpty() || !entry.change.equals(ChangeState.NONE)) {
      set(entry, ChangeState.ended(entry.trade.id(), successors));
    }
  }

  /** Ends the hold on replacements. Returns those that are still open. */
  List<CapturedTrade> release(List<TradeId> successors) {
    List<CapturedTrade> open =
        successors.stream()
            .map(entries::get)
            .filter(entry -> entry != null && isHeld(entry))
            .toList();
    open.forEach(entry -> set(entry, ChangeState.NONE));
    return open;
  }

  void set(CapturedTrade entry, ChangeState change) {
    entry.change = change;
    revision++;
    if (change.successor().isPresent()) {
      affirmedOrReplaced.add(entry);
    }
    if (change.isPending()) {
      pending.add(entry);
    } else {
      pending.remove(entry);
    }
  }

  static boolean isHeld(CapturedTrade entry) {
    return entry.change.kind() == ChangeState.Kind.HELD;
  }

  private boolean isWanted(CapturedTrade replacement) {
    CapturedTrade old = entries.get(replacement.trade.replaces().orElseThrow());
    return old != null && old.change.replacement().equals(Optional.of(replacement.trade.id()));
  }

  Stream<Trade> held() {
    return pending.stream().filter(Amendments::isHeld).map(entry -> entry.trade);
  }

  /** Held replacements of trades that have ended otherwise. They have to be cancelled. */
  public List<TradeId> lapsed() {
    return pending.stream()
        .filter(entry -> isHeld(entry) && !isWanted(entry))
        .map(entry -> entry.trade.id())
        .toList();
  }

  /** Requests of other banks that wait for this one, oldest trade first. */
  public List<ChangeRequest> requestsTo(String bank) {
    return pending.stream()
        .filter(entry -> entry.change.isRequested() && entry.match != null)
        .filter(entry -> entry.trade.counterparty().equals(bank))
        .map(
            entry ->
                new ChangeRequest(
                    entry.trade,
                    entry.match.trade,
                    entry
                        .change
                        .replacement()
                        .map(id -> entries.get(id).trade)
                        .filter(trade -> trade.counterparty().equals(bank))))
        .toList();
  }

  /** A reference that is not itself a trade. */
  public Optional<TradeReference> reference(TradeId id) {
    return Optional.ofNullable(references.get(id));
  }

  public Collection<TradeReference> references() {
    return Collections.unmodifiableCollection(references.values());
  }

  /** Rises whenever a request changes. */
  public long revision() {
    return revision;
  }

  /** Removes what concerns trades that have left the book. */
  void forget(LocalDate closed) {
    referencePlaces.forget(closed);
    affirmedOrReplaced.removeIf(entry -> !entries.containsKey(entry.trade.id()));
    references.values().removeIf(reference -> !entries.containsKey(reference.trade()));
  }
}
