package io.tallystick.recovery.options;

import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Options of {@code recover}.
 *
 * @param node as for its start
 * @param from further data folders, absolute; they are only read, and fenced
 * @param archives further archives, as absolute folders or addresses in S3; they are only read
 * @param keep the source whose history counts, whatever the others have
 * @param ignored names of configured sources that are given up
 * @param isDrill whether to fill a scratch folder that can never become the ledger
 * @param applies false to return only the plan
 * @param shorthand empty for {@code recover} itself
 */
public record RecoverOptions(
    NodeOptions node,
    List<Path> from,
    List<String> archives,
    Until until,
    Optional<String> keep,
    Set<String> ignored,
    EpochConsent consent,
    boolean isDrill,
    boolean applies,
    Optional<Shorthand> shorthand) {
  public RecoverOptions {
    from = List.copyOf(from);
    archives = List.copyOf(archives);
    ignored = Set.copyOf(ignored);
  }

  /**
   * The options that a shorthand stands for. It cannot choose or give up a source.
   *
   * @param archives only read, unless the node's settings name them too
   */
  public static RecoverOptions of(
      Shorthand shorthand,
      NodeOptions node,
      List<String> archives,
      Until until,
      EpochConsent consent,
      boolean applies) {
    return new RecoverOptions(
        node,
        List.of(),
        archives,
        until,
        Optional.empty(),
        Set.of(),
        consent,
        false,
        applies,
        Optional.of(shorthand));
  }

  /** Whether the journal is in the data folder's own Cassandra. */
  public boolean usesChild(NodeSettings settings) {
    return node.cassandra().mode() == CassandraChoice.Mode.CHILD
        && settings.cassandra().contactPoints().isEmpty();
  }
}
