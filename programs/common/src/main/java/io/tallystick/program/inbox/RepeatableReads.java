package io.tallystick.program.inbox;

import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Streams over a file that compare each block with its first reading before they return any of it.
 * This replaces a private copy, which would put card numbers in a second place on disk.
 */
final class RepeatableReads {
  private static final int BLOCK_BYTES = 1 << 18;

  private final MemberFile file;
  private final long bytes;

  /** Digests of the blocks read so far. */
  private final List<Hash> digests = new ArrayList<>();

  RepeatableReads(MemberFile file, long bytes) {
    this.file = file;
    this.bytes = bytes;
  }

  InputStream stream() {
    return new Blocks();
  }

  private final class Blocks extends InputStream {
    private final ByteBuffer block =
        ByteBuffer.allocate((int) Math.min(BLOCK_BYTES, bytes)).limit(0);
    private int next;

    @Override
    public int read() throws IOException {
      return hasMore() ? block.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (length > 0 && !hasMore()) {
        return -1;
      }
      int count = Math.min(length, block.remaining());
      block.get(into, offset, count);
      return count;
    }

    private boolean hasMore() throws IOException {
      long position = (long) next * BLOCK_BYTES;
      if (!block.hasRemaining() && position < bytes) {
        int length = (int) Math.min(BLOCK_BYTES, bytes - position);
        file.readFully(position, ByteBuffer.wrap(block.array(), 0, length));
        Hash digest = Sha256.of(block.array(), 0, length);
        if (next == digests.size()) {
          digests.add(digest);
        } else if (!digests.get(next).equals(digest)) {
          throw new MemberFile.Changed();
        }
        next++;
        block.clear().limit(length);
      }
      return block.hasRemaining();
    }

    /** Wipes the buffer, since it may contain card numbers. */
    @Override
    public void close() {
      Arrays.fill(block.array(), (byte) 0);
    }
  }
}
