package io.tallystick.node.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import io.micrometer.core.instrument.MeterRegistry;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.agreement.Agreement;
import io.tallystick.cluster.agreement.AgreementSettings;
import io.tallystick.cluster.agreement.StoredBatches;
import io.tallystick.cluster.forward.ForwardSettings;
import io.tallystick.cluster.forward.ForwardedIntake;
import io.tallystick.cluster.forward.ForwardedRoute;
import io.tallystick.cluster.forward.ForwardingIntake;
import io.tallystick.cluster.forward.OrderingLeader;
import io.tallystick.cluster.forward.PeerLinks;
import io.tallystick.cluster.link.DirectLinks;
import io.tallystick.cluster.link.PeerClocks;
import io.tallystick.cluster.lookup.LookupServer;
import io.tallystick.cluster.membership.ClusterMembers;
import io.tallystick.cluster.membership.ClusterMembership;
import io.tallystick.cluster.membership.RaftView;
import io.tallystick.cluster.outbox.Outboxes;
import io.tallystick.cluster.outbox.RaftOutboxes;
import io.tallystick.cluster.previous.Packet;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.directory.ClusterDirectory;
import io.tallystick.node.directory.DirectorySettings;
import io.tallystick.node.gateway.ForwardMeters;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.members.MembershipManager;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.transport.ArteryTransport;
import io.tallystick.ordering.transport.PeerDirectory;
import io.tallystick.persistence.file.FreeSpace;
import io.tallystick.pipeline.Members;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.pipeline.clock.StampClock;
import io.tallystick.pipeline.clock.SteadyClock;
import io.tallystick.settlement.ClockReading;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.Lookups;
import io.tallystick.storage.folder.DeparturesFile;
import io.tallystick.storage.folder.FormatsFile;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.folder.LogFolders;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.ReplicaFile;
import io.tallystick.storage.journal.DataCentreUse;
import io.tallystick.storage.journal.JournalReach;
import io.tallystick.storage.lifecycle.NodeFutures;
import io.tallystick.storage.lifecycle.StartProgress;
import io.tallystick.storage.lifecycle.Teardown;
import io.tallystick.storage.publiclog.LogLink;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a replica that only exist in a cluster: its peers, and the connections to them. */
public final class NodeCluster implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeCluster.class);

  /** Timeout for a handover; the election that would otherwise follow takes hardly longer. */
  private static final long RESIGN_S_MAX = 3;

  private final Teardown parts = new Teardown();
  private final Ends ends;
  private final NodeOptions.Place place;
  private final NodeFolder folder;
  private final PeerDirectory directory;
  private final GroupFormat format;
  private final FormatsFile formats;
  private final ReplicaService service;
  private final ReplicaId replica;
  private final GroupJoin group;
  private final MemberLink link;
  private final MemberAnnouncer announcer;
  private final NodeLinks links;
  private final Outboxes outboxes;
  private final PeerClocks clocks = new PeerClocks(ClockReading.LOCAL_CLOCK);
  private final CompletableFuture<Pipelines> started = new CompletableFuture<>();
  private Agreement agreement;
  private ForwardedRoute forwarded;
  private volatile ForwardingIntake intake;
  private volatile ClusterMembers gateways = Set::of;
  private boolean belonged;
  private volatile Ordering order;

  /**
   * Starts responding to other nodes.
   *
   * @param known the folder's history; empty if it has none
   */
  public NodeCluster(
      ActorSystem<?> system,
      NodeOptions.Place place,
      NodeFolder folder,
      NodeSettings settings,
      Optional<GroupIdentity> known,
      SteadyClock ownClock,
      Ends ends) {
    this.ends = ends;
    this.place = place;
    this.folder = folder;
    ReplicaFile file = ReplicaFile.open(folder, place.node(), System.currentTimeMillis());
    this.replica = file.replica();
    this.directory = new PeerDirectory(system.name());
    place.peers().addresses().forEach((node, at) -> directory.put(node, at.toString()));
    this.format = new GroupFormat(place.node(), () -> order.membership());
    this.formats = new FormatsFile(folder, format);
    PeerReleases releases = new PeerReleases();
    StampClock clock = new StampClock(ownClock, place.node(), this::voters);
    this.service =
        new ReplicaService(replica, format, releases, clock, this::learnAddress, ends::removed);
    this.group =
        new GroupJoin(
            system, place, folder, settings.group().name(), file, known, directory, service);
    parts.add("epochs", group);
    this.link = group.link();
    this.announcer =
        new MemberAnnouncer(
            replica, place, link, service, directory, formats, DeparturesFile.open(folder));
    this.links = new NodeLinks(system, place.node(), settings, directory, linkSources());
    parts.add("links", links);
    this.outboxes = new Outboxes(system);
    Packet.receiveIn(system);
    ClusterMembership.start(
        system,
        new ClusterMembership.Parts(
            this::addresses,
            () -> RaftView.of(status(), directory),
            links::isConfirmed,
            () -> started.thenCompose(Pipelines::appliedBarrier),
            ends::downed),
        ClusterMembership.Timing.of(settings.log().electionTimeoutMaxMs()));
  }

  private NodeLinks.Sources linkSources() {
    return new NodeLinks.Sources(
        () -> Optional.ofNullable(order),
        () -> Optional.ofNullable(intake),
        service::links,
        () -> gateways.others());
  }

  private OrderingStatus status() {
    return order == null ? OrderingStatus.OPENING : order.status();
  }

  private List<Integer> voters() {
    return order == null ? List.of() : order.membership().votingNodes();
  }

  public StampClock clock() {
    return service.clock();
  }

  private Set<Address> addresses() {
    return Set.copyOf(directory.all().values());
  }

  /** Joins the Akka cluster as soon as possible. Call it once the node can host account actors. */
  public void join(Pipelines pipelines) {
    started.complete(pipelines);
  }

  /** Available after {@link #open}. */
  public PeerLinks links() {
    return new PeerLinks(links, clocks, forwarded);
  }

  /** Receives the reasons for which a replica must leave the group. */
  public interface Ends {
    void removed();

    /** It was removed from the Akka cluster, which only a new actor system can join. */
    void downed();

    /** Its batches differ from those of a majority, or its epoch has ended. */
    void differs(TallystickException how);

    /** It lacks entries that are no longer in the leader's log. */
    void behind(ReplicaId leader);
  }

  private void learnAddress(int node, String address) {
    if (!address.equals(directory.placeOf(node))) {
      LOG.info("node {} is at {}", node, address);
      directory.put(node, address);
    }
  }

  public Members membersOf(Ordering ordering, Pipelines pipelines) {
    return new NodeMembers(
        replica, ordering, link, announcer, directory::placeOf, service, pipelines::appliedBarrier);
  }

  /** The journalled height known to this node and the others. */
  public JournalReach journalReach() {
    return service.journalReach();
  }

  public LogLink logLink() {
    return new MemberLogLink(place.node(), link, service, () -> order.membership());
  }

  /** Announces this node's HTTP address. */
  public void serves(String url) {
    service.serves(url);
  }

  /** Hands over leadership if this node leads. Called before anything is stopped. */
  public void resign() {
    try {
      NodeFutures.await(announcer.resign(), RESIGN_S_MAX, "another node to lead");
    } catch (TallystickException problem) {
      LOG.info("stopping this node while it still leads: {}", problem.getMessage());
    }
  }

  /** The format that all members can read. Available after {@link #order}. */
  public GroupFormat format() {
    return format;
  }

  public ReplicaId replica() {
    return replica;
  }

  /**
   * The group of this node; joins or forms one if the folder has none.
   *
   * @param create durably starts a new history
   * @param restarts whether this process has voted until just now, so that waiting for a slow peer
   *     would protect nothing
   * @throws TallystickException as {@link Formation#await}, {@link EpochWatch#check} and {@link
   *     DataCentreCheck#require}
   */
  public GroupIdentity form(
      Supplier<GroupIdentity> create,
      Optional<DataCentreUse> dataCentre,
      boolean restarts,
      StartProgress progress) {
    dataCentre.ifPresent(service::uses);
    group.form(create, progress);
    group.checkPeers(dataCentre, restarts, ends);
    return group.identity();
  }

  /**
   * Call it after {@link #form}, and only at the start of a process: an old node that appears must
   * not stop a running one.
   *
   * @throws TallystickException as {@link PeerReleases#check}
   */
  public void requireNoOldPeer() {
    group.requireNoOldPeer();
  }

  /**
   * Starts ordering with the connections to the other nodes.
   *
   * @throws TallystickException DAMAGED if this replica's log is missing or damaged
   */
  public Ordering order(NodeOrdering orderings, LocalStore store) {
    new LogFolders(folder)
        .requireLogOf(store.store().lastHeight(), group.identity().restoredHeight());
    DirectLinks direct =
        new DirectLinks(
            orderings.system(),
            orderings.linkSettings(place.node(), group.history()),
            directory,
            links::reaches,
            clocks);

    service.linksBy(direct);
    Ordering ordering =
        orderings.replica(
            replica,
            group.members(),
            new ArteryTransport(
                orderings.system(),
                group.identity().name(),
                group.history(),
                directory,
                new RaftOutboxes(outboxes, direct)),
            store);
    order = ordering;
    ordering.listen(new ElectionLog(place.node(), System::nanoTime, LOG::warn, LOG::info));
    belonged =
        group.members().contains(replica)
            || MembershipManager.belongs(replica, ordering.membership(), ordering.status());
    service.ordered(ordering);
    return ordering;
  }

  /**
   * Fetches missing history that the leader's log does not contain. No log contains what a rebuild
   * restored.
   *
   * @param force whether the leader has reported the gap, in which case its offer is awaited
   * @return the ledger at the start of the log; empty if the log is kept
   * @throws TallystickException as {@link CatchUp#run}
   */
  public Optional<RecoveredLedger> catchUp(
      LocalStore store, Ordering ordering, boolean force, StartProgress progress) {
    // A leader offers its history only to members. Once the log has been restarted, this is the
    // only evidence.
    belonged = belonged || force;
    return group.catchUp(store, ordering, force, progress);
  }

  /**
   * Starts the cluster's services: this replica announces itself, admits others if it leads,
   * compares its batches with theirs, and forwards bodies to the leader.
   *
   * @return the entry point for bodies
   * @throws TallystickException as {@link EpochWatch#check}
   */
  public Intake open(
      ActorSystem<?> system,
      NodeSettings settings,
      Ordering ordering,
      Pipelines pipelines,
      LocalStore store) {
    group.checkRecovery();
    formats.recallLast(store.store());
    service.opened(pipelines, store.store());
    ordering.onBehind((leader, start) -> ends.behind(leader));
    long roomBytesMin = settings.store().freeBytesMin();
    announcer.start(
        ordering, belonged, () -> FreeSpace.usableBytes(folder.root()) >= roomBytesMin, pipelines);
    service.actsWith(announcer::act);
    agreement =
        Agreement.start(
            system,
            new AgreementSettings(
                group.identity().name(),
                group.history(),
                replica,
                settings.agreement().heartbeatMs(),
                settings.agreement().noMajorityAfterMs()),
            new StoredBatches(store.store()),
            ordering::membership,
            directory,
            ends::differs);
    parts.add("agreement", agreement);
    ForwardSettings forward = NodeForwarding.of(system, settings);
    OrderingLeader leader = new OrderingLeader(ordering, group.history(), links::carriesBodiesTo);
    forwarded = new ForwardedRoute(pipelines.intake());
    parts.add(
        "forwarded bodies",
        ForwardedIntake.start(
            system, forward, group.history(), forwarded, leader, outboxes, clocks));
    intake =
        ForwardingIntake.onReplica(
            system, forward, pipelines.intake(), leader, directory, format::isTooNewFor, outboxes);
    parts.add("forwarding", intake);
    return intake;
  }

  /** Adds meters for the agreement of replicas, forwarded bodies and lanes. */
  public void meters(MeterRegistry registry) {
    ForwardMeters.bind(registry, intake);
    links.meters(registry);
    AgreementMeters.bind(registry, clock(), agreement);
  }

  /** Responds to nodes without a replica, and announces this node to them. */
  public void serveGateways(ActorSystem<?> system, Ordering ordering, Lookups lookups) {
    parts.add(
        "look-ups", LookupServer.start(system, group.identity().name(), group.history(), lookups));
    ClusterDirectory nodes =
        ClusterDirectory.start(
            system,
            DirectorySettings.defaults(group.identity().name()),
            new ReplicaCard(replica, group.history(), ordering, service)::current,
            this::addresses);
    parts.add("directory", nodes);
    gateways = nodes::addresses;
  }

  @Override
  public void close() {
    announcer.close();
    parts.run();
    service.close();
  }
}
