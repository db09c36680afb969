package io.tallystick.persistence.segment;

import static io.tallystick.persistence.segment.RecentBytes.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RecentBytesTest {
  private static final int APPEND_BYTES_MAX = 3 * BLOCK_BYTES;
  private static final int APPENDS_MAX = 6;
  private static final byte[] HISTORY = new byte[APPENDS_MAX * APPEND_BYTES_MAX];

  static {
    new Random(1).nextBytes(HISTORY);
  }

  @Property(tries = 100, seed = "1")
  void holdsExactlyTheNewestBytesThatFit(
      @ForAll @IntRange(max = 3) int blocks,
      @ForAll @LongRange(max = 1L << 44) long first,
      @ForAll @Size(max = APPENDS_MAX) List<@IntRange(max = APPEND_BYTES_MAX) Integer> appends) {
    RecentBytes recent = new RecentBytes((long) blocks * BLOCK_BYTES, first);
    int end = 0;
    for (int length : appends) {
      recent.append(HISTORY, end, length);
      end += length;
      int held = Math.min(end, blocks * BLOCK_BYTES);
      byte[] read = new byte[held + 1];
      assertThat(recent.read(first + end - held - 1, read, 0, 1)).as("older").isFalse();
      assertThat(recent.read(first + end - held, read, 0, held + 1)).as("newer").isFalse();
      assertThat(recent.read(first + end - held, read, 1, held)).isTrue();
      assertThat(Arrays.mismatch(read, 1, held + 1, HISTORY, end - held, end)).isEqualTo(-1);
    }
  }

  @Test
  void holdsNothingFromBeforeARestart() {
    RecentBytes recent = new RecentBytes(BLOCK_BYTES, 0);
    recent.append(new byte[] {1, 2, 3}, 0, 3);
    recent.restartAt(1);
    byte[] read = new byte[1];
    assertThat(recent.read(0, read, 0, 1)).isFalse();
    assertThat(recent.read(1, read, 0, 1)).isFalse();
    recent.append(new byte[] {9}, 0, 1);
    assertThat(recent.read(1, read, 0, 1)).isTrue();
    assertThat(read).containsExactly(9);
  }

  /** The reader copies the oldest part, which the next append overwrites. */
  @Test
  @Timeout(60)
  void bytesThatAreOverwrittenDuringAReadAreNeverReturned() {
    int parts = 4;
    int partBytes = BLOCK_BYTES / parts;
    RecentBytes recent = new RecentBytes(BLOCK_BYTES, 0);
    AtomicLong appended = new AtomicLong();
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              byte[] part = new byte[partBytes];
              while (!done.get()) {
                Arrays.fill(part, (byte) appended.get());
                recent.append(part, 0, partBytes);
                appended.incrementAndGet();
              }
            });
    byte[] read = new byte[partBytes];
    byte[] expected = new byte[partBytes];
    try {
      for (int returned = 0; returned < 2_000 && !writer.isDone(); ) {
        long part = Math.max(0, appended.get() - parts + 1);
        if (recent.read(part * partBytes, read, 0, partBytes)) {
          Arrays.fill(expected, (byte) part);
          assertThat(Arrays.mismatch(read, expected)).isEqualTo(-1);
          returned++;
        }
      }
    } finally {
      done.set(true);
    }
    writer.join();
  }
}
