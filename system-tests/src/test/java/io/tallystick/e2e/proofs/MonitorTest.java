package io.tallystick.e2e.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.format.Json;
import io.tallystick.node.NodeFixture;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.SignatureType;
import io.tallystick.transparency.note.SignedNote;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An auditor's monitor with a real node: it continues where it stopped, and detects a different
 * history.
 */
@Tag("cluster")
final class MonitorTest extends PublicLogCase {
  private static final NoteKey KEY =
      NoteKey.create("ledger.example", SignatureType.ED25519, new SecureRandom());

  @TempDir Path folder;
  private Map<String, String> settings;

  @BeforeEach
  void key() throws Exception {
    Path file = Files.writeString(folder.resolve("log.key"), KEY.write() + "\n");
    settings = Map.of("log.origin", "ledger.example", "log.keys.0", file.toString());
  }

  private TestNode start() {
    return TestNode.in(folder.resolve("data")).set(settings).embed();
  }

  private JsonNode monitor(TestNode node, int exitCode) throws Exception {
    Ran ran =
        node.client("log", "monitor", "--data", folder.resolve("monitor").toString(), "--json");
    assertThat(ran.exitCode()).as(ran.out() + ran.err()).isEqualTo(exitCode);
    return Json.mapper().readTree(ran.out());
  }

  @Test
  void verifiesWhatIsNewSinceTheLastRun() throws Exception {
    try (TestNode node = start()) {
      begin(node);
      transfer(node);
      awaitSigned(node, 1);
      assertThat(monitor(node, 0).path("new_records").asInt()).isEqualTo(4);
      assertThat(monitor(node, 0).path("new_records").asInt()).isZero();
      transfer(node);
      transfer(node);
      awaitSigned(node, 3);
      JsonNode found = monitor(node, 0);
      assertThat(found.path("new_records").asInt()).isEqualTo(2);
      assertThat(found.path("signed_records").asInt()).isEqualTo(6);
      assertThat(found.path("intact").asBoolean()).isTrue();
      assertDamageStopsItUntilRestored(node, found.path("height").asLong());
    }
  }

  private void assertDamageStopsItUntilRestored(TestNode node, long height) throws Exception {
    Path newest = folder.resolve("monitor/verified/checkpoint-" + height);
    byte[] intact = Files.readAllBytes(newest);
    Files.write(newest, Arrays.copyOf(intact, 20));
    String[] command = {"log", "monitor", "--data", folder.resolve("monitor").toString()};
    for (int run = 0; run < 2; run++) {
      Ran ran = node.client(command);
      assertThat(ran.exitCode()).as(ran.out()).isEqualTo(1);
      assertThat(ran.err()).contains("to " + height + " would go unnoticed", "Restore the folder");
    }
    Files.write(newest, intact);
    assertThat(monitor(node, 0).path("new_records").asInt()).isZero();
    Files.writeString(folder.resolve("monitor/log-keys"), "");
    assertThat(node.client(command).err()).contains("log-keys is damaged", "--log-key");
  }

  @Test
  void findsThatAnOlderCopyTookThePlaceOfWhatItSaw() throws Exception {
    try (TestNode node = start()) {
      begin(node);
      transfer(node);
      awaitSigned(node, 1);
    }
    NodeFixture.copyTree(folder.resolve("data"), folder.resolve("copy"));
    try (TestNode node = start()) {
      transfer(node);
      awaitSigned(node, 2);
      monitor(node, 0);
    }
    Files.move(folder.resolve("data"), folder.resolve("newer"));
    Files.move(folder.resolve("copy"), folder.resolve("data"));
    try (TestNode node = start()) {
      transfer(node);
      transfer(node);
      awaitSigned(node, 3);
      JsonNode fault = monitor(node, 1).path("fault");
      assertThat(fault.path("code").asText()).isEqualTo("history_differs");
    }
  }

  @Test
  void findsSignedRootThatIsNotThatOfTheRecords() throws Exception {
    try (TestNode node = start()) {
      begin(node);
      transfer(node);
      awaitSigned(node, 1);
    }
    CheckpointText fork = new CheckpointText("ledger.example", 4, Hash.ZERO);
    Files.writeString(
        folder.resolve("data/public-log/checkpoint"),
        new SignedNote(fork.write(), List.of(KEY.sign(fork, 0))).write());
    try (TestNode node = start()) {
      JsonNode fault = monitor(node, 1).path("fault");
      assertThat(fault.path("code").asText()).isEqualTo("checkpoint_root");
      assertThat(fault.path("message").asText()).contains("this monitor has verified");
      Path receipt = folder.resolve("receipt");
      assertThat(node.client("transfer", "show", "t1", "--receipt", receipt.toString()).exitCode())
          .isEqualTo(1);
      assertThat(receipt).as("it would be invalid").doesNotExist();
    }
  }
}
