package io.tallystick.recovery;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.EntryHead;
import io.tallystick.config.NodeSettings;
import io.tallystick.ordering.OrderingSettings;
import io.tallystick.ordering.log.DiskLogFiles;
import io.tallystick.ordering.log.EntryReader;
import io.tallystick.ordering.log.LogOwner;
import io.tallystick.ordering.log.LogStore;
import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.ordering.raft.LogEntry;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.recovery.options.Until;
import io.tallystick.storage.folder.EpochFiles;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LogFolders;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.RaftLogSettings;
import io.tallystick.storage.folder.ReplicaFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A folder's ordering log. A copy is read, since opening a log cuts its torn end. */
final class SurvivingLog implements AutoCloseable {
  /** In a folder that was set aside: the height of the checkpoint at which its log may be cut. */
  private static final String CUT_HEIGHT = "log-cut-height";

  private final FolderSource source;
  private final GroupIdentity identity;
  private final LogStore log;
  private final long cutHeight;

  /**
   * The payload entries after a stored history.
   *
   * @param kept those within {@code --until}
   * @param unconfirmed kept ones beyond the commit index that the node had stored
   * @param discarded those after {@code --until}
   * @param replaced those that do not continue the history
   * @param keptNs stamp of the last kept one, or of the stored history
   * @param lastNs the same, including discarded ones
   * @param lastTerm term of that entry; 0 if there is none
   */
  record Tail(
      long kept,
      long unconfirmed,
      long discarded,
      long replaced,
      long keptNs,
      long lastNs,
      long lastTerm) {
    static Tail none(BatchHead head) {
      return new Tail(0, 0, 0, 0, head.stampNs(), head.stampNs(), 0);
    }
  }

  private SurvivingLog(FolderSource source, GroupIdentity identity, LogStore log, long cutHeight) {
    this.source = source;
    this.identity = identity;
    this.log = log;
    this.cutHeight = cutHeight;
  }

  /**
   * @param scratch a new folder for the copy
   * @return empty if the folder has no log, or does not say whose it is
   * @throws TallystickException DAMAGED
   */
  static Optional<SurvivingLog> open(FolderSource source, NodeSettings settings, Path scratch) {
    NodeFolder folder = source.folder();
    Optional<Path> path = source.identity().map(new EpochFiles(folder)::logOf);
    if (path.filter(LogFolders::hasFiles).isEmpty()) {
      return Optional.empty();
    }
    GroupIdentity identity = source.identity().orElseThrow();
    ReplicaId self =
        ReplicaFile.read(folder).map(ReplicaFile::replica).orElse(RaftLogSettings.ONLY_REPLICA);
    long cutHeight = Math.max(source.checkpointHeight(), cutHeight(folder));
    copy(path.get(), scratch);
    OrderingSettings single = RaftLogSettings.single(settings);
    DiskLogFiles files = DiskLogFiles.open(scratch);
    try {
      LogOwner owner = new LogOwner(identity.name(), self);
      LogStore log =
          LogStore.open(files, single.log(), owner, single.initialMembers(), Runnable::run);
      return Optional.of(new SurvivingLog(source, identity, log, cutHeight));
    } catch (TallystickException problem) {
      close(files, problem);
      String message = problem.getMessage().replace(scratch.toString(), path.get().toString());
      ErrorKind kind = problem.kind() == ErrorKind.UNAVAILABLE ? problem.kind() : ErrorKind.DAMAGED;
      throw TallystickException.of(kind, problem.code(), message, problem);
    }
  }

  private static void copy(Path from, Path to) {
    try {
      Files.createDirectories(to);
      for (Path file : FileAccess.standard().list(from)) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    } catch (IOException e) {
      throw StorageFailure.writing(to, e);
    }
  }

  private static void close(DiskLogFiles files, TallystickException problem) {
    try {
      files.close();
    } catch (IOException also) {
      problem.addSuppressed(also);
    }
  }

  static void writeCutHeight(NodeFolder aside, long height) {
    byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(height).array();
    ChecksummedFile.write(FileAccess.standard(), aside.root().resolve(CUT_HEIGHT), bytes);
  }

  private static long cutHeight(NodeFolder folder) {
    return ChecksummedFile.read(FileAccess.standard(), folder.root().resolve(CUT_HEIGHT))
        .map(bytes -> ByteBuffer.wrap(bytes).getLong())
        .orElse(0L);
  }

  FolderSource source() {
    return source;
  }

  GroupIdentity identity() {
    return identity;
  }

  /** The nodes that could vote at the end of the log. */
  List<Integer> voters() {
    return log.recoveredMemberships().lastEntry().getValue().voters().stream()
        .map(ReplicaId::node)
        .toList();
  }

  /** Whether its last payload entry is older than a batch that was made from this log. */
  boolean endsBefore(BatchHead head) {
    EntryReader reader = log.reader();
    for (long index = log.lastIndex(); index >= log.firstIndex(); index--) {
      LogEntry entry = reader.read(index, index);
      if (entry.kind() == EntryKind.PAYLOAD) {
        return stampNs(entry) < head.stampNs();
      }
    }
    return log.firstIndex() <= 1 && head.height() > identity.restoredHeight();
  }

  /**
   * Finds the entries that continue a history of this log's epoch.
   *
   * @param intactHeight where the folder's segments end, if they are undamaged; else 0
   * @param kept receives those within the limit
   */
  Tail after(BatchHead head, long intactHeight, Until until, Consumer<LogEntry> kept) {
    long startsBy = cutHeight > 0 ? cutHeight : intactHeight;
    boolean hasNoGap =
        head.height() >= identity.restoredHeight()
            && (log.firstIndex() <= 1 || (startsBy > 0 && startsBy <= head.height()));
    LogTail tail = new LogTail(head.term() - identity.termBase(), head.stampNs(), hasNoGap);
    EntryReader reader = log.reader();
    long last = log.lastIndex();
    long taken = 0;
    long unconfirmed = 0;
    long discarded = 0;
    long replaced = 0;
    long keptNs = head.stampNs();
    long lastNs = keptNs;
    long lastTerm = 0;
    for (long index = log.firstIndex(); index <= last; index++) {
      LogEntry entry = reader.read(index, last);
      if (entry.kind() != EntryKind.PAYLOAD) {
        continue;
      }
      LogTail.Verdict verdict = tail.next(entry.term(), stampNs(entry));
      if (verdict == LogTail.Verdict.REPLACED) {
        replaced++;
      } else if (verdict == LogTail.Verdict.APPLY) {
        lastNs = stampNs(entry);
        lastTerm = entry.term();
        if (discarded > 0 || !until.includes(head.height() + taken + 1, lastNs)) {
          discarded++;
        } else {
          kept.accept(entry);
          taken++;
          keptNs = lastNs;
          unconfirmed += index > log.recoveredHardState().commit() ? 1 : 0;
        }
      }
    }
    return new Tail(taken, unconfirmed, discarded, replaced, keptNs, lastNs, lastTerm);
  }

  private static long stampNs(LogEntry entry) {
    return EntryHead.of(entry.bytes(), entry.offset(), entry.length()).orElseThrow().stampNs();
  }

  @Override
  public void close() {
    log.close();
  }
}
