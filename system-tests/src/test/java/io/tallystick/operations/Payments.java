package io.tallystick.operations;

import io.tallystick.system.Ran;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** Numbered payments between two accounts, and what the tests of operations read back. */
final class Payments {
  static final Duration PATIENCE = Duration.ofMinutes(2);

  private Payments() {}

  static void openAccounts(TestNode node) throws Exception {
    node.create("/v1/ledgers", "{\"code\":\"EUR\"}");
    for (String account : List.of("a", "b")) {
      node.create(
          "/v1/accounts", "{\"id\":\"%s\",\"ledger\":\"EUR\",\"code\":1}".formatted(account));
    }
  }

  /** Settles {@code t-FIRST} to {@code t-LAST}, each in a batch of its own. */
  static void pay(TestNode node, int first, int last) throws Exception {
    for (String id : ids(first, last)) {
      node.create("/v1/transfers", SignedBanks.transfer(id, "a", "b"));
    }
  }

  static List<String> ids(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(number -> "t-" + number).toList();
  }

  /** One field of each JSON line. */
  static List<String> field(String name, String lines) {
    return lines.lines().map(line -> new Ran(0, line, "").json().path(name).asText()).toList();
  }

  /** The names of all settled transfers, in order. */
  static List<String> settled(TestNode node) {
    return field("name", node.client("export", "--after", "start").ok().out());
  }

  /** Waits until all nodes are ready, and write the newest format. */
  static void awaitReady(TestCluster group) {
    for (TestNode node : group.nodes().values()) {
      Awaitility.await()
          .atMost(PATIENCE)
          .until(
              () ->
                  node.get("/health/ready").statusCode() == 200
                      && !node.status().has("upgrade_waits_for"));
    }
  }
}
