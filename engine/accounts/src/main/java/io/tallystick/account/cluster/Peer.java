package io.tallystick.account.cluster;

import akka.actor.typed.ActorRef;
import io.tallystick.cluster.wire.Bundler;

/**
 * One run of another node, as its bundles show it. Silence is counted in this node's ticks, so a
 * pause of this node does not make the others look lost. Confined to {@link ShardedTransfers},
 * except for the bundlers.
 */
final class Peer {
  final long run;
  final PeerClock clock;

  /** Receives responses that cannot be bundled, from an actor that has moved to a third node. */
  final ActorRef<RemoteAnswer> replies;

  final Bundler<TransferBundle.Item> requests;
  final Bundler<TransferBundle.Item> answers;

  private final long silentTicksMax;
  private long silentTicks;
  private boolean accepts;

  Peer(
      TransferBundle first,
      long silentTicksMax,
      ActorRef<RemoteAnswer> replies,
      Bundler<TransferBundle.Item> requests,
      Bundler<TransferBundle.Item> answers) {
    this.run = first.run();
    this.clock = new PeerClock(first.sentNanos(), System.nanoTime());
    this.silentTicksMax = silentTicksMax;
    this.replies = replies;
    this.requests = requests;
    this.answers = answers;
  }

  void heard(TransferBundle bundle) {
    clock.received(bundle.sentNanos(), System.nanoTime());
    silentTicks = 0;
    accepts = bundle.accepts();
  }

  /** Counts a tick; returns whether the node counts as lost from this one on. */
  boolean fallsSilent() {
    return ++silentTicks == silentTicksMax;
  }

  boolean isHeard() {
    return silentTicks < silentTicksMax;
  }

  boolean acceptsTransfers() {
    return accepts && isHeard();
  }
}
