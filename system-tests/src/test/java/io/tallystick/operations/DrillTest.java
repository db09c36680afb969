package io.tallystick.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodePeers;
import io.tallystick.config.NodeRole;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.node.NodeFixture;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Keyspace;
import io.tallystick.system.NodeSetup;
import io.tallystick.system.Ran;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code recover --drill} beside a live node with a journal, an archive and log keys. */
@Tag("recovery")
class DrillTest {
  @TempDir Path folder;

  private static Ran command(String line, Object... values) {
    return TestNode.command(line.formatted(values).split(" "));
  }

  private Path liveSettings(Keyspace journal) throws Exception {
    command("log key create %s --origin example.com/live", folder.resolve("keys")).ok();
    return Files.writeString(
        folder.resolve("node.conf"),
        journal.hocon()
            + """
            include required(file("%s/keys/log.conf"))
            tallystick.archive { folder = "%s/archive", interval = 200ms }
            """
                .formatted(folder, folder));
  }

  @Test
  void aDrillReadsSourcesInUseAndNoSettingConnectsItToTheLiveLedger() throws Exception {
    Path config = liveSettings(SharedCassandra.keyspace());
    Path live = folder.resolve("live");
    Path drill = folder.resolve("drill");
    String recover = "recover --config " + config + " --data %s --apply";
    try (TestNode node =
        TestNode.in(live).cassandra(CassandraChoice.child()).config(config).embed()) {
      Payments.openAccounts(node);
      Payments.pay(node, 1, 3);
      node.awaitJournalled();
      assertThat(command(recover, drill).exits(1).out())
          .contains("writes the journal", "writes the archive", "recover --drill");
      assertThat(command(recover + " --drill", live).exits(1).err())
          .contains("requires a new or empty folder");

      command(recover + " --drill --other-data %s", drill, live).ok();

      command("verify --without-cassandra --data %s", drill).ok();
      tryDrill(
          TestNode.in(drill).cassandra(CassandraChoice.child()).config(config),
          node.get("/log/keys").body());
      Payments.pay(node, 4, 5);
      node.awaitJournalled();
      assertThat(node.status().path("drill").asBoolean(true)).isFalse();
    }
    assertThat(folder.resolve("archive/epoch-1000")).doesNotExist();
    Path real = folder.resolve("real");
    assertThat(command(recover + " --other-data %s", real, drill).exits(1).err())
        .contains("folder of a drill");
    assertThat(command(recover, drill).exits(1).err()).contains("folder of a drill");
    assertThat(
            command("rebuild --from-survivor --without-cassandra --data %s", drill).exits(1).err())
        .contains("folder of a drill");
    assertThat(command(recover + " --drill", drill).exits(1).err()).contains("an earlier drill");

    assertThat(command(recover, real).ok().out())
        .contains("Epoch 1000", "The archive continues", "The journal in Cassandra continues");

    try (TestNode node =
        TestNode.in(real).cassandra(CassandraChoice.child()).config(config).embed()) {
      assertThat(Payments.settled(node)).isEqualTo(Payments.ids(1, 5));
    }
  }

  private static void tryDrill(NodeSetup liveSettings, String liveKeys) throws Exception {
    NodePeers peers =
        NodePeers.parse(
            "1=127.0.0.1:%d,2=127.0.0.1:%d".formatted(FreePorts.next(), FreePorts.next()));
    try (TestNode node =
        liveSettings
            .set("http.host", "0.0.0.0")
            .place(new NodeOptions.Place(2, NodeRole.LEDGER, peers, false, null))
            .embed()) {
      assertThat(node.url().getHost()).isEqualTo("127.0.0.1");
      assertThat(Payments.settled(node)).isEqualTo(Payments.ids(1, 3));
      Payments.pay(node, 99, 99);
      assertThat(node.status().toString())
          .contains(
              "\"drill\":true",
              "\"journal\":\"off\"",
              "\"archive\":{\"state\":\"off\"}",
              "\"voters_expected\":1");
      assertThat(node.get("/log/keys").body().lines())
          .isNotEmpty()
          .noneMatch(key -> liveKeys.contains(key) || key.contains("example.com/live"));
      assertThat(node.client("pay-out", "resume").exits(1).err()).contains("folder of a drill");
      assertThat(node.status().path("pay_outs_held").asBoolean()).isTrue();
    }
  }

  @Test
  void aDrillChangesNoByteOfAStoppedNodesFolderAndArchive() throws Exception {
    Path site = folder.resolve("site");
    try (TestNode node =
        TestNode.in(site.resolve("data")).set("archive.folder", site.resolve("archive")).embed()) {
      Payments.openAccounts(node);
      Payments.pay(node, 1, 3);
    }
    // Starting a child Cassandra on it would add files.
    Files.createDirectory(site.resolve("data/cassandra"));
    Path tls = DevCertificates.withShortKeys().make(folder.resolve("tls"), 1, List.of()).get(0);
    Path secure =
        Files.writeString(
            folder.resolve("node.conf"),
            "include classpath(\"tallystick-tls.conf\")\ntallystick-tls.folder = \"" + tls + '"');
    Map<Path, Integer> before = NodeFixture.contents(site);
    Path drill = folder.resolve("drill");

    command(
            "recover --drill --apply --config %s --data %s --other-data %s/data --archive %s/archive",
            secure, drill, site, site)
        .ok();

    try (TestNode node =
        TestNode.in(drill)
            .config(drill.resolve("epoch-1000/node.conf"))
            .set("archive.folder", site.resolve("archive"))
            .embed()) {
      assertThat(node.url()).hasScheme("http");
      Payments.pay(node, 4, 4);
      assertThat(Payments.settled(node)).isEqualTo(Payments.ids(1, 4));
    }
    assertThat(NodeFixture.contents(site)).isEqualTo(before);
  }
}
