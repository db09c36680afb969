package io.tallystick.cli.command.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.ScriptedServer;
import io.tallystick.cli.FakeServer;
import io.tallystick.client.ApiClient;
import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActiveServersTest {
  private static final Instant NOW = Instant.parse("2026-12-21T18:00:00Z");

  /** A server's client retries, so a transfer of the old series can settle after a recovery. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # epoch | transfers, newest first: kind, host, series, age in s | host | active
          0    | held b 0 1, held a 0 30                       | b | true
          0    | held a 0 20                                   | a | false
          0    | released a 0 1, held a 0 5                    | a | false
          1000 | held b 1000 1, held a 0 5                     | b | true
          1001 | held b 1000 1                                 | b | true
          1000 | held a 0 1, held b 1000 5                     | b | true
          1000 | released a 0 1, held b 1000 5                 | b | true
          1000 | held a 0 1, released b 1000 5, held b 1000 9  | b | false
          2000 | held b 1000 1, held a 0 5                     | b | false
          """)
  void onlyTheSeriesOfTheLastRecoveryHasAnActiveServer(
      long epoch, String transfers, String host, boolean isActive) throws IOException {
    ObjectNode page = JsonNodeFactory.instance.objectNode();
    ArrayNode rows = page.putArray("transfers");
    for (String transfer : transfers.split(", ", -1)) {
      rows.add(row(transfer.split(" ", -1)));
    }
    ObjectNode shown = JsonNodeFactory.instance.objectNode();

    try (ScriptedServer node =
        new ScriptedServer(
            request ->
                ScriptedServer.json(
                    200,
                    request.target().contains("code=" + LeasedProgram.FX_CODE)
                        ? page.toString()
                        : "{\"transfers\":[]}"))) {
      ActiveServers.read(new ApiClient(node.url()), status(epoch), NOW).addTo(shown);
    }

    assertThat(shown.path("servers")).as(shown.toString()).hasSize(1);
    assertThat(shown.at("/servers/0/host").asText()).isEqualTo(host);
    assertThat(shown.at("/servers/0/active").asBoolean()).isEqualTo(isActive);
  }

  private static StatusDocument status(long epoch) {
    try (FakeServer server = FakeServer.start()) {
      ObjectNode status = (ObjectNode) new ApiClient(URI.create(server.url())).get("/v1/status");
      return StatusDocument.of(status.put("epoch", epoch).put("timestamp", nanos(NOW)));
    }
  }

  private static JsonNode row(String[] words) {
    String series = LeasedProgram.FX.seriesKey(Long.parseLong(words[2]));
    return JsonNodeFactory.instance
        .objectNode()
        .put("id", "1")
        .put("type", "transfer_created")
        .put("debit_account_id", "anchor")
        .put("credit_account_id", "anchored")
        .put("amount", "0")
        .put("ledger", "OPS")
        .put("code", LeasedProgram.FX_CODE)
        .put("user_data_128", Id.parse(series, Id.OPERATOR).toDecimal())
        .put("user_data_32", LeaseNote.NUMBERED)
        .put("timestamp", nanos(NOW.minusSeconds(Long.parseLong(words[3]))))
        .put("note", words[0] + " 1 " + words[1] + " 7 00000001 00000002");
  }

  private static String nanos(Instant time) {
    return Long.toString(ChronoUnit.NANOS.between(Instant.EPOCH, time));
  }
}
