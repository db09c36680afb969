package io.tallystick.traffic.card;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a simulated issuer holds, by network id. A message is identified by its network id and step,
 * and takes effect once. Amounts are minor units. Not thread-safe.
 */
final class IssuerBook {
  private static final Decision ALREADY_REVERSED = new Decision("12", 0);
  private static final Decision ACKNOWLEDGED = new Decision(AcquirerLink.APPROVED, 0);

  private final int messagesMax;
  private final Map<Long, Hold> holds = new LinkedHashMap<>();
  private int messages;

  /** Element 39, and the approved amount. */
  record Decision(String code, long amount) {}

  private static final class Hold {
    /** By step. Nearly all holds have one. */
    final Map<Long, Decision> decisions = new HashMap<>(2);

    /** What a reversal can still release of each increment, by step. */
    final Map<Long, Long> increments = new HashMap<>(2);

    long total;
  }

  /** A book that forgets its oldest holds beyond this number of messages. */
  IssuerBook(int messagesMax) {
    this.messagesMax = messagesMax;
  }

  /** Holds the decided amount. Returns the earlier decision instead, if there is one. */
  Decision request(long networkId, long step, boolean isIncrement, Decision decision) {
    Hold hold = hold(networkId);
    if (record(hold, step, decision)) {
      hold.total += decision.amount();
      if (isIncrement) {
        hold.increments.put(step, decision.amount());
      }
    }
    return hold.decisions.get(step);
  }

  /** Sets the total, which absorbs the earlier increments. */
  void advise(long networkId, long step, long total) {
    Hold hold = hold(networkId);
    if (record(hold, step, ACKNOWLEDGED)) {
      hold.total = total;
      hold.increments.replaceAll((increment, amount) -> 0L);
    }
  }

  /**
   * Lowers a hold. An original that has not arrived yet will be declined.
   *
   * @param remaining of the original if that is an increment, and otherwise of the whole hold
   */
  void reverse(long networkId, long step, long originalStep, long remaining) {
    Hold hold = hold(networkId);
    if (!record(hold, step, ACKNOWLEDGED)) {
      return;
    }
    if (record(hold, originalStep, ALREADY_REVERSED)) {
      hold.increments.put(originalStep, 0L);
    }
    long released = Math.max(0, hold.increments.getOrDefault(originalStep, hold.total) - remaining);
    hold.increments.computeIfPresent(originalStep, (increment, amount) -> amount - released);
    hold.total = Math.max(0, hold.total - released);
  }

  private Hold hold(long networkId) {
    while (messages > messagesMax) {
      messages -= holds.remove(holds.keySet().iterator().next()).decisions.size();
    }
    return holds.computeIfAbsent(networkId, id -> new Hold());
  }

  /** Returns whether the message is new. */
  private boolean record(Hold hold, long step, Decision decision) {
    boolean isNew = hold.decisions.putIfAbsent(step, decision) == null;
    messages += isNew ? 1 : 0;
    return isNew;
  }

  long held(long networkId) {
    return holds.containsKey(networkId) ? holds.get(networkId).total : 0;
  }

  Map<Long, Long> openHolds() {
    return holds.keySet().stream()
        .filter(id -> held(id) > 0)
        .collect(Collectors.toMap(id -> id, this::held));
  }
}
