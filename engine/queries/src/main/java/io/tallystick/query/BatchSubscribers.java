package io.tallystick.query;

import io.tallystick.settlement.Views.BatchRow;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Subscribers to sealed batches. They are called on the sealing thread and must not block it. A
 * subscriber that throws an exception is removed, so that it cannot stop a node.
 */
public final class BatchSubscribers {
  private static final Logger LOG = LoggerFactory.getLogger(BatchSubscribers.class);

  private final List<Consumer<BatchRow>> consumers = new CopyOnWriteArrayList<>();

  public AutoCloseable add(Consumer<BatchRow> consumer) {
    // A separate wrapper, so that a consumer subscribed twice can be removed once.
    Consumer<BatchRow> entry = consumer::accept;
    consumers.add(entry);
    return () -> consumers.remove(entry);
  }

  /** Notifies all subscribers; decodes the header only if there are any. */
  public void sealed(byte[] header, byte[] hash) {
    if (consumers.isEmpty()) {
      return;
    }
    BatchRow row = BatchReader.row(header.clone(), hash.clone());
    for (Consumer<BatchRow> consumer : consumers) {
      try {
        consumer.accept(row);
      } catch (RuntimeException e) {
        consumers.remove(consumer);
        LOG.warn("a subscriber to batches failed at height {} and was removed", row.height(), e);
      }
    }
  }
}
