package io.tallystick.simulation;

import io.tallystick.batch.BatchHeader;
import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.ordering.Proposed;
import io.tallystick.ordering.log.LogStore;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.settlement.Outcome;
import io.tallystick.simulation.check.Answers;
import io.tallystick.simulation.check.AtRest;
import io.tallystick.simulation.check.Members;
import io.tallystick.simulation.check.Model;
import io.tallystick.simulation.check.Order;
import io.tallystick.simulation.check.Timestamps;
import io.tallystick.simulation.client.SimulatedClient;
import io.tallystick.simulation.client.Submission;
import io.tallystick.simulation.node.NodeBuild;
import io.tallystick.simulation.node.NodePlace;
import io.tallystick.simulation.node.NodeWatcher;
import io.tallystick.simulation.node.SimulatedNode;
import io.tallystick.simulation.world.Findings;
import io.tallystick.simulation.world.Schedule;
import io.tallystick.simulation.world.SimulatedNetwork;
import io.tallystick.simulation.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;

/** One run: a group of nodes, its clients and its faults, all derived from one seed. */
public final class Simulation {
  private static final long MS = 1_000_000;

  /** Interval between checks whether the group has recovered. */
  private static final long LOOK_NANOS = 100 * MS;

  /** Time after the faults by which a stable leader must be found. */
  private static final long ELECTION_NANOS = 2_000 * MS;

  /** Minimum time for which that leader is then observed. */
  private static final long QUIET_NANOS = 1_000 * MS;

  private static final int[] APPEND_BYTES = {1_024, 4_096, 32_768};

  private final long seed;
  private final SimulationPlan plan;
  private final SplittableRandom random;
  private final Schedule schedule = new Schedule();
  private final Trace trace = new Trace();
  private final Findings findings = new Findings();
  private final Model model = new Model(findings);
  private final Answers answers = new Answers(findings, model);
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private int fetched;
  private final Members members;
  private final Order order;
  private final AtRest atRest;
  private final SimulatedNetwork network;
  private final SimulatedClient client;
  private final Operator operator;
  private final Faults faults;

  /** Creates a run with correct nodes. */
  public Simulation(long seed, SimulationPlan plan, SimulationMemory memory) {
    this(seed, plan, memory, new NodeBuild());
  }

  /** Creates a run with modified nodes. */
  public Simulation(long seed, SimulationPlan plan, SimulationMemory memory, NodeBuild build) {
    this.seed = seed;
    this.plan = plan;
    this.random = new SplittableRandom(seed);
    int founding = random.nextInt(5) == 0 ? 5 : 3;
    int count = founding + 1;
    network = new SimulatedNetwork(schedule, random.split(), count);
    List<ReplicaId> ids = new ArrayList<>();
    for (int i = 0; i < founding; i++) {
      ids.add(new ReplicaId(i + 1, 1));
    }
    members = new Members(findings, Membership.ofVoters(ids));
    order = new Order(findings, members);
    atRest = new AtRest(findings, order, model);
    NodePlace place =
        new NodePlace(
            new UUID(random.nextLong(), random.nextLong()),
            members.newest(),
            APPEND_BYTES[random.nextInt(APPEND_BYTES.length)],
            schedule,
            network,
            trace,
            build,
            new Watch(),
            memory.slots(count),
            nodes);
    List<Consumer<RaftMessage>> receivers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      SimulatedNode node = new SimulatedNode(i, place, random.split());
      nodes.add(node);
      receivers.add(node::receive);
    }
    network.connect(receivers);
    client = new SimulatedClient(schedule, trace, random.split(), nodes, new Witness());
    operator = new Operator(schedule, random.split(), nodes, members);
    faults =
        new Faults(
            schedule,
            trace,
            random.split(),
            network,
            nodes,
            client,
            operator,
            plan.faults().isEmpty() ? Faults.draw(random) : plan.faults());
  }

  private final class Watch implements NodeWatcher {
    private void note(int node, String what, long a, long b) {
      trace.note(schedule.now(), node + 1, what, a, b, 0);
    }

    @Override
    public void leads(int node, ReplicaId replica, long term, LogStore log) {
      note(node, "leads", term, log.lastIndex());
      order.leads(node, replica, term, log);
    }

    @Override
    public void delivered(int node, CommittedEntry entry, long term) {
      note(node, "settled", entry.index(), entry.term());
      order.delivered(node, entry, term);
    }

    @Override
    public void proposedLate(Proposed entry) {
      model.proposedLate(entry);
    }

    @Override
    public void applied(int node, CommittedEntry entry, long height, ApplyOutput output) {
      note(node, "applied", entry.index(), height);
      model.applied(node, entry, height, output);
    }

    @Override
    public void passedOver(int node, CommittedEntry entry, long height) {
      model.passedOver(node, entry, height);
    }

    @Override
    public void fetched(int node, long height) {
      note(node, "fetched", height, 0);
      fetched++;
    }

    @Override
    public void sealed(int node, BatchHeader header, byte[] hash) {
      note(node, "sealed", header.height(), header.recordCount());
      model.sealed(node, header.height(), hash);
      Timestamps.check(findings, header.stampNs(), nodes, members);
    }

    @Override
    public void down(int node, String why) {
      faults.down(node);
    }

    @Override
    public void failed(int node, Throwable cause) {
      findings.found(
          "no node fails by itself", "node " + (node + 1) + ": " + cause.getMessage(), cause);
    }
  }

  private final class Witness implements SimulatedClient.Witness {
    @Override
    public void answered(int node, Submission submission, Outcome outcome) {
      answers.answered(node, submission, outcome);
    }

    @Override
    public long readBegins() {
      return order.newest();
    }

    @Override
    public void readEnds(int node, long mustSee, long saw) {
      findings.require(
          saw >= mustSee,
          "a read sees what was settled before it",
          () -> "node " + (node + 1) + " read at " + saw + ", settled before were " + mustSee);
    }
  }

  public SimulationResult run() {
    nodes.stream().filter(node -> !node.isOutside()).forEach(SimulatedNode::start);
    client.start();
    operator.start();
    faults.start();
    runUntil(plan.faultsMs() * MS);
    faults.end();
    Calm calm = new Calm(schedule.now() + ELECTION_NANOS);
    runUntil(schedule.now() + plan.calmMs() * MS);
    client.end();
    long deadline = schedule.now() + plan.healingMaxMs() * MS;
    while (!findings.any() && !(isWhole() && calm.lasted()) && schedule.now() < deadline) {
      runUntil(schedule.now() + LOOK_NANOS);
      calm.look();
    }
    if (!findings.any()) {
      checkAtRest(calm.lasted());
    }
    return result();
  }

  private void runUntil(long nanos) {
    boolean more = true;
    while (more && !findings.any()) {
      more = schedule.step(nanos);
    }
  }

  /**
   * Checks that a leader stays while there are no faults. A removed replica may not know of its
   * removal yet.
   */
  private final class Calm {
    private long fromNanos;
    private long term = -1;
    private int changes = members.changes();

    Calm(long fromNanos) {
      this.fromNanos = fromNanos;
    }

    void look() {
      if (members.changes() != changes) {
        // The leader itself may have left the group.
        changes = members.changes();
        fromNanos = Math.max(fromNanos, schedule.now() + ELECTION_NANOS);
        term = -1;
      }
      if (schedule.now() < fromNanos) {
        return;
      }
      long before = term;
      term =
          nodes.stream().filter(SimulatedNode::isUp).mapToLong(Simulation::termOf).max().orElse(0);
      findings.require(
          before < 0 || before == term,
          "a leader without faults stays",
          () -> "term " + before + " became " + term + "; " + describe());
    }

    boolean lasted() {
      return schedule.now() >= fromNanos + QUIET_NANOS;
    }
  }

  private static long termOf(SimulatedNode node) {
    return node.replica().status().term();
  }

  private boolean isWhole() {
    return client.unanswered() == 0 && nodes.stream().allMatch(this::isWhole);
  }

  /**
   * Whether a node runs as a voter with all data, or was removed and has stopped. A node removed
   * before any leader contacted it is in the same state as before it was added: it waits.
   */
  private boolean isWhole(SimulatedNode node) {
    if (node.isOutside()) {
      return !node.isUp();
    }
    if (members.newest().contains(node.replicaId())) {
      return members.newest().isVoter(node.replicaId()) && atRest.isWhole(node);
    }
    return !operator.wants(node.replicaId()) && node.waitsOutside();
  }

  /**
   * @param elected whether the group has had time to elect a leader since its last change
   */
  private void checkAtRest(boolean elected) {
    findings.require(
        isWhole(),
        "liveness",
        () -> client.unanswered() + " bodies without an answer; " + describe());
    if (findings.any()) {
      return;
    }
    List<SimulatedNode> running =
        nodes.stream().filter(node -> members.newest().isVoter(node.replicaId())).toList();
    long leaders = running.stream().filter(SimulatedNode::leads).count();
    findings.require(
        !elected || leaders == 1, "liveness", () -> leaders + " nodes lead; " + describe());
    running.forEach(node -> atRest.compare(node.number(), node));
    SimulatedNode one = running.get(random.nextInt(running.size()));
    atRest.verifyChain(one.number(), one);
    answers.compare(client.submissions());
  }

  private String describe() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < nodes.size(); i++) {
      SimulatedNode node = nodes.get(i);
      text.append("node ").append(i + 1).append(node.isUp() ? ": " : " is down; ");
      if (node.isUp()) {
        text.append(node.replica().status()).append(' ').append(node.replica().membership());
        text.append(" applied ");
        text.append(node.pipelines() == null ? "nothing" : node.pipelines().appliedIndex());
        text.append(" sealed ");
        text.append(node.store().lastHeight()).append("; ");
      }
    }
    text.append("members ").append(members.newest());
    return text.append(" newest ").append(order.newest()).toString();
  }

  private SimulationResult result() {
    return new SimulationResult(
        seed,
        trace.hash(),
        schedule.done(),
        findings.promise(),
        findings.what(),
        findings.cause(),
        findings.any() ? trace.newest() : List.of(),
        nodes.size(),
        model.height(),
        model.transfers(),
        client.submissions().stream().filter(Submission::done).count(),
        client.reads(),
        order.leaders(),
        nodes.stream().mapToInt(node -> Math.max(0, node.process().life() - 1)).sum(),
        members.changes(),
        fetched,
        faults.counts());
  }
}
