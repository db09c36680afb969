package io.tallystick.system;

import io.tallystick.config.CassandraChoice;
import io.tallystick.persistence.childprocess.CassandraChild;
import io.tallystick.persistence.journal.JournalSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A test's own place for a journal. Its first user creates it. */
public record Keyspace(InetSocketAddress contactPoint, String name) {
  /** The value of {@code --cassandra}. */
  public String address() {
    return contactPoint.getAddress().getHostAddress() + ":" + contactPoint.getPort();
  }

  /** The keyspace of policies and approvals. */
  public String entities() {
    return name + "_entities";
  }

  public CassandraChoice choice() {
    return CassandraChoice.external(
        contactPoint.getAddress().getHostAddress(), contactPoint.getPort());
  }

  /** A node's settings, by path below {@code tallystick}. */
  public Map<String, String> settings() {
    return Map.of("cassandra.keyspace", name, "cassandra.entity-keyspace", entities());
  }

  /** Settings for the classes of the journal. */
  public JournalSettings journalSettings() {
    return JournalSettings.at(contactPoint, CassandraChild.DATACENTER)
        .withKeyspaces(name, entities());
  }

  /** Contact point and keyspaces in HOCON. */
  public String hocon() {
    return "tallystick.cassandra { contact-points = [\"%s\"], keyspace = %s, entity-keyspace = %s }\n"
        .formatted(address(), name, entities());
  }

  /** Writes {@link #hocon} as a file for {@code --config}. */
  public Path writeConfig(Path file) {
    try {
      return Files.writeString(file, hocon());
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }
}
