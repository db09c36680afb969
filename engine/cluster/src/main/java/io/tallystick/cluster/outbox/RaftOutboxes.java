package io.tallystick.cluster.outbox;

import akka.actor.typed.ActorRef;
import io.tallystick.cluster.link.DirectLinks;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.RaftMessage.AppendRequest;
import io.tallystick.ordering.transport.ArteryTransport;
import io.tallystick.ordering.transport.RaftEnvelope;
import io.tallystick.settlement.Body;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Sends Raft's entries and their acknowledgements through an outbox for each peer: over the direct
 * link, or else over Artery. Votes and heartbeats bypass both the outbox and the link. Raft
 * tolerates the delay and loss of any message, so nothing here affects what is settled.
 *
 * <p>A request without entries mostly reports a commit. Under load the next entry reports the same
 * a few milliseconds later, so the request waits for it. That halves the messages of a batch, and
 * {@link FollowerTurns} halves them again.
 *
 * <p>Batches also set the pace of forwarding. A follower begins a round when it has acknowledged a
 * batch, so that its transfers reach the leader in time for the next.
 */
public final class RaftOutboxes implements ArteryTransport.Sender {
  /** Five transfers; with fewer, the callers would only wait for each other. */
  private static final int DEFERRED_BYTES_MIN = 5 * Body.RECORD_BYTES;

  /** Two such requests fit into one bundle. */
  private static final int DEFERRED_BYTES_MAX = Outbox.BUNDLE_BYTES_MAX / 2;

  private final Outboxes outboxes;
  private final DirectLinks links;
  private final FollowerTurns turns = new FollowerTurns();

  /** By the actor that would receive the messages from Artery. Confined to the ordering actor. */
  private final Map<ActorRef<RaftEnvelope>, Outbox<RaftEnvelope>> byReceiver = new HashMap<>();

  private final Outbox.Scheduler linksThread =
      new Outbox.Scheduler() {
        @Override
        public long nanoTime() {
          return System.nanoTime();
        }

        @Override
        public void schedule(Runnable task, long delayNanos) {
          links.schedule(task, delayNanos);
        }
      };

  // The newest entry that was sent. Confined to the ordering actor.
  private long newestIndex;
  private long newestNanos;
  private boolean followedClosely;

  /**
   * @param links closed with the transport
   */
  public RaftOutboxes(Outboxes outboxes, DirectLinks links) {
    this.outboxes = outboxes;
    this.links = links;
  }

  @Override
  public void start(Consumer<RaftEnvelope> receiver) {
    links.deliverTo(receiver);
  }

  @Override
  public void send(ArteryTransport.Peer peer, RaftEnvelope envelope) {
    RaftMessage message = envelope.message();
    if (lacksEntries(envelope)) {
      outbox(peer.append()).add(envelope, Wait.NEXT_MESSAGE);
    } else if (message instanceof AppendRequest request) {
      int bytes = envelope.bytes();
      boolean mayWait =
          isInSeries(request) && bytes >= DEFERRED_BYTES_MIN && bytes <= DEFERRED_BYTES_MAX;
      outbox(peer.append())
          .add(envelope, turns.defers(request, mayWait) ? Wait.NEXT_MESSAGE : Wait.NONE);
    } else if (message instanceof RaftMessage.AppendAccepted
        || message instanceof RaftMessage.AppendRejected) {
      outbox(peer.control()).add(envelope, Wait.NONE);
      outboxes.beginRound();
    } else {
      if (message instanceof RaftMessage.BarrierReply) {
        // A read on that follower now waits for the entries and their commit.
        outbox(peer.append()).hurry();
      }
      peer.control().tell(envelope);
    }
  }

  /** Whether the entry follows its predecessor so closely that the next one is likely to, too. */
  private boolean isInSeries(AppendRequest request) {
    long index = request.previousIndex() + request.entries().size();
    if (index != newestIndex) {
      long nowNanos = System.nanoTime();
      followedClosely = nowNanos - newestNanos < Outbox.NEXT_MESSAGE_NANOS;
      newestIndex = index;
      newestNanos = nowNanos;
    }
    return followedClosely;
  }

  @Override
  public void close() {
    links.close();
  }

  @Override
  public void received(RaftMessage message) {
    if (message instanceof RaftMessage.AppendAccepted accepted) {
      turns.acknowledged(accepted);
    }
  }

  private Outbox<RaftEnvelope> outbox(ActorRef<RaftEnvelope> receiver) {
    return byReceiver.computeIfAbsent(
        receiver,
        first ->
            new Outbox<>(
                linksThread,
                outboxes.pace(),
                RaftOutboxes::addedBytes,
                bundle -> sendJoined(bundle, receiver)));
  }

  private void sendJoined(List<RaftEnvelope> bundle, ActorRef<RaftEnvelope> overArtery) {
    for (RaftEnvelope envelope : joined(bundle)) {
      if (!links.send(envelope)) {
        overArtery.tell(envelope);
      }
    }
  }

  private static boolean lacksEntries(RaftEnvelope envelope) {
    return envelope.message() instanceof AppendRequest request && request.entries().isEmpty();
  }

  /** A request without entries adds nothing to the one that it is joined to. */
  private static int addedBytes(RaftEnvelope envelope) {
    return lacksEntries(envelope) ? 0 : envelope.bytes();
  }

  /**
   * Joins each request to the one that it continues. The leader would have sent the same if it had
   * sent later.
   */
  static List<RaftEnvelope> joined(List<RaftEnvelope> envelopes) {
    List<RaftEnvelope> joined = new ArrayList<>(1);
    for (RaftEnvelope envelope : envelopes) {
      int last = joined.size() - 1;
      if (last >= 0
          && joined.get(last).message() instanceof AppendRequest first
          && envelope.message() instanceof AppendRequest next
          && next.continues(first)) {
        joined.set(last, new RaftEnvelope(envelope.history(), first.followedBy(next)));
      } else {
        joined.add(envelope);
      }
    }
    return joined;
  }
}
