package io.tallystick.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.NewAccount;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The rates of the Python and JavaScript clients on a signed node, with and without combining. Each
 * of {@code -Dcallers} pays from its own account, one transfer at a time. The two modes take turns
 * of {@code -Dseconds}. Requires the tools of .ci/clients.
 */
class CombiningBenchmark {
  private static final int CALLERS = Integer.getInteger("callers", 256);
  private static final int SECONDS = Integer.getInteger("seconds", 4);
  private static final int WARM_UP_ROUNDS = 2;
  private static final int ROUNDS = 3;
  private static final double FACTOR_MIN = 5;

  @TempDir Path folder;

  private record Turn(String mode, long settled, double seconds) {
    static Turn of(String line) {
      String[] words = line.split(" ", -1);
      return new Turn(words[0], Long.parseLong(words[1]), Double.parseDouble(words[2]));
    }
  }

  @Test
  void python() throws Exception {
    try (InstalledClient client = InstalledClient.python(folder.resolve("client"))) {
      measure(client, "rates.py");
    }
  }

  @Test
  void javascript() throws Exception {
    try (InstalledClient client = InstalledClient.javascript(folder.resolve("client"))) {
      measure(client, "rates.mjs");
    }
  }

  private void measure(InstalledClient client, String script) throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("data")).signed().embed()) {
      node.operator().ledger().createLedger("EUR");
      SignedClient bank = node.banks().participant("bank-a", "submit", "read", "admin");
      Stream<String> payers = IntStream.range(0, CALLERS).mapToObj(caller -> "payer-" + caller);
      Stream<String> names = Stream.concat(payers, Stream.of("shop"));
      bank.ledger().createAccounts(names.map(name -> NewAccount.of(name, "EUR", 1)).toList());
      bank.writeKey(folder.resolve("key.pem"));

      List<Turn> turns = run(client, script, node);
      assertThat(bank.ledger().account("shop").orElseThrow().balances().creditsPosted())
          .hasToString(Long.toString(turns.stream().mapToLong(Turn::settled).sum()));
      double single = medianRate(turns, "single");
      double combined = medianRate(turns, "combined");
      System.out.printf(
          "%s, %d callers: %.0f transfers/s single, %.0f combined, factor %.1f%n",
          script, CALLERS, single, combined, combined / single);
      assertThat(combined / single).isGreaterThanOrEqualTo(FACTOR_MIN);
    }
  }

  private List<Turn> run(InstalledClient client, String script, TestNode node) throws IOException {
    Map<String, String> environment =
        Map.of(
            "TALLYSTICK_URL", node.url().toString(),
            "TALLYSTICK_KEY", folder.resolve("key.pem").toString(),
            "CALLERS", Integer.toString(CALLERS),
            "SECONDS", Integer.toString(SECONDS),
            "ROUNDS", Integer.toString(WARM_UP_ROUNDS + ROUNDS));
    return client.runCase(script, environment).ok().out().lines().map(Turn::of).toList();
  }

  private static double medianRate(List<Turn> turns, String mode) {
    return turns.stream()
        .filter(turn -> turn.mode().equals(mode))
        .skip(WARM_UP_ROUNDS)
        .mapToDouble(turn -> turn.settled() / turn.seconds())
        .sorted()
        .toArray()[ROUNDS / 2];
  }
}
