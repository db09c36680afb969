package io.tallystick.node.survivor;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.EntryHead;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.cluster.NodeOrdering;
import io.tallystick.node.store.LocalStore;
import io.tallystick.node.store.NodeFolder;
import io.tallystick.node.store.ReplicaFile;
import io.tallystick.ordering.OrderingSettings;
import io.tallystick.ordering.log.DiskLogFiles;
import io.tallystick.ordering.log.EntryReader;
import io.tallystick.ordering.log.LogOwner;
import io.tallystick.ordering.log.LogStore;
import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.ordering.raft.LogEntry;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.pipeline.EntryReplay;
import java.io.IOException;
import java.nio.file.Path;

/** The ordering log of a survivor, open for reading. */
final class SurvivingLog implements AutoCloseable {
  private final LogStore log;

  private SurvivingLog(LogStore log) {
    this.log = log;
  }

  /**
   * Numbers of payload entries.
   *
   * @param unconfirmed applied entries beyond the commit index that the survivor had stored
   */
  record Taken(long applied, long unconfirmed, long replaced) {}

  /**
   * @throws TallystickException DAMAGED with the remedy
   */
  static SurvivingLog open(Path path, NodeFolder folder, NodeSettings settings, LocalStore store) {
    OrderingSettings single = NodeOrdering.single(settings);
    ReplicaId self = ReplicaFile.read(folder).map(ReplicaFile::replica).orElse(NodeOrdering.ONLY);
    DiskLogFiles files = DiskLogFiles.open(path);
    try {
      return new SurvivingLog(
          LogStore.open(
              files,
              single.log(),
              new LogOwner(settings.group().name(), self),
              single.initialMembers(),
              store.settledEntries(),
              Runnable::run));
    } catch (TallystickException problem) {
      close(files, problem);
      if (problem.kind() != ErrorKind.DAMAGED) {
        throw problem;
      }
      throw TallystickException.of(
          ErrorKind.DAMAGED,
          problem.code(),
          problem.getMessage()
              + ". To continue without the transfers that only this log has, move "
              + path
              + " out of the data folder and run the command again",
          problem);
    }
  }

  private static void close(DiskLogFiles files, TallystickException problem) {
    try {
      files.close();
    } catch (IOException also) {
      problem.addSuppressed(also);
    }
  }

  /** Applies the entries that continue the history of {@code replay}. */
  Taken applyTo(EntryReplay replay, long termBase) {
    BatchHead head = replay.chain().head();
    LogTail tail = new LogTail(head.term() - termBase, head.stampNs());
    EntryReader reader = log.reader();
    long last = log.lastIndex();
    long applied = 0;
    long unconfirmed = 0;
    long replaced = 0;
    for (long index = log.firstIndex(); index <= last; index++) {
      LogEntry entry = reader.read(index, last);
      if (entry.kind() != EntryKind.PAYLOAD) {
        continue;
      }
      long stampNs =
          EntryHead.of(entry.bytes(), entry.offset(), entry.length()).orElseThrow().stampNs();
      LogTail.Verdict verdict = tail.next(entry.term(), stampNs);
      if (verdict == LogTail.Verdict.APPLY) {
        replay.apply(entry);
        applied++;
        unconfirmed += index > log.recoveredHardState().commit() ? 1 : 0;
      } else if (verdict == LogTail.Verdict.REPLACED) {
        replaced++;
      }
    }
    return new Taken(applied, unconfirmed, replaced);
  }

  @Override
  public void close() {
    log.close();
  }
}
