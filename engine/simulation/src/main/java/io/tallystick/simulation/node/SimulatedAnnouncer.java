package io.tallystick.simulation.node;

import io.tallystick.ordering.members.Announced;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.members.MembershipManager;
import io.tallystick.ordering.members.RemovalNotice;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.pipeline.clock.ClockReport;
import io.tallystick.pipeline.clock.StampClock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Simulates the management of members by a node. It announces the replica; on the leader it also
 * admits others and notifies removed replicas. Its intervals are half of the real ones, like those
 * of the order.
 */
final class SimulatedAnnouncer {
  static final long HELLO_NANOS = 500_000_000;
  private static final long PRESENT_NANOS = 3 * HELLO_NANOS;

  record Hello(ReplicaId replica, boolean member, boolean complete) implements Announced {}

  private record Heard(Hello hello, long atNanos) {}

  private final NodePlace place;
  private final ReplicaId self;
  private final MembershipManager desk;
  private final GroupFormat format;
  private final StampClock clock;
  private final Map<Integer, Heard> heard = new TreeMap<>();
  private final RemovalNotice removal = new RemovalNotice();
  private boolean removed;

  SimulatedAnnouncer(
      NodePlace place,
      ReplicaId self,
      MembershipManager desk,
      GroupFormat format,
      StampClock clock) {
    this.place = place;
    this.self = self;
    this.desk = desk;
    this.format = format;
    this.clock = clock;
  }

  MembershipManager desk() {
    return desk;
  }

  /** Announces this replica, and manages the others if it leads. */
  void look(boolean leads) {
    desk.observeMembers();
    Hello hello = new Hello(self, desk.isOrWasMember(), true);
    for (SimulatedNode node : place.nodes()) {
      if (node.number() != self.node() - 1) {
        tell(node.number(), keeper -> keeper.hear(hello));
        compareClocks(node.number());
      }
    }
    if (leads) {
      List<Hello> present = present();
      for (ReplicaId removed : desk.removed(present)) {
        tell(removed.node() - 1, keeper -> keeper.hearRemoved(removed));
      }
      desk.letIn(present);
    }
  }

  private void compareClocks(int index) {
    Consumer<ClockReport> measurement = clock.measure(index + 1);
    tell(
        index,
        peer -> {
          ClockReport report = peer.clock.report();
          peer.tell(self.node() - 1, asker -> measurement.accept(report));
        });
  }

  private void tell(int node, Consumer<SimulatedAnnouncer> word) {
    place.network().carry(self.node() - 1, node, () -> place.nodes().get(node).hear(word));
  }

  private List<Hello> present() {
    long now = place.schedule().now();
    return heard.values().stream()
        .filter(one -> now - one.atNanos() < PRESENT_NANOS)
        .map(Heard::hello)
        .toList();
  }

  private void hear(Hello hello) {
    int node = hello.replica().node();
    long now = place.schedule().now();
    heard.put(node, new Heard(hello, now));
    format.reported(node, GroupFormat.NEWEST);
  }

  private void hearRemoved(ReplicaId replica) {
    if (replica.equals(self) && removal.heard(place.schedule().now())) {
      removed = true;
    }
  }

  /** Whether this replica was removed from the group and must stop. */
  boolean isRemoved() {
    return removed;
  }
}
