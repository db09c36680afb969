package io.tallystick.campaign.group;

import io.tallystick.base.process.Launcher;
import io.tallystick.campaign.bench.RunCommand;
import io.tallystick.campaign.history.Findings;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.Network;
import io.tallystick.load.process.NodeGroup;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.protocol.key.SigningKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "load-tests/upgrade",
    mixinStandardHelpOptions = true,
    description = {
      "Upgrades three real nodes under load, one at a time, and moves the leader between nodes of"
          + " both releases. One client uses a gateway of the earlier release, which is upgraded last."
          + " A node of the earlier release is killed, and must rejoin an upgraded"
          + " leader. Checks that every confirmed transfer exists exactly once, that all"
          + " nodes end with the same head, and that each folder verifies.",
      "Example: load-tests/upgrade --from last --signed"
    })
public final class UpgradeCommand extends RunCommand {
  private static final int NODES = 3;

  /**
   * Nodes start in half the time without the optimizing compiler. The long pause keeps a busy
   * machine from downing a node, but a killed node cannot rejoin before it has passed.
   */
  private static final List<String> JAVA_OPTIONS =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-Dakka.cluster.failure-detector.acceptable-heartbeat-pause=10s");

  @Option(
      names = "--from",
      required = true,
      paramLabel = "RELEASE",
      description =
          "The release that the nodes run at first: a commit, the folder of a checkout or of"
              + " an unpacked package, or last"
              + " for the last release (default: each release from 0.8 on).")
  Path from;

  @Option(
      names = "--to",
      paramLabel = "FOLDER",
      description = "Checkout of the release that they are upgraded to (default: this one).")
  Path to;

  @Option(
      names = "--with-cassandra",
      description = "Add a journal in Cassandra, which nodes of both releases write.")
  boolean withCassandra;

  @Option(
      names = "--signed",
      description =
          "Require signed requests. The gateway then has --ledger-url instead of --peers.")
  boolean signed;

  @Option(
      names = "--seconds",
      defaultValue = "3",
      description = "Seconds of load after each change of the leader (default: ${DEFAULT-VALUE}).")
  int seconds;

  @Option(names = "--seed", description = "Seed of the clients' requests (default: the clock).")
  Long seed;

  @Option(
      names = "--data",
      description = "Folder for the nodes' data (default: one under load-tests/target).")
  Path data;

  @Override
  protected Request request() {
    return new Request("upgrade", seed, data, null);
  }

  @Override
  protected int run(long usedSeed, Path folder) throws IOException {
    GroupPlan unsigned =
        GroupPlan.of(NODES, 0, folder).with(JAVA_OPTIONS).with(GroupPlan.PATIENT_ELECTIONS);
    GroupPlan plan = signed ? unsigned.signedBy(SigningKey.generate()) : unsigned;
    Launcher later = to == null ? launcher() : Launcher.in(to);
    Findings findings;
    try (NodeGroup group =
            NodeGroup.start(plan, Launcher.in(from), Network.LOOPBACK, withCassandra);
        GroupGateway gateway = new GroupGateway(plan);
        RollingUpgrade upgrade =
            new RollingUpgrade(group, gateway, later, 1_000 * seconds, usedSeed, out())) {
      gateway.start(Launcher.in(from));
      findings = upgrade.run();
    }
    findings.kept().forEach(found -> say("found: " + found));
    if (findings.count() > 0) {
      say(findings.count() + " findings");
      return FINDINGS;
    }
    say("no findings");
    FileTree.remove(folder);
    return CLEAN;
  }
}
