package io.tallystick.program.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarmUpTest {
  @ParameterizedTest
  @CsvSource({"'', 9000", "off, 0", "0, 0", "3s, 3000", "500 ms, 500", "999s, 60000", "1m, 9000"})
  void theSettingLimitsItsDuration(String setting, long ms) {
    assertThat(WarmUp.limitMs(setting)).isEqualTo(ms);
  }

  @ParameterizedTest
  @CsvSource({"off, false", "5s, true"})
  void aFailureIsLoggedAndFailsNoStart(String setting, boolean runs) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    ProgramContext context =
        new ProgramContext(
            out,
            out,
            options -> null,
            InstantSource.system(),
            Map.of("TALLYSTICK_WARM_UP", setting));

    WarmUp.run(
        context,
        new ServerLog(context, "cards", false),
        () -> {
          throw new IllegalStateException("no port");
        });

    assertThat(text.toString().contains("starting without it")).isEqualTo(runs);
  }
}
