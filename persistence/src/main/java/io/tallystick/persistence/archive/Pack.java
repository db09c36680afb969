package io.tallystick.persistence.archive;

import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.segment.BatchStoreSettings;
import io.tallystick.persistence.segment.StoreEnd;
import java.nio.BufferUnderflowException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * Reads one pack: single blocks, each verified by its checksum, or the whole file, verified by its
 * digest. Thread-safe. All damage is a {@link TallystickException} with the code {@code
 * pack_damaged}.
 */
public final class Pack {

  /** Limit of a pack's file, in bytes. */
  public static final int FILE_BYTES_MAX = 512 << 20;

  /** The only attachment of a substitute: the hash of the pack that it replaces. */
  static final String REPLACES = "replaces";

  private static final int SUBSTITUTE_ATTACHED_BYTES =
      2 * Integer.BYTES + REPLACES.length() + PackHead.HASH_BYTES;

  /** A pack's file. */
  interface Bytes {
    /** A range of the file; shorter if the file ends before. */
    byte[] read(int position, int length);
  }

  /** The entries of a block, starting with number {@code first}. */
  record Block(int family, long first, int count, byte[] entries) {
    boolean contains(int otherFamily, long number) {
      return family == otherFamily && number >= first && number < first + count;
    }

    /** Copies up to {@code wanted} entries from {@code number} on; returns how many. */
    int copy(long number, int wanted, byte[] into, int offset) {
      int entryBytes = entries.length / count;
      int skipped = (int) (number - first);
      int copied = Math.min(wanted, count - skipped);
      System.arraycopy(entries, skipped * entryBytes, into, offset, copied * entryBytes);
      return copied;
    }
  }

  private final String place;
  private final Bytes file;
  private final PackHead head;

  /** Reads the head. {@code place} names the file in messages. */
  Pack(BatchStoreSettings settings, long number, String place, Bytes file) {
    this.place = place;
    this.file = file;
    try {
      this.head = PackHead.decode(settings, read(0, PackHead.bytes(settings)));
    } catch (IllegalArgumentException invalid) {
      throw damaged(invalid.getMessage());
    }
    if (head.number() != number) {
      throw damaged("it has the number " + head.number());
    }
  }

  /** A pack in memory, after verifying all its bytes. */
  static Pack whole(BatchStoreSettings settings, long number, String place, byte[] bytes) {
    Pack pack =
        new Pack(
            settings,
            number,
            place,
            (position, length) ->
                Arrays.copyOfRange(
                    bytes,
                    Math.min(position, bytes.length),
                    (int) Math.min((long) position + length, bytes.length)));
    int headEnd = PackHead.bytes(settings);
    int directoryEnd = Math.min(pack.head.directoryEnd(), bytes.length);
    MessageDigest body = PackHead.sha256();
    body.update(bytes, directoryEnd, bytes.length - directoryEnd);
    body.update(bytes, headEnd, directoryEnd - headEnd);
    if (!Arrays.equals(body.digest(), pack.head.bodyDigest())) {
      throw pack.damaged("its " + bytes.length + " bytes do not have the digest in its head");
    }
    return pack;
  }

  public PackHead head() {
    return head;
  }

  /**
   * The hash that the next pack contains: that of the head. A lost pack cannot be written again
   * without its attachments, so a <em>substitute</em> with the same batches names its hash instead.
   */
  byte[] link() {
    byte[] offsets = offsets(head.firstBlock(head.from().length));
    int bytes = LittleEndian.getInt(offsets, Integer.BYTES) - LittleEndian.getInt(offsets, 0);
    byte[] replaced = bytes == SUBSTITUTE_ATTACHED_BYTES ? attachments().get(REPLACES) : null;
    return replaced == null ? head.hash() : replaced;
  }

  /**
   * @param previous empty for the first pack
   */
  boolean follows(Optional<Pack> previous) {
    byte[] link = previous.map(Pack::link).orElse(new byte[PackHead.HASH_BYTES]);
    StoreEnd end =
        previous.map(pack -> pack.head.end()).orElseGet(() -> StoreEnd.empty(head.settings()));
    return Arrays.equals(head.previousHash(), link) && Arrays.equals(head.from(), end.counts());
  }

  /** The block with an entry. */
  Block blockOf(int family, long number) {
    long from = head.from()[family];
    long end = head.end().counts()[family];
    String name = head.settings().families().get(family).name();
    if (number < from || number >= end) {
      throw damaged("it lacks entry " + number + " of " + name);
    }
    int each = head.blockEntries(family);
    int index = (int) ((number - from) / each);
    long first = from + (long) index * each;
    int count = (int) Math.min(each, end - first);
    int entryBytes = head.entryBytes(family);
    byte[] stored = part(head.firstBlock(family) + index, PackBlock.bytesMax(count * entryBytes));
    return PackBlock.decode(stored, first, count, entryBytes)
        .map(entries -> new Block(family, first, count, entries))
        .orElseThrow(
            () -> damaged("the checksum of " + name + " from entry " + first + " on is wrong"));
  }

  /** Only the digest covers them, so the pack must have been read {@link #whole}. */
  public Map<String, byte[]> attachments() {
    try {
      return Attachments.decode(part(head.firstBlock(head.from().length), FILE_BYTES_MAX));
    } catch (BufferUnderflowException invalid) {
      throw damaged("its attachments are invalid");
    }
  }

  private byte[] part(int index, int bytesMax) {
    byte[] offsets = offsets(index);
    int start = LittleEndian.getInt(offsets, 0);
    int end = LittleEndian.getInt(offsets, Integer.BYTES);
    if (start < 0 || end < start || end - start > bytesMax) {
      throw damaged("its directory is invalid at byte " + directoryEntry(index));
    }
    return read(start, end - start);
  }

  private int directoryEntry(int index) {
    return PackHead.bytes(head.settings()) + index * Integer.BYTES;
  }

  /** Start and end of a part. */
  private byte[] offsets(int index) {
    return read(directoryEntry(index), 2 * Integer.BYTES);
  }

  private byte[] read(int position, int length) {
    byte[] bytes = file.read(position, length);
    if (bytes.length < length) {
      throw damaged("it ends before byte " + ((long) position + length));
    }
    return bytes;
  }

  TallystickException damaged(String how) {
    return damaged(place, how);
  }

  public static TallystickException damaged(String place, String how) {
    return PersistenceError.PACK_DAMAGED.error("The pack " + place + " is damaged: " + how);
  }
}
