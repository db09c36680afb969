package io.tallystick.ordering.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.ordering.simulation.SimulatedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SegmentPreparerTest {
  private static final int SEGMENT_BYTES = 4_096;
  private static final long MIB = 1 << 20;

  @Test
  void aFileWhosePreparationEndedWithAnErrorIsMadeWhenItIsTaken() throws IOException {
    SimulatedFiles files = new SimulatedFiles();
    SegmentPreparer preparer = new SegmentPreparer(files, SEGMENT_BYTES, Runnable::run);
    files.throwErrors(true);
    assertThatThrownBy(() -> preparer.prepare(SEGMENT_BYTES))
        .isInstanceOf(StackOverflowError.class);
    files.throwErrors(false);
    assertThat(preparer.take().size()).isEqualTo(SEGMENT_BYTES);
  }

  @ParameterizedTest(name = "{0} of 32 MiB used: {1} MiB of the next file filled")
  @CsvSource({"0, 0", "2, 0", "3, 3", "4, 5", "10, 17", "17, 31", "18, 32", "32, 32"})
  void theNextFileIsFilledTwiceAsFastAsTheCurrentOne(int used, int filled, @TempDir Path folder)
      throws IOException {
    Path next = folder.resolve(Segment.PREPARED);
    try (DiskLogFiles files = DiskLogFiles.open(folder)) {
      SegmentPreparer preparer = new SegmentPreparer(files, 32 * MIB, Runnable::run);
      for (long at = 0; at <= used; at++) {
        preparer.prepare(at * MIB);
      }
      assertThat(Files.exists(next) ? Files.size(next) : 0).isEqualTo(filled * MIB);
      try (LogFile taken = preparer.take()) {
        assertThat(taken.size()).isEqualTo(32 * MIB);
      }
      assertThat(Arrays.mismatch(Files.readAllBytes(next), new byte[32 << 20]))
          .as("first byte that is not zero")
          .isEqualTo(-1);
    }
  }

  @Test
  void aFileThatIsNeededEarlyIsCompletedAtOnceAndNotTouchedAfterwards(@TempDir Path folder)
      throws IOException {
    try (DiskLogFiles files = DiskLogFiles.open(folder)) {
      Queue<Runnable> background = new ArrayDeque<>();
      SegmentPreparer preparer = new SegmentPreparer(files, 4 * MIB, background::add);
      preparer.prepare(MIB);
      background.remove().run();
      preparer.prepare(3 * MIB);
      try (LogFile taken = preparer.take()) {
        byte[] written = {1, 2, 3};
        taken.write(ByteBuffer.wrap(written), 3 * MIB);
        background.remove().run();
        ByteBuffer read = ByteBuffer.allocate(3);
        taken.read(read, 3 * MIB);
        assertThat(read.array()).isEqualTo(written);
        assertThat(taken.size()).isEqualTo(4 * MIB);
      }
    }
  }
}
