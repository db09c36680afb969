package io.tallystick.fx.week;

import io.tallystick.base.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A bank's desk works by exception: its routine work does not grow with the number of trades. */
@Tag("desk")
class DeskWeekTest {
  @TempDir Path folder;

  @Test
  void aWeekOf200TradesADayTakesFewStepsAndPaysOnTime() throws IOException {
    Week.playAndCheck(folder, Seeds.or(1), 200);
  }

  /** It books over 16,000 orders, each with signed requests. */
  @Test
  @Timeout(value = 120, unit = TimeUnit.MINUTES)
  void soDoesAWeekOf5000TradesADay() throws IOException {
    Week.playAndCheck(folder, Seeds.or(1), 5_000);
  }
}
