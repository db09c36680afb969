package io.tallystick.fx.trades.book;

import java.util.List;
import java.util.Optional;

/**
 * The part that one side of a trade has in cancellations and amendments.
 *
 * @param replacement the trade that is to replace it, or has replaced it
 * @param requests number of requests that both banks have made on its match
 */
public record ChangeState(Kind kind, Optional<TradeId> replacement, int requests) {
  public static final ChangeState NONE = new ChangeState(Kind.NONE, Optional.empty(), 0);
  static final ChangeState HELD = new ChangeState(Kind.HELD, Optional.empty(), 0);

  /** The names are stored in snapshots. */
  public enum Kind {
    NONE,
    /** Its bank has cancelled it, but not the other bank. */
    CANCEL_REQUESTED,
    /** Its bank has replaced it, but not the other bank. */
    AMEND_REQUESTED,
    /** A replacement that matches nothing while the trade that it replaces stands. */
    HELD,
    /** Cancelled in favour of its replacement. */
    REPLACED
  }

  /** The state of a trade that has ended, among whose successors may be one of its own bank. */
  public static ChangeState ended(TradeId trade, List<TradeId> successors) {
    return successors.stream()
        .filter(successor -> successor.bank().equals(trade.bank()))
        .findFirst()
        .map(successor -> new ChangeState(Kind.REPLACED, Optional.of(successor), 0))
        .orElse(NONE);
  }

  /** Whether its bank has asked to cancel or replace it. */
  public boolean isRequested() {
    return kind == Kind.CANCEL_REQUESTED || kind == Kind.AMEND_REQUESTED;
  }

  /** Whether it waits for the other bank, as a request or as a replacement. */
  public boolean isPending() {
    return isRequested() || kind == Kind.HELD;
  }

  /** The trade that has replaced it. */
  public Optional<TradeId> successor() {
    return kind == Kind.REPLACED ? replacement : Optional.empty();
  }

  ChangeState with(Kind other, Optional<TradeId> otherReplacement) {
    return new ChangeState(other, otherReplacement, requests);
  }

  ChangeState withRequests(int number) {
    return new ChangeState(kind, replacement, number);
  }
}
