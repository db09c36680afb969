package io.tallystick.campaign.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.random.RandomGenerator;

/** Damage to a file by a crash or a bad disk. */
public enum FileDamage {
  /** The last bytes were never written. */
  TAIL_CUT,
  /** The last bytes are zeros: the length reached the disk, the data did not. */
  TAIL_ZEROED,
  /** The last bytes are old data. */
  TAIL_GARBAGE,
  /** One bit near the end is flipped. */
  TAIL_BIT_FLIPPED,
  /** One bit anywhere in the file is flipped. */
  BIT_FLIPPED,
  /** The file does not exist. */
  MISSING;

  private static final int TAIL_BYTES_MAX = 4_096;
  private static final int BLOCK_BYTES = 64 * 1024;

  /**
   * Damages a file.
   *
   * @return description of the place; null if the file has no bytes to damage in this way
   */
  public String damage(Path file, RandomGenerator random) throws IOException {
    if (this == MISSING) {
      Files.delete(file);
      return "removed";
    }
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      long written = writtenBytes(channel);
      if (written == 0) {
        return null;
      }
      int tail = 1 + random.nextInt((int) Math.min(written, TAIL_BYTES_MAX));
      long from = written - tail;
      return switch (this) {
        case TAIL_CUT -> {
          channel.truncate(from);
          yield "cut at " + from + " of " + written;
        }
        case TAIL_ZEROED -> {
          write(channel, from, new byte[tail]);
          yield "zeros from " + from + " to " + written;
        }
        case TAIL_GARBAGE -> {
          byte[] garbage = new byte[tail];
          random.nextBytes(garbage);
          write(channel, from, garbage);
          yield "garbage from " + from + " to " + written;
        }
        case TAIL_BIT_FLIPPED -> flip(channel, from, random);
        default -> flip(channel, random.nextLong(written), random);
      };
    }
  }

  private static String flip(FileChannel channel, long at, RandomGenerator random)
      throws IOException {
    ByteBuffer one = ByteBuffer.allocate(1);
    channel.read(one, at);
    byte changed = (byte) (one.get(0) ^ (1 << random.nextInt(8)));
    write(channel, at, new byte[] {changed});
    return "bit flipped in byte " + at;
  }

  private static void write(FileChannel channel, long at, byte[] bytes) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    while (buffer.hasRemaining()) {
      channel.write(buffer, at + buffer.position());
    }
  }

  /** Length up to the last byte that is not zero: files may be preallocated. */
  public static long writtenBytes(FileChannel channel) throws IOException {
    ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
    long end = channel.size();
    while (end > 0) {
      long start = Math.max(0, end - BLOCK_BYTES);
      block.clear().limit((int) (end - start));
      while (block.hasRemaining() && channel.read(block, start + block.position()) >= 0) {
        // Read until the block is full.
        continue;
      }
      for (int i = (int) (end - start) - 1; i >= 0; i--) {
        if (block.get(i) != 0) {
          return start + i + 1;
        }
      }
      end = start;
    }
    return 0;
  }
}
