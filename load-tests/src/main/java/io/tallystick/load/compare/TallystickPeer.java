package io.tallystick.load.compare;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.base.process.Waiting;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.config.tls.ClientTls;
import io.tallystick.load.driver.DriverFigures;
import io.tallystick.load.error.LoadError;
import io.tallystick.load.process.GroupCertificates;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.Network;
import io.tallystick.load.process.NodeGroup;
import io.tallystick.load.process.ProcFs;
import io.tallystick.load.process.Required;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.protocol.key.SigningKey;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A node with the settings of {@code ./tallystick start}, or three with those of {@code cluster
 * start}, measured by the load driver.
 */
final class TallystickPeer implements PeerBench.Measurement {
  private static final int NODES = 3;
  private static final long SEALED_MS_MAX = 10_000;

  private final CompareOptions options;
  private final long seed;
  private final Launcher command;
  private final Path folder;

  /**
   * @param folder contains the node's data while it runs, and its output
   */
  TallystickPeer(CompareOptions options, long seed, Launcher command, Path folder) {
    this.options = options;
    this.seed = seed;
    this.command = command;
    this.folder = folder;
  }

  @Override
  public PeerRun measure(Workload workload, int repetition) throws IOException {
    Files.createDirectories(folder);
    Path data = folder.resolve("data");
    JsonNode figures =
        workload.replicated()
            ? onThreeNodes(workload, repetition, data)
            : onOneNode(workload, repetition, data);
    FileTree.remove(data);
    return new PeerRun(
        Peer.TALLYSTICK,
        workload,
        repetition,
        figures.path("transfers_per_s").asDouble(),
        figures.path("p50_ms").asDouble(),
        figures.path("p99_ms").asDouble(),
        figures.path("connections").asInt());
  }

  private JsonNode onOneNode(Workload workload, int repetition, Path data) throws IOException {
    Path output = folder.resolve(workload.word() + "-" + repetition + ".log");
    try (NodeProcess node = NodeProcess.start(command, data, 0, output, List.of()).requireReady()) {
      Required.that(
          ProcFs.cassandraOf(node.pid()).isPresent(),
          LoadError.NO_JOURNAL,
          "the node has no Cassandra");
      JsonNode figures = drive(workload, repetition, node.url(), node.pid(), List.of());
      try (LedgerClient client = LedgerClient.connect(ClientOptions.of(node.url()))) {
        check(client.api(), workload, figures, 0);
      }
      node.stop();
      return figures;
    }
  }

  /** The load goes to the leader, as PostgreSQL's goes to its primary. */
  private JsonNode onThreeNodes(Workload workload, int repetition, Path data) throws IOException {
    SigningKey operator = SigningKey.generate();
    Path tls = GroupCertificates.create(data.resolve("tls"), operator);
    GroupPlan plan = GroupPlan.of(NODES, 0, data).signedBy(operator).over(tls);
    try (NodeGroup group = NodeGroup.start(plan, command, Network.LOOPBACK, true)) {
      int leader = group.awaitLeader();
      long earlier = group.view(leader).status().records();
      // Without --nodes, the scenario would ask the driver for temporary nodes.
      List<String> security = List.of("--nodes", "1", "--by-certificate", "--tls", tls.toString());
      JsonNode figures =
          drive(workload, repetition, plan.url(leader), group.process(leader).pid(), security);
      for (URI url : plan.urls()) {
        try (LedgerClient client =
            LedgerClient.connect(ClientOptions.of(url).over(ClientTls.of(tls)))) {
          check(client.api(), workload, figures, earlier);
        }
      }
      return figures;
    }
  }

  private JsonNode drive(Workload workload, int repetition, URI url, long pid, List<String> more)
      throws IOException {
    List<String> words = new ArrayList<>(more);
    words.addAll(List.of("--url", url.toString(), "--server-pid", Long.toString(pid)));
    words.addAll(List.of("--scenario", workload.scenario()));
    words.addAll(List.of("--accounts", Integer.toString(workload.accounts())));
    words.addAll(List.of("--seconds", Integer.toString(options.seconds)));
    words.addAll(List.of("--warm-up", Integer.toString(options.warmUpSeconds(workload))));
    words.addAll(List.of("--seed", Long.toString(seed + repetition)));
    return DriverFigures.of(words, "");
  }

  /**
   * Checks that no transfer was refused, all acknowledged ones exist, and debits equal credits.
   *
   * @param earlier number of records before the run: those of the operator and its key
   */
  private static void check(ApiClient client, Workload workload, JsonNode figures, long earlier) {
    PeerCheck.same(
        Peer.TALLYSTICK,
        "the number of refusals by code",
        figures.path("refused").toString(),
        "{}");
    JsonNode ledger = client.get("/v1/ledgers").path("ledgers").get(0);
    PeerCheck.same(
        Peer.TALLYSTICK,
        "the sum of debits",
        ledger.path("debits_posted").asText(),
        ledger.path("credits_posted").asText());
    String created = figures.path("created").asText();
    // The ledger and its accounts are stored as records, too.
    long others = earlier + 1 + workload.accounts();
    Waiting.until(() -> transfers(client, others).equals(created), SEALED_MS_MAX);
    PeerCheck.same(Peer.TALLYSTICK, "the number of transfers", transfers(client, others), created);
  }

  private static String transfers(ApiClient client, long otherRecords) {
    try {
      return Long.toString(StatusDocument.of(client.get("/v1/status")).records() - otherRecords);
    } catch (TallystickException silent) {
      return "unknown: " + silent.getMessage();
    }
  }
}
