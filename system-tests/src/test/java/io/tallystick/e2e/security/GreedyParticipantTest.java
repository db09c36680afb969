package io.tallystick.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.protocol.key.SigningKey;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Ran;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One participant uses as much as it can; others still get their share. */
@Tag("ci")
class GreedyParticipantTest {
  @TempDir Path folder;

  private static String holds(int from, int to, String creditor) {
    return IntStream.range(from, to)
        .mapToObj(i -> SignedBanks.transfer("hold-" + i, "main", creditor))
        .map(row -> row.replace("\"code\":1", "\"code\":1,\"flags\":[\"pending\"]"))
        .collect(Collectors.joining(",", "[", "]"));
  }

  private static int created(SignedClient of, String holds) throws Exception {
    String answer = of.post("/v1/transfers", holds).body();
    return answer.split("\"result\":\"created\"", -1).length - 1;
  }

  private static String metricsWithoutAKey(int port) throws IOException {
    try (InputStream body =
        URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void aParticipantGetsHalfOfAllPendingTransfersAndAnotherStillFindsPlaces() throws Exception {
    SigningKey root = SigningKey.generate();
    Map<String, String> settings = new HashMap<>(SignedBanks.settings(root));
    settings.put("ledger.pendings-max", "20");
    int healthPort = FreePorts.next();
    try (TestNode node =
        TestNode.in(folder).set(settings).set("http.health-port", healthPort).embed()) {
      SignedBanks banks = new SignedBanks(new SignedClient(node.url(), root));
      SignedClient greedy = banks.participant("greedy", "submit", "read");
      SignedClient modest = banks.participant("modest", "submit", "read");
      banks.open(greedy, modest);
      assertThat(created(greedy, holds(0, 30, "@modest/main"))).isEqualTo(10);
      assertThat(greedy.post("/v1/transfers", holds(30, 31, "@modest/main")).body())
          .contains("too_many_pending");
      assertThat(created(modest, holds(0, 4, "@greedy/main"))).isEqualTo(4);
      String ofGreedy = "{\"participant\":\"greedy\",\"number\":2,\"open\":10,\"limit\":8}";
      String ofModest = "{\"participant\":\"modest\",\"number\":3,\"open\":4,\"limit\":5}";
      assertThat(banks.operator().get("/v1/status").body())
          .contains("\"pending_transfers_limit\":20", "[" + ofGreedy + "," + ofModest + "]");
      assertThat(modest.get("/v1/status").body()).contains(ofModest).doesNotContain("greedy");
      assertThat(banks.operator().get("/metrics").body())
          .contains(
              "tallystick_pending_share{participant=\"2\"} 10.0",
              "tallystick_pending_share_limit{participant=\"3\"} 5.0",
              "tallystick_pending_share_limit{participant=\"0\"} 6.0")
          .doesNotContain("greedy");
      assertThat(metricsWithoutAKey(healthPort))
          .contains("tallystick_pending_share_used_ratio 1.25", "tallystick_net_debit_alarms 0")
          .doesNotContain("greedy", "participant=", "EUR");
      assertThat(banks.operator().get("/v1/status").body())
          .contains("\"archive\":{\"state\":\"off\"}");
      assertThat(modest.get("/v1/status").body())
          .contains("\"pay_outs_held\":false")
          .doesNotContain("archive", "policies");
    }
    try (TestNode node = TestNode.in(folder).set(settings).embed()) {
      SignedClient operator = new SignedClient(node.url(), root);
      SignedClient late = new SignedBanks(operator).participant("late", "submit", "read");
      assertThat(late.result("/v1/accounts", "{\"id\":\"main\",\"ledger\":\"EUR\",\"code\":1}"))
          .isEqualTo("created");
      assertThat(created(late, holds(0, 6, "@greedy/main"))).isEqualTo(3);
    }
    Ran verified = TestNode.command("verify", "--data", folder.toString(), "--without-cassandra");
    assertThat(verified.exitCode()).as(verified.err()).isZero();
  }
}
