package io.tallystick.api.endpoint.gateway;

import akka.actor.ActorSystem;
import akka.actor.Cancellable;
import io.tallystick.api.client.ReplicaClient;
import io.tallystick.api.endpoint.Deadline;
import io.tallystick.api.format.Json;
import io.tallystick.api.http.Problem;
import io.tallystick.api.http.Response;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicas at configured addresses, each probed every second. Ready replicas come first. With
 * signed requests they take turns, to share the verification work; otherwise the leader is first,
 * since the others would forward to it. Next come other responsive replicas, then the rest.
 */
public final class ProbedReplicas implements ReplicaUrls, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProbedReplicas.class);
  private static final Duration EVERY = Duration.ofSeconds(1);

  /** A node that takes longer to respond to a probe counts as not ready. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final int OK = 200;

  private static final String LEADER = "leader";

  private enum State {
    LEADS("leads and is ready"),
    READY("is ready"),
    NOT_READY("responds but is not ready"),
    SILENT("does not respond");

    private final String words;

    State(String words) {
      this.words = words;
    }
  }

  /** A replica. Its state may be written by any thread. */
  private static final class Replica {
    final URI url;
    final AtomicBoolean asked = new AtomicBoolean();
    volatile State state;

    Replica(URI url) {
      this.url = url;
    }
  }

  private final ActorSystem system;
  private final ReplicaClient client;
  private final List<Replica> replicas;
  private final boolean leaderFirst;
  private final AtomicInteger turn = new AtomicInteger();
  private final Cancellable timer;

  private ProbedReplicas(
      ActorSystem system, ReplicaClient client, List<URI> urls, boolean leaderFirst) {
    this.system = system;
    this.client = client;
    this.leaderFirst = leaderFirst;
    this.replicas = urls.stream().map(Replica::new).toList();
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
    for (Replica replica : replicas) {
      if (replica.asked.compareAndSet(false, true)) {
        CompletionStage<State> state = client.probe(replica.url).thenApply(this::stateOf);
        Deadline.within(system, state, PATIENCE, Deadline::readTimedOut)
            .whenComplete((answered, failure) -> heard(replica, answered, failure));
      }
    }
  }

  private State stateOf(Response response) {
    if (response.status() != OK) {
      return State.NOT_READY;
    }
    return leaderFirst && LEADER.equals(roleIn(response)) ? State.LEADS : State.READY;
  }

  /** The role in a node's response; null if it is not from a ledger node. */
  private static String roleIn(Response response) {
    if (!(response.content() instanceof Response.Whole answer)) {
      return null;
    }
    try {
      return Json.mapper().readTree(answer.bytes()).path("role").textValue();
    } catch (IOException e) {
      return null;
    }
  }

  private static void heard(Replica replica, State answered, Throwable failure) {
    State now = failure == null ? answered : State.SILENT;
    State before = replica.state;
    replica.state = now;
    replica.asked.set(false);
    if (now == before) {
      return;
    }
    if (now == State.SILENT) {
      LOG.warn("the ledger node {} {}: {}", replica.url, now.words, why(Problem.unwrap(failure)));
    } else {
      LOG.info("the ledger node {} {}", replica.url, now.words);
    }
  }

  /** TLS failures are almost always caused by certificates. */
  private static String why(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SSLException) {
        return cause.getMessage()
            + ". Its certificate must be issued by a CA in gateway.ca for the host name in this"
            + " URL. If it requires a client certificate (http.tls.client-ca), that CA must"
            + " have issued this gateway's http.tls.certificate";
      }
    }
    return failure.getMessage() == null ? failure.toString() : failure.getMessage();
  }

  @Override
  public List<URI> inOrder() {
    List<URI> order = new ArrayList<>(replicas.size());
    int first = Math.floorMod(turn.getAndIncrement(), replicas.size());
    for (State state : State.values()) {
      for (int i = 0; i < replicas.size(); i++) {
        Replica replica = replicas.get((first + i) % replicas.size());
        State known = replica.state == null ? State.SILENT : replica.state;
        if (known == state) {
          order.add(replica.url);
        }
      }
    }
    // A replica whose state changed meanwhile may be missed; that is not worth another pass.
    return order.isEmpty() ? List.of(replicas.get(first).url) : order;
  }

  public boolean anyReady() {
    return replicas.stream()
        .map(replica -> replica.state)
        .anyMatch(state -> state == State.LEADS || state == State.READY);
  }

  @Override
  public void close() {
    timer.cancel();
  }
}
