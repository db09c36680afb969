package io.tallystick.account;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** Counts single transfers at this node's account actors. */
public final class AccountActorStats {
  private final LongAdder passed = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private final LongAdder guarded = new LongAdder();
  private final AtomicInteger active = new AtomicInteger();

  public void pass() {
    passed.increment();
  }

  public void refuse() {
    refused.increment();
  }

  public void guard() {
    guarded.increment();
  }

  public void active(int actors) {
    active.set(actors);
  }

  /** Single transfers of unguarded accounts that were forwarded. */
  public long passed() {
    return passed.sum();
  }

  /** Single transfers refused because their account had too many in flight. */
  public long refused() {
    return refused.sum();
  }

  /** Single transfers sent to the actor of a guarded account. */
  public long guarded() {
    return guarded.sum();
  }

  /** Number of actors of unguarded accounts in memory. */
  public int active() {
    return active.get();
  }
}
