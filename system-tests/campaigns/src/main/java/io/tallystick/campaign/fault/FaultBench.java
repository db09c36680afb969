package io.tallystick.campaign.fault;

import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.base.process.Ports;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.bench.NodeCheck;
import io.tallystick.campaign.history.Findings;
import io.tallystick.campaign.history.HistoryCheck;
import io.tallystick.campaign.history.LoadPlan;
import io.tallystick.campaign.history.LoadSession;
import io.tallystick.load.process.Sleep;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.SplittableRandom;

/** Shared equipment of the fault cases: folders, nodes, load, and the assessment of restarts. */
final class FaultBench {
  static final String WITHOUT_CASSANDRA = "--without-cassandra";
  static final int CLIENTS = 4;
  static final int ROWS_PER_SECOND = 8_000;

  private static final long READY_MS_MAX = 120_000;

  private final FaultOptions options;
  private final Launcher command;
  private final Path folder;
  private final PrintWriter out;
  private final SplittableRandom random;
  private final int port;
  private final Findings findings = new Findings();

  FaultBench(FaultOptions options, long seed, Launcher command, Path folder, PrintWriter out) {
    this.options = options;
    this.command = command;
    this.folder = folder;
    this.out = out;
    this.random = new SplittableRandom(seed);
    this.port = Ports.free(options.port);
  }

  FaultOptions options() {
    return options;
  }

  Findings findings() {
    return findings;
  }

  SplittableRandom random() {
    return random;
  }

  NodeCheck nodeCheck() {
    return new NodeCheck(findings);
  }

  void print(FaultResult result) {
    out.println("  " + result.what() + ": " + result.outcome() + ", " + result.detail());
    out.flush();
  }

  /** An empty folder for one case. */
  Path newFolder(String name) throws IOException {
    Path made = folder.resolve(name);
    FileTree.remove(made);
    return Files.createDirectories(made);
  }

  /** Starts a node. Its output is written next to its data folder. */
  NodeProcess launch(Path data, String... more) {
    return NodeProcess.start(command, data, port, output(data), List.of(more));
  }

  /** Starts a node and requires it to become ready. */
  NodeProcess start(Path data, String... more) {
    return launch(data, more).requireReady();
  }

  private static Path output(Path data) {
    return data.resolveSibling(data.getFileName() + ".log");
  }

  /** Starts clients that send to a node. */
  LoadSession load(NodeProcess node, Path record) throws IOException {
    LoadSession session =
        new LoadSession(LoadPlan.single(node.url()), record, findings, random.nextLong());
    session.start(CLIENTS, ROWS_PER_SECOND);
    session.resume();
    return session;
  }

  /** Fills a data folder under load, and kills its node with requests in flight. */
  void killUnderLoad(Path data, Path record) throws IOException {
    try (NodeProcess node = start(data, WITHOUT_CASSANDRA);
        LoadSession session = load(node, record)) {
      Sleep.forMs(options.seconds * 1_000L);
      node.kill();
      session.hold();
    }
  }

  /**
   * Starts a node on a folder after a fault. The node must become ready with every acknowledged
   * transfer, or exit with an exit code and a message.
   */
  FaultResult judge(String what, Path data, Path record, String... more) throws IOException {

    long startNanos = System.nanoTime();
    try (NodeProcess node = launch(data, more)) {
      if (!node.awaitReady(READY_MS_MAX)) {
        return refused(what, node);
      }
      long readyMs = Waiting.msSince(startNanos);
      long before = findings.count();
      HistoryCheck history = new HistoryCheck(record, findings, true);
      Sleep.forMs(200);
      history.check(data, node.url());
      nodeCheck().stop(node);
      boolean good = findings.count() == before;
      return new FaultResult(
          what,
          good ? FaultResult.REPAIRED : FaultResult.WRONG,
          good
              ? String.format(
                  Locale.ROOT,
                  "ready after %,d ms, %,d records, %,d acknowledged rows",
                  readyMs,
                  history.records(),
                  history.rowsChecked())
              : findings.kept().get(findings.kept().size() - 1));
    }
  }

  /** Assesses a node that did not become ready. */
  FaultResult refused(String what, NodeProcess node) {
    OptionalInt exit = node.awaitExit(0);
    String message = node.printed().isBlank() ? "" : NodeCheck.message(node);
    String wrong = null;
    if (exit.isEmpty()) {
      wrong = "neither became ready nor exited";
    } else if (exit.getAsInt() == 0) {
      wrong = "exited with 0 without becoming ready";
    } else if (message.isBlank()) {
      wrong = "exited with " + exit.getAsInt() + " without a message";
    } else if (node.printed().contains("\tat ")) {
      wrong = "exited with a stack trace: " + message;
    }
    if (wrong != null) {
      findings.add(what + ": " + wrong);
      return new FaultResult(what, FaultResult.WRONG, wrong);
    }
    return new FaultResult(what, FaultResult.REFUSED, "exit " + exit.getAsInt() + ": " + message);
  }
}
