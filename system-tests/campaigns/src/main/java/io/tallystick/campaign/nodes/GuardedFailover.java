package io.tallystick.campaign.nodes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.bench.GroupCheck;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.campaign.history.Availability;
import io.tallystick.campaign.history.Findings;
import io.tallystick.campaign.history.GuardedClient;
import io.tallystick.campaign.history.HistoryCheck;
import io.tallystick.campaign.history.LoadPlan;
import io.tallystick.campaign.history.LoadSession;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Retries;
import io.tallystick.load.process.FirstPolicy;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.Network;
import io.tallystick.load.process.NodeGroup;
import io.tallystick.load.process.Required;
import io.tallystick.load.process.Sleep;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Kills nodes that host guarded accounts under load, alternating between the leader and a follower.
 */
final class GuardedFailover {
  private static final long SETTLED_MS_MAX = 60_000;
  private static final long BACK_MS_MAX = 180_000;

  /**
   * Minimum time for which accounts are observed after a kill: longer than the leader takes to
   * remove a node.
   */
  private static final long WATCH_MS = 20_000;

  private static final long WARM_UP_MS = 5_000;
  private static final int PERIOD_MS = 500;

  /**
   * A node is killed once no account has moved for this time. It exceeds two rounds of Cluster
   * Sharding's rebalancing (5 s each) plus the time for nodes to locate the shards (2 s). A shard
   * that moves while its coordinator dies is unavailable until that node is removed, wherever it
   * was.
   */
  private static final long UNMOVED_MS = 12_000;

  /**
   * Debits that the policy of a tight account allows. More are attempted, so an actor that lost
   * track of earlier grants would exceed the limit.
   */
  private static final long TIGHT_MAX = 150;

  /** Debits that the policy of a measured account allows. */
  private static final long MEASURED_MAX = 100_000_000;

  private final NodesOptions options;
  private final GroupPlan group;
  private final long seed;
  private final Launcher command;
  private final Consumer<GuardedRun> told;

  GuardedFailover(
      NodesOptions options,
      GroupPlan group,
      long seed,
      Launcher command,
      Consumer<GuardedRun> told) {
    this.options = options;
    this.group = group;
    this.seed = seed;
    this.command = command;
    this.told = told;
  }

  GuardedResult measure() throws IOException {
    Findings findings = new Findings();
    Path record = group.file("requests.rec");
    try (NodeGroup nodes = NodeGroup.start(group, command, Network.LOOPBACK, true);
        LoadSession session =
            new LoadSession(LoadPlan.failover(group.urls(), 1), record, findings, seed)) {
      GuardedClient load = session.guarded(options.accounts + options.tightAccounts());
      List<GuardedRun> runs = new ArrayList<>();
      try (load) {
        setPolicies(load.accounts());
        load.start(PERIOD_MS, this::isTight);
        Sleep.forMs(WARM_UP_MS);
        for (int number = 1; number <= options.kills; number++) {
          GuardedRun run = kill(nodes, load, number);
          runs.add(run);
          told.accept(run);
        }
      }
      session.checkNoRowRefused();
      long created = check(nodes, record, load.accounts(), findings);
      long unknown = session.count("unknown_outcomes") + session.count("http.504");
      return new GuardedResult(runs, findings, load.sent(), unknown, created);
    }
  }

  /** The accounts whose availability is measured; the tight ones follow them. */
  private IntStream measured() {
    return IntStream.range(0, options.accounts);
  }

  private boolean isTight(int account) {
    return account >= options.accounts;
  }

  private long limit(int account) {
    return isTight(account) ? TIGHT_MAX : MEASURED_MAX;
  }

  private static String policyPath(Id account) {
    return "/v1/accounts/" + account.toHex() + "/policy";
  }

  private void setPolicies(List<Id> accounts) {
    try (LedgerClient client = withoutRetries(group.url(1))) {
      for (int account = 0; account < accounts.size(); account++) {
        ObjectNode policy = JsonNodeFactory.instance.objectNode().put("version", 0);
        policy
            .putArray("windows")
            .addObject()
            .put("seconds", 86_400)
            .put("amount_max", Long.toString(limit(account)));
        FirstPolicy.set(client, Retries.of(SETTLED_MS_MAX), accounts.get(account).toHex(), policy);
      }
    }
  }

  /** The callers poll, each with a deadline of its own. */
  private static LedgerClient withoutRetries(URI node) {
    return LedgerClient.connect(ClientOptions.of(node).retryFor(Duration.ZERO));
  }

  private GuardedRun kill(NodeGroup nodes, GuardedClient load, int number) {
    int leader = nodes.awaitLeader();
    boolean led = number % 2 == 1;
    int victim = led ? leader : leader % group.nodes() + 1;
    List<URI> survivors =
        group.numbers().stream().filter(node -> node != victim).map(group::url).toList();
    int[] homes = awaitShare(load, survivors.get(0), victim);
    load.sendTo(survivors);
    nodes.process(victim).kill();
    long killNanos = System.nanoTime();
    measured().forEach(account -> load.availability(account).begin(killNanos));
    boolean back =
        Waiting.until(() -> measured().allMatch(account -> isBack(load, account)), SETTLED_MS_MAX);
    Required.that(
        back,
        CampaignError.ACCOUNTS_NOT_BACK,
        back ? "" : "within " + SETTLED_MS_MAX + " ms: " + silent(load, homes, survivors));
    Sleep.forMs(WATCH_MS - Waiting.msSince(killNanos));
    long endNanos = System.nanoTime();
    List<GuardedRun.Outage> lost = new ArrayList<>();
    List<GuardedRun.Outage> others = new ArrayList<>();
    measured()
        .forEach(
            account ->
                (homes[account] == victim ? lost : others)
                    .add(outage(load.availability(account), killNanos, endNanos)));
    nodes.launch(victim);
    Required.that(
        nodes.awaitHealthy(BACK_MS_MAX),
        CampaignError.NODE_NOT_BACK,
        "node " + victim + " did not come back");
    load.sendTo(group.urls());
    return new GuardedRun(number, victim, led, lost, others);
  }

  private static boolean isBack(GuardedClient load, int account) {
    return load.availability(account).firstNewNanos().isPresent();
  }

  private static GuardedRun.Outage outage(Availability account, long killNanos, long endNanos) {
    long firstNanos = account.firstNewNanos().getAsLong();
    return new GuardedRun.Outage(
        TimeUnit.NANOSECONDS.toMillis(firstNanos - killNanos), account.end(endNanos));
  }

  /**
   * Accounts that did not respond, which node hosted them, and what the other nodes report about
   * them.
   */
  private String silent(GuardedClient load, int[] homes, List<URI> survivors) {
    return measured()
        .filter(account -> !isBack(load, account))
        .mapToObj(
            account ->
                "account %d of node %d, now on %s"
                    .formatted(
                        account,
                        homes[account],
                        survivors.stream()
                            .map(node -> home(node, load.accounts().get(account)))
                            .toList()))
        .collect(Collectors.joining("; "));
  }

  /**
   * Waits until a node hosts accounts and none of them moves any more; returns the node of each
   * account.
   */
  private int[] awaitShare(GuardedClient load, URI node, int victim) {
    int[] homes = new int[options.accounts];
    AtomicLong movedNanos = new AtomicLong(System.nanoTime());
    try (LedgerClient client = withoutRetries(node)) {
      boolean shared =
          Waiting.until(
              () -> {
                int there = 0;
                for (int account = 0; account < options.accounts; account++) {
                  int home = home(client, load.accounts().get(account));
                  if (home != homes[account]) {
                    homes[account] = home;
                    movedNanos.set(System.nanoTime());
                  }
                  there += home == victim ? 1 : 0;
                }
                return there > 0 && Waiting.msSince(movedNanos.get()) > UNMOVED_MS;
              },
              BACK_MS_MAX);
      Required.that(
          shared, CampaignError.NO_SHARE, "node " + victim + " hosts none of the guarded accounts");
    }
    return homes;
  }

  private static int home(URI node, Id account) {
    try (LedgerClient client = withoutRetries(node)) {
      return home(client, account);
    }
  }

  private static int home(LedgerClient client, Id account) {
    try {
      return client.api().get(policyPath(account)).path("node").asInt();
    } catch (TallystickException unavailable) {
      return 0;
    }
  }

  /** Returns the number of settled debits. Each has the amount 1. */
  private long check(NodeGroup nodes, Path record, List<Id> accounts, Findings findings)
      throws IOException {
    GroupCheck check = new GroupCheck(nodes, findings);
    check.awaitLevel("after the kills");
    HistoryCheck history = HistoryCheck.ofGroup(record, findings, true);
    history.check(group.data(1), group.url(1));
    for (int account = 0; account < accounts.size(); account++) {
      long debited = history.debitsPosted(accounts.get(account));
      if (debited > limit(account)) {
        findings.add("account " + account + " was debited " + debited + ", above its limit");
      }
    }
    check.stopAndVerify();
    return history.createdTransfers();
  }
}
