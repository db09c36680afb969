package io.tallystick.cli.cluster.demo;

import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.BinaryResults;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends a body until it is acknowledged, moving to the next node after each failure. Every attempt
 * sends the same bytes, and an id takes effect only once, so nothing settles twice. Thread-safe.
 */
final class FailoverSender {
  /** Deadline of one attempt, in milliseconds. A node that cannot settle says so by then. */
  static final long TRY_MS = 2_000;

  /** Timeout for a node's response: longer than {@link #TRY_MS} and its lookup of outcomes. */
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(8);

  /**
   * Pause between attempts: far shorter than servers ask for, to measure the interruption
   * precisely.
   */
  private static final long PAUSE_MS = 20;

  private final List<ApiClient> nodes;
  private final AtomicInteger current = new AtomicInteger();

  /**
   * @param options of all nodes, the first to try first
   */
  FailoverSender(List<ClientOptions> options) {
    this.nodes =
        options.stream()
            .map(
                node ->
                    LedgerClient.connect(node.retryFor(Duration.ZERO).answerWithin(ANSWER_TIMEOUT)))
            .map(client -> client.api().withRequestTimeout(TRY_MS))
            .toList();
  }

  /**
   * Sends a body.
   *
   * @return the rows that were not created
   * @throws InterruptedException if the sending thread is asked to end
   */
  BinaryResults send(byte[] records, int length) throws InterruptedException {
    while (true) {
      int node = current.get();
      try {
        return nodes.get(node).postRecords(records, length);
      } catch (TallystickException failure) {
        if (Thread.currentThread().isInterrupted()) {
          throw new InterruptedException("while sending");
        }
        switch (failure.kind()) {
          case TOO_MANY -> Thread.sleep(PAUSE_MS);
          case UNAVAILABLE, OUTCOME_UNKNOWN -> {
            current.compareAndSet(node, (node + 1) % nodes.size());
            Thread.sleep(PAUSE_MS);
          }
          default -> throw failure;
        }
      }
    }
  }
}
