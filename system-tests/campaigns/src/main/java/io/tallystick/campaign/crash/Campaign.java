package io.tallystick.campaign.crash;

import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.base.process.Ports;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.bench.NodeCheck;
import io.tallystick.campaign.history.Counts;
import io.tallystick.campaign.history.Findings;
import io.tallystick.campaign.history.HistoryCheck;
import io.tallystick.campaign.history.LoadPlan;
import io.tallystick.campaign.history.LoadSession;
import io.tallystick.load.process.ProcFs;
import io.tallystick.load.process.Programs;
import io.tallystick.load.process.Sleep;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/**
 * Runs the rounds: load, kill, restart, load, quiescence, checks. The seed determines every random
 * choice, but not the timing, so runs with the same seed differ.
 */
final class Campaign implements AutoCloseable {

  private static final long ORPHAN_MS_MAX = 30_000;

  private static final int RESTART_PAUSE_MS_MAX = 500;
  private static final int SECOND_KILL_MS_MAX = 6_000;

  private final CampaignOptions options;
  private final Launcher command;
  private final Path folder;
  private final PrintWriter out;
  private final SplittableRandom random;
  private final int port;
  private final Findings findings = new Findings();
  private final NodeCheck nodeCheck = new NodeCheck(findings);
  private final HistoryCheck history;
  private final List<Round> rounds = new ArrayList<>();
  private NodeProcess node;
  private LoadSession clients;
  private long firstStartMs;
  private long cleanRestartMs = Round.DOES_NOT_APPLY;
  private String verifyOutput = "";

  Campaign(CampaignOptions options, long seed, Launcher command, Path folder, PrintWriter out)
      throws IOException {
    this.options = options;
    this.command = command;
    this.folder = folder;
    this.out = out;
    this.random = new SplittableRandom(seed);
    this.port = Ports.free(options.port);
    Files.createDirectories(folder);
    this.history = new HistoryCheck(recordPath(), findings, false);
  }

  void run(long seed) throws IOException {
    firstStartMs = start();
    clients = new LoadSession(LoadPlan.single(node.url()), recordPath(), findings, seed);
    clients.start(options.clients, options.rowsPerSecond);
    for (int number = 1; number <= options.rounds; number++) {
      Round round = round(number);
      rounds.add(round);
      print(round);
    }
    finish();
  }

  private Round round(int number) throws IOException {
    KillKind kill = killKind();
    long unknownBefore = clients.count("unknown_outcomes");
    clients.note("round " + number + " " + kill);
    clients.resume();
    long loadMs = randomMs(300, options.seconds * 1_000L);
    Sleep.forMs(loadMs);
    OptionalLong cassandra = ProcFs.cassandraOf(node.pid());
    kill(kill, cassandra);
    long restartMs = Round.DOES_NOT_APPLY;
    long orphanMs = Round.DOES_NOT_APPLY;
    if (kill.killsNode()) {
      Sleep.forMs(random.nextInt(RESTART_PAUSE_MS_MAX));
      restartMs = restart(kill);
      orphanMs = orphanMs(kill, cassandra);
    }
    Sleep.forMs(randomMs(200, options.seconds * 500L));
    clients.quiesce("round " + number);
    long quietMs =
        nodeCheck.awaitCaughtUp("round " + number, node.url(), !options.withoutCassandra);
    long catchUpMs = options.withoutCassandra ? Round.DOES_NOT_APPLY : quietMs;
    StatusDocument status = check();
    return new Round(
        number,
        kill,
        loadMs,
        restartMs,
        orphanMs,
        catchUpMs,
        status.settledHeight(),
        status.records(),
        clients.count("unknown_outcomes") - unknownBefore,
        findings.count());
  }

  private KillKind killKind() {
    if (options.withoutCassandra) {
      return random.nextInt(3) == 0 ? KillKind.NODE_TWICE : KillKind.NODE;
    }
    return options.kind() == null ? KillKind.mixed(random) : options.kind();
  }

  private void kill(KillKind kill, OptionalLong cassandra) {
    clients.note("kill " + kill);
    switch (kill) {
      case NODE, NODE_TWICE -> node.kill();
      case CASSANDRA -> {
        if (cassandra.isEmpty()) {
          findings.add("the node has no Cassandra process to kill");
        }
        cassandra.ifPresent(Programs::kill);
      }
      case BOTH -> {
        // Either process may be killed first.
        if (random.nextBoolean()) {
          cassandra.ifPresent(Programs::kill);
          node.kill();
        } else {
          node.kill();
          cassandra.ifPresent(Programs::kill);
        }
      }
    }
  }

  private long restart(KillKind kill) {
    if (kill == KillKind.NODE_TWICE) {
      node = launch();
      Sleep.forMs(random.nextInt(SECOND_KILL_MS_MAX));
      node.kill();
    }
    return start();
  }

  private NodeProcess launch() {
    List<String> more = new ArrayList<>(List.of(options.nodeOptions));
    if (options.withoutCassandra) {
      more.add("--without-cassandra");
    }
    return NodeProcess.start(command, dataPath(), port, nodeOutput(), more);
  }

  /** Starts the node and waits until it is ready; returns the time taken, in ms. */
  private long start() {
    long startNanos = System.nanoTime();
    node = launch().requireReady();
    return Waiting.msSince(startNanos);
  }

  private long orphanMs(KillKind kill, OptionalLong cassandra) {
    if (kill == KillKind.BOTH || cassandra.isEmpty()) {
      return Round.DOES_NOT_APPLY;
    }
    long pid = cassandra.getAsLong();
    boolean still = ProcFs.isCassandraChild(pid);
    long gone = still ? Programs.awaitGone(pid, ORPHAN_MS_MAX) : 0;
    if (gone < 0) {
      findings.add("the Cassandra of a killed node is still running as process " + pid);
    }
    return gone;
  }

  private StatusDocument check() throws IOException {
    return history.check(dataPath(), node.url());
  }

  private void finish() throws IOException {
    clients.close();
    nodeCheck.stop(node);
    cleanRestartMs = start();
    check();
    nodeCheck.stop(node);
    verifyOutput =
        nodeCheck.verify(
            command,
            dataPath(),
            options.withoutCassandra ? List.of("--without-cassandra") : List.of());
  }

  private void print(Round round) {
    out.printf(
        Locale.ROOT,
        "round %2d  %-10s after %,6d ms  restart %,6d ms  catch-up %,6d ms  height %,d  records"
            + " %,d  unknown %d  findings %d%n",
        round.number(),
        round.kill(),
        round.loadMs(),
        round.restartMs(),
        round.catchUpMs(),
        round.settledHeight(),
        round.records(),
        round.unknownOutcomes(),
        round.findings());
    out.flush();
  }

  private long randomMs(long min, long max) {
    return min + random.nextLong(Math.max(1, max - min));
  }

  private Path dataPath() {
    return folder.resolve("data");
  }

  private Path recordPath() {
    return folder.resolve("requests.rec");
  }

  private Path nodeOutput() {
    return folder.resolve("node.log");
  }

  /** The results; complete after {@link #run}. */
  CampaignReport result(long seed) {
    return new CampaignReport(
        seed,
        options,
        List.copyOf(rounds),
        clients == null ? new Counts() : clients.counts(),
        findings,
        history,
        firstStartMs,
        cleanRestartMs,
        verifyOutput);
  }

  @Override
  public void close() throws IOException {
    if (clients != null) {
      clients.close();
    }
    if (node != null) {
      node.close();
    }
  }
}
