package io.tallystick.node.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeAddress;
import io.tallystick.config.NodeOptions;
import io.tallystick.node.error.NodeError;
import io.tallystick.ordering.transport.PeerDirectory;
import io.tallystick.recovery.Peer;
import io.tallystick.recovery.PeerAnswers;
import io.tallystick.storage.folder.GroupIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the other nodes who they are, from the address of a stopped node. It answers nobody: empty
 * nodes would take it for a member, and form a new group with it.
 */
public final class PeerProbe {
  /**
   * How long a node may take to respond, ms. It outlasts Akka's timeout of 20 s for a handshake
   * that the node began with this address while no process was listening.
   */
  private static final long WAIT_MS = 30_000;

  /** Once a leader has responded, a node that is still silent decides little. */
  private static final long WAIT_AFTER_LEADER_MS = 3_000;

  private static final long PAUSE_MS = 200;

  private PeerProbe() {}

  /**
   * With a wrong {@code --node}, a running node would be taken for this one and never asked.
   *
   * @throws TallystickException UNPROCESSABLE, {@code node_running}
   */
  public static void requireOwnAddressFree(NodeOptions.Place place) {
    if (PeerReach.isListening(place.address())) {
      throw NodeError.NODE_RUNNING.error(
          "Node %d seems to be running on another folder, since %s accepts connections. Check --node and --data"
              .formatted(place.node(), place.address()));
    }
  }

  /** The other nodes whose remoting port is open. */
  public static Set<Integer> listening(NodeOptions.Place place) {
    return others(place)
        .filter(node -> PeerReach.isListening(place.peers().addresses().get(node)))
        .collect(Collectors.toSet());
  }

  private static Stream<Integer> others(NodeOptions.Place place) {
    return place.peers().addresses().keySet().stream().filter(node -> node != place.node());
  }

  /** Every other node of the list, with its answer or the reason why there is none. */
  public static PeerAnswers summarize(
      NodeOptions.Place place, Map<Integer, MemberMessage.IAm> answers, PeerReach reach) {
    List<Peer> peers = new ArrayList<>();
    for (int node : others(place).toList()) {
      NodeAddress at = place.peers().addresses().get(node);
      MemberMessage.IAm answer = answers.get(node);
      if (answer == null) {
        PeerReach.Silence silence = reach.silence(at);
        peers.add(new Peer(node, at, false, silence.isListening(), "silent: " + silence.reason()));
      } else {
        peers.add(new Peer(node, at, true, true, state(answer)));
      }
    }
    return new PeerAnswers(peers, majority(place, answers));
  }

  private static Optional<GroupIdentity> majority(
      NodeOptions.Place place, Map<Integer, MemberMessage.IAm> answers) {
    NewestEpoch running =
        new NewestEpoch(others(place).filter(answers::containsKey).map(answers::get).toList());
    if (!running.isMajority(place.peers().addresses().size())) {
      return Optional.empty();
    }
    return Optional.of(running.founding().orElseThrow().identity());
  }

  private static String state(MemberMessage.IAm answer) {
    String activity =
        answer.leads() ? "leads " : answer.logFirstIndex() > 0 ? "runs in " : "starts in ";
    return answer
        .identity()
        .map(group -> activity + group.epochName())
        .orElse("waits with an empty folder");
  }

  /** The answers of those of the nodes that respond in time. */
  public static Map<Integer, MemberMessage.IAm> ask(
      ActorSystem<?> system, NodeOptions.Place place, Set<Integer> nodes, String group) {
    String actor = "members-" + group;
    Map<Integer, MemberMessage.IAm> answers = new ConcurrentSkipListMap<>();
    Behavior<MemberMessage> receiver =
        Behaviors.receiveMessage(
            message -> {
              if (message instanceof MemberMessage.IAm answer) {
                answers.put(answer.from(), answer);
              }
              return Behaviors.same();
            });
    system.systemActorOf(receiver, actor, Props.empty());
    PeerDirectory directory = new PeerDirectory(system.name());
    nodes.forEach(node -> directory.put(node, place.peers().addresses().get(node).toString()));
    long startNs = System.nanoTime();
    while (answers.size() < nodes.size()
        && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs)
            < (answers.values().stream().anyMatch(MemberMessage.IAm::leads)
                ? WAIT_AFTER_LEADER_MS
                : WAIT_MS)) {
      for (Address address : directory.all().values()) {
        ActorRefResolver.get(system)
            .<MemberMessage>resolveActorRef(address + "/system/" + actor)
            .tell(new MemberMessage.WhoAreYou(place.node(), MemberMessage.WhoAreYou.IN_FULL));
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
    }
    return Map.copyOf(answers);
  }
}
