package io.tallystick.account.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import io.tallystick.cluster.outbox.Bundler;
import io.tallystick.cluster.outbox.PeerClock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One run of another node, as its bundles show it. Silence is counted in this node's ticks, so a
 * pause of this node does not make the others look lost. Confined to {@link ShardedTransfers},
 * except for the bundler and {@link #isHeard}.
 */
final class Peer {
  /** Long enough to span a pause, during which all bundles are late. */
  private static final long CLOCK_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(15);

  final Address address;
  final long run;
  final PeerClock clock;

  /** Receives responses that cannot be bundled, from an actor that has moved to a third node. */
  final ActorRef<RemoteAnswer> replies;

  final Bundler<TransferBundle.Item> bundler;

  private final long silentTicksMax;
  private final AtomicLong silentTicks = new AtomicLong();
  private boolean accepts;

  Peer(
      TransferBundle first,
      long silentTicksMax,
      ActorRef<RemoteAnswer> replies,
      Bundler<TransferBundle.Item> bundler) {
    this.address = first.from();
    this.run = first.run();
    this.clock = new PeerClock(CLOCK_PERIOD_NANOS, first.sentNanos(), System.nanoTime());
    this.silentTicksMax = silentTicksMax;
    this.replies = replies;
    this.bundler = bundler;
  }

  void heard(TransferBundle bundle) {
    clock.received(bundle.sentNanos(), System.nanoTime());
    silentTicks.set(0);
    accepts = bundle.accepts();
  }

  /** Counts a tick; returns whether the node counts as lost from this one on. */
  boolean fallsSilent() {
    return silentTicks.incrementAndGet() == silentTicksMax;
  }

  boolean isHeard() {
    return silentTicks.get() < silentTicksMax;
  }

  boolean acceptsTransfers() {
    return accepts && isHeard();
  }
}
