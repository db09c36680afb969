package io.tallystick.storage.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.raft.ReplicaId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeparturesFileTest {
  @Test
  void departuresSurviveARestartAndDamageStopsNoNode(@TempDir Path data) throws IOException {
    Path file = data.resolve("departures");
    assertThat(DeparturesFile.read(file)).isEmpty();
    Set<ReplicaId> left = Set.of(new ReplicaId(3, 1_766_725_200_000L), new ReplicaId(1, 1));
    DeparturesFile.write(file, left);
    assertThat(DeparturesFile.read(file)).containsExactlyInAnyOrderElementsOf(left);
    Files.write(file, new byte[] {1, 2, 3});
    assertThat(DeparturesFile.read(file)).isEmpty();
  }
}
