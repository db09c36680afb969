package io.tallystick.node.store;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.members.Departures;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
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
      return ChecksummedFile.read(FileAccess.standard(), file).stream()
          .flatMap(payload -> new String(payload, StandardCharsets.UTF_8).lines())
          .map(line -> line.split(" ", 2))
          .map(line -> new ReplicaId(Integer.parseInt(line[0]), Long.parseLong(line[1])))
          .toList();
    } catch (TallystickException damaged) {
      LOG.warn("nodes removed during an upgrade may join again: {}", damaged.getMessage());
      return List.of();
    }
  }

  static void write(Path file, Set<ReplicaId> replicas) {
    String text =
        replicas.stream()
            .map(replica -> replica.node() + " " + replica.incarnation())
            .collect(Collectors.joining("\n"));
    ChecksummedFile.write(FileAccess.standard(), file, text.getBytes(StandardCharsets.UTF_8));
  }
}
