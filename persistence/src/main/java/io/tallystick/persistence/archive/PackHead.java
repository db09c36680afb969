package io.tallystick.persistence.archive;

import io.tallystick.base.CommonError;
import io.tallystick.persistence.file.Checksum;
import io.tallystick.persistence.segment.BatchStoreSettings;
import io.tallystick.persistence.segment.FamilySettings;
import io.tallystick.persistence.segment.StoreEnd;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * The head of a pack. Its SHA-256 is the pack's hash, which the next head contains. Little-endian:
 *
 * <pre>
 *   0 magic u64, "TSPACK01"        104 hash of the previous pack; zeros in the first
 *   8 number u64, from 1           136 hash of the last batch
 *  16 epoch u64                    168 SHA-256 of the blocks, then the directory
 *  24 group id, 2 × u64            200 block bytes u32
 *  40 group name, 64 bytes         204 families u32
 * 208 for each family: entry bytes u64, entries before the pack u64, entries after it u64
 *     CRC32C u32 of all previous bytes
 * </pre>
 *
 * <p>The directory follows: the offset in the file, u32, of each {@link PackBlock}, of the {@link
 * Attachments}, and of the file's end. The blocks are in the order of the families.
 *
 * @param epoch of the node that wrote the pack; its batches may be of earlier ones
 * @param blockBytes limit of a block before compression, unless one entry is larger
 * @param from entries of each family before this pack
 * @param end where the families end after it; it may add no batch
 */
public record PackHead(
    BatchStoreSettings settings,
    long number,
    String groupName,
    UUID groupId,
    long epoch,
    byte[] previousHash,
    byte[] bodyDigest,
    int blockBytes,
    long[] from,
    StoreEnd end) {
  static final int HASH_BYTES = 32;
  static final int BLOCK_BYTES_MIN = 64;
  static final int BLOCK_BYTES_MAX = 1 << 20;

  /** Limit of a pack's entries before compression, in bytes. */
  static final int PLAIN_BYTES_MAX = 128 << 20;

  private static final long MAGIC = 0x3130_4B43_4150_5354L;
  private static final int NAME_BYTES = 64;
  private static final int FIXED_BYTES = 208;
  private static final int FAMILY_BYTES = 3 * Long.BYTES;

  static int bytes(BatchStoreSettings settings) {
    return FIXED_BYTES + settings.families().size() * FAMILY_BYTES + Integer.BYTES;
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw CommonError.DIGEST_MISSING.error("no SHA-256 here", e);
    }
  }

  public byte[] hash() {
    return sha256().digest(encode());
  }

  /** Height of the last batch in this pack or an earlier one. */
  public long lastHeight() {
    return end.height();
  }

  PackHead withBody(byte[] digest) {
    return new PackHead(
        settings, number, groupName, groupId, epoch, previousHash, digest, blockBytes, from, end);
  }

  int entryBytes(int family) {
    return settings.families().get(family).recordBytes();
  }

  /** Number of entries in each block of a family but its last. */
  int blockEntries(int family) {
    return Math.max(1, blockBytes / entryBytes(family));
  }

  /** Position in the directory of a family's first block; of the attachments after the last. */
  int firstBlock(int family) {
    long blocks = 0;
    for (int before = 0; before < family; before++) {
      int each = blockEntries(before);
      blocks += (end.counts()[before] - from[before] + each - 1) / each;
    }
    return Math.toIntExact(blocks);
  }

  /** Offset in the file of the first block. */
  int directoryEnd() {
    return bytes(settings) + (firstBlock(from.length) + 2) * Integer.BYTES;
  }

  byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(bytes(settings)).order(ByteOrder.LITTLE_ENDIAN);
    out.putLong(MAGIC).putLong(number).putLong(epoch);
    out.putLong(groupId.getMostSignificantBits()).putLong(groupId.getLeastSignificantBits());
    out.put(Arrays.copyOf(groupName.getBytes(StandardCharsets.ISO_8859_1), NAME_BYTES));
    out.put(previousHash).put(end.hash()).put(bodyDigest).putInt(blockBytes).putInt(from.length);
    for (int family = 0; family < from.length; family++) {
      out.putLong(entryBytes(family)).putLong(from[family]).putLong(end.counts()[family]);
    }
    return out.putInt(Checksum.crc32c(out.array(), 0, out.position())).array();
  }

  /**
   * @throws IllegalArgumentException with the reason, if the bytes are not a head
   */
  static PackHead decode(BatchStoreSettings settings, byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    require(in.getLong() == MAGIC, "it is not a pack in a format of this release");
    int covered = bytes.length - Integer.BYTES;
    require(
        in.getInt(covered) == Checksum.crc32c(bytes, 0, covered), "its head's checksum is wrong");
    long number = in.getLong();
    long epoch = in.getLong();
    UUID groupId = new UUID(in.getLong(), in.getLong());
    String name = new String(take(in, NAME_BYTES), StandardCharsets.ISO_8859_1).replace("\0", "");
    byte[] previous = take(in, HASH_BYTES);
    byte[] lastBatch = take(in, HASH_BYTES);
    byte[] body = take(in, HASH_BYTES);
    int blockBytes = in.getInt();
    require(
        epoch >= 1 && blockBytes >= BLOCK_BYTES_MIN && blockBytes <= BLOCK_BYTES_MAX,
        "its head is invalid");
    long[] from = new long[settings.families().size()];
    StoreEnd end = new StoreEnd(lastBatch, new long[from.length]);
    readRanges(settings.families(), in, from, end.counts());
    return new PackHead(
        settings, number, name, groupId, epoch, previous, body, blockBytes, from, end);
  }

  private static void readRanges(
      List<FamilySettings> families, ByteBuffer in, long[] from, long[] to) {
    require(in.getInt() == families.size(), "it has other families");
    long plainBytes = 0;
    for (int family = 0; family < from.length; family++) {
      int entryBytes = families.get(family).recordBytes();
      require(in.getLong() == entryBytes, "it has other families");
      from[family] = in.getLong();
      to[family] = in.getLong();
      require(from[family] >= 0 && to[family] >= from[family], "its head is invalid");
      plainBytes += Math.min(to[family] - from[family], PLAIN_BYTES_MAX + 1L) * entryBytes;
    }
    require(plainBytes <= PLAIN_BYTES_MAX, "it is larger than a pack can be");
  }

  private static byte[] take(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
