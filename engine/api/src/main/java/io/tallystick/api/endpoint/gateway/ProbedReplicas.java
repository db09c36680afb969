package io.tallystick.api.endpoint.gateway;

import akka.actor.ActorSystem;
import akka.actor.Cancellable;
import io.tallystick.api.client.ReplicaClient;
import io.tallystick.api.endpoint.gateway.ReplicaWatch.State;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Replicas at configured addresses, each probed every second. Ready replicas come first. With
 * signed requests they take turns, to share the verification work; otherwise the leader is first,
 * since the others would forward to it. Next come other responsive replicas, then the rest.
 */
public final class ProbedReplicas implements ReplicaUrls, AutoCloseable {

  private static final Duration EVERY = Duration.ofSeconds(1);

  private final List<URI> urls;
  private final ReplicaWatch watch;
  private final boolean leaderFirst;
  private final AtomicInteger turn = new AtomicInteger();
  private final Cancellable timer;

  private ProbedReplicas(
      ActorSystem system, ReplicaClient client, List<URI> urls, boolean leaderFirst) {
    this.urls = List.copyOf(urls);
    this.leaderFirst = leaderFirst;
    this.watch = new ReplicaWatch(this, client);
    this.timer =
        system
            .scheduler()
            .scheduleWithFixedDelay(Duration.ZERO, EVERY, this::probe, system.dispatcher());
  }

  /**
   * Starts probing.
   *
   * @param urls HTTP addresses of the replicas, at least one
   * @param leaderFirst whether to prefer the leader; otherwise all ready replicas take turns
   */
  public static ProbedReplicas start(
      ActorSystem system, ReplicaClient client, List<URI> urls, boolean leaderFirst) {
    return new ProbedReplicas(system, client, urls, leaderFirst);
  }

  private void probe() {
    urls.forEach(watch::refresh);
  }

  /** These replicas, for the requests that are forwarded to them. */
  public ReplicaWatch watch() {
    return watch;
  }

  @Override
  public List<URI> inOrder() {
    // Each state is read once, since a probe may end meanwhile.
    Map<State, List<URI>> byState = new EnumMap<>(State.class);
    int first = Math.floorMod(turn.getAndIncrement(), urls.size());
    for (int i = 0; i < urls.size(); i++) {
      URI node = urls.get((first + i) % urls.size());
      State state = watch.stateOf(node);
      State rank = state == State.LEADS && !leaderFirst ? State.READY : state;
      byState.computeIfAbsent(rank, any -> new ArrayList<>()).add(node);
    }
    List<URI> order = new ArrayList<>(urls.size());
    byState.values().forEach(order::addAll);
    return order;
  }

  public boolean anyReady() {
    return urls.stream().map(watch::stateOf).anyMatch(State::isReady);
  }

  @Override
  public void close() {
    timer.cancel();
  }
}
