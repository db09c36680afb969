package io.tallystick.persistence.archive;

import io.tallystick.base.LittleEndian;
import io.tallystick.persistence.journal.RowWords;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;

/**
 * Adjacent entries of one family, compressed. Little-endian:
 *
 * <pre>
 * 0 CRC32C u32 of the first entry's number (u64) and the entries
 * 4 length u32 of the LZ4 block's content
 * 8 an LZ4 block of the entries; of their {@link RowWords} if they consist of 8-byte words
 * </pre>
 *
 * <p>The checksum covers the result of decoding, so it also detects a block in the wrong place.
 */
final class PackBlock {
  private static final int HEAD_BYTES = 8;
  private static final LZ4Factory LZ4 = LZ4Factory.fastestInstance();

  private PackBlock() {}

  /** Upper limit of a block's stored size, and of its columns, for entries of this size. */
  static int bytesMax(int plainBytes) {
    // A single row takes 10 bytes for each word, and a column of two rows up to 29 for 16.
    return 3 * plainBytes + 64;
  }

  static byte[] encode(byte[] entries, long first, int count, int entryBytes) {
    int plainBytes = count * entryBytes;
    boolean inColumns = entryBytes % Long.BYTES == 0;
    byte[] content = inColumns ? RowWords.split(entries, count, entryBytes) : entries;
    int contentBytes = inColumns ? content.length : plainBytes;
    LZ4Compressor compressor = LZ4.fastCompressor();
    byte[] block = new byte[HEAD_BYTES + compressor.maxCompressedLength(contentBytes)];
    LittleEndian.putInt(block, 0, crc(first, entries, plainBytes));
    LittleEndian.putInt(block, Integer.BYTES, contentBytes);
    int compressed = compressor.compress(content, 0, contentBytes, block, HEAD_BYTES);
    return Arrays.copyOf(block, HEAD_BYTES + compressed);
  }

  /** The entries; empty if the block is not what was written for them. */
  static Optional<byte[]> decode(byte[] block, long first, int count, int entryBytes) {
    int plainBytes = count * entryBytes;
    int contentBytes = block.length < HEAD_BYTES ? -1 : LittleEndian.getInt(block, Integer.BYTES);
    if (contentBytes < 0 || contentBytes > bytesMax(plainBytes)) {
      return Optional.empty();
    }
    byte[] entries = new byte[contentBytes];
    try {
      LZ4.safeDecompressor().decompress(block, HEAD_BYTES, block.length - HEAD_BYTES, entries, 0);
      if (entryBytes % Long.BYTES == 0) {
        byte[] columns = entries;
        entries = new byte[plainBytes];
        RowWords.join(columns, entries, entryBytes);
      }
    } catch (LZ4Exception | IndexOutOfBoundsException | IllegalArgumentException invalid) {
      return Optional.empty();
    }
    boolean isIntact =
        entries.length == plainBytes
            && LittleEndian.getInt(block, 0) == crc(first, entries, plainBytes);
    return isIntact ? Optional.of(entries) : Optional.empty();
  }

  private static int crc(long first, byte[] entries, int length) {
    byte[] number = new byte[Long.BYTES];
    LittleEndian.putLong(number, 0, first);
    CRC32C crc = new CRC32C();
    crc.update(number, 0, number.length);
    crc.update(entries, 0, length);
    return (int) crc.getValue();
  }
}
