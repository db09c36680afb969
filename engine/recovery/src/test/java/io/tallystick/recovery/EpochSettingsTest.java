package io.tallystick.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodePeers;
import io.tallystick.config.NodeRole;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 has begun epoch 1000, with new keyspaces, a new origin and a new archive. */
class EpochSettingsTest {
  private static final NodePeers PEERS = NodePeers.parse("1=127.0.0.1:1,2=127.0.0.1:2");

  @TempDir Path folder;
  private NodeFolder data;
  private Path config;

  @BeforeEach
  void recover() throws IOException {
    data = new NodeFolder(folder.resolve("data"));
    config = Files.writeString(folder.resolve("node.conf"), "tallystick.archive.folder = /archive");
    begin(1000, List.of("units_e1000", "entities_e1000"), Optional.of("log/epoch-1000"));
  }

  private EpochSettings of(int node) {
    return new EpochSettings(
        data.root(),
        new NodeOptions.Place(node, NodeRole.LEDGER, PEERS, false, null),
        Optional.of(config));
  }

  private void begin(long epoch, List<String> keyspaces, Optional<String> origin) {
    List<String> conditions = of(1).conditions(Map.of());
    NewSettings chosen =
        new NewSettings(
            NewSettings.folder(data, epoch),
            Optional.of(config),
            keyspaces,
            Optional.of(Path.of("/archive/epoch-" + epoch)),
            Optional.empty(),
            origin,
            List.of());
    chosen.write();
    chosen.writeStartFile(conditions);
    enter(epoch);
  }

  private void enter(long epoch) {
    new GroupIdentity("main", new UUID(1, 1), epoch, 0, new byte[32], 0, Optional.empty())
        .write(FileAccess.standard(), data.identity());
  }

  private NodeSettings started(int node, Map<String, String> given) {
    return NodeConfiguration.of(Optional.of(config), of(node).over(given)).settings();
  }

  @Test
  void theUsualOptionsGiveTheSameSettingsAsTheEpochsOwnFile() {
    NodeSettings usual = started(1, Map.of());
    config = data.root().resolve("epoch-1000/node.conf");

    assertThat(usual)
        .isEqualTo(NodeConfiguration.ofFile(config).settings())
        .isEqualTo(started(1, Map.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "1, /archive, /archive/epoch-1000",
    "1, /archive/, /archive/epoch-1000",
    "1, /larger, /larger",
    "2, /archive, /archive"
  })
  void onlyTheRecoveredNodesFormerArchiveIsReplaced(int node, String given, Path used) {
    NodeSettings settings = started(node, Map.of("archive.folder", given));

    assertThat(settings.archive().folder()).contains(used);
    assertThat(settings.cassandra().keyspace()).isEqualTo("units_e1000");
  }

  @Test
  void aLaterEpochKeepsWhatItDoesNotChange() {
    begin(2000, List.of(), Optional.empty());

    assertThat(of(1).over(Map.of()))
        .containsEntry("archive.folder", "/archive/epoch-2000")
        .containsEntry("cassandra.keyspace", "units_e1000")
        .containsEntry("log.origin", "log/epoch-1000");
  }

  @Test
  void theSettingsOfAnotherNodesLaterRecoveryWin() throws IOException {
    Files.writeString(config, "tallystick.cassandra.keyspace = units_e2000");
    enter(2000);

    assertThat(started(1, Map.of()).cassandra().keyspace()).isEqualTo("units_e2000");
  }

  @Test
  void aCopyAppliesOnceTheEndedHistoryIsSetAside() throws IOException {
    enter(1);
    assertThat(of(2).over(Map.of())).isEmpty();

    Files.delete(data.identity());
    assertThat(of(2).over(Map.of())).containsKey("cassandra.keyspace");
  }

  @Test
  void anInterruptedRecoveryLeavesNoSettings() throws IOException {
    ChecksummedFile.write(
        FileAccess.standard(),
        data.recoveryMark(),
        ByteBuffer.allocate(12).putInt(1).putLong(1000).array());
    assertThat(of(1).over(Map.of())).isEmpty();

    of(1).deleteUnfinished();
    Files.delete(data.recoveryMark());
    assertThat(data.root().resolve("epoch-1000/node.conf")).exists();
    assertThat(of(1).over(Map.of())).isEmpty();
  }

  @Test
  void anOperatorWhoNamesTheEpochsOwnFileCanOverrideAllOfIt() {
    config = data.root().resolve("epoch-1000/node.conf");

    assertThat(started(1, Map.of("archive.folder", "/archive")).archive().folder())
        .contains(Path.of("/archive"));
  }
}
