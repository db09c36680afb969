package io.tallystick.fx.week;

import io.tallystick.base.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bank's desk works by exception: its routine work does not grow with the number of trades. */
@Tag("desk")
class DeskWeekTest {
  @TempDir Path folder;

  @Test
  void aWeekOf200TradesADayTakesFewStepsAndPaysOnTime() throws IOException {
    Week.playAndCheck(folder, Seeds.or(1), 200);
  }

  @Test
  void soDoesAWeekOf5000TradesADay() throws IOException {
    Week.playAndCheck(folder, Seeds.or(1), 5_000);
  }
}
