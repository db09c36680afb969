package io.tallystick.simulation.node;

import io.tallystick.ordering.OrderingSettings;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.pipeline.SteppedSlots;
import io.tallystick.simulation.world.Schedule;
import io.tallystick.simulation.world.SimulatedNetwork;
import io.tallystick.simulation.world.Trace;
import java.util.List;
import java.util.UUID;

/**
 * What all nodes of a run share.
 *
 * @param members the first members of the group
 * @param appendBytesMax payload bytes of one append message
 * @param slots memory of the commit ring, one for each node
 * @param nodes all nodes, members or not, once they exist
 */
public record NodePlace(
    UUID group,
    Membership members,
    int appendBytesMax,
    Schedule schedule,
    SimulatedNetwork network,
    Trace trace,
    NodeBuild build,
    NodeWatcher watcher,
    List<SteppedSlots> slots,
    List<SimulatedNode> nodes) {
  OrderingSettings settingsOf(ReplicaId replica) {
    return Bounds.ordering(replica, members, appendBytesMax);
  }

  SteppedSlots slotsOf(int node) {
    return slots.get(node);
  }
}
