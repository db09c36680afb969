package io.tallystick.load.compare;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.base.process.Waiting;
import io.tallystick.load.driver.DriverFigures;
import io.tallystick.load.http.JsonClient;
import io.tallystick.load.process.ProcFs;
import io.tallystick.load.process.Required;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A node with the settings of {@code ./tallystick start}, measured by the load driver.
 *
 * @param folder contains the node's data while it runs, and its output
 */
record TallystickPeer(CompareOptions options, long seed, Launcher command, Path folder)
    implements PeerBench.Measurement {

  private static final long SEALED_MS_MAX = 10_000;

  @Override
  public PeerRun measure(Workload workload, int repetition) throws IOException {
    Files.createDirectories(folder);
    Path data = folder.resolve("data");
    Path output = folder.resolve(workload.word() + "-" + repetition + ".log");
    JsonNode figures;
    try (NodeProcess node = NodeProcess.start(command, data, 0, output, List.of()).requireReady()) {
      Required.that(
          ProcFs.cassandraOf(node.pid()).isPresent(), "no_journal", "the node has no Cassandra");
      figures = drive(node, workload, repetition);
      check(node, workload, figures);
      node.stop();
    }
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

  private JsonNode drive(NodeProcess node, Workload workload, int repetition) throws IOException {
    List<String> words = new ArrayList<>(List.of("--url", node.url().toString()));
    words.addAll(List.of("--server-pid", Long.toString(node.pid())));
    words.addAll(List.of("--scenario", workload.scenario()));
    words.addAll(List.of("--accounts", Integer.toString(workload.accounts())));
    words.addAll(List.of("--seconds", Integer.toString(options.seconds)));
    words.addAll(List.of("--warm-up", Integer.toString(options.warmUpSeconds)));
    words.addAll(List.of("--seed", Long.toString(seed + repetition)));
    return DriverFigures.of(words, "");
  }

  /** Checks that no transfer was refused, all acknowledged ones exist, and debits equal credits. */
  private static void check(NodeProcess node, Workload workload, JsonNode figures)
      throws IOException {
    PeerCheck.same(
        Peer.TALLYSTICK,
        "the number of refusals by code",
        figures.path("refused").toString(),
        "{}");
    try (JsonClient client = new JsonClient(node.url())) {
      JsonNode ledger = client.require("/v1/ledgers").path("ledgers").get(0);
      PeerCheck.same(
          Peer.TALLYSTICK,
          "the sum of debits",
          ledger.path("debits_posted").asText(),
          ledger.path("credits_posted").asText());
      String created = figures.path("created").asText();
      Waiting.until(() -> transfers(client, workload).equals(created), SEALED_MS_MAX);
      PeerCheck.same(
          Peer.TALLYSTICK, "the number of transfers", transfers(client, workload), created);
    }
  }

  /** Number of stored transfers. The ledger and its accounts are stored as records, too. */
  private static String transfers(JsonClient client, Workload workload) {
    try {
      long records = client.require("/v1/status").path("records").asLong();
      return Long.toString(records - workload.accounts() - 1);
    } catch (IOException silent) {
      return "unknown: " + silent.getMessage();
    }
  }
}
