package io.tallystick.queue.settle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.options.JsonText;
import io.tallystick.queue.settle.RunFigures.Sum;
import io.tallystick.queue.settle.payment.Priority;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunFiguresTest {
  @Test
  void theNoteOfARunHasTheFormThatReleasesStored() {
    RunFigures run =
        new RunFigures(
            "EUR",
            new Sum(3, 60),
            new Sum(2, 50),
            Map.of(Priority.URGENT, new Sum(1, 10)),
            4,
            5,
            6,
            7);

    assertThat(JsonText.line(run))
        .isEqualTo(
            """
            {"currency":"EUR","submitted":{"count":3,"value":"60"},"settled":{"count":2,"value":"50"},\
            "waiting":{"urgent":{"count":1,"value":"10"}},"liquidity_used":"4","liquidity_lower":"5",\
            "liquidity_upper":"6","delay_ms":7}""");
  }
}
