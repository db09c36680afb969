package io.tallystick.node.launch;

import akka.actor.typed.ActorSystem;
import io.tallystick.ordering.Ordering;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.storage.archive.NodeArchive;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.journal.JournalFollower;
import io.tallystick.storage.journal.NodeCassandra;

/**
 * The parts of a replica that start before its API. They hold the ledger, so nothing that outlives
 * a stop may keep this record.
 *
 * @param cassandra null if the node runs without one
 */
record ReplicaParts(
    ActorSystem<Void> system,
    GroupIdentity identity,
    LocalStore store,
    Ordering ordering,
    Pipelines pipelines,
    GroupComponents group,
    JournalFollower journal,
    NodeCassandra cassandra,
    NodeArchive archive) {}
