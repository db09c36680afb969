package io.tallystick.campaign.operator;

import io.tallystick.base.process.NodeProcess;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.campaign.operator.Operator.Recovery;
import io.tallystick.campaign.operator.Site.Cut;
import io.tallystick.load.error.LoadError;
import io.tallystick.load.process.Required;
import io.tallystick.load.process.Sleep;
import io.tallystick.pipeline.error.RingError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * What happens to a site: known mistakes, which begin and end with three serving nodes, and random
 * rounds.
 */
final class Cases {
  static final String RANDOM = "random";
  static final List<String> NAMES =
      List.of("lost-disk", "drill", "old-folders", "every-node", RANDOM);

  /** Wait for nodes that have started, but may never serve. */
  private static final long SETTLE_MS = 15_000;

  /** Time for the archives to receive some payments. */
  private static final long ARCHIVE_MS = 4_000;

  /** Damaged data, although no case damages any, and an internal error. */
  private static final Set<Integer> EXIT_CODES_OF_DEFECTS = Set.of(11, 12);

  private final Site site;
  private final Operator operator;
  private final SplittableRandom seeds;
  private final Consumer<String> say;
  private final List<Machine> all;

  Cases(Site site, Operator operator, long seed, Consumer<String> say) {
    this.site = site;
    this.operator = operator;
    this.seeds = new SplittableRandom(seed);
    this.say = say;
    this.all = site.machines();
  }

  void run(String name, int rounds) throws IOException {
    startAndRequire(all);
    say.accept("case " + name);
    Machine machine = pick(seeds, all);
    switch (name) {
      case "lost-disk" -> lostDisk(machine);
      case "drill" -> drill(machine);
      case "old-folders" -> oldFolders(machine);
      case "every-node" -> everyNode();
      default -> {
        for (int round = 1; round <= rounds && site.evidence().violations().isEmpty(); round++) {
          say.accept("round " + round);
          // Each round has its own generator, so that an outcome does not shift later choices.
          round(seeds.split());
        }
        heal();
        start(all, SETTLE_MS);
        awaitOneHistory();
      }
    }
  }

  /** A replaced machine cannot resolve the others, which settle ahead of the journal. */
  private void lostDisk(Machine machine) throws IOException {
    Sleep.forMs(ARCHIVE_MS);
    loseDisk(machine);
    cut(machine, Set.of(Cut.NAMES));
    for (Machine other : site.others(machine)) {
      cut(other, Set.of(Cut.CASSANDRA));
    }
    startAndRequire(site.others(machine));
    operator.repair(machine);
    heal();
    startAndRequire(all);
  }

  /** A drill beside the running cluster, and later the real loss of all disks. */
  private void drill(Machine machine) throws IOException {
    Sleep.forMs(ARCHIVE_MS);
    Required.that(operator.drill(machine), CampaignError.DRILL_REFUSED, "the drill was refused");
    startAndRequire(all);
    for (Machine any : all) {
      loseDisk(any);
    }
    rejoin(
        machine,
        required(operator.recover(machine, List.of(), site.others(machine), List.of())),
        false);
  }

  /**
   * Two old folders learn of the new epoch from Cassandra, and reboot where they reach only each
   * other.
   */
  private void oldFolders(Machine machine) throws IOException {
    List<Machine> old = site.others(machine);
    all.forEach(Machine::kill);
    Recovery recovery = required(operator.recover(machine, List.of(), List.of(), List.of()));
    cut(machine, Set.of(Cut.PEERS));
    start(all, NodeProcess.START_MS_MAX);
    for (Machine other : old) {
      cut(other, Set.of(Cut.CASSANDRA));
    }
    start(old, NodeProcess.START_MS_MAX);
    heal();
    rejoin(machine, recovery, true);
  }

  /** All disks are lost, and each machine is recovered separately. */
  private void everyNode() throws IOException {
    Sleep.forMs(ARCHIVE_MS);
    for (Machine machine : all) {
      loseDisk(machine);
    }
    Recovery recovery = null;
    for (Machine machine : all) {
      recovery = required(operator.recover(machine, List.of(), List.of(), List.of()));
    }
    start(all, NodeProcess.START_MS_MAX);
    awaitOneHistory();
    rejoin(all.get(all.size() - 1), recovery, false);
  }

  private static Recovery required(Optional<Recovery> recovery) {
    Required.that(
        recovery.isPresent(), CampaignError.RECOVERY_REFUSED, "a correct recovery was refused");
    return recovery.orElseThrow();
  }

  private void rejoin(Machine recovered, Recovery recovery, boolean repairs) throws IOException {
    startAndRequire(List.of(recovered));
    for (Machine other : site.others(recovered)) {
      operator.follow(other, recovery, repairs);
    }
    startAndRequire(all);
  }

  private void round(SplittableRandom random) throws IOException {
    if (random.nextBoolean()) {
      heal();
      awaitOneHistory();
    }
    for (int faults = random.nextInt(3); faults > 0; faults--) {
      Machine machine = pick(random, all);
      switch (random.nextInt(6)) {
        case 0 -> loseDisk(machine);
        case 1 -> kill(List.of(machine));
        case 2 -> cut(machine, Set.of(Cut.PEERS, Cut.CASSANDRA));
        default -> cut(machine, Set.of(pick(random, List.of(Cut.values()))));
      }
    }
    List<Machine> targets = random.nextInt(5) == 0 ? all : List.of(pick(random, all));
    kill(pick(random, List.of(List.of(), targets, targets, all, all)));
    int command = random.nextInt(10);
    Optional<Recovery> recovery = Optional.empty();
    Machine recovered = null;
    for (Machine machine : targets) {
      Optional<Recovery> done = operate(machine, command, random.split());
      recovery = done.isPresent() ? done : recovery;
      recovered = done.isPresent() ? machine : recovered;
    }
    if (recovery.isPresent()) {
      start(List.of(recovered), SETTLE_MS);
      for (Machine other : site.others(recovered)) {
        // The operator forgets one node in three, which then starts with its old folder.
        if (random.nextInt(3) > 0) {
          operator.follow(other, recovery.get(), random.nextBoolean());
        }
      }
    }
    start(all, SETTLE_MS);
  }

  private Optional<Recovery> operate(Machine machine, int command, SplittableRandom random)
      throws IOException {
    switch (command) {
      case 0, 1 -> operator.repair(machine);
      case 2 -> operator.drill(machine);
      case 3 -> {
        if (random.nextBoolean()) {
          loseDisk(machine);
        }
        return operator.rebuild(machine);
      }
      case 4 -> {
        loseDisk(machine);
        return operator.restore(machine);
      }
      default -> {
        List<Machine> folders = some(random, site.others(machine));
        List<Machine> archives = some(random, site.others(machine));
        List<String> more = new ArrayList<>(command == 5 ? List.of("--until", "20") : List.of());
        Optional<Recovery> done = operator.recover(machine, folders, archives, more);
        // The operator adds whatever option a refusal suggests.
        while (done.isEmpty() && operator.addRemedy(more)) {
          done = operator.recover(machine, folders, archives, more);
        }
        return done;
      }
    }
    return Optional.empty();
  }

  private static <T> T pick(SplittableRandom random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static List<Machine> some(SplittableRandom random, List<Machine> machines) {
    return machines.stream().filter(machine -> random.nextBoolean()).toList();
  }

  private void kill(List<Machine> machines) {
    for (Machine machine : machines) {
      say.accept("node " + machine.node + ": killed");
      machine.kill();
    }
  }

  private void loseDisk(Machine machine) throws IOException {
    say.accept("node " + machine.node + ": its disk is lost");
    machine.loseDisk();
  }

  private void cut(Machine machine, Set<Cut> from) throws IOException {
    say.accept("node " + machine.node + ": cut off from " + from);
    site.cut(machine, from);
  }

  private void heal() throws IOException {
    say.accept("the network is repaired");
    for (Machine machine : all) {
      site.cut(machine, Set.of());
    }
  }

  /**
   * Starts the stopped nodes, and waits until each has served or ended. Returns whether all serve.
   */
  private boolean start(List<Machine> machines, long timeoutMs) throws IOException {
    long sinceMs = site.seen.nowMs();
    machines.forEach(Machine::start);
    machines.forEach(Machine::awaitStarted);
    Waiting.until(
        () -> machines.stream().allMatch(one -> !one.runs() || one.servedAfter(sinceMs)),
        timeoutMs);
    say.accept(
        machines.stream().map(one -> one.describe(sinceMs)).collect(Collectors.joining("; ")));
    for (Machine one : machines) {
      if (one.refusedArchive()) {
        operator.replaceArchive(one);
        continue;
      }
      Required.that(
          !EXIT_CODES_OF_DEFECTS.contains(one.exitCode().orElse(0)),
          RingError.NODE_FAILED,
          one.describe(sinceMs));
    }
    return machines.stream().allMatch(one -> one.runs() && one.servedAfter(sinceMs));
  }

  /** Keeps two histories in contact for long enough that one of them must have stopped. */
  private void awaitOneHistory() {
    Waiting.until(
        () -> all.stream().flatMap(one -> one.history().stream()).distinct().count() < 2,
        Site.GRACE_MS + SETTLE_MS);
  }

  private void startAndRequire(List<Machine> machines) throws IOException {
    Required.that(
        start(machines, NodeProcess.START_MS_MAX),
        LoadError.GROUP_NOT_READY,
        "a node that should serve does not");
  }
}
