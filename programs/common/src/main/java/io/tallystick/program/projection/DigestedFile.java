package io.tallystick.program.projection;

import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/**
 * A file with its SHA-256. The file may be too large for the heap, and another process may replace
 * or edit it at any time. So it is read twice, and the second read returns no byte of a block until
 * it has found the block unchanged.
 */
final class DigestedFile {
  static final int BLOCK_BYTES = 1 << 16;

  private final Path path;

  /** The digest of the file up to the end of each block. Only the last block is not full. */
  private final List<Id> digests = new ArrayList<>();

  /** Reads the whole file. */
  DigestedFile(Path path) throws IOException {
    this.path = path;
    try (InputStream in = Files.newInputStream(path)) {
      Blocks blocks = new Blocks(in);
      while (blocks.hasNext()) {
        digests.add(blocks.next());
      }
    }
  }

  Id digest() {
    return digests.get(digests.size() - 1);
  }

  /** The bytes that have this digest. A read fails if the file has changed. */
  InputStream open() throws IOException {
    return new Unchanged(new Blocks(Files.newInputStream(path)), digests.iterator());
  }

  private static final class Blocks {
    private final InputStream in;
    private final MessageDigest sha = KeyedIds.sha256();
    private final byte[] block = new byte[BLOCK_BYTES];
    private int length = BLOCK_BYTES;

    Blocks(InputStream in) {
      this.in = in;
    }

    boolean hasNext() {
      return length == BLOCK_BYTES;
    }

    /** Reads a block, and returns the digest of the file up to its end. */
    Id next() throws IOException {
      length = in.readNBytes(block, 0, BLOCK_BYTES);
      sha.update(block, 0, length);
      try {
        return KeyedIds.ofDigest(((MessageDigest) sha.clone()).digest());
      } catch (CloneNotSupportedException e) {
        throw new IOException("the provider of SHA-256 cannot copy a digest", e);
      }
    }
  }

  private static final class Unchanged extends InputStream {
    private final Blocks blocks;
    private final Iterator<Id> expected;

    /** The verified bytes of the block that have not been returned. */
    private int unread;

    Unchanged(Blocks blocks, Iterator<Id> expected) {
      this.blocks = blocks;
      this.expected = expected;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] to, int offset, int lengthMax) throws IOException {
      Objects.checkFromIndexSize(offset, lengthMax, to.length);
      if (lengthMax == 0) {
        return 0;
      }
      if (unread == 0 && expected.hasNext()) {
        if (!blocks.next().equals(expected.next())) {
          throw new IOException("the file has changed since its digest was computed");
        }
        unread = blocks.length;
      }
      if (unread == 0) {
        return -1;
      }
      int length = Math.min(lengthMax, unread);
      System.arraycopy(blocks.block, blocks.length - unread, to, offset, length);
      unread -= length;
      return length;
    }

    @Override
    public void close() throws IOException {
      blocks.in.close();
    }
  }
}
