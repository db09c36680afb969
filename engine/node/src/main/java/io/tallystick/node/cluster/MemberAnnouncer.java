package io.tallystick.node.cluster;

import io.tallystick.base.BuildVersion;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeOptions;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.error.OrderingError;
import io.tallystick.ordering.members.Departures;
import io.tallystick.ordering.members.MemberChecks;
import io.tallystick.ordering.members.MembershipManager;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;
import io.tallystick.ordering.transport.PeerDirectory;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.pipeline.clock.ClockReport;
import io.tallystick.pipeline.ingress.LedgerRoom;
import io.tallystick.storage.folder.FormatsFile;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces this replica every second. On the leader, also changes the membership one step at a
 * time, for nodes that return empty, join, or are removed by an operator, and hands over leadership
 * when the node is unfit to lead.
 */
final class MemberAnnouncer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MemberAnnouncer.class);

  /** Interval between announcements, ms. */
  private static final long HELLO_MS = 1_000;

  /** A later response says too little about a clock. */
  private static final long TIME_MS_MAX = 4_000;

  private final ReplicaId self;
  private final NodeOptions.Place place;
  private final MemberLink link;
  private final ReplicaService service;
  private final PeerDirectory directory;
  private final FormatsFile formats;
  private final Departures departures;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("member-announce"));
  private volatile Ordering ordering;
  private volatile MembershipManager manager;
  private volatile LeaderFitness fitness;
  private volatile LedgerRoom ledgerRoom;

  /** The last heap that was logged as smaller than this node's. */
  private long smallerHeapBytes;

  MemberAnnouncer(
      ReplicaId self,
      NodeOptions.Place place,
      MemberLink link,
      ReplicaService service,
      PeerDirectory directory,
      FormatsFile formats,
      Departures departures) {
    this.self = self;
    this.place = place;
    this.link = link;
    this.service = service;
    this.directory = directory;
    this.formats = formats;
    this.departures = departures;
  }

  /**
   * Starts the announcements.
   *
   * @param belonged whether this replica was a member before its log was restarted
   * @param room whether this node has enough free disk space to lead
   */
  void start(Ordering newOrdering, boolean belonged, BooleanSupplier room, Pipelines pipelines) {
    ordering = newOrdering;
    manager =
        new MembershipManager(
            self,
            newOrdering,
            place.peers().addresses().keySet(),
            service.invitations(),
            departures,
            belonged);
    ledgerRoom = pipelines.room();
    fitness = new LeaderFitness(newOrdering, service, room);
    timer.scheduleWithFixedDelay(this::tick, 0, HELLO_MS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    try {
      announce();
      service.releases().refresh(System.nanoTime());
      followSmallestHeap();
      formats.keep();
      manager.observeMembers();
      OrderingStatus status = ordering.status();
      if (status.role() == Role.LEADER) {
        letIn();
        tellInvitations();
      }
      fitness.leadAwayIfUnfit(status);
    } catch (RuntimeException problem) {
      LOG.warn("maintaining the members failed; retrying", problem);
    } catch (Error fatal) {
      DaemonThreads.escalate(fatal);
    }
  }

  private void announce() {
    MemberMessage.Hello hello =
        new MemberMessage.Hello(
            self.node(),
            self,
            place.address().toString(),
            service.urlOf(self.node()),
            manager.isOrWasMember(),
            true,
            fitness.look());
    for (int node : directory.all().keySet()) {
      if (node != self.node()) {
        link.tellRelease(node);
        link.tell(node, hello);
        link.tell(node, new MemberMessage.Built(self.node(), BuildVersion.commit()));
        link.tell(node, new MemberMessage.Heap(self.node(), ledgerRoom.ownHeapBytes()));
        link.tell(node, service.standing());
        if (service.releases().isCurrent(node)) {
          link.tell(
              node, new MemberMessage.LinkPort(self.node(), service.links().orElseThrow().port()));
        }
        measureClock(node);
      }
    }
  }

  private void measureClock(int node) {
    Consumer<ClockReport> measurement = service.clock().measure(node);
    link.ask(
            node,
            MemberMessage.Time.class,
            number -> new MemberMessage.WantTime(self.node(), number),
            TIME_MS_MAX)
        .thenAccept(time -> measurement.accept(time.clocks()));
  }

  private void followSmallestHeap() {
    List<Integer> members = ordering.membership().all().stream().map(ReplicaId::node).toList();
    Optional<MemberMessage.Heap> smallest = service.heaps().smallest(members, System.nanoTime());
    long bytes = smallest.map(MemberMessage.Heap::bytes).orElse(Long.MAX_VALUE);
    ledgerRoom.othersHave(bytes);
    if (bytes < ledgerRoom.ownHeapBytes() && bytes != smallerHeapBytes) {
      smallerHeapBytes = bytes;
      LOG.warn(
          "node {} has a heap of only {} MiB, which limits the accounts and holds of the group",
          smallest.orElseThrow().from(),
          bytes >> 20);
    }
  }

  private void letIn() {
    List<MemberMessage.Hello> present = service.presentAndConfirmed();
    for (ReplicaId removed : manager.removed(present)) {
      link.tell(removed.node(), new MemberMessage.Removed(self.node(), removed));
    }
    manager.letIn(present);
  }

  private void tellInvitations() {
    for (int guest : service.invitations().all()) {
      MemberMessage.Invited invited =
          new MemberMessage.Invited(self.node(), guest, directory.placeOf(guest));
      for (ReplicaId member : ordering.membership().all()) {
        if (member.node() != self.node()) {
          link.tell(member.node(), invited);
        }
      }
    }
  }

  /**
   * Carries out an operator's command, on the leader.
   *
   * @return completes once the change is settled, or immediately for an invitation; fails with
   *     NOT_FOUND ({@code node_not_found}), UNAVAILABLE ({@code not_leader}), INVALID ({@code
   *     address_malformed}), as {@link MemberChecks}, or as {@link Ordering#change} and {@link
   *     Ordering#transferLeadership}
   */
  CompletionStage<Void> act(MemberMessage.Act act, int node, String address) {
    if (manager == null || ordering.status().role() != Role.LEADER) {
      return CompletableFuture.failedFuture(
          OrderingError.NOT_LEADER.retry("this node does not lead", HELLO_MS));
    }
    try {
      return switch (act) {
        case ADD -> invite(node, address);
        case REMOVE -> manager.remove(node);
        case LEAD -> manager.lead(node);
      };
    } catch (TallystickException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  private CompletionStage<Void> invite(int node, String address) {
    String place = UsableAddress.parse("address", address).toString();
    MemberChecks.address(ordering.membership(), node, place, directory::placeOf, manager::isActive);
    directory.put(node, place);
    manager.invite(node);
    tellInvitations();
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Hands over leadership if this node leads and another can take over, which spares the others an
   * election.
   *
   * @return completes once another node leads, or immediately if there is nothing to hand over;
   *     fails as {@link Ordering#transferLeadership}
   */
  CompletionStage<Void> resign() {
    OrderingStatus status = ordering.status();
    Optional<ReplicaId> heir =
        status.role() == Role.LEADER
            ? LeadershipHandover.heir(status.followers(), service.present())
            : Optional.empty();
    return heir.map(
            target ->
                ordering
                    .transferLeadership(target)
                    .thenRun(() -> LOG.info("this node is stopping; {} now leads", target)))
        .orElseGet(() -> CompletableFuture.completedFuture(null));
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
