package io.tallystick.storage.folder;

import io.tallystick.base.DaemonThreads;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.file.FreeSpace;
import io.tallystick.pipeline.ingress.Admission;
import io.tallystick.pipeline.ingress.LedgerRoom;
import io.tallystick.storage.error.StorageError;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches free disk space and the journal's backlog, and stops the intake of bodies before either
 * limit is reached. Warns if the ledger has filled its part of this node's heap.
 */
public final class CapacityWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CapacityWatch.class);
  private static final long LOOK_MS = 500;
  private static final long RETRY_AFTER_MS = 5_000;

  private final NodeFolder folder;
  private final NodeSettings settings;
  private final Admission admission;
  private final LongSupplier backlogBytes;
  private final LongSupplier ledgerBytes;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("capacity-watch"));
  private boolean diskFull;
  private boolean backlogFull;
  private boolean heapFull;

  private CapacityWatch(
      NodeFolder folder,
      NodeSettings settings,
      Admission admission,
      LongSupplier backlogBytes,
      LongSupplier ledgerBytes) {
    this.folder = folder;
    this.settings = settings;
    this.admission = admission;
    this.backlogBytes = backlogBytes;
    this.ledgerBytes = ledgerBytes;
  }

  /**
   * Checks once before it returns, so that a node with a full disk neither accepts bodies nor
   * leads.
   */
  public static CapacityWatch start(
      NodeFolder folder,
      NodeSettings settings,
      Admission admission,
      LongSupplier backlogBytes,
      LongSupplier ledgerBytes) {
    CapacityWatch watch = new CapacityWatch(folder, settings, admission, backlogBytes, ledgerBytes);
    watch.look();
    watch.timer.scheduleWithFixedDelay(watch::look, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
    return watch;
  }

  private void look() {
    try {
      lookAtDisk();
      lookAtBacklog();
      lookAtHeap();
    } catch (RuntimeException problem) {
      LOG.warn("checking disk space and backlog failed; retrying", problem);
    } catch (Error fatal) {
      DaemonThreads.escalate(fatal);
    }
  }

  private void lookAtDisk() {
    long free = FreeSpace.usableBytes(folder.root());
    boolean full = free < settings.store().freeBytesMin();
    if (full != diskFull) {
      LOG.warn(
          "{} bytes are free in {}: {}",
          free,
          folder.root(),
          full ? "refusing new bodies" : "enough again");
      diskFull = full;
    }
    admission.set(
        Admission.Watcher.DISK,
        full
            ? StorageError.DISK_NEARLY_FULL.retry(
                "only " + free + " bytes are free for the data folder; free some space",
                RETRY_AFTER_MS)
            : null);
  }

  /** Warns once, since a ledger never shrinks. */
  private void lookAtHeap() {
    long heap = Runtime.getRuntime().maxMemory();
    long used = ledgerBytes.getAsLong();
    if (!heapFull && used >= LedgerRoom.ledgerBytesMax(heap)) {
      heapFull = true;
      LOG.warn(
          "accounts and holds use {} MiB of this node's heap of {} MiB and cannot grow further:"
              + " give all ledger nodes a larger heap (-Xmx)",
          used >> 20,
          heap >> 20);
    }
  }

  private void lookAtBacklog() {
    long backlog = backlogBytes.getAsLong();
    long most = settings.journal().backlogBytesMax();
    // Bodies are accepted again only once a tenth is free, so that the state does not oscillate.
    boolean full = backlogFull ? backlog > most - most / 10 : backlog > most;
    if (full != backlogFull) {
      LOG.warn(
          "backlog for Cassandra of {} bytes: {}",
          backlog,
          full ? "refusing new bodies" : "accepting bodies again");
      backlogFull = full;
    }
    admission.set(
        Admission.Watcher.BACKLOG,
        full
            ? StorageError.JOURNAL_BACKLOG_FULL.retry(
                backlog
                    + " bytes are waiting to be journalled in Cassandra, above"
                    + " tallystick.journal.backlog-bytes-max",
                RETRY_AFTER_MS)
            : null);
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
