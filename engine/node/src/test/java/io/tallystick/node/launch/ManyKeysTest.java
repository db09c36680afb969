package io.tallystick.node.launch;

import static io.tallystick.node.launch.ReplicaUnderTest.join;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import io.tallystick.base.LittleEndian;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.member.ParticipantRequest;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.member.ValueKind;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManyKeysTest {
  private static final int KEYS = 6_000;

  @TempDir Path folder;

  private static Body body(BodyKind kind, byte[] rows, List<Body.Value> values) {
    int count = rows.length / Body.RECORD_BYTES;
    return new Body(kind, count, rows, List.of(), false, values, Submitter.NOBODY);
  }

  static Body participant() {
    byte[] row = new byte[Body.RECORD_BYTES];
    ParticipantRequest.write(row, 0, "bank-a", Roles.READ, 0, 0, 1);
    byte[] name = "Bank A".getBytes(StandardCharsets.UTF_8);
    return body(
        BodyKind.PARTICIPANTS, row, List.of(new Body.Value(0, ValueKind.DISPLAY_NAME, name)));
  }

  static Body keys() {
    byte[] rows = new byte[KEYS * Body.RECORD_BYTES];
    List<Body.Value> values = new ArrayList<>();
    int type = KeyType.ED25519.number();
    for (int row = 0; row < KEYS; row++) {
      byte[] publicKey = new byte[KeyType.ED25519.publicKeyBytes()];
      LittleEndian.putInt(publicKey, 0, row);
      int at = row * Body.RECORD_BYTES;
      KeyRequest.begin(rows, at, KeyAction.ADD, KeyIds.of(type, publicKey), "bank-a");
      KeyRequest.brings(rows, at, KeyType.ED25519, Roles.READ, 0, 0);
      values.add(new Body.Value(row, ValueKind.PUBLIC_KEY, publicKey));
    }
    return body(BodyKind.KEYS, rows, values);
  }

  @Test
  void allKeysOfALargeBodyAreAddedAndKnown() {
    ActorSystem<Void> system =
        NodeSystem.start(NodeOptions.Place.SINGLE, NodeConfiguration.defaults());
    try (ReplicaUnderTest replica = new ReplicaUnderTest(system, folder, order -> order)) {
      long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
      join(replica.pipelines().intake().submit(participant(), deadline));
      assertThat(join(replica.pipelines().intake().submit(keys(), deadline)).results())
          .containsOnly(0);
      assertThat(replica.pipelines().members().key(KEYS)).isPresent();
    } finally {
      NodeSystem.stop(system);
    }
  }
}
