package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two banks report and amend trades over FIX while the desk is killed. */
@Tag("programs")
class KilledFixDeskTest {
  private static final int TRADES = 300;
  private static final int AMENDED = 100;

  @TempDir Path folder;

  @Test
  void afterKillsAndResendsNothingIsLostOrCapturedTwice() throws Exception {
    LocalDate valueDate = LocalDate.now(ZoneOffset.UTC).plusDays(2);
    Map<String, String> acks = new ConcurrentHashMap<>();
    try (TestNode node = TestNode.in(folder.resolve("ledger")).embed();
        FixDesk desk = new FixDesk(folder, node.url(), 2)) {
      desk.start(desk.launcher());
      for (int bank = 0; bank < 2; bank++) {
        String prefix = bank + " ";
        desk.banks
            .get(bank)
            .onMessage(
                ack ->
                    acks.merge(
                        prefix + FixBank.fields(ack, 571),
                        FixBank.fields(ack, 939),
                        (one, other) -> one.equals(other) ? one : "both"));
      }
      send(
          desk,
          TRADES,
          (bank, number) -> FixDesk.report("t" + number, bank, 1_000 + number, valueDate));
      await()
          .pollInterval(Duration.ofMillis(2))
          .atMost(Duration.ofMinutes(1))
          .until(() -> !acks.isEmpty());
      desk.server().kill();
      send(
          desk,
          AMENDED,
          (bank, number) ->
              FixDesk.report("a" + number, bank, 5_000 + number, valueDate)
                  .replace("487=0", "487=2 572=t" + number));
      desk.start(desk.launcher());
      await()
          .pollInterval(Duration.ofMillis(2))
          .atMost(Duration.ofMinutes(1))
          .until(() -> acks.containsKey("0 a0"));
      desk.server().kill();
      desk.start(desk.launcher());

      await().atMost(Duration.ofMinutes(1)).until(() -> acks.size() == 2 * (TRADES + AMENDED));
      assertThat(acks.values()).containsOnly("0");
      JsonNode trades =
          desk.launcher().run("fx", "trade", "list", "--json").ok().json().path("trades");
      assertThat(trades)
          .hasSize(2 * (TRADES + AMENDED))
          .allSatisfy(
              trade -> {
                String id = trade.path("trade_id").asText();
                boolean isReplaced =
                    id.startsWith("t") && Integer.parseInt(id.substring(1)) < AMENDED;
                assertThat(trade.path("state").asText())
                    .as(id)
                    .isEqualTo(isReplaced ? "CANCELLED" : "MATCHED");
              });
    }
  }

  private static void send(FixDesk desk, int reports, BiFunction<Integer, Integer, String> report) {
    for (int number = 0; number < reports; number++) {
      for (int bank = 0; bank < 2; bank++) {
        desk.banks.get(bank).send(report.apply(bank, number));
      }
    }
  }
}
