package io.tallystick.account;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** Counts single transfers at this node's account actors. */
public final class AccountActorStats {
  private final LongAdder passed = new LongAdder();
  private final LongAdder bypassed = new LongAdder();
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

  public void bypass() {
    bypassed.increment();
  }

  public void started() {
    active.incrementAndGet();
  }

  public void stopped() {
    active.decrementAndGet();
  }

  /** Single transfers that the actors of ordinary accounts on this node submitted. */
  public long passed() {
    return passed.sum();
  }

  /** Single transfers that the leader submitted itself, because their actor was unavailable. */
  public long bypassed() {
    return bypassed.sum();
  }

  /** Single transfers refused because their account had too many in flight. */
  public long refused() {
    return refused.sum();
  }

  /** Single transfers sent to the actor of a guarded account. */
  public long guarded() {
    return guarded.sum();
  }

  /** Number of actors of ordinary accounts in memory. */
  public int active() {
    return active.get();
  }
}
