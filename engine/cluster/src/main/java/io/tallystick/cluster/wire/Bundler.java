package io.tallystick.cluster.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Collects small items for one receiver, since a message between nodes costs far more than a
 * transfer in it. A bundle has what was added until the executor got to it: an idle node sends each
 * item at once, and a busy one sends many together. Items keep their order. Thread-safe; callers
 * limit the number of items.
 *
 * @param <T> the items
 */
public final class Bundler<T> {
  /** Maximum size of a bundle, well within the smallest frame. A larger item travels alone. */
  public static final int BYTES_MAX = 32 << 10;

  private final Executor executor;
  private final ToIntFunction<T> bytes;
  private final Consumer<List<T>> send;

  /** Held while sending, so that bundles do not overtake each other. */
  private final Object sending = new Object();

  private List<T> waiting = new ArrayList<>();

  /**
   * @param bytes the maximum size of an item
   * @param send called by the executor with each bundle, which is never empty; must not block
   */
  public Bundler(Executor executor, ToIntFunction<T> bytes, Consumer<List<T>> send) {
    this.executor = executor;
    this.bytes = bytes;
    this.send = send;
  }

  public void add(T item) {
    boolean first;
    synchronized (this) {
      first = waiting.isEmpty();
      waiting.add(item);
    }
    if (first) {
      executor.execute(this::flush);
    }
  }

  private synchronized List<T> take() {
    List<T> taken = waiting;
    waiting = new ArrayList<>();
    return taken;
  }

  private void flush() {
    synchronized (sending) {
      List<T> items = take();
      int from = 0;
      long size = 0;
      for (int i = 0; i < items.size(); i++) {
        int itemBytes = bytes.applyAsInt(items.get(i));
        if (i > from && size + itemBytes > BYTES_MAX) {
          send.accept(items.subList(from, i));
          from = i;
          size = 0;
        }
        size += itemBytes;
      }
      send.accept(items.subList(from, items.size()));
    }
  }
}
