package io.tallystick.persistence.segment;

import io.tallystick.base.Checks;
import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.Checksum;
import io.tallystick.persistence.file.FailedWrites;
import io.tallystick.persistence.file.FileAccess;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Sealed batches by height: headers, stored records, side sections and extra families, always
 * truncated together to the same batch.
 *
 * <p>One thread appends and truncates. For each batch, it first appends to the extra families
 * ({@link #extra}) and then calls {@link #append}, which writes the records, the side section and
 * finally the frame that links them all. Any thread may read what is published ({@link
 * #lastHeight}) and call {@link #forceAll}.
 *
 * <p>After a failed write or fsync, the store accepts nothing more ({@code store_failed}).
 */
public final class SealedBatchStore implements AutoCloseable {
  private final BatchFamilies families;
  private final ForcedHeight forced;
  private final FailedWrites poison;
  private final Object forceLock = new Object();
  private final byte[] frameBytes;
  private final boolean writable;

  /** Batches up to this height were not fully read when the store was opened. */
  private final long uncheckedHeight;

  /** Frame of the newest batch; setting it publishes the batch. Null in an empty store. */
  private volatile Frame last;

  /** Batches up to this height are on disk. */
  private volatile long forcedHeight;

  private SealedBatchStore(
      BatchFamilies families,
      ForcedHeight forced,
      FailedWrites poison,
      Frame last,
      boolean writable,
      long uncheckedHeight) {
    this.uncheckedHeight = uncheckedHeight;
    this.families = families;
    this.forced = forced;
    this.poison = poison;
    this.last = last;
    this.writable = writable;
    this.forcedHeight = forced.height();
    this.frameBytes = new byte[families.layout.frameBytes()];
  }

  /**
   * Opens the store for the process that owns its folder, and truncates all families to the last
   * intact linked batch; the remaining data is durable on return.
   *
   * @param checkFrom height of the first batch to read and check in full (the checkpoint's, or 1
   *     for all); never above the height recorded as durable
   * @throws TallystickException DAMAGED, with file, byte range and height, if anything at or below
   *     the height recorded as durable has changed; the files are then left as they are
   */
  public static SealedBatchStore open(
      Path folder,
      BatchStoreSettings settings,
      LinkCheck linkCheck,
      long checkFrom,
      FileAccess files) {
    return open(folder, settings, linkCheck, checkFrom, files, FamilyReader.NO_ARCHIVE);
  }

  /** The same for a store whose {@linkplain ColdFiles old files} may be in an archive. */
  public static SealedBatchStore open(
      Path folder,
      BatchStoreSettings settings,
      LinkCheck linkCheck,
      long checkFrom,
      FileAccess files,
      FamilyReader archive) {
    FailedWrites poison = new FailedWrites("batch store " + folder);
    boolean known = ForcedHeight.exists(folder, files);
    StoreFolders.make(folder, files);
    BatchFamilies families =
        new BatchFamilies(folder, settings, files, poison, archive, FamilyFolder::open);
    if (!known && families.all().stream().anyMatch(family -> family.count() > 0)) {
      throw PersistenceError.FORCED_HEIGHT_MISSING.error(
          "The file " + folder.resolve(ForcedHeight.FILE) + " is missing, but there are batches");
    }
    ForcedHeight forced =
        known ? ForcedHeight.read(folder, files) : ForcedHeight.create(folder, files);
    Frame last =
        new BatchRecovery(families, linkCheck).lastWhole(checkFrom, forced.height(), forced.hash());
    families.cutTo(last);
    // Intact batches may be only in the page cache, and this process forces only its own writes.
    families.forceBehind(forced.height());
    long unchecked = last == null ? 0 : Math.min(last.height(), checkFrom - 1);
    // The recorded height may be only in the page cache, too, or set back by a damaged slot. It
    // must
    // cover the checkpoint, or damage below that would pass for an incomplete write and be
    // truncated.
    long checkpoint = last == null || checkFrom <= 1 ? 0 : Math.min(checkFrom, last.height());
    long durable = Math.max(forced.height(), checkpoint);
    if (durable > 0) {
      forced.record(durable, families.frame(durable).hash());
    }
    return new SealedBatchStore(families, forced, poison, last, true, unchecked);
  }

  /**
   * Opens a store for reading and checking; changes no file. {@link #lastHeight} is that of the
   * last intact frame; {@link #tailDamage} tells whether there should be more.
   */
  public static SealedBatchStore openForReading(
      Path folder, BatchStoreSettings settings, FileAccess files) {
    return openForReading(folder, settings, files, FamilyReader.NO_ARCHIVE);
  }

  /** The same for a store whose old files may be in an archive. */
  public static SealedBatchStore openForReading(
      Path folder, BatchStoreSettings settings, FileAccess files, FamilyReader archive) {
    FailedWrites poison = new FailedWrites("batch store " + folder);
    ForcedHeight forced = ForcedHeight.read(folder, files);
    BatchFamilies families =
        new BatchFamilies(folder, settings, files, poison, archive, FamilyFolder::openForReading);
    long height = families.frames.count();
    Frame last = null;
    while (height > 0 && last == null) {
      last = families.frameIfWhole(height);
      height--;
    }
    long unchecked = last == null ? 0 : last.height();
    return new SealedBatchStore(families, forced, poison, last, false, unchecked);
  }

  /**
   * Appends the batch of the next height; readable on return, durable after {@link #forceAll}.
   *
   * @param header header bytes
   * @param hash the header's hash, 32 bytes
   * @param records stored records, starting at {@code recordsOffset}
   * @param count number of records
   * @param side bytes with the side section
   * @param sideOffset start of the side section
   * @param sideBytes its length, in bytes
   * @return number of the batch's first record
   */
  public long append(
      long height,
      byte[] header,
      byte[] hash,
      byte[] records,
      int recordsOffset,
      int count,
      byte[] side,
      int sideOffset,
      int sideBytes) {
    poison.check();
    Checks.that(writable, "the store must be open for writing");
    Checks.equal(height, lastHeight() + 1, "height of the batch to append");
    Checks.equal(header.length, families.layout.headerBytes(), "header bytes");
    Checks.equal(hash.length, FrameLayout.HASH_BYTES, "hash bytes");
    Checks.equal(families.records.count(), recordCount(), "records before the batch");
    int bytes = count * families.records.settings().recordBytes();
    Frame frame =
        new Frame(
            height,
            header.clone(),
            hash.clone(),
            recordCount(),
            count,
            last == null ? 0 : last.sideEnd(),
            sideBytes,
            Checksum.crc32c(records, recordsOffset, bytes),
            Checksum.crc32c(side, sideOffset, sideBytes),
            families.extraCounts(),
            families.takeExtraCrcs());
    families.records.append(records, recordsOffset, count);
    families.sides.append(side, sideOffset, sideBytes);
    families.layout.encode(frame, frameBytes);
    families.frames.append(frameBytes, 0, 1);
    last = frame;
    return frame.firstNumber();
  }

  /** Height of the newest batch; 0 if there is none. */
  public long lastHeight() {
    Frame newest = last;
    return newest == null ? 0 : newest.height();
  }

  /** Hash of the newest batch's header; 32 zero bytes if there is none. */
  public byte[] lastHash() {
    Frame newest = last;
    return newest == null ? new byte[FrameLayout.HASH_BYTES] : newest.hash().clone();
  }

  /**
   * Height and hash of the newest batch, consistent even while others are appended.
   *
   * @param height 0 if there is none
   * @param hash of its header; 32 zero bytes if there is none
   */
  public record LastBatch(long height, byte[] hash) {}

  public LastBatch newest() {
    Frame newest = last;
    return newest == null
        ? new LastBatch(0, new byte[FrameLayout.HASH_BYTES])
        : new LastBatch(newest.height(), newest.hash().clone());
  }

  /** Number of records in all batches, which is also the next record's number. */
  public long recordCount() {
    Frame newest = last;
    return newest == null ? 0 : newest.endNumber();
  }

  /**
   * First missing or incomplete frame after the last intact one, in a store opened for reading. A
   * frame is missing if the height recorded as durable includes it. Above that height, a crash
   * leaves incomplete frames; at or below it, they are damage.
   */
  public Optional<Damage> tailDamage() {
    long next = lastHeight() + 1;
    if (next <= families.frames.count()) {
      return Optional.of(families.damageOfFrame(next, "the frame's checksum is wrong"));
    }
    return next <= forcedHeight
        ? Optional.of(families.damageOfFrame(next, "the frame is missing"))
        : Optional.empty();
  }

  /** The height up to which everything is durable. */
  public long forcedHeight() {
    return forcedHeight;
  }

  /** The stored records as they are in the files. Append only through this store. */
  public FixedSegments records() {
    return families.records;
  }

  /** The stored records, verified, for decisions and responses that depend on single ones. */
  public CheckedRecords checkedRecords(CheckedRecords.BlockProof proof) {
    return new CheckedRecords(this, families.recordsByBatch, uncheckedHeight, proof);
  }

  /** The entries of an extra family, verified, for responses that depend on single ones. */
  public CheckedRecords checkedExtra(int index) {
    BatchEntries part = families.extrasByBatch.get(index);
    return new CheckedRecords(this, part, uncheckedHeight, CheckedRecords.BlockProof.NONE);
  }

  /**
   * An extra family, in the order of the settings. Its entries must be appended before their batch.
   */
  public FixedSegments extra(int index) {
    return families.extras.get(index);
  }

  /** Number of records of each extra family in the batches up to this height. */
  public long[] extraCountsAt(long height) {
    return height == 0
        ? new long[families.extras.size()]
        : families.frame(published(height)).extraCounts();
  }

  public byte[] readHeader(long height) {
    return families.frame(published(height)).header();
  }

  public byte[] readHash(long height) {
    return families.frame(published(height)).hash();
  }

  /**
   * @throws TallystickException DAMAGED, with file, byte range and height
   */
  public byte[] readSide(long height) {
    return families.side(families.frame(published(height)));
  }

  /** Bytes within a side section, for a caller that checks them itself. */
  public byte[] readSideUnchecked(long height, int offset, int length) {
    return length == 0
        ? new byte[0]
        : families.side(families.frame(published(height)), offset, length);
  }

  public NumberRange numbersOf(long height) {
    Frame frame = families.frame(published(height));
    return new NumberRange(frame.firstNumber(), frame.count());
  }

  /**
   * Reads a batch and verifies its checksums.
   *
   * @throws TallystickException DAMAGED, with file, byte range and height; NOT_FOUND, {@code
   *     batch_not_found}
   */
  public StoredBatch readBatch(long height) {
    published(height);
    try (BatchCursor cursor = cursor(height)) {
      Checks.that(cursor.next(), "a published batch can be read");
      return new StoredBatch(
          height,
          cursor.header(),
          cursor.hash(),
          cursor.firstNumber(),
          cursor.count(),
          Arrays.copyOf(cursor.records(), cursor.recordsBytes()),
          Arrays.copyOf(cursor.side(), cursor.sideBytes()));
    }
  }

  /**
   * Reads batches starting at {@code height}, including those appended meanwhile. Not thread-safe.
   */
  public BatchCursor cursor(long height) {
    return new BatchCursor(this, families, height, 0);
  }

  /**
   * As {@link #cursor}, for a caller that reads to the end. It reads ahead, so small batches cost
   * no system call each.
   */
  public BatchCursor scan(long height) {
    return new BatchCursor(this, families, height, BatchCursor.SCAN_BYTES);
  }

  /** The height of the batch that contains a record. */
  public long heightOfNumber(long number) {
    Checks.inRange(number, 0, recordCount() - 1, "record number");
    return families.recordsByBatch.heightOf(number, lastHeight());
  }

  /** Checks a stored batch and its link to the previous one; returns the first damage found. */
  public Optional<Damage> inspect(long height, LinkCheck linkCheck) {
    Frame previous = height == 1 ? null : families.frame(height - 1);
    return families.inspect(previous, height, linkCheck);
  }

  /**
   * Makes all published batches durable, then records the height. Other threads can append
   * meanwhile.
   *
   * @return the height up to which everything is durable
   */
  public long forceAll() {
    synchronized (forceLock) {
      poison.check();
      Frame newest = last;
      long height = newest == null ? 0 : newest.height();
      if (height > forcedHeight) {
        families.force();
        record(height, newest.hash());
      }
      return forcedHeight;
    }
  }

  /**
   * Truncates all families, and the height recorded as durable, to the end of a batch; used for
   * repairs. No thread may read past the cut meanwhile.
   */
  public void truncateTo(long height) {
    poison.check();
    Checks.that(writable, "the store must be open for writing");
    Checks.inRange(height, 0, lastHeight(), "height to keep");
    synchronized (forceLock) {
      Frame newLast = height == 0 ? null : families.frame(height);
      if (height < forcedHeight) {
        record(height, newLast == null ? new byte[FrameLayout.HASH_BYTES] : newLast.hash());
      }
      last = newLast;
      families.cutTo(newLast);
    }
  }

  private void record(long height, byte[] hash) {
    try {
      forced.record(height, hash);
    } catch (TallystickException e) {
      throw poison.fail(e);
    }
    forcedHeight = height;
  }

  private long published(long height) {
    if (height < 1 || height > lastHeight()) {
      throw CommonError.BATCH_NOT_FOUND.error(
          "There is no batch " + height + "; the newest is " + lastHeight());
    }
    return height;
  }

  /** The store as an archive sees it. */
  public StoreFamilies families() {
    return new StoreFamilies(this, families);
  }

  /** The files of all families, for status and tests: records, sides, headers, extras. */
  List<FixedSegments> allFamilies() {
    return families.all();
  }

  /** Closes the files without forcing them. */
  @Override
  public void close() {
    synchronized (forceLock) {
      families.close();
      forced.close();
    }
  }
}
