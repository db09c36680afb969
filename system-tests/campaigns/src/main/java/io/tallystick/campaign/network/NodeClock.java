package io.tallystick.campaign.network;

import io.tallystick.base.process.Launcher;
import io.tallystick.load.process.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** The wall clock of one node's processes. Their monotonic clock and the uptime stay right. */
final class NodeClock {
  private static final String SOURCE = "load-tests/week-model/clock.c";
  private static final String LIBRARY = "clock.so";

  private final Path file;
  private final ByteBuffer offsetSeconds;

  /** Requires {@link #compile} for the same folder. */
  NodeClock(Path folder, int node) throws IOException {
    this.file = folder.resolve("clock-" + node);
    try (RandomAccessFile shared = new RandomAccessFile(file.toFile(), "rw")) {
      this.offsetSeconds =
          shared
              .getChannel()
              .map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES)
              .order(ByteOrder.nativeOrder());
    }
  }

  static void compile(Path checkout, Path folder) throws IOException {
    String library = Files.createDirectories(folder).resolve(LIBRARY).toString();
    Programs.run(
        "cc",
        "-shared",
        "-fPIC",
        "-O1",
        "-o",
        library,
        checkout.resolve(SOURCE).toString(),
        "-ldl");
  }

  Launcher appliedTo(Launcher launcher) {
    Map<String, String> environment = new HashMap<>(launcher.environment());
    environment.put("LD_PRELOAD", file.resolveSibling(LIBRARY).toString());
    environment.put("CLOCK_SHIFT_FILE", file.toString());
    environment.put("CLOCK_SHIFT_STEPS", "1");
    return new Launcher(launcher.prefix(), environment, launcher.folder());
  }

  /** Takes effect at once. A negative offset is behind the true time. */
  void setOffset(Duration offset) {
    offsetSeconds.putLong(0, offset.toSeconds());
  }
}
