package io.tallystick.campaign.network;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.load.http.JsonClient;
import io.tallystick.load.process.Sleep;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Watches each node during a case: its health port, its responses, and its restarts. */
final class NodeWatch implements AutoCloseable {
  private static final long INTERVAL_MS = 250;

  /** Longer than a node's request timeout, so that the response after it is seen. */
  private static final long RESPONSE_MS_MAX = 12_000;

  /** The ledger orders and then refuses it, so it moves no money. */
  static final String TRANSFER =
      """
      [{"id": "probe", "debit_account_id": "absent:1", "credit_account_id": "absent:2",
        "amount": "1", "ledger": "EUR", "code": 1}]
      """;

  private final RoutedCluster cluster;
  private final Consumer<String> findings;
  private final Map<NodeProcess, Integer> earlierRestarts = new HashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("watch"));

  NodeWatch(RoutedCluster cluster, Consumer<String> findings) {
    this.cluster = cluster;
    this.findings = findings;
    for (RoutedNode node : cluster.nodes()) {
      earlierRestarts.put(node.process(), node.restarts());
      threads.execute(() -> watchHealth(node));
    }
  }

  /** Clients leave a node that fails, so only these requests show how it goes on responding. */
  void beginRequests() {
    RoutedCluster.NODES.forEach(node -> threads.execute(() -> watchResponses(node)));
  }

  /** Restarts within each node's process since the watch began. */
  Restarts restarts() {
    return new Restarts(
        cluster.nodes().stream()
            .map(node -> node.restarts() - earlierRestarts.getOrDefault(node.process(), 0))
            .toList());
  }

  private void watchHealth(RoutedNode node) {
    while (!threads.isShutdown()) {
      if (node.failsLiveness()) {
        report("the health port of node " + node.number() + " was closed, or reported it dead");
      }
      Sleep.forMs(INTERVAL_MS);
    }
  }

  private void watchResponses(int node) {
    while (!threads.isShutdown()) {
      try (JsonClient client =
          cluster.credentials().plainClient(RoutedNode.url(node), RESPONSE_MS_MAX)) {
        while (!threads.isShutdown()) {
          inspect(node, "a submission", client.post("/v1/transfers", TRANSFER));
          inspect(node, "a read", client.get("/v1/accounts/shop"));
        }
      } catch (IOException unreachable) {
        Sleep.forMs(INTERVAL_MS);
      }
    }
  }

  private void inspect(int node, String request, JsonClient.Answer answer) {
    if (!Set.of(200, 429, 503, 504).contains(answer.status())) {
      report(
          "node %d answered %s with %d %s"
              .formatted(node, request, answer.status(), answer.body().path("code").asText()));
    }
    Sleep.forMs(INTERVAL_MS);
  }

  private void report(String finding) {
    if (!threads.isShutdown()) {
      findings.accept(finding);
    }
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
