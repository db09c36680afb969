package io.tallystick.cards.acceptor;

import io.tallystick.base.DaemonThreads;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/** Lets the chains of concurrent messages share requests. A lone chain is not delayed. */
final class RowBatcher implements LedgerCalls, AutoCloseable {
  /** More requests in flight make them smaller, which costs CPU time on both sides. */
  private static final int SENDERS = 2;

  /** A chain has at most four rows and one note, so these fit into a request. */
  private static final int CHAINS_MAX = 1_000;

  /** Threads for the reads of increments, reversals and repeats. */
  private static final int READERS = 32;

  private final Ledger ledger;

  /** Bounded by {@link Deadlines#UNFINISHED_MAX}. */
  private final BlockingQueue<Queued> queue = new LinkedBlockingQueue<>();

  private final ExecutorService senders =
      Executors.newFixedThreadPool(SENDERS, new DaemonThreads("card-sender"));

  /** Its queue is bounded by {@link Deadlines#UNFINISHED_MAX}. */
  private final ExecutorService readers =
      Executors.newFixedThreadPool(READERS, new DaemonThreads("card-reader"));

  private record Queued(List<Posting> chain, CompletableFuture<List<RowResult>> results) {}

  RowBatcher(Ledger ledger) {
    this.ledger = ledger;
    for (int sender = 0; sender < SENDERS; sender++) {
      senders.execute(this::run);
    }
  }

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> chain) {
    Queued queued = new Queued(chain, new CompletableFuture<>());
    queue.add(queued);
    return queued.results();
  }

  @Override
  public <T> CompletableFuture<T> read(Function<Ledger, T> query) {
    return CompletableFuture.supplyAsync(() -> query.apply(ledger), readers);
  }

  private void run() {
    try {
      while (true) {
        List<Queued> body = new ArrayList<>(List.of(queue.take()));
        queue.drainTo(body, CHAINS_MAX - 1);
        send(body);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void send(List<Queued> body) {
    try {
      List<Posting> rows = new ArrayList<>();
      body.forEach(queued -> rows.addAll(queued.chain()));
      List<RowResult> results = ledger.submit(rows).join();
      int from = 0;
      for (Queued queued : body) {
        queued.results().complete(results.subList(from, from + queued.chain().size()));
        from += queued.chain().size();
      }
    } catch (RuntimeException failure) {
      body.forEach(queued -> queued.results().completeExceptionally(failure));
    }
  }

  @Override
  public void close() {
    readers.shutdownNow();
    senders.shutdownNow();
  }
}
