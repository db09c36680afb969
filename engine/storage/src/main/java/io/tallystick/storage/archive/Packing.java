package io.tallystick.storage.archive;

import io.tallystick.persistence.archive.PackWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Decides when a pack is due and what it carries. One thread takes steps; any may attach. */
final class Packing {
  /** A pack takes no further attachment beyond this size. */
  private static final long ATTACHED_BYTES_MAX = 16 << 20;

  /** An idle node checks this often that its archive is still there. */
  private static final long CHECK_EVERY_NS = TimeUnit.SECONDS.toNanos(1);

  private final ArchiveGate gate;
  private final PackWriter writer;
  private final WriterNote note;
  private final Runnable force;
  private final long intervalNs;
  private final LongSupplier nanoTime;

  /** The newest value of each name that no pack has yet. */
  private final Map<String, byte[]> waiting = new ConcurrentHashMap<>();

  private volatile Supplier<Optional<String>> checkpoints = Optional::empty;
  private String lastCheckpoint = "";
  private long losses;
  private long dueNs;
  private long checkDueNs;

  /**
   * @param force makes all sealed batches durable
   */
  Packing(
      ArchiveGate gate, WriterNote note, Runnable force, long intervalMs, LongSupplier nanoTime) {
    this.gate = gate;
    this.writer = gate.writer();
    this.note = note;
    this.force = force;
    this.intervalNs = TimeUnit.MILLISECONDS.toNanos(intervalMs);
    this.nanoTime = nanoTime;
    this.dueNs = nanoTime.getAsLong();
    this.checkDueNs = dueNs;
  }

  void attach(String name, byte[] value) {
    waiting.put(name, value);
  }

  void checkpointsFrom(Supplier<Optional<String>> newest) {
    checkpoints = newest;
  }

  /**
   * Writes a pack if one is due.
   *
   * @param isEnding whether the node stops, so that nothing may be left for later
   * @return whether a pack was written
   */
  boolean step(boolean isEnding) {
    long now = nanoTime.getAsLong();
    boolean isDue = isEnding || now - dueNs >= 0;
    if (isDue) {
      force.run();
    }
    if (now - checkDueNs >= 0 && !open(now)) {
      return false;
    }
    if (!isDue && !writer.isPackFull()) {
      return false;
    }
    attachCheckpoint();
    if ((!writer.isBehind() && waiting.isEmpty()) || !open(now)) {
      return false;
    }
    Map<String, byte[]> attachments = someWaiting();
    note.addTo(attachments);
    writer.write(attachments);
    attachments.forEach(waiting::remove);
    dueNs = now + intervalNs;
    gate.remember();
    return true;
  }

  /** Unless the gate opens, the next step asks again. */
  private boolean open(long now) {
    checkDueNs = now;
    boolean isOpen = gate.open();
    checkDueNs = isOpen ? now + CHECK_EVERY_NS : now;
    return isOpen;
  }

  private void attachCheckpoint() {
    long lossesNow = gate.owner().losses();
    if (lossesNow != losses) {
      losses = lossesNow;
      lastCheckpoint = "";
    }
    String newest = checkpoints.get().orElse(lastCheckpoint);
    if (!newest.equals(lastCheckpoint)) {
      attach(NodeArchive.CHECKPOINT, newest.getBytes(StandardCharsets.UTF_8));
      lastCheckpoint = newest;
    }
  }

  private Map<String, byte[]> someWaiting() {
    Map<String, byte[]> taken = new TreeMap<>();
    long bytes = 0;
    for (Map.Entry<String, byte[]> each : waiting.entrySet()) {
      if (bytes >= ATTACHED_BYTES_MAX) {
        break;
      }
      taken.put(each.getKey(), each.getValue());
      bytes += each.getValue().length;
    }
    return taken;
  }
}
