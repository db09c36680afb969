package io.tallystick.storage.folder;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.members.Departures;
import io.tallystick.ordering.raft.ReplicaId;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores {@link Departures}. One line per replica: its node, a space, its incarnation. */
public final class DeparturesFile {
  private static final Logger LOG = LoggerFactory.getLogger(DeparturesFile.class);

  private DeparturesFile() {}

  /** A damaged file is ignored: no settled batch depends on it. */
  public static Departures open(NodeFolder folder) {
    Path file = folder.departures();
    return new Departures(read(file), replicas -> write(file, replicas));
  }

  static List<ReplicaId> read(Path file) {
    try {
      return NodeNumbers.read(file).stream()
          .map(line -> new ReplicaId(line.node(), line.value()))
          .toList();
    } catch (TallystickException damaged) {
      LOG.warn("nodes removed during an upgrade may join again: {}", damaged.getMessage());
      return List.of();
    }
  }

  static void write(Path file, Set<ReplicaId> replicas) {
    NodeNumbers.write(
        file, replicas.stream().map(one -> new NodeNumbers.Line(one.node(), one.incarnation())));
  }
}
