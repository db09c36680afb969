package io.tallystick.campaign.group;

import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.process.Launcher;
import io.tallystick.campaign.bench.GroupCheck;
import io.tallystick.campaign.bench.LinkMesh;
import io.tallystick.campaign.bench.Mounts;
import io.tallystick.campaign.bench.StoreFiles;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.campaign.history.Findings;
import io.tallystick.campaign.history.HistoryCheck;
import io.tallystick.campaign.history.LoadPlan;
import io.tallystick.campaign.history.LoadSession;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.NodeGroup;
import io.tallystick.load.process.Required;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Runs the rounds: load, a fault under load, load, quiescence, checks. The seed determines every
 * random choice, but not the timing, so runs with the same seed differ.
 */
final class GroupCampaign implements AutoCloseable {

  private static final int LOAD_MS_MIN = 300;
  private static final String DISK_FULL = "disk-full";

  private final GroupOptions options;
  private final GroupPlan plan;
  private final Launcher command;
  private final PrintWriter out;
  private final SplittableRandom random;
  private final Findings findings = new Findings();
  private final HistoryCheck history;
  private final List<GroupRound> rounds = new ArrayList<>();

  private final Optional<Mounts> disk;
  private NodeGroup group;
  private LoadSession clients;
  private GroupBench bench;
  private LinkMesh links;
  private GroupCheck check;
  private String verified = "not run";
  private int findingsTold;

  GroupCampaign(GroupOptions options, GroupPlan plan, long seed, Launcher command, PrintWriter out)
      throws IOException {
    this.options = options;
    this.plan = plan;
    this.command = command;
    this.out = out;
    this.random = new SplittableRandom(seed);
    Files.createDirectories(plan.folder().root());
    this.history = HistoryCheck.ofGroup(plan.file("requests.rec"), findings, false);
    this.disk = smallDisk();
  }

  private int diskNode() {
    return plan.nodes();
  }

  private Optional<Mounts> smallDisk() {
    boolean wanted = options.faults.isEmpty() || options.faults.contains(DISK_FULL);
    if (!wanted) {
      return Optional.empty();
    }
    try {
      return Optional.of(Mounts.memory(plan.data(diskNode()), StorageFaults.DISK_MB));
    } catch (IOException e) {
      out.println("full disks are not tested: " + e.getMessage());
      return Optional.empty();
    }
  }

  void run(long seed) throws IOException {
    Required.that(
        disk.isPresent() || !options.faults.contains(DISK_FULL),
        CampaignError.NO_SMALL_DISK,
        "--fault " + DISK_FULL + " requires permission to mount a file system");
    links = LinkMesh.start(plan, seed);
    group = NodeGroup.start(plan, command, links, !options.withoutCassandra);
    clients =
        new LoadSession(LoadPlan.group(plan.urls()), plan.file("requests.rec"), findings, seed);
    clients.start(options.clients, options.rowsPerSecond);
    bench = new GroupBench(group, random.split(), findings, clients, disk, Optional.of(links));
    check = new GroupCheck(group, findings);
    List<GroupFault> faults = faults();
    for (int number = 1; number <= options.rounds; number++) {
      GroupRound round =
          round(
              number,
              options.faults.isEmpty()
                  ? faults.get(random.nextInt(faults.size()))
                  : faults.get((number - 1) % faults.size()));
      rounds.add(round);
      print(round);
    }
    finish();
  }

  private List<GroupFault> faults() {
    List<GroupFault> asked =
        options.faults.isEmpty()
            ? GroupFaults.all()
            : options.faults.stream().map(name -> GroupFaults.named(name).orElseThrow()).toList();
    return asked.stream().filter(fault -> bench.has(fault.needs())).toList();
  }

  private GroupRound round(int number, GroupFault fault) throws IOException {
    String when = "round " + number + ", " + fault.name();
    long unknownBefore = clients.count("unknown_outcomes");
    clients.note(when);
    clients.resume();
    clients.availability().begin(System.nanoTime());
    bench.pause(LOAD_MS_MIN, options.seconds * 1_000);
    String what = fault.strike().on(bench);
    long recoverMs = bench.recover();
    bench.pause(LOAD_MS_MIN, options.seconds * 1_000);
    long unavailableMs = clients.availability().end(System.nanoTime());
    clients.quiesce(when);
    check.awaitWhole(when);
    long levelMs = check.awaitLevel(when);
    int asked = bench.anyNode();
    StatusDocument status = history.check(plan.data(asked), plan.url(asked));
    mendTainted();
    return new GroupRound(
        number,
        fault,
        what,
        unavailableMs,
        clients.availability().latencyMs(),
        recoverMs,
        levelMs,
        status.settledHeight(),
        status.records(),
        clients.count("unknown_outcomes") - unknownBefore,
        findings.count());
  }

  /** Wipes each node whose stored bytes may be wrong; it fetches the history again. */
  private void mendTainted() throws IOException {
    for (int node : bench.takeTainted()) {
      group.process(node).stop();
      bench.wipe(node);
      bench.startAndAwait(node);
    }
    bench.recover();
  }

  private void finish() throws IOException {
    clients.close();
    verified = check.stopAndVerify();
  }

  private void print(GroupRound round) {
    out.printf(
        Locale.ROOT,
        "round %2d  %-16s  unavailable %,6d ms  whole %,6d ms  level %,6d ms  height %,d  records"
            + " %,d  unknown %d  findings %d   %s%n",
        round.number(),
        round.fault().name(),
        round.unavailableMs(),
        round.recoverMs(),
        round.levelMs(),
        round.height(),
        round.records(),
        round.unknownOutcomes(),
        round.findings(),
        round.what());
    List<String> found = findings.kept();
    found.subList(findingsTold, found.size()).forEach(one -> out.println("  found: " + one));
    findingsTold = found.size();
    out.flush();
  }

  /** The results so far. */
  GroupReport result(long seed) {
    return new GroupReport(
        seed,
        options,
        List.copyOf(rounds),
        findings,
        clients == null ? 0 : clients.count("bodies"),
        clients == null ? 0 : clients.count("rows"),
        clients == null ? 0 : clients.count("unknown_outcomes"),
        clients == null ? Map.of() : clients.counts().startingWith("http."),
        history.rowsChecked(),
        history.records(),
        history.createdTransfers(),
        verified);
  }

  @Override
  public void close() throws IOException {
    try {
      if (clients != null) {
        clients.close();
      }
      if (group != null) {
        group.close();
      }
      if (links != null) {
        links.close();
      }
    } finally {
      if (disk.isPresent()) {
        keepSmallDisk();
        disk.get().close();
      }
    }
  }

  /**
   * Copies the small disk's files if there are findings, because they are lost when it is
   * unmounted.
   */
  private void keepSmallDisk() throws IOException {
    if (findings.count() > 0) {
      Path data = plan.data(diskNode());
      StoreFiles.copy(data, data.resolveSibling(data.getFileName() + ".kept"));
    }
  }
}
