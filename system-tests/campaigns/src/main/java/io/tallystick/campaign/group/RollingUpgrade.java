package io.tallystick.campaign.group;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.bench.GroupCheck;
import io.tallystick.campaign.history.Findings;
import io.tallystick.campaign.history.HistoryCheck;
import io.tallystick.campaign.history.LoadPlan;
import io.tallystick.campaign.history.LoadSession;
import io.tallystick.load.http.JsonClient;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.NodeGroup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * Upgrades the nodes of a group one after another under load. After each upgrade, leadership moves
 * between nodes of both releases, so that each reads what the other writes.
 */
final class RollingUpgrade implements AutoCloseable {
  /** A leadership transfer may take long on a busy machine; it is not measured here. */
  private static final long TRANSFER_MS_MAX = 600_000;

  private static final long FINISHED_MS_MAX = 60_000;
  private static final int CLIENTS = 3;
  private static final int ROWS_PER_SECOND = 200;
  private static final String RESTRICTIONS = "/v1/accounts/restrictions";
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;

  private final GroupPlan plan;
  private final Launcher later;
  private final int loadMs;
  private final PrintWriter out;
  private final Findings findings = new Findings();
  private final NodeGroup group;
  private final LoadSession clients;
  private final GroupBench bench;
  private final GroupCheck check;

  /**
   * @param group runs the earlier release
   * @param later the release that each node is upgraded to
   * @param loadMs time under load after each leadership transfer
   */
  RollingUpgrade(NodeGroup group, Launcher later, int loadMs, long seed, PrintWriter out)
      throws IOException {
    this.plan = group.plan();
    this.later = later;
    this.loadMs = loadMs;
    this.out = out;
    this.group = group;
    this.clients = new LoadSession(LoadPlan.group(plan.urls()), record(), findings, seed);
    this.bench =
        new GroupBench(
            group,
            new SplittableRandom(seed),
            findings,
            clients,
            Optional.empty(),
            Optional.empty());
    this.check = new GroupCheck(group, findings);
  }

  private Path record() {
    return plan.file("requests.rec");
  }

  /** Runs the upgrade and returns the findings. */
  Findings run() throws IOException {

    clients.start(CLIENTS, ROWS_PER_SECOND);
    clients.resume();
    bench.pause(loadMs, loadMs);
    // The first leader is upgraded last, as operators do it.
    int leader = group.awaitLeader();
    List<Integer> order = new ArrayList<>(plan.numbers());
    order.remove(Integer.valueOf(leader));
    order.add(leader);
    TreeSet<Integer> waiting = new TreeSet<>(order);
    for (int node : order) {
      upgrade(node);
      waiting.remove(node);
      for (int next : moves(node, waiting)) {
        lead(next);
        if (!waiting.isEmpty()) {
          refuseRestriction(node);
        }
        if (findings.count() > 0) {
          return findings;
        }
      }
      tell("node " + node + " upgraded, " + clients.count("rows") + " rows sent");
    }
    finish();
    return findings;
  }

  private void upgrade(int node) {
    bench.note("upgrade node " + node);
    bench.stop(node);
    group.upgrade(node, later);
    bench.startAndAwait(node);
  }

  /** Leadership moves to the upgraded node, then to a node that is not upgraded, and back. */
  private static List<Integer> moves(int upgraded, TreeSet<Integer> waiting) {
    return waiting.isEmpty() ? List.of(upgraded) : List.of(upgraded, waiting.first(), upgraded);
  }

  private void lead(int node) {
    boolean leads =
        Waiting.until(
            () ->
                !group.allAlive() || group.leader() == node || OrderlyFaults.handOver(bench, node),
            TRANSFER_MS_MAX);
    if (!leads) {
      findings.add("node " + node + " did not become the leader within " + TRANSFER_MS_MAX + " ms");
    }
    bench.pause(loadMs, loadMs);
    requireAlive();
  }

  /** A node exits if it reads data that it does not understand. */
  private void requireAlive() {
    for (int node : plan.numbers()) {
      if (!group.alive(node)) {
        findings.add("node " + node + " exited on its own: " + bench.end(node));
      }
    }
  }

  private void finish() throws IOException {
    String when = "after the upgrade";
    clients.quiesce(when);
    check.awaitWhole(when);
    check.awaitLevel(when);
    HistoryCheck history = HistoryCheck.ofGroup(record(), findings, false);
    history.check(plan.data(1), plan.url(1));
    tell(history.rowsChecked() + " acknowledged rows exist, " + history.records() + " records");
    for (int node : plan.numbers()) {
      annotate(node);
      restrict(node);
    }
    clients.close();
    check.stopAndVerify();
    tell("all nodes verified, head " + check.head());
  }

  /** Within seconds after the last upgrade, the nodes accept notes. */
  private void annotate(int node) throws IOException {
    String id = "upgraded:" + node;
    String transfer =
        """
        {"id": "%s", "debit_account_id": "campaign:1", "credit_account_id": "campaign:2",
         "amount": 0, "ledger": "EUR", "code": 1, "note": "by node %d"}
        """
            .formatted(id, node);
    try (JsonClient client = new JsonClient(plan.url(node))) {
      JsonClient.Answer[] last = {null};
      boolean taken =
          Waiting.until(
              () -> {
                last[0] = post(client, "/v1/transfers", transfer);
                return last[0].status() != UNAVAILABLE;
              },
              FINISHED_MS_MAX);
      JsonNode stored = client.get("/v1/transfers/" + id).body();
      boolean kept =
          stored.path("name").asText().equals(id)
              && stored.path("note").asText().equals("by node " + node);
      if (!taken || last[0].status() != OK || !kept) {
        findings.add(
            "node " + node + " does not store notes after the upgrade: " + last[0] + stored);
      }
    }
  }

  /** While a node runs the earlier release, nothing is restricted, whichever node leads. */
  private void refuseRestriction(int node) throws IOException {
    String account =
        """
        {"id": "too-early", "ledger": "EUR", "code": 1, "restricted": true}
        """;
    try (JsonClient client = new JsonClient(plan.url(node))) {
      for (JsonClient.Answer answer :
          List.of(
              decided(client, "/v1/accounts", account, true),
              decided(client, RESTRICTIONS, "{\"id\": \"campaign:1\"}", true))) {
        if (!awaitsUpgrade(answer)) {
          findings.add(
              "node " + node + " does not refuse a restriction in a mixed group: " + answer);
        }
      }
    }
  }

  /** Within seconds after the last upgrade, the nodes restrict accounts of the earlier release. */
  private void restrict(int node) throws IOException {
    String id = "campaign:" + node;
    try (JsonClient client = new JsonClient(plan.url(node))) {
      JsonClient.Answer answer = decided(client, RESTRICTIONS, "{\"id\": \"" + id + "\"}", false);
      JsonNode account = client.get("/v1/accounts/" + id).body();
      if (answer.status() != OK || !account.path("restricted").asBoolean()) {
        findings.add("node " + node + " does not restrict after the upgrade: " + answer + account);
      }
    }
  }

  /**
   * Repeats a request while the group is unavailable.
   *
   * @param mixed whether {@code upgrade_unfinished} is a final answer
   */
  private static JsonClient.Answer decided(
      JsonClient client, String path, String body, boolean mixed) {
    JsonClient.Answer[] last = {null};
    Waiting.until(
        () -> {
          last[0] = post(client, path, body);
          return last[0].status() < UNAVAILABLE || (mixed && awaitsUpgrade(last[0]));
        },
        FINISHED_MS_MAX);
    return last[0];
  }

  private static boolean awaitsUpgrade(JsonClient.Answer answer) {
    return answer.body() != null
        && answer.body().path("code").asText().equals("upgrade_unfinished");
  }

  private static JsonClient.Answer post(JsonClient client, String path, String body) {
    try {
      return client.post(path, body);
    } catch (IOException lost) {
      return new JsonClient.Answer(UNAVAILABLE, null, 0);
    }
  }

  private void tell(String text) {
    out.println(text);
    out.flush();
  }

  @Override
  public void close() throws IOException {
    clients.close();
  }
}
