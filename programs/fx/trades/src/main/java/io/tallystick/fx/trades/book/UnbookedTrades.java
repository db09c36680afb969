package io.tallystick.fx.trades.book;

import io.tallystick.fx.trades.book.CaptureRules.Fresh;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * New trades that are decided but not yet in the book, so that {@link CaptureRules} cannot see
 * them.
 */
public final class UnbookedTrades {
  private final Map<TradeId, Trade> trades = new HashMap<>();
  private final List<Trade> resent = new ArrayList<>();
  private final Set<Execution> claimed = new HashSet<>();

  public void add(Fresh one) {
    trades.put(one.trade().id(), one.trade());
    one.claims().forEach(claim -> claimed.add(claim.execution()));
    if (one.trade().isResent() || one.trade().isDropCopy()) {
      resent.add(one.trade());
    }
  }

  public boolean isEmpty() {
    return trades.isEmpty();
  }

  /** Whether a message must not be decided yet: its refusal would be final, even for a repeat. */
  public boolean mayBeRepeatedBy(TradeMessage message) {
    return message.delivery().isPresent()
        ? message.objection().isPresent() && !isEmpty()
        : trades.containsKey(message.trade().id());
  }

  /** Whether the decision on a message stands once these trades are in the book. */
  public boolean isIndependent(TradeMessage message, Fresh one) {
    return !trades.containsKey(one.trade().id())
        && one.claims().stream().noneMatch(claim -> claimed.contains(claim.execution()))
        && message.delivery().filter(delivery -> mayBeCopy(one.trade(), delivery)).isEmpty();
  }

  private boolean mayBeCopy(Trade stated, Delivery delivery) {
    return (delivery.isSuspect() ? trades.values() : resent)
        .stream()
            .anyMatch(
                other ->
                    CaptureRules.mayBeOneFill(stated, other)
                        || (MatchKey.areEqual(stated, other)
                            && CopyDoubt.between(stated, delivery, other).isPresent()));
  }
}
