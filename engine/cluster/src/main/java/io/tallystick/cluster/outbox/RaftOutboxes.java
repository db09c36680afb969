package io.tallystick.cluster.outbox;

import akka.actor.typed.ActorRef;
import io.tallystick.cluster.lanes.Lane;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.transport.ArteryTransport;
import io.tallystick.ordering.transport.RaftEnvelope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends Raft's entries and their acknowledgements through the outboxes, at once and with whatever
 * waits there. Votes and heartbeats bypass them. Confined to the ordering thread.
 *
 * <p>A request without entries mostly reports a commit. Under load the next entry reports the same
 * a few milliseconds later, so the request waits for one, and is then dropped: Raft tolerates the
 * loss of any message. That halves the messages of a batch.
 *
 * <p>Batches also set the pace of the rounds. A node begins one when it has committed or
 * acknowledged a batch, so that transfers reach their actors and the leader in time for the next.
 */
public final class RaftOutboxes implements ArteryTransport.Sender {
  private final Outboxes outboxes;
  private final Map<ActorRef<RaftEnvelope>, Bundler<RaftEnvelope>> bundlers = new HashMap<>();

  public RaftOutboxes(Outboxes outboxes) {
    this.outboxes = outboxes;
  }

  @Override
  public void send(ActorRef<RaftEnvelope> receiver, RaftEnvelope envelope) {
    RaftMessage message = envelope.message();
    if (message instanceof RaftMessage.AppendRequest) {
      bundler(receiver, Lane.LARGE)
          .add(envelope, isEmpty(envelope) ? Wait.NEXT_MESSAGE : Wait.NONE);
      if (isEmpty(envelope)) {
        outboxes.beginRound();
      }
    } else if (message instanceof RaftMessage.AppendAccepted
        || message instanceof RaftMessage.AppendRejected) {
      bundler(receiver, Lane.ORDINARY).add(envelope, Wait.NONE);
      outboxes.beginRound();
    } else {
      if (message instanceof RaftMessage.BarrierReply) {
        // A read on that follower now waits for the commit.
        outboxes.to(receiver, Lane.LARGE).hurry();
      }
      receiver.tell(envelope);
    }
  }

  private Bundler<RaftEnvelope> bundler(ActorRef<RaftEnvelope> receiver, Lane lane) {
    return bundlers.computeIfAbsent(
        receiver,
        first ->
            new Bundler<>(
                outboxes.to(receiver, lane),
                receiver,
                RaftEnvelope::bytes,
                RaftOutboxes::withoutSuperseded));
  }

  /** Drops each request without entries that a later request follows. */
  static List<RaftEnvelope> withoutSuperseded(List<RaftEnvelope> envelopes) {
    List<RaftEnvelope> kept = new ArrayList<>(1);
    for (int i = 0; i < envelopes.size(); i++) {
      if (i == envelopes.size() - 1 || !isEmpty(envelopes.get(i))) {
        kept.add(envelopes.get(i));
      }
    }
    return kept;
  }

  private static boolean isEmpty(RaftEnvelope envelope) {
    return envelope.message() instanceof RaftMessage.AppendRequest append
        && append.entries().isEmpty();
  }
}
