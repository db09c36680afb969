package io.tallystick.cluster.outbox;

import akka.actor.typed.ActorRef;
import io.tallystick.cluster.lanes.Lane;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.RaftMessage.AppendRequest;
import io.tallystick.ordering.transport.ArteryTransport;
import io.tallystick.ordering.transport.RaftEnvelope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends Raft's entries and their acknowledgements through the outboxes, with whatever waits there.
 * Votes and heartbeats bypass them. Raft tolerates the delay of any message, so nothing here
 * affects what is settled.
 *
 * <p>A request without entries mostly reports a commit. Under load the next entry reports the same
 * a few milliseconds later, so the request waits for it. That halves the messages of a batch, and
 * {@link FollowerTurns} halves them again.
 *
 * <p>Batches also set the pace of the rounds. A node begins one when it has committed or
 * acknowledged a batch, so that transfers reach their actors and the leader in time for the next.
 */
public final class RaftOutboxes implements ArteryTransport.Sender {
  /** Two such requests fit into one bundle. */
  private static final int DEFERRED_BYTES_MAX = Bundler.BYTES_MAX / 2;

  private final Outboxes outboxes;
  private final FollowerTurns turns = new FollowerTurns();

  /** Confined to the ordering thread. */
  private final Map<ActorRef<RaftEnvelope>, Bundler<RaftEnvelope>> bundlers = new HashMap<>();

  public RaftOutboxes(Outboxes outboxes) {
    this.outboxes = outboxes;
  }

  @Override
  public void send(ActorRef<RaftEnvelope> receiver, RaftEnvelope envelope) {
    RaftMessage message = envelope.message();
    if (lacksEntries(envelope)) {
      bundler(receiver, Lane.LARGE).add(envelope, Wait.NEXT_MESSAGE);
      outboxes.beginRound();
    } else if (message instanceof AppendRequest request) {
      boolean mayWait = outboxes.pace().isUnderLoad() && envelope.bytes() <= DEFERRED_BYTES_MAX;
      bundler(receiver, Lane.LARGE)
          .add(envelope, turns.defers(request, mayWait) ? Wait.NEXT_MESSAGE : Wait.NONE);
    } else if (message instanceof RaftMessage.AppendAccepted
        || message instanceof RaftMessage.AppendRejected) {
      bundler(receiver, Lane.ORDINARY).add(envelope, Wait.NONE);
      outboxes.beginRound();
    } else {
      if (message instanceof RaftMessage.BarrierReply) {
        // A read on that follower now waits for the entries and their commit.
        outboxes.to(receiver, Lane.LARGE).hurry();
      }
      receiver.tell(envelope);
    }
  }

  @Override
  public void received(RaftMessage message) {
    if (message instanceof RaftMessage.AppendAccepted accepted) {
      turns.acknowledged(accepted);
    }
  }

  private Bundler<RaftEnvelope> bundler(ActorRef<RaftEnvelope> receiver, Lane lane) {
    return bundlers.computeIfAbsent(
        receiver,
        first ->
            new Bundler<>(
                outboxes.to(receiver, lane),
                receiver,
                RaftOutboxes::addedBytes,
                RaftOutboxes::joined));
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
