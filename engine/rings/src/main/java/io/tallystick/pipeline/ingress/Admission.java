package io.tallystick.pipeline.ingress;

import io.tallystick.base.TallystickException;
import io.tallystick.pipeline.error.RingError;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Decides whether bodies are accepted. Each watcher (disk space, journal backlog, leadership) can
 * set a reason for refusing them.
 */
public final class Admission {
  /** Components that can refuse bodies; callers get the first reason in this order. */
  public enum Watcher {
    RECOVERY,
    LEADERSHIP,
    DISK,
    BACKLOG
  }

  private final AtomicReference<TallystickException[]> reasons =
      new AtomicReference<>(new TallystickException[Watcher.values().length]);

  /** Sets a watcher's reason to refuse bodies; null removes it. */
  public void set(Watcher watcher, TallystickException reason) {
    reasons.updateAndGet(
        old -> {
          TallystickException[] changed = old.clone();
          changed[watcher.ordinal()] = reason;
          return changed;
        });
  }

  /** Refuses all further bodies, because the node has failed. Returns the refusal. */
  public TallystickException fail() {
    TallystickException failed =
        RingError.NODE_FAILED.retry("the node has failed and is stopping", 5_000);
    set(Watcher.RECOVERY, failed);
    return failed;
  }

  /** The first reason to refuse; null if there is none. */
  public TallystickException refusal() {
    for (TallystickException reason : reasons.get()) {
      if (reason != null) {
        return reason;
      }
    }
    return null;
  }
}
