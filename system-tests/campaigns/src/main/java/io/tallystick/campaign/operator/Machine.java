package io.tallystick.campaign.operator;

import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.LogEnd;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.campaign.operator.Evidence.History;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeSettings;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.Required;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** One node with its disk, settings and client. Only the operator's thread changes it. */
final class Machine {
  private static final long COMMAND_MS_MAX = 300_000;
  private static final long START_MS_MAX = 60_000;

  /** How a command ended. */
  record Output(int exitCode, String text) {}

  final int node;
  private final GroupPlan plan;
  private final Launcher launcher;
  private final List<String> place;
  private final Observations seen;
  private final AtomicInteger disks = new AtomicInteger(1);
  private CompletableFuture<Void> paying = CompletableFuture.completedFuture(null);
  private Path config;
  private long logOffset;
  private volatile NodeSettings settings;
  private volatile NodeProcess process;
  private volatile Payer payer;
  private volatile History recovered;

  Machine(int node, GroupPlan plan, Launcher launcher, String peers, Observations seen) {
    this.node = node;
    this.plan = plan;
    this.launcher = launcher;
    this.place = List.of("--node", Integer.toString(node), "--peers", peers);
    this.seen = seen;
  }

  /** The options {@code --node} and {@code --peers}. */
  List<String> place() {
    return place;
  }

  Path data() {
    return plan.data(node);
  }

  boolean hasFolder() {
    return Files.exists(data().resolve("group"));
  }

  Path config() {
    return config;
  }

  /** Changes whenever the data folder is lost or emptied. */
  String disk() {
    return "disk " + disks.get() + " of node " + node;
  }

  String keyspace() {
    return settings.cassandra().keyspace();
  }

  String archive() {
    return settings.archive().folder().orElseThrow().toString();
  }

  /** The history that the last recovery on this machine began. */
  Optional<History> recovered() {
    return Optional.ofNullable(recovered);
  }

  void recovered(History history) {
    recovered = history;
  }

  Optional<Payer> payer() {
    return Optional.ofNullable(payer);
  }

  /** The history in which the node runs now. */
  Optional<History> history() {
    return payer().flatMap(Payer::history);
  }

  /** Whether the node has acknowledged a payment that was sent after this time. */
  boolean servedAfter(long ms) {
    return payer != null && payer.servedAfter(ms);
  }

  String describe(long sinceMs) {
    if (!runs()) {
      return "node " + node + " exited with " + exitCode().orElseThrow();
    }
    var history = history();
    boolean serves = history.isPresent() && servedAfter(sinceMs);
    return "node " + node + (serves ? " serves " + history.get() : " waits");
  }

  boolean runs() {
    return process != null && process.alive();
  }

  /** Whether the last process has refused an archive of an ended epoch. */
  boolean refusedArchive() {
    return !runs()
        && LogEnd.from(plan.folder().nodeLog(node), logOffset)
            .contains("but this node's epoch began after");
  }

  /** Of the last process; empty while it runs. */
  OptionalInt exitCode() {
    return process == null ? OptionalInt.empty() : process.awaitExit(0);
  }

  /**
   * Adds lines to the settings, in a new file: a recovery's settings may include the former one.
   */
  void configure(String lines) throws IOException {
    Path next = Files.createTempFile(plan.folder().root(), "node-" + node + "-", ".conf");
    use(Files.writeString(next, (config == null ? "" : include(config)) + lines));
  }

  static String include(Path file) {
    return "include required(file(\"" + file + "\"))\n";
  }

  void use(Path file) {
    config = file;
    settings = NodeConfiguration.of(Optional.of(file)).settings();
  }

  /** Starts the node and its client, unless it runs. Does not wait. */
  void start() {
    if (!runs()) {
      kill();
      List<String> options = new ArrayList<>(place);
      options.addAll(List.of("--config", config.toString()));
      logOffset = plan.folder().nodeLog(node).toFile().length();
      process = start(data(), plan.ports().http(node), plan.folder().nodeLog(node), options);
      payer = new Payer(this, process, plan.url(node), seen);
      paying = CompletableFuture.runAsync(payer, task -> new Thread(task, "payer-" + node).start());
    }
  }

  /** Waits until the node listens or has ended. An empty node may wait for its peers for ever. */
  void awaitStarted() {
    if (hasFolder()) {
      process.awaitListening(START_MS_MAX);
    }
  }

  /** Starts a process with this machine's names. */
  NodeProcess start(Path folder, int port, Path log, List<String> options) {
    return NodeProcess.start(launcher, folder, port, log, options);
  }

  /** Also waits for the client, which must not mistake the next process for this one. */
  void kill() {
    if (process != null) {
      process.kill();
      paying.join();
    }
  }

  void loseDisk() throws IOException {
    kill();
    FileTree.remove(data());
    disks.incrementAndGet();
  }

  /** Runs a command of {@code tallystick} here. */
  Output run(List<String> words) throws IOException {
    Path log = plan.file("commands.log");
    Files.writeString(
        log,
        "\n$ tallystick " + String.join(" ", words) + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    long offset = Files.size(log);
    OptionalInt exit = launcher.run(log, words, COMMAND_MS_MAX);
    Required.that(
        exit.isPresent(), CampaignError.COMMAND_HANGS, words.get(0) + " did not end; see " + log);
    return new Output(exit.getAsInt(), LogEnd.from(log, offset));
  }
}
