package io.tallystick.persistence.archive;

import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.segment.BatchStoreSettings;
import io.tallystick.persistence.segment.FamilySettings;
import io.tallystick.persistence.segment.FixedSegments;
import io.tallystick.persistence.segment.SealedBatchStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A store and its archive with tiny files, packs and blocks, so that a few batches cross all. */
final class SmallStore implements AutoCloseable {
  static final int RECORD_BYTES = 16;
  static final BatchStoreSettings SETTINGS =
      new BatchStoreSettings(
          40,
          5,
          new FamilySettings("records", RECORD_BYTES, 13),
          new FamilySettings("sides", 1, 100),
          List.of(new FamilySettings("roots", 8, 6), new FamilySettings("entries", 4, 9)));
  static final PackWriter.Sizes SIZES = new PackWriter.Sizes(900, 64);
  static final HistoryRow HISTORY = HistoryRow.first("main", new UUID(7, 11));

  final SealedBatchStore store;
  final PackFolder folder;
  final PackWriter writer;

  SmallStore(Path root, FileAccess files) {
    this(root, root.resolve("archive"), HISTORY, files);
  }

  SmallStore(Path root, Path archive, HistoryRow history, FileAccess files) {
    try {
      files.makeFolder(archive);
      files.forceFolder(archive.getParent());
    } catch (IOException e) {
      throw StorageFailure.writing(archive, e);
    }
    folder = new PackFolder(archive, files);
    store =
        SealedBatchStore.open(
            root.resolve("segments"),
            SETTINGS,
            (previous, header, hash) -> Arrays.equals(Arrays.copyOf(header, 32), previous),
            Long.MAX_VALUE,
            files,
            new ArchivedEntries(folder, SETTINGS));
    writer = new PackWriter(folder, store.families(), history, SIZES);
  }

  /** Appends batches whose content depends on their heights and the seed, and forces them. */
  SmallStore grow(int batches, long seed) {
    append(batches, seed);
    store.forceAll();
    return this;
  }

  void append(int batches, long seed) {
    for (int i = 0; i < batches; i++) {
      long height = store.lastHeight() + 1;
      Random random = new Random(seed * 1_000_003 + height * 7_919);
      byte[] header = Arrays.copyOf(store.lastHash(), SETTINGS.headerBytes());
      LittleEndian.putLong(header, 32, random.nextLong());
      int count = random.nextInt(10);
      byte[] side = bytes(random, random.nextInt(3) * random.nextInt(60));
      int roots = random.nextInt(3);
      store.extra(0).append(bytes(random, roots * 8), 0, roots);
      store.extra(1).append(bytes(random, 12), 0, 3);
      byte[] records = bytes(random, count * RECORD_BYTES);
      byte[] hash = PackHead.sha256().digest(header);
      store.append(height, header, hash, records, 0, count, side, 0, side.length);
    }
  }

  private static byte[] bytes(Random random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  SmallStore pack() {
    while (writer.resume() && writer.isBehind()) {
      writer.write(Map.of());
    }
    return this;
  }

  /** Deletes every file that may leave; returns how many did. */
  int deleteOldFiles(long hotBytes) {
    store.families().resumeWith(folder.root());
    HotLimit limit = new HotLimit(store.families(), folder, hotBytes);
    int deleted = 0;
    while (limit.deleteOldest(writer.newest().orElseThrow().end(), () -> false)) {
      deleted++;
    }
    return deleted;
  }

  /** Every batch as the store returns it, in hex. */
  List<String> batches() {
    return LongStream.rangeClosed(1, store.lastHeight())
        .mapToObj(store::readBatch)
        .map(batch -> hex(batch.header(), batch.hash(), batch.records(), batch.side()))
        .toList();
  }

  /** Every entry of every family, in hex. */
  List<String> families() {
    List<String> all = new ArrayList<>();
    for (int index = 0; index < SETTINGS.families().size(); index++) {
      FixedSegments family = store.families().family(index);
      byte[] bytes = new byte[(int) family.count() * family.settings().recordBytes()];
      family.read(0, (int) family.count(), bytes, 0);
      all.add(hex(bytes));
    }
    return all;
  }

  /** Every batch as a restore reads it, in hex. */
  static List<String> batchesIn(PackStore archive) {
    PackSequence packs = new PackSequence(archive, SETTINGS);
    List<String> batches = new ArrayList<>();
    while (packs.nextPack().isPresent()) {
      while (packs.hasBatch()) {
        batches.add(hex(packs.nextBatch()));
      }
    }
    return batches;
  }

  private static String hex(byte[]... parts) {
    return Stream.of(parts).map(HexFormat.of()::formatHex).collect(Collectors.joining());
  }

  Path packFile(long number) {
    return folder.root().resolve(PackStore.name(number));
  }

  static String codeOf(Runnable refused) {
    try {
      refused.run();
    } catch (TallystickException problem) {
      return problem.code();
    }
    return "no refusal";
  }

  @Override
  public void close() {
    store.close();
  }
}
