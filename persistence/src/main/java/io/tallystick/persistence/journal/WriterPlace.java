package io.tallystick.persistence.journal;

import java.util.Objects;

/**
 * The machine and data folder of a node that writes a journal.
 *
 * @param text name for people: machine and data folder. It stays the same when a node restarts on
 *     its folder, and differs for a copy of the folder
 * @param exclusive whether no writer may run anywhere else at the same time. True for a single node
 *     with a shared Cassandra. Members of a group take over from each other at once, and nobody
 *     else writes to the Cassandra of a child process
 */
public record WriterPlace(String text, boolean exclusive) {
  /** Begins the stored text of a cluster's node. Releases up to 0.5.0 stored no such prefix. */
  static final String IN_CLUSTER = "the cluster's node at ";

  public WriterPlace {
    Objects.requireNonNull(text, "text");
  }

  /** The place of a node with peers, which shows a recovery that it must ask them first. */
  public static WriterPlace inCluster(String machineAndFolder) {
    return new WriterPlace(IN_CLUSTER + machineAndFolder, false);
  }
}
