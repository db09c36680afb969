package io.tallystick.recovery;

import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.storage.folder.LogFolders;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.DataFolders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Moves a data folder's files to {@code set-aside-N} within it, which is laid out as a data folder.
 *
 * <p>From {@link #begin} to {@link #finish} a mark keeps nodes from starting. It names the first
 * such folder, so a repeated recovery reads what the interrupted ones have moved. After every
 * single move, each log is beside the files that say whose it is.
 */
final class SetAside {
  private static final String PREFIX = "set-aside-";

  private final FileAccess files = FileAccess.standard();
  private final NodeFolder data;
  private final int number;

  private static final int MARK_BYTES = Integer.BYTES + 3 * Long.BYTES;

  /**
   * @param recovery random; a repeated recovery keeps it
   */
  private record Mark(int firstNumber, long epoch, UUID recovery) {
    /** The marks of releases up to 0.5.0 end before the id. */
    static Mark read(ByteBuffer bytes) {
      return new Mark(
          bytes.getInt(),
          bytes.getLong(),
          bytes.hasRemaining() ? new UUID(bytes.getLong(), bytes.getLong()) : UUID.randomUUID());
    }
  }

  SetAside(NodeFolder data) {
    this.data = data;
    int unused = mark(data).map(Mark::firstNumber).orElse(1);
    while (Files.exists(folder(data, unused).root())) {
      unused++;
    }
    this.number = unused;
  }

  private static NodeFolder folder(NodeFolder data, int number) {
    return new NodeFolder(data.root().resolve(PREFIX + number));
  }

  NodeFolder folder() {
    return folder(data, number);
  }

  private static Optional<Mark> mark(NodeFolder data) {
    return ChecksummedFile.read(FileAccess.standard(), data.recoveryMark())
        .map(ByteBuffer::wrap)
        .map(Mark::read);
  }

  /** The epoch that an interrupted recovery was beginning; {@link Long#MAX_VALUE} if none. */
  static long unfinishedEpoch(NodeFolder data) {
    return mark(data).map(Mark::epoch).orElse(Long.MAX_VALUE);
  }

  /** The folders of interrupted recoveries, oldest first. */
  static List<NodeFolder> unfinished(NodeFolder data) {
    return mark(data).stream()
        .flatMap(mark -> Stream.iterate(mark.firstNumber(), next -> next + 1))
        .map(next -> folder(data, next))
        .takeWhile(aside -> Files.exists(aside.root()))
        .toList();
  }

  /**
   * Moves everything that belongs to the ended epoch.
   *
   * @param epoch the one that begins; {@link Long#MAX_VALUE} for none
   * @param keepsSegments whether the batches, and what is derived from them alone, stay
   * @return the recovery's id
   */
  UUID begin(FolderSource own, long epoch, boolean keepsSegments) {
    Mark mark = mark(data).orElse(new Mark(number, epoch, UUID.randomUUID()));
    ByteBuffer bytes = ByteBuffer.allocate(MARK_BYTES);
    bytes.putInt(mark.firstNumber()).putLong(Math.min(epoch, mark.epoch()));
    bytes
        .putLong(mark.recovery().getMostSignificantBits())
        .putLong(mark.recovery().getLeastSignificantBits());
    ChecksummedFile.write(files, data.recoveryMark(), bytes.array());
    copy(data.identity());
    copy(data.replica());
    if (own.checkpointHeight() > 0) {
      makeFolder();
      SurvivingLog.writeCutHeight(folder(), own.checkpointHeight());
    }
    move(data.log());
    new LogFolders(data).leftovers().forEach(this::move);
    // A mirror's checkpoints refer to no log, and spare its promotion the replay of all batches.
    if (!keepsSegments || !data.isMirror()) {
      move(data.checkpoints());
    }
    List.of(data.formats(), data.departures(), data.journalPosition(), data.fence())
        .forEach(this::move);
    if (!keepsSegments) {
      // Derived files first: those of other records must never be beside new segments.
      List.of(data.index(), data.columns(), data.segments()).forEach(this::move);
      own.readSegmentsIn(folder());
    }
    List.of(data.identity(), data.replica(), data.rebuildMark()).forEach(DataFolders::remove);
    return mark.recovery();
  }

  private void copy(Path file) {
    if (Files.exists(file)) {
      makeFolder();
      Path to = folder().root().resolve(file.getFileName());
      try {
        Files.write(
            to,
            Files.readAllBytes(file),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.SYNC);
        files.forceFolder(folder().root());
      } catch (IOException e) {
        throw StorageFailure.writing(to, e);
      }
    }
  }

  /** Moves a file or folder of the data folder, if it exists; durable on return. */
  void move(Path part) {
    if (Files.exists(part)) {
      makeFolder();
      Path to = folder().root().resolve(part.getFileName());
      try {
        files.replace(part, to);
        files.forceFolder(folder().root());
        files.forceFolder(data.root());
      } catch (IOException e) {
        throw StorageFailure.writing(to, e);
      }
    }
  }

  private void makeFolder() {
    try {
      files.makeFolder(folder().root());
      files.forceFolder(data.root());
    } catch (IOException e) {
      throw StorageFailure.writing(folder().root(), e);
    }
  }

  void finish() {
    try {
      files.delete(data.recoveryMark());
      files.forceFolder(data.root());
    } catch (IOException e) {
      throw StorageFailure.writing(data.recoveryMark(), e);
    }
  }
}
