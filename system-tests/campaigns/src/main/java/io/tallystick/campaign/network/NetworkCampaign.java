package io.tallystick.campaign.network;

import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.history.Findings;
import io.tallystick.load.process.SharedCassandra;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/** Runs cases one after another on one cluster, also after one has failed. */
final class NetworkCampaign {
  private final List<NetworkCase> cases;
  private final OptionalLong faultMs;
  private final long seed;
  private final PrintWriter out;
  private final List<CaseLog> logs = new ArrayList<>();
  private final List<String> table = new ArrayList<>(List.of(CaseResult.TABLE_HEAD));

  NetworkCampaign(List<NetworkCase> cases, OptionalLong faultMs, long seed, PrintWriter out) {
    this.cases = cases;
    this.faultMs = faultMs;
    this.seed = seed;
    this.out = out;
  }

  /**
   * @param script the launcher of nodes and commands
   * @param bankData may be missing
   */
  void run(Path script, Path folder, Path bankData) throws IOException {
    CaseLog log = log("set-up");
    log.note("starting Cassandra and three nodes of " + script);
    try (Router router = new Router(folder.resolve("namespaces"), RoutedCluster.NODES);
        SharedCassandra cassandra =
            SharedCassandra.start(folder.resolve("cassandra"), Router.CQL_PORT, 0);
        RoutedCluster cluster = new RoutedCluster(router, script, folder)) {
      cluster.start();
      log.note("the cluster is whole");
      Optional<BankYear> bank = Optional.empty();
      int slices = (int) cases.stream().filter(NetworkCase::imports).count();
      if (slices > 0 && Files.isDirectory(bankData)) {
        bank = Optional.of(new BankYear(cluster, bankData, slices));
      } else if (slices > 0) {
        log.note("skipped the import of the bank's year: " + bankData + " does not exist");
      }
      try (Workloads workloads = new Workloads(cluster, seed, bank)) {
        runCases(cluster, workloads);
        finish(cluster, workloads, cassandra);
      }
    }
  }

  private void runCases(RoutedCluster cluster, Workloads workloads) throws IOException {
    // A case draws the same when it runs alone, and something else each time it is repeated.
    Map<String, SplittableRandom> randoms = new HashMap<>();
    for (NetworkCase fault : cases) {
      SplittableRandom random =
          randoms.computeIfAbsent(
              fault.name(), name -> new SplittableRandom(seed + name.hashCode()));
      CaseLog log = log(fault.name());
      long beganNanos = System.nanoTime();
      try {
        CaseResult result =
            new CaseRun(fault, cluster, workloads, random.split(), log).run(faultMs);
        log.note(
            result.summary(verdict(log)) + ", took " + Pause.seconds(Waiting.msSince(beganNanos)));
        table.add(result.row(verdict(log)));
      } catch (TallystickException | IOException | UncheckedIOException failure) {
        log.found("the case was aborted, so all nodes are restarted: " + failure.getMessage());
        table.add("| " + fault.name() + " | ABORTED | | | | | | |");
        cluster.heal();
        cluster.restart();
      }
    }
  }

  private void finish(RoutedCluster cluster, Workloads workloads, SharedCassandra cassandra)
      throws IOException {
    CaseLog log = log("money");
    workloads.cards().stopAcceptor();
    workloads.checkAtEnd(log);
    Findings findings = new Findings();
    cluster.stopAndVerify(cassandra, findings);
    findings.kept().forEach(log::found);
    log.note(verdict(log));
  }

  private CaseLog log(String name) {
    CaseLog log = new CaseLog(name, out);
    logs.add(log);
    return log;
  }

  private static String verdict(CaseLog log) {
    return log.isClean() ? "passed" : "FAILED";
  }

  boolean isClean() {
    return logs.stream().allMatch(CaseLog::isClean);
  }

  /** The pauses of the cases that have run, in Markdown. */
  String table() {
    return String.join("\n", table);
  }
}
