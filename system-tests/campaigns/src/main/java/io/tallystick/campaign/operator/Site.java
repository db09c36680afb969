package io.tallystick.campaign.operator;

import io.tallystick.base.Checks;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.process.Launcher;
import io.tallystick.campaign.bench.LinkMesh;
import io.tallystick.campaign.bench.LinkProxy;
import io.tallystick.campaign.bench.LinkProxy.Mode;
import io.tallystick.campaign.operator.Evidence.Fence;
import io.tallystick.campaign.operator.Evidence.History;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.SharedCassandra;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Three machines, their Cassandra, and the network between them. It records where a fence reaches.
 */
final class Site implements AutoCloseable {
  /**
   * Time for a node to reconnect and to stop once it can reach a later epoch, on a busy machine.
   */
  static final long GRACE_MS = 20_000;

  private static final long WATCH_MS = 200;
  private static final int EXIT_SUPERSEDED = 13;
  private static final String SETTINGS =
      """
      include classpath("three-local-nodes.conf")
      tallystick.cassandra.contact-points = ["%s:%s"]
      tallystick.archive { folder = "%s", interval = 500ms }
      """;

  /** The connections of a machine that can be cut. */
  enum Cut {
    PEERS,
    NAMES,
    CASSANDRA
  }

  private record Contact(String disk, History history) {}

  final Observations seen = new Observations();
  private final List<Machine> machines = new ArrayList<>();
  private final Map<Machine, LinkProxy> cassandraLinks = new HashMap<>();
  private final Map<Machine, Set<Cut>> cuts = new HashMap<>();
  private final Map<History, String> continuedJournals = new HashMap<>();
  private final Map<Contact, Long> contactSinceMs = new HashMap<>();
  private final Set<Payer> ended = new HashSet<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("site"));
  private final LinkMesh links;
  private final SharedCassandra cassandra;
  private final Future<?> watching;
  private Machine inCommand;

  /** Starts Cassandra, but no node. */
  Site(GroupPlan plan, Launcher launcher, long seed) throws IOException {
    links = LinkMesh.start(plan, seed);
    int cql = plan.ports().cql();
    for (int node : plan.numbers()) {
      Launcher own =
          launcher
              .withJavaOptions(plan.javaOptions())
              .withJavaOptions(List.of(links.hostsOption(node)));
      Machine machine = new Machine(node, plan, own, plan.peers(links), seen);
      String host = "127.77." + node + ".100";
      Path archive = Files.createDirectories(plan.file("archive-" + node));
      machine.configure(SETTINGS.formatted(host, cql, archive));
      cassandraLinks.put(
          machine,
          LinkProxy.start(
              new InetSocketAddress(host, cql), new InetSocketAddress("127.0.0.1", cql), seed));
      cuts.put(machine, EnumSet.noneOf(Cut.class));
      machines.add(machine);
    }
    cassandra = SharedCassandra.start(plan.folder().cassandra(), cql, plan.ports().storage());
    watching = timer.scheduleWithFixedDelay(this::watch, 0, WATCH_MS, TimeUnit.MILLISECONDS);
  }

  List<Machine> machines() {
    return List.copyOf(machines);
  }

  List<Machine> others(Machine machine) {
    return machines.stream().filter(other -> other.node != machine.node).toList();
  }

  /** Replaces the cuts of a machine. */
  synchronized void cut(Machine machine, Set<Cut> from) throws IOException {
    // An exit that has not been seen yet belongs to the former network.
    watch();
    cuts.put(machine, from);
    links.resolveNames(machine.node, !from.contains(Cut.NAMES));
    watch();
  }

  /** Whether both directions work for certain. Without names, only open connections do. */
  synchronized boolean connects(Machine one, Machine other) {
    return Set.of(Cut.CASSANDRA).containsAll(cuts.get(one))
        && Set.of(Cut.CASSANDRA).containsAll(cuts.get(other));
  }

  /** Runs a command, which receives the other nodes' responses at its machine's remoting port. */
  Machine.Output run(Machine machine, List<String> words) throws IOException {
    listensForCommand(machine);
    try {
      return machine.run(words);
    } finally {
      listensForCommand(null);
    }
  }

  private synchronized void listensForCommand(Machine machine) {
    inCommand = machine;
    watch();
  }

  /** Records that a keyspace now has a history's epoch. */
  synchronized void continues(History history, String keyspace) {
    continuedJournals.put(history, keyspace);
  }

  /** Includes the contacts that still last. */
  synchronized Evidence evidence() {
    Checks.that(!watching.isDone(), "the links are watched");
    contactSinceMs.forEach(this::recordFence);
    return seen.evidence();
  }

  private synchronized void watch() {
    Set<Contact> contacts = new HashSet<>();
    for (Machine machine : machines) {
      rewire(machine);
      boolean hasJustStopped =
          machine
              .payer()
              .filter(payer -> machine.exitCode().orElse(0) == EXIT_SUPERSEDED && ended.add(payer))
              .isPresent();
      for (History history : inReach(machine)) {
        if (hasJustStopped) {
          seen.add(new Fence(machine.disk(), history, seen.nowMs(), seen.nowMs()));
        } else if (machine.history().filter(own -> !own.equals(history)).isPresent()) {
          contacts.add(new Contact(machine.disk(), history));
        }
      }
    }
    contacts.forEach(contact -> contactSinceMs.putIfAbsent(contact, seen.nowMs()));
    for (Contact contact : List.copyOf(contactSinceMs.keySet())) {
      if (!contacts.contains(contact)) {
        recordFence(contact, contactSinceMs.remove(contact));
      }
    }
  }

  private void recordFence(Contact contact, long sinceMs) {
    if (seen.nowMs() > sinceMs + GRACE_MS) {
      seen.add(new Fence(contact.disk, contact.history, sinceMs + GRACE_MS, seen.nowMs()));
    }
  }

  /** A proxy accepts connections even for a dead node, which would then look alive. */
  private void rewire(Machine to) {
    boolean listens = (to.runs() || to.equals(inCommand)) && !cuts.get(to).contains(Cut.PEERS);
    for (Machine from : others(to)) {
      boolean isOpen = listens && !cuts.get(from).contains(Cut.PEERS);
      links.set(from.node, to.node, isOpen ? Mode.OPEN : Mode.REFUSED);
    }
    cassandraLinks.get(to).mode(cuts.get(to).contains(Cut.CASSANDRA) ? Mode.REFUSED : Mode.OPEN);
  }

  /** The histories of which a machine can get proof, from a peer or from its journal. */
  private Set<History> inReach(Machine machine) {
    Set<History> reached = new HashSet<>();
    others(machine).stream()
        .filter(other -> connects(machine, other))
        .forEach(other -> other.history().ifPresent(reached::add));
    continuedJournals.forEach(
        (history, keyspace) -> {
          if (keyspace.equals(machine.keyspace()) && !cuts.get(machine).contains(Cut.CASSANDRA)) {
            reached.add(history);
          }
        });
    return reached;
  }

  @Override
  public void close() throws IOException {
    timer.shutdown();
    try (links;
        cassandra) {
      machines.forEach(Machine::kill);
      for (LinkProxy link : cassandraLinks.values()) {
        link.close();
      }
    }
  }
}
