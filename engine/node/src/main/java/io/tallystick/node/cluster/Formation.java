package io.tallystick.node.cluster;

import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeAddress;
import io.tallystick.config.NodeOptions;
import io.tallystick.node.error.NodeError;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/** Finds the group for a node without history, or forms it. */
public final class Formation {
  /** Timeout for a node to identify itself, ms. */
  public static final long ANSWER_MS = 1_000;

  /** Pause between rounds of queries, ms. */
  public static final long PAUSE_MS = 300;

  /** How long a start waits for nodes that accept connections but have not responded, ms. */
  private static final long LISTENING_MS = 5_000;

  /** Allows for one lost packet. Short, since a majority may be waiting for this node's vote. */
  private static final int CONNECT_MS = 1_200;

  private final MemberLink link;
  private final ReplicaId self;
  private final boolean joins;
  private final Map<Integer, NodeAddress> peers;
  private final PeerReach reach;

  public Formation(MemberLink link, ReplicaId self, NodeOptions.Place place, PeerReach reach) {
    this.link = link;
    this.self = self;
    this.joins = place.join();
    this.peers = place.peers().addresses();
    this.reach = reach;
  }

  /**
   * Queries the peers until there is a group.
   *
   * @param found durably creates a group with these members
   * @param progress receives each change of what is awaited
   * @param timeoutMs maximum duration
   * @throws TallystickException UNAVAILABLE ({@code group_not_formed}), UNPROCESSABLE ({@code
   *     peers_of_two_groups})
   */
  public Founding await(
      Function<Membership, Founding> found, Consumer<String> progress, long timeoutMs) {
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    String told = "";
    while (true) {
      FormationStep step = FormationStep.of(self, joins, peers.keySet(), answersOfRunning());
      if (step instanceof FormationStep.Adopt adopt) {
        return adopt.founding();
      }
      if (step instanceof FormationStep.Found founds) {
        return found.apply(founds.members());
      }
      String why = describe((FormationStep.Wait) step);
      if (!why.equals(told)) {
        progress.accept(why);
        told = why;
      }
      if (System.nanoTime() - until >= 0 || Thread.currentThread().isInterrupted()) {
        throw NodeError.GROUP_NOT_FORMED.retry("no group yet: " + why, PAUSE_MS);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
    }
  }

  private String describe(FormationStep.Wait wait) {
    StringBuilder text = new StringBuilder(wait.why());
    for (int node : wait.silent()) {
      NodeAddress at = peers.get(node);
      text.append("; node %d at %s: %s".formatted(node, at, reach.silence(at).reason()));
    }
    return text.toString();
  }

  /**
   * Identities of the listed nodes. A running node often misses the first query, which also sets up
   * the connection, so one that accepts connections is asked again.
   */
  List<MemberMessage.IAm> answersOfRunning() {
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LISTENING_MS);
    while (true) {
      List<MemberMessage.IAm> answers = answers(link, self.node(), peers.keySet());
      if (System.nanoTime() - until >= 0
          || Thread.currentThread().isInterrupted()
          || peers.keySet().stream()
              .filter(node -> node != self.node())
              .filter(node -> answers.stream().noneMatch(answer -> answer.from() == node))
              .noneMatch(node -> PeerReach.isListening(peers.get(node), CONNECT_MS))) {
        return answers;
      }
    }
  }

  /** Identities of the other nodes that respond. */
  public static List<MemberMessage.IAm> answers(
      MemberLink link, int self, Collection<Integer> peers) {
    List<CompletionStage<MemberMessage.IAm>> asked = new ArrayList<>();
    for (int peer : peers) {
      if (peer != self) {
        link.tellFormat(peer);
        asked.add(
            link.ask(
                peer,
                MemberMessage.IAm.class,
                number -> new MemberMessage.WhoAreYou(self, number),
                ANSWER_MS));
      }
    }
    List<MemberMessage.IAm> answers = new ArrayList<>();
    for (CompletionStage<MemberMessage.IAm> each : asked) {
      try {
        answers.add(each.toCompletableFuture().get(2 * ANSWER_MS, TimeUnit.MILLISECONDS));
      } catch (ExecutionException | TimeoutException silent) {
        // Queried again in the next round.
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
        return answers;
      }
    }
    return answers;
  }
}
