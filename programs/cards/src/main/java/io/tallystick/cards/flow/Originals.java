package io.tallystick.cards.flow;

import io.tallystick.cards.clearing.Original;
import io.tallystick.cards.clearing.RecordTransfers;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Finds the original records of reversals and disputes. Each takes two requests, so several are
 * looked up concurrently: one after another, 60,000 reversals would take minutes.
 */
final class Originals implements AutoCloseable {
  /** Number of records looked up together. */
  static final int TOGETHER_MAX = 1_024;

  private static final int THREADS = 8;

  private final Ledger ledger;

  /** Its threads start with the first look-ups. */
  private final ExecutorService lookups =
      Executors.newFixedThreadPool(
          THREADS,
          work -> {
            Thread thread = new Thread(work, "card-originals");
            thread.setDaemon(true);
            return thread;
          });

  Originals(Ledger ledger) {
    this.ledger = ledger;
  }

  /** The cleared record of each ARN, in the same order; empty if there is none. */
  List<Optional<Original>> find(List<String> arns) {
    return together(arns, this::find);
  }

  /** Runs a look-up for each key on these threads. The results have the order of the keys. */
  <K, V> List<V> together(Collection<K> keys, Function<K, V> lookUp) {
    List<CompletableFuture<V>> found =
        keys.stream()
            .map(key -> CompletableFuture.supplyAsync(() -> lookUp.apply(key), lookups))
            .toList();
    return found.stream().map(CompletableFuture::join).toList();
  }

  /** The cleared record of an ARN, after skipping attempts with used-up ids. */
  Optional<Original> find(String arn) {
    // Not thread-safe.
    Ids ids = new Ids();
    for (int attempt = 0; ; attempt++) {
      Id first = RecordTransfers.originalId(arn, attempt, 0, ids);
      Id second = RecordTransfers.originalId(arn, attempt, 1, ids);
      Optional<Settled> principal = ledger.find(first);
      if (principal.isPresent()) {
        return Optional.of(new Original(principal.get(), ledger.find(second).orElseThrow()));
      }
      if (!ledger.isRefused(first) && !ledger.isRefused(second)) {
        return Optional.empty();
      }
    }
  }

  @Override
  public void close() {
    lookups.shutdownNow();
  }
}
