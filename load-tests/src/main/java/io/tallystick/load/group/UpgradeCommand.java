package io.tallystick.load.group;

import io.tallystick.base.TallystickException;
import io.tallystick.load.crash.Findings;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.NodeCommand;
import io.tallystick.load.process.Ports;
import io.tallystick.load.process.RunFolder;
import io.tallystick.options.WrongUsage;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The command that upgrades a group under load. Exit codes: 0 no findings, 1 findings, 2 wrong
 * usage, 3 the nodes could not be run.
 */
@Command(
    name = "load-tests/upgrade",
    mixinStandardHelpOptions = true,
    description = {
      "Upgrades three real nodes under load, one at a time, and moves the leader between nodes of"
          + " both releases. Checks that every confirmed transfer exists exactly once, that all"
          + " nodes end with the same head, and that each folder verifies.",
      "Example: load-tests/upgrade --from b8628f67"
    })
public final class UpgradeCommand implements Callable<Integer> {
  private static final int NODES = 3;

  /**
   * Nodes start in half the time without the optimizing compiler. The long timeouts prevent
   * elections on a busy machine, so that only the test changes the leader.
   */
  private static final List<String> JAVA_OPTIONS =
      List.of(
          "-Xms256m",
          "-Xmx1g",
          "-XX:TieredStopAtLevel=1",
          "-Dtallystick.log.election-timeout-min=2s",
          "-Dtallystick.log.election-timeout-max=5s",
          "-Dakka.cluster.failure-detector.acceptable-heartbeat-pause=60s");

  private static final int CLEAN = 0;
  private static final int FINDINGS = 1;
  private static final int WRONG_USAGE = 2;
  private static final int NOT_RUN = 3;

  @Spec CommandSpec spec;

  @Option(
      names = "--from",
      required = true,
      paramLabel = "RELEASE",
      description =
          "The release that the nodes run at first: a commit, or the folder of a checkout (default:"
              + " each released one in turn).")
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

  @Option(names = "--root", hidden = true, defaultValue = ".", description = "The checkout.")
  Path root;

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    long runs = seed == null ? System.currentTimeMillis() : seed;
    Path checkout = root.toAbsolutePath().normalize();
    Path folder = RunFolder.of(data, checkout, "upgrade", runs);
    String problem = RunFolder.problem(folder);
    if (problem != null) {
      err.println(problem);
      err.flush();
      return WRONG_USAGE;
    }
    out.println("seed " + runs + ", folder " + folder);
    out.flush();
    GroupPlan plan =
        new GroupPlan(
            NODES,
            Ports.freeRange(0, GroupPlan.PORTS, new SplittableRandom()),
            folder,
            JAVA_OPTIONS,
            false);
    try (RollingUpgrade upgrade =
        new RollingUpgrade(
            plan,
            program(from),
            program(to == null ? checkout : to),
            withCassandra,
            1_000 * seconds,
            runs,
            out)) {
      Findings findings = upgrade.run();
      findings.kept().forEach(found -> out.println("found: " + found));
      out.println(findings.count() == 0 ? "no findings" : findings.count() + " findings");
      out.flush();
      if (findings.count() > 0) {
        return FINDINGS;
      }
    } catch (TallystickException notRun) {
      err.println(notRun.code() + ": " + notRun.getMessage());
      err.flush();
      return NOT_RUN;
    }
    FileTree.remove(folder);
    return CLEAN;
  }

  private static NodeCommand program(Path checkout) {
    return NodeCommand.script(checkout.toAbsolutePath().normalize());
  }

  /** Runs the command. {@code out} receives progress and findings, {@code err} failures. */
  public static int run(PrintWriter out, PrintWriter err, String... arguments) {
    CommandLine line = new CommandLine(new UpgradeCommand());
    line.setOut(out);
    line.setErr(err);
    WrongUsage.reportBriefly(line);
    return line.execute(arguments);
  }
}
