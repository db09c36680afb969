package io.tallystick.program.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.program.file.Pacs009.Order;
import io.tallystick.program.file.Pacs009.Party;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A payment order contains the date on which its currency's settlement system executes it. */
class Pacs009Test {
  @ParameterizedTest(name = "{1} in {0}: {2}")
  @CsvSource({
    "NZD, 2026-12-21T21:00:00Z, 2026-12-22",
    "NZD, 2026-12-22T10:59:59Z, 2026-12-22",
    "JPY, 2026-12-21T14:59:59Z, 2026-12-21",
    "EUR, 2026-12-21T23:30:00Z, 2026-12-22",
    "USD, 2026-12-22T04:59:59Z, 2026-12-21",
  })
  void theSettlementDateIsThatOfTheCurrency(String currency, Instant time, String day) {
    Party bank = new Party("", "Bank");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Pacs009.write(out, new Order("1", "2", BigDecimal.ONE, currency, time, bank, bank));
    assertThat(out.toString(StandardCharsets.UTF_8))
        .contains("<IntrBkSttlmDt>" + day + "</IntrBkSttlmDt>")
        .contains("<CreDtTm>" + time + "</CreDtTm>");
  }
}
