package io.tallystick.testkit;

import io.tallystick.base.DaemonThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Starts the next test's node while a test runs, and stops used nodes in the background, so that
 * tests wait for neither. Thread-safe.
 */
final class NodeSupply implements AutoCloseable {
  private final Executor background =
      task -> new DaemonThreads("tallystick-testkit").newThread(task).start();
  private final Supplier<SiteNode> start;
  private final Consumer<SiteNode> stop;
  private final List<CompletableFuture<Void>> stopping = new ArrayList<>();

  /** Null before the first node is taken, and after closing. */
  private CompletableFuture<SiteNode> spare;

  NodeSupply(Supplier<SiteNode> start, Consumer<SiteNode> stop) {
    this.start = start;
    this.stop = stop;
  }

  /** A node with an empty ledger. */
  SiteNode take() {
    CompletableFuture<SiteNode> prepared = takeSpare();
    SiteNode node = prepared == null ? start.get() : await(prepared);
    prepareSpare();
    return node;
  }

  private synchronized CompletableFuture<SiteNode> takeSpare() {
    CompletableFuture<SiteNode> prepared = spare;
    spare = null;
    return prepared;
  }

  private synchronized void prepareSpare() {
    if (spare == null) {
      spare = CompletableFuture.supplyAsync(start, background);
    }
  }

  synchronized void discard(SiteNode node) {
    // Failures stay in the list, so that closing reports them.
    stopping.removeIf(stopped -> stopped.isDone() && !stopped.isCompletedExceptionally());
    stopping.add(CompletableFuture.runAsync(() -> stop.accept(node), background));
  }

  /** Waits until the spare node and all discarded ones have stopped. */
  @Override
  public synchronized void close() {
    if (spare != null) {
      stopping.add(takeSpare().thenAccept(stop));
    }
    await(CompletableFuture.allOf(stopping.toArray(CompletableFuture<?>[]::new)));
  }

  private static <T> T await(CompletableFuture<T> result) {
    try {
      return result.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }
}
