package io.tallystick.api.http;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What {@link ConnectionSlots} knows of one connection. Thread-safe; requests outside the reserve
 * only write fields and take no lock.
 */
final class ConnectionSlot {
  /** The holder of a connection on which no request has been authenticated. */
  static final int ANONYMOUS = -1;

  /**
   * How long a connection must be quiet to count as idle. A new or recently used connection is
   * likely to have a request on its way, which closing would lose.
   */
  static final long IDLE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long BUSY = Long.MIN_VALUE;

  /** How a connection gives up its slot. */
  enum Eviction {
    /** It closes once it is idle, or with its next response. */
    WHEN_DONE,

    /** It gets 503 and closes. No request on it has been authenticated, and none will be. */
    REFUSED
  }

  private final ConnectionSlots slots;
  private final Consumer<Eviction> evictions;
  private volatile long quietSinceNanos = BUSY;
  private volatile int holder = ANONYMOUS;
  private volatile boolean regular;
  private volatile boolean leaving;

  ConnectionSlot(ConnectionSlots slots, Consumer<Eviction> evictions) {
    this.slots = slots;
    this.evictions = evictions;
  }

  /** The first bytes of a request have arrived. */
  void busy() {
    quietSinceNanos = BUSY;
  }

  /** No handshake, request or response is in progress. */
  void quiet(long sinceNanos) {
    quietSinceNanos = sinceNanos;
  }

  /** 0 while the connection is busy. */
  long quietNanos(long nowNanos) {
    long since = quietSinceNanos;
    return since == BUSY ? 0 : nowNanos - since;
  }

  boolean isIdle(long nowNanos) {
    return quietNanos(nowNanos) >= IDLE_AFTER_NANOS;
  }

  /**
   * Records the sender of a request, before the request has any effect.
   *
   * @throws io.tallystick.base.TallystickException as {@link ConnectionSlots#claim}
   */
  void authenticated(int participant, LongSupplier nowNanos) {
    if (regular) {
      holder = participant;
    } else {
      slots.claim(this, participant, nowNanos.getAsLong());
    }
  }

  /** The participant of the latest authenticated request, or {@link #ANONYMOUS}. */
  int holder() {
    return holder;
  }

  void heldBy(int participant) {
    holder = participant;
  }

  void becomeRegular() {
    regular = true;
  }

  /** Whether the connection must close as soon as that loses no request. */
  boolean isLeaving() {
    return leaving;
  }

  void evict(Eviction how) {
    leaving = true;
    evictions.accept(how);
  }
}
