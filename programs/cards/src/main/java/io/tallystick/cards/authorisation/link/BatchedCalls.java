package io.tallystick.cards.authorisation.link;

import io.tallystick.base.DaemonThreads;
import io.tallystick.cards.authorisation.routed.log.RouteLogs;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.HistoryRead;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;

/** Sends the chains of concurrent messages in shared requests, and reads their histories so. */
final class BatchedCalls implements RoutingCalls, AutoCloseable {
  /** Under load, a call waits half of this on average. */
  private static final Batcher.Pace PACE = new Batcher.Pace(10, System::nanoTime, Thread::sleep);

  /** Of one history. A longer one is read on alone, so that it delays no other message. */
  private static final int SHARED_ROWS_MAX = 12;

  /** Threads for the reads of increments, reversals, advices and repeats. */
  static final int READERS = 64;

  private final Ledger ledger;
  private final RequestLimit limit;
  private final Batcher<List<Posting>, List<RowResult>> chains;
  private final Batcher<HistoryRead, HistoryRead> histories;
  private final Batcher<RouteKey, RoutedAuthorisation> logs;
  private final Ledger sharingHistories;

  /** Its queue is bounded by {@link Deadlines#UNFINISHED_MAX}. */
  private final ExecutorService readers =
      Executors.newFixedThreadPool(READERS, new DaemonThreads("card-reader"));

  /** The reads that run or wait for a reader. A pool that is shut down drops its queue. */
  private final Set<CompletableFuture<?>> openReads = ConcurrentHashMap.newKeySet();

  /** Apart from the readers, which may all be waiting for it. */
  private final ExecutorService sharedReads =
      Executors.newFixedThreadPool(2 * Batcher.IN_FLIGHT_MAX, new DaemonThreads("card-histories"));

  /**
   * Starts its threads.
   *
   * @param links the links' threads, where the responses of a request are then written together
   */
  BatchedCalls(Ledger ledger, Executor links, RequestLimit limit) {
    this.limit = limit;
    this.ledger = ledger;
    this.chains = new Batcher<>(PACE, this::submitAll, links);
    this.histories = new Batcher<>(PACE, this::readAll, Runnable::run);
    this.logs = new Batcher<>(PACE, this::readLogs, links);
    this.sharingHistories =
        new ForwardingLedger(ledger) {
          @Override
          public void history(String account, long fromNs, Predicate<Settled> wantsMore) {
            readShared(account, fromNs, wantsMore);
          }
        };
  }

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> chain) {
    Runnable ended = limit.chainBegins();
    CompletableFuture<List<RowResult>> result = chains.add(chain);
    var unused = result.whenComplete((rows, failure) -> ended.run());
    return result;
  }

  private CompletableFuture<List<List<RowResult>>> submitAll(List<List<Posting>> all) {
    List<Posting> rows = new ArrayList<>();
    all.forEach(rows::addAll);
    return ledger
        .submit(rows)
        .thenApply(
            results -> {
              List<List<RowResult>> byChain = new ArrayList<>(all.size());
              int from = 0;
              for (List<Posting> chain : all) {
                byChain.add(results.subList(from, from + chain.size()));
                from += chain.size();
              }
              return byChain;
            });
  }

  // Every failure ends in the result, and a CompletableFuture equals only itself.
  @SuppressWarnings({"FutureReturnValueIgnored", "CollectionUndefinedEquality"})
  @Override
  public <T> CompletableFuture<T> read(Function<Ledger, T> query) {
    CompletableFuture<T> result = new CompletableFuture<>();
    openReads.add(result);
    result.whenComplete((value, failure) -> openReads.remove(result));
    try {
      result.completeAsync(() -> query.apply(sharingHistories), readers);
    } catch (RejectedExecutionException closed) {
      result.completeExceptionally(Batcher.stopped());
    }
    return result;
  }

  @Override
  public CompletableFuture<RoutedAuthorisation> log(RouteKey key) {
    return logs.add(key);
  }

  private CompletableFuture<List<RoutedAuthorisation>> readLogs(List<RouteKey> keys) {
    return CompletableFuture.supplyAsync(() -> new RouteLogs(ledger).read(keys), sharedReads);
  }

  private void readShared(String account, long fromNs, Predicate<Settled> wantsMore) {
    List<Settled> wanted = new ArrayList<>();
    Predicate<Settled> first =
        row -> wantsMore.test(row) && wanted.add(row) && wanted.size() < SHARED_ROWS_MAX;
    histories.add(new HistoryRead(account, fromNs, first)).join();
    if (wanted.size() == SHARED_ROWS_MAX) {
      long passedNs = wanted.get(SHARED_ROWS_MAX - 1).timestampNs();
      ledger.history(account, fromNs, row -> row.timestampNs() >= passedNs || wantsMore.test(row));
    }
  }

  private CompletableFuture<List<HistoryRead>> readAll(List<HistoryRead> reads) {
    return CompletableFuture.runAsync(() -> ledger.histories(reads), sharedReads)
        .thenApply(done -> reads);
  }

  /** Fails every open call; see {@link Batcher#close}. */
  @Override
  public void close() {
    chains.close();
    logs.close();
    readers.shutdownNow();
    openReads.forEach(read -> read.completeExceptionally(Batcher.stopped()));
    histories.close();
    sharedReads.shutdownNow();
  }
}
