package io.tallystick.node.launch;

import io.micrometer.core.instrument.MeterRegistry;
import io.tallystick.cluster.forward.PeerLinks;
import io.tallystick.cluster.lanes.Connectivity;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.pipeline.Members;
import io.tallystick.settlement.ClockReading;
import io.tallystick.settlement.Intake;
import io.tallystick.storage.publiclog.LogLink;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The parts that differ between a single node and a node of a cluster.
 *
 * @param links empty on a single node
 */
record GroupComponents(
    ReplicaId replica,
    GroupFormat format,
    Intake intake,
    Members members,
    LogLink log,
    Optional<PeerLinks> links,
    Consumer<MeterRegistry> meters) {

  Connectivity connectivity() {
    return links.map(PeerLinks::connectivity).orElse(Connectivity.UNBROKEN);
  }

  ClockReading.Converter clocks() {
    return links.map(PeerLinks::clocks).orElse(ClockReading.Converter.LOCAL_ONLY);
  }
}
