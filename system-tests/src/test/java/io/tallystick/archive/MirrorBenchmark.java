package io.tallystick.archive;

import static org.awaitility.Awaitility.await;

import io.tallystick.config.CassandraChoice;
import io.tallystick.persistence.checkpoint.CheckpointStore;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.system.Launcher;
import io.tallystick.system.NodeSetup;
import io.tallystick.system.Running;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mirrors {@code -Dmirror.batches} batches of one transfer, promotes the mirror, and lets two nodes
 * join it. All of them are processes of the package, and Cassandra is empty.
 */
class MirrorBenchmark {
  private static final int BATCHES = Integer.getInteger("mirror.batches", 5_000_000);
  private static final Duration PATIENCE = Duration.ofHours(1);

  /** In place of the options that make test processes start faster. */
  private static final Map<String, String> PRODUCTION =
      Map.of(
          "JAVA_HOME",
          System.getProperty("java.home"),
          "TALLYSTICK_JAVA_OPTS",
          "",
          "TALLYSTICK_WARM_UP",
          "9s");

  @TempDir Path folder;
  private long beganNs;

  @Test
  @Timeout(value = 3, unit = TimeUnit.HOURS)
  void printsTheTimeOfEachStep() throws Exception {
    Path archive = folder.resolve("archive");
    SmallBatches.write(folder.resolve("lost"), archive, BATCHES);
    verify(folder.resolve("lost"), archive);
    FileTree.remove(folder.resolve("lost"));
    Path group = SharedCassandra.keyspace().writeConfig(folder.resolve("group.conf"));
    Path first =
        Files.writeString(
            folder.resolve("first.conf"),
            DrillSite.include(group) + "tallystick.archive.folder = \"" + folder + "/second\"\n");
    try (TestCluster nodes =
        TestCluster.stopped(
            folder,
            3,
            (number, node) ->
                node.cassandra(CassandraChoice.child())
                    .config(number == 1 ? first : group)
                    .environment(PRODUCTION),
            NodeSetup::launch)) {
      mirror(archive, nodes.data(1));
      promote(nodes, first);
      join(nodes);
    }
  }

  private void verify(Path data, Path archive) throws IOException {
    try (Stream<Path> packs = Files.walk(archive)) {
      long bytes = packs.mapToLong(pack -> pack.toFile().length()).sum();
      System.out.println("the archive has " + bytes / BATCHES + " bytes for each batch");
    }
    beganNs = System.nanoTime();
    launcher().run("verify", "--without-cassandra", "--data", data).ok();
    print("verify");
  }

  private void mirror(Path archive, Path data) {
    beganNs = System.nanoTime();
    try (Running mirror =
        launcher().start("archive", "mirror", "--data", data, "--archive", archive)) {
      await().atMost(PATIENCE).until(() -> mirror.err().contains("up to date"));
      print("the mirror has caught up");
      // In service it has had a minute for that.
      await()
          .atMost(PATIENCE)
          .until(() -> CheckpointStore.newestHeight(new NodeFolder(data).checkpoints()) >= BATCHES);
    }
  }

  private void promote(TestCluster nodes, Path config) throws Exception {
    beganNs = System.nanoTime();
    String recover =
        "recover --data %s --config %s --node 1 --peers %s --new-epoch --give-up 1,2,3"
            .formatted(nodes.data(1), config, nodes.peers());
    launcher().line(recover).ok();
    print("since the decision: the plan");
    launcher().line(recover + " --apply").ok();
    print("since the decision: the promotion");
    nodes
        .start(1)
        .create(
            "/v1/transfers",
            """
        {"id":"first","debit_account_id":"payer","credit_account_id":"payee","amount":"1","ledger":"EUR","code":1}
        """);
    print("since the decision: the first transfer");
  }

  private void join(TestCluster nodes) throws Exception {
    List.of(2, 3).parallelStream().forEach(nodes::start);
    await()
        .atMost(PATIENCE)
        .until(() -> nodes.node(1).get("/metrics").body().contains("\ntallystick_raft_voters 3"));
    print("since the decision: three voters");
    System.out.println("the journal: " + nodes.node(1).status().path("journal").asText());
  }

  private Launcher launcher() {
    return Launcher.in(folder).with(PRODUCTION);
  }

  private void print(String step) {
    System.out.printf("%,7.1f s  %s%n", (System.nanoTime() - beganNs) / 1e9, step);
  }
}
