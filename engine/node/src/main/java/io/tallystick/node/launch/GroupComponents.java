package io.tallystick.node.launch;

import io.micrometer.core.instrument.MeterRegistry;
import io.tallystick.cluster.lanes.Connectivity;
import io.tallystick.node.publiclog.LogLink;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.pipeline.Members;
import io.tallystick.settlement.Intake;
import java.util.function.Consumer;

/** The parts that differ between a single node and a node of a cluster. */
record GroupComponents(
    ReplicaId replica,
    GroupFormat format,
    Intake intake,
    Members members,
    LogLink log,
    Connectivity connectivity,
    Consumer<MeterRegistry> meters) {}
