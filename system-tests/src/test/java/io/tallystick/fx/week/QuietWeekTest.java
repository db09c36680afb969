package io.tallystick.fx.week;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The week of {@link DeskWeekTest}, small enough to run on every change. */
@Tag("ci")
class QuietWeekTest {
  @TempDir Path folder;

  @Test
  void aQuietWeekTakesFewStepsAndPaysOnTime() throws IOException {
    Week.playAndCheck(folder, 1, 48);
  }
}
