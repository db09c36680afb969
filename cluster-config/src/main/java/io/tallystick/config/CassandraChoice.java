package io.tallystick.config;

import java.util.Objects;

/**
 * The Cassandra that stores the journal.
 *
 * @param host contact point; null unless {@link Mode#EXTERNAL}
 * @param port native-protocol port; 0 unless {@link Mode#EXTERNAL}
 */
public record CassandraChoice(Mode mode, String host, int port) {
  /** Default port of Cassandra's native protocol. */
  public static final int DEFAULT_PORT = 9_042;

  public enum Mode {
    /** A child process of the node, on the loopback interface, with its data in the data folder. */
    CHILD,
    /** Only the local store, without a journal. */
    NONE,
    /** An existing cluster. */
    EXTERNAL
  }

  public CassandraChoice {
    Objects.requireNonNull(mode, "mode");
  }

  public static CassandraChoice child() {
    return new CassandraChoice(Mode.CHILD, null, 0);
  }

  public static CassandraChoice none() {
    return new CassandraChoice(Mode.NONE, null, 0);
  }

  public static CassandraChoice external(String host, int port) {
    return new CassandraChoice(Mode.EXTERNAL, Objects.requireNonNull(host, "host"), port);
  }
}
