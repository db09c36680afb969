package io.tallystick.node.cluster;

import io.tallystick.base.BuildVersion;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.link.DirectLinks;
import io.tallystick.node.error.NodeError;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.members.Invitations;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;
import io.tallystick.persistence.segment.BatchCursor;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.pipeline.clock.ClockReport;
import io.tallystick.pipeline.clock.StampClock;
import io.tallystick.storage.journal.DataCentreUse;
import io.tallystick.storage.journal.JournalReach;
import io.tallystick.storage.replay.StoreBatchSource;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Responds to other nodes, as far as this node's start has progressed. */
final class ReplicaService implements MemberService, AutoCloseable {
  /** Maximum number of waiting reads of batches; beyond it a node must retry. */
  private static final int READS_WAITING_MAX = 16;

  /** How long a node counts as present after its announcement, ms. */
  static final long PRESENT_MS = 3_000;

  private final ReplicaId replica;
  private final GroupFormat format;
  private final PeerReleases releases;
  private final Map<Integer, Heard> heard = new ConcurrentHashMap<>();
  private final Map<Integer, String> commits = new ConcurrentHashMap<>();

  /** The replicas that have shown this node's history, by node. */
  private final Map<Integer, ReplicaId> confirmed = new ConcurrentHashMap<>();

  private final StampClock clock;
  private final MemberHeaps heaps = new MemberHeaps();
  private final JournalReach journalReach = new JournalReach();
  private final Invitations invitations = new Invitations();
  private final BiConsumer<Integer, String> onAddress;
  private final Runnable onRemoved;
  private final ThreadPoolExecutor reads;
  private volatile Optional<Founding> founding = Optional.empty();
  private volatile Optional<DataCentreUse> dataCentre = Optional.empty();
  private volatile Optional<DirectLinks> links = Optional.empty();
  private volatile long orderedMs;
  private volatile Ordering ordering;
  private volatile Opened opened;
  private volatile Acts acts;
  private volatile String ownUrl = "";
  private volatile Consumer<byte[]> onCheckpoint = note -> {};

  interface Acts {
    CompletionStage<Void> act(MemberMessage.Act act, int node, String address);
  }

  private record Heard(MemberMessage.Hello hello, long atNanos) {}

  private record Opened(Pipelines pipelines, SealedBatchStore store) {}

  /**
   * @param format receives the formats that other nodes can read
   * @param onAddress receives the remoting address of a node, {@code host:port}
   * @param onRemoved called when this replica is no longer a member
   */
  ReplicaService(
      ReplicaId replica,
      GroupFormat format,
      PeerReleases releases,
      StampClock clock,
      BiConsumer<Integer, String> onAddress,
      Runnable onRemoved) {
    this.replica = replica;
    this.format = format;
    this.releases = releases;
    this.clock = clock;
    this.onAddress = onAddress;
    this.onRemoved = onRemoved;
    this.reads =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(READS_WAITING_MAX),
            DaemonThreads.numbered("peer-batches"));
  }

  void founded(Founding newFounding) {
    founding = Optional.of(newFounding);
  }

  void ordered(Ordering newOrdering) {
    orderedMs = System.currentTimeMillis();
    ordering = newOrdering;
  }

  void opened(Pipelines pipelines, SealedBatchStore store) {
    opened = new Opened(pipelines, store);
  }

  /** Nodes that recently announced themselves. */
  List<MemberMessage.Hello> present() {
    long now = System.nanoTime();
    return heard.values().stream()
        .filter(one -> now - one.atNanos < TimeUnit.MILLISECONDS.toNanos(PRESENT_MS))
        .map(Heard::hello)
        .toList();
  }

  void uses(DataCentreUse own) {
    dataCentre = Optional.of(own);
  }

  @Override
  public MemberMessage.IAm whoAmI(long request) {
    Optional<Ordering> log = Optional.ofNullable(ordering);
    OrderingStatus status = log.map(Ordering::status).orElse(OrderingStatus.OPENING);
    boolean open = opened != null;
    return new MemberMessage.IAm(
        replica.node(),
        request,
        replica,
        founding,
        open ? status.firstIndex() : 0,
        open && status.role() == Role.LEADER,
        log.map(
            one ->
                new MemberMessage.GroupView(
                    one.membership().voters().size(), status.leader() != null, orderedMs)),
        dataCentre);
  }

  @Override
  public CompletionStage<MemberMessage.StartAt> start(long request) {
    Opened now = opened;
    if (now == null) {
      return CompletableFuture.failedFuture(starting());
    }
    return now.pipelines
        .sealedThroughApplied()
        .thenCompose(
            index -> {
              long height = now.store.lastHeight();
              return ordering
                  .logStart(index)
                  .thenApply(
                      start -> new MemberMessage.StartAt(replica.node(), request, start, height));
            });
  }

  @Override
  public CompletionStage<MemberMessage.Batches> batches(MemberMessage.WantBatches wanted) {
    Opened now = opened;
    if (now == null) {
      return CompletableFuture.failedFuture(starting());
    }
    try {
      return CompletableFuture.supplyAsync(() -> read(now.store, wanted), reads);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedFuture(
          NodeError.PEER_BUSY.retry("too many reads of batches are waiting", PRESENT_MS));
    }
  }

  private MemberMessage.Batches read(SealedBatchStore store, MemberMessage.WantBatches wanted) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    List<Integer> lengths = new ArrayList<>();
    long first = wanted.afterHeight() + 1;
    if (first >= 1 && first <= store.lastHeight()) {
      try (BatchCursor cursor = store.scan(first)) {
        while (cursor.next()) {
          ByteBuffer sealed = StoreBatchSource.sealedBatch(cursor);
          if (!lengths.isEmpty() && bytes.size() + sealed.remaining() > wanted.bytesMax()) {
            break;
          }
          lengths.add(sealed.remaining());
          bytes.write(sealed.array(), sealed.position(), sealed.remaining());
        }
      }
    }
    return new MemberMessage.Batches(
        replica.node(),
        wanted.request(),
        first,
        lengths.stream().mapToInt(Integer::intValue).toArray(),
        bytes.toByteArray());
  }

  private static TallystickException starting() {
    return NodeError.PEER_STARTING.retry("its history is not open yet", PRESENT_MS);
  }

  /** Whether a replica recently announced itself. */
  boolean isPresent(ReplicaId other) {
    return present().stream().anyMatch(hello -> hello.replica().equals(other));
  }

  /** The HTTP address announced by a node; empty if unknown. */
  String urlOf(int node) {
    if (node == replica.node()) {
      return ownUrl;
    }
    Heard last = heard.get(node);
    return last == null ? "" : last.hello().url();
  }

  void serves(String url) {
    ownUrl = url;
  }

  void actsWith(Acts newActs) {
    acts = newActs;
  }

  @Override
  public CompletionStage<Void> ordered(MemberMessage.Ordered order) {
    Acts now = acts;
    return now == null
        ? CompletableFuture.failedFuture(starting())
        : now.act(order.act(), order.node(), order.address());
  }

  /**
   * Notes whether a replica has this node's history. Only such a replica is admitted, and only its
   * removals and checkpoints count: two recoveries of one epoch would accept each other's entries.
   */
  void confirm(ReplicaId other, boolean hasOwnHistory) {
    confirmed.compute(other.node(), (node, former) -> hasOwnHistory ? other : null);
  }

  Set<Integer> confirmedNodes() {
    return Set.copyOf(confirmed.keySet());
  }

  /** Those of {@link #present} that have this node's history. */
  List<MemberMessage.Hello> presentAndConfirmed() {
    return present().stream()
        .filter(hello -> hello.replica().equals(confirmed.get(hello.from())))
        .toList();
  }

  @Override
  public void removed(MemberMessage.Removed removed) {
    if (removed.replica().equals(replica) && confirmed.containsKey(removed.from())) {
      onRemoved.run();
    }
  }

  @Override
  public void hello(MemberMessage.Hello hello) {
    long now = System.nanoTime();
    heard.put(hello.from(), new Heard(hello, now));
    releases.announced(hello.from());
    onAddress.accept(hello.from(), hello.address());
  }

  @Override
  public void reads(MemberMessage.Reads reads) {
    format.reported(reads.from(), reads.format());
  }

  @Override
  public void readsMessages(MemberMessage.ReadsMessages reads) {
    releases.reported(reads.from(), reads.messages(), System.nanoTime());
  }

  @Override
  public void linkPort(MemberMessage.LinkPort link) {
    links.ifPresent(own -> own.announced(link.from(), link.port()));
  }

  void linksBy(DirectLinks own) {
    links = Optional.of(own);
  }

  /** Empty until the log is open. */
  Optional<DirectLinks> links() {
    return links;
  }

  PeerReleases releases() {
    return releases;
  }

  @Override
  public void built(MemberMessage.Built built) {
    commits.put(built.from(), built.commit());
  }

  @Override
  public void heap(MemberMessage.Heap heap) {
    heaps.reported(heap, System.nanoTime());
  }

  MemberHeaps heaps() {
    return heaps;
  }

  /** The commit that a node reported last; empty if it has not. */
  String commitOf(int node) {
    return node == replica.node() ? BuildVersion.commit() : commits.getOrDefault(node, "");
  }

  @Override
  public void standing(MemberMessage.Standing standing) {
    journalReach.heard(standing.journalledHeight());
  }

  /** The report for the other nodes: this node's clock and journal position. */
  MemberMessage.Standing standing() {
    return new MemberMessage.Standing(
        replica.node(), clock.report().steadyNanos(), journalReach.height());
  }

  @Override
  public void invited(MemberMessage.Invited invited) {
    invitations.add(invited.node());
    // The node's own announcement is newer than an operator's command.
    if (present().stream().noneMatch(hello -> hello.from() == invited.node())) {
      onAddress.accept(invited.node(), invited.address());
    }
  }

  @Override
  public void signed(MemberMessage.LogCheckpoint checkpoint) {
    if (confirmed.containsKey(checkpoint.from())) {
      onCheckpoint.accept(checkpoint.note());
    }
  }

  void onCheckpoint(Consumer<byte[]> receiver) {
    onCheckpoint = receiver;
  }

  /** Nodes admitted by operators, as reported by the leader. */
  Invitations invitations() {
    return invitations;
  }

  /** The journalled height reported by the other nodes, and reported to them. */
  JournalReach journalReach() {
    return journalReach;
  }

  StampClock clock() {
    return clock;
  }

  @Override
  public ClockReport time() {
    return clock.report();
  }

  @Override
  public void close() {
    reads.shutdownNow();
  }
}
