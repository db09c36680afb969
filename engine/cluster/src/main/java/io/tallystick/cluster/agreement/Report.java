package io.tallystick.cluster.agreement;

import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.protocol.hash.Hash;

/** A replica's report on its own history: the hash of its batch at a height, 1 or more. */
public record Report(ReplicaId replica, long height, Hash hash) {}
