package io.tallystick.recovery.options;

import io.tallystick.config.CassandraChoice;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Options of a rebuild.
 *
 * @param data target folder: without settled batches, or the survivor's
 * @param cassandra the journal's Cassandra: the child in the data folder, or an existing cluster
 * @param config an operator's HOCON file over the defaults, as for the node; empty for the defaults
 */
public record RebuildOptions(
    Path data, CassandraChoice cassandra, Optional<Path> config, EpochConsent consent) {
  public RebuildOptions {
    Objects.requireNonNull(data, "data");
    Objects.requireNonNull(cassandra, "cassandra");
    Objects.requireNonNull(config, "config");
  }
}
