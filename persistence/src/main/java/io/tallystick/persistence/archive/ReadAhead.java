package io.tallystick.persistence.archive;

import io.tallystick.base.Checks;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Returns a store's packs in order, and fetches the following ones in parallel. A pack's size is
 * unknown beforehand, so each fetch gets a limit from the size of the last pack, and these limits
 * share {@value #BYTES_MAX} bytes. A pack beyond its limit is fetched again when its turn comes. A
 * failure is reported only when its pack is asked for. Not thread-safe.
 */
final class ReadAhead {
  private static final int BYTES_MAX = 64 << 20;
  private static final int LIMIT_BYTES_MIN = 512 << 10;

  /** Idle threads end, so nothing has to be closed. */
  private static final long IDLE_S_MAX = 2;

  private final PackStore store;
  private final long newest;
  private final ThreadPoolExecutor threads;
  private final ArrayDeque<Fetch> ahead = new ArrayDeque<>();
  private long reservedBytes;
  private long next;

  private record Fetch(int limitBytes, CompletableFuture<Optional<byte[]>> bytes) {}

  ReadAhead(PackStore store, long first, long newest) {
    this.next = first;
    this.store = store;
    this.newest = newest;
    int count = store.parallelReads();
    this.threads =
        new ThreadPoolExecutor(
            count,
            count,
            IDLE_S_MAX,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            DaemonThreads.numbered("archive-get"));
    threads.allowCoreThreadTimeOut(true);
  }

  /** Reads the packs from the first one on, as {@link PackStore#read(long)} does. */
  Optional<byte[]> read(long number) {
    Checks.equal(number, next++, "next pack");
    Optional<byte[]> bytes = ahead.isEmpty() ? store.read(number) : take(number);
    if (store.parallelReads() > 1) {
      bytes.ifPresent(pack -> fetch(Math.max(LIMIT_BYTES_MIN, 2L * pack.length)));
    }
    return bytes;
  }

  private Optional<byte[]> take(long number) {
    Fetch fetch = ahead.remove();
    reservedBytes -= fetch.limitBytes();
    try {
      Optional<byte[]> bytes = fetch.bytes().join();
      boolean isCut = bytes.isPresent() && bytes.get().length == fetch.limitBytes();
      return isCut ? store.read(number) : bytes;
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof TallystickException known ? known : failed;
    }
  }

  private void fetch(long limitBytes) {
    while (ahead.size() < store.parallelReads()
        && next + ahead.size() <= newest
        && reservedBytes + limitBytes <= BYTES_MAX) {
      long number = next + ahead.size();
      int limit = (int) limitBytes;
      ahead.add(
          new Fetch(
              limit, CompletableFuture.supplyAsync(() -> store.read(number, limit), threads)));
      reservedBytes += limit;
    }
  }
}
