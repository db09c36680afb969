package io.tallystick.persistence.file;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Remembers the first failed write or fsync of a store. The store then refuses all further writes:
 * after a failed fsync, the kernel considers the pages clean and the next fsync succeeds. Only a
 * restart is safe, which rewrites everything not known to be durable.
 */
public final class FailedWrites {
  private final String store;
  private final AtomicReference<TallystickException> first = new AtomicReference<>();

  /**
   * @param store the store's name, for messages
   */
  public FailedWrites(String store) {
    this.store = store;
  }

  /** Fails with {@code store_failed} if a write or fsync has failed before. */
  public void check() {
    TallystickException failure = first.get();
    if (failure != null) {
      throw PersistenceError.STORE_FAILED.error(
          "The " + store + " accepts nothing after a failed write: " + failure.getMessage(),
          failure);
    }
  }

  /** Remembers the first failure; returns the given one to be thrown. */
  public TallystickException fail(TallystickException failure) {
    first.compareAndSet(null, failure);
    return failure;
  }

  public boolean failed() {
    return first.get() != null;
  }
}
