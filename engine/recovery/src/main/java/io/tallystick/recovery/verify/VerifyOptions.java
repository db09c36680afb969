package io.tallystick.recovery.verify;

import io.tallystick.config.CassandraChoice;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Options of a verification.
 *
 * @param data the data folder, possibly a copy
 * @param expected a head that must be in the history, such as that of a running server, or null
 * @param cassandra the journal to verify: the child's in the data folder (started temporarily if
 *     necessary), none, or an existing cluster's
 * @param config an operator's HOCON file over the defaults, as for the node; empty for the defaults
 */
public record VerifyOptions(
    Path data, KnownBatch expected, CassandraChoice cassandra, Optional<Path> config) {
  public VerifyOptions {
    Objects.requireNonNull(data, "data");
    Objects.requireNonNull(cassandra, "cassandra");
    Objects.requireNonNull(config, "config");
  }

  public VerifyOptions(Path data, KnownBatch expected, CassandraChoice cassandra) {
    this(data, expected, cassandra, Optional.empty());
  }
}
