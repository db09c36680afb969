package io.tallystick.campaign.operator;

import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Launcher;
import io.tallystick.campaign.bench.RunCommand;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "load-tests/campaign",
    mixinStandardHelpOptions = true,
    description = {
      "Runs the recovery commands on three real nodes at the wrong time, on the wrong node or on all"
          + " nodes. Checks that no acknowledged transfer is lost unless an option named the loss,"
          + " and that no two histories settle where a fence reaches.",
      "Example: load-tests/campaign --operator --case drill,random --seed 7"
    })
public final class OperatorCommand extends RunCommand {
  /**
   * Nodes start often and do little. Without the caches, a change of names takes effect at once.
   */
  private static final List<String> JAVA_OPTIONS =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-Dsun.net.inetaddr.ttl=0",
          "-Dsun.net.inetaddr.negative.ttl=0");

  @Option(names = "--operator", required = true, description = "Run this campaign.")
  boolean isChosen;

  @Option(
      names = "--case",
      split = ",",
      defaultValue = Cases.RANDOM,
      description =
          "lost-disk, drill, old-folders, every-node or random, in turn (default: random).")
  List<String> cases;

  @Option(
      names = "--rounds",
      defaultValue = "10",
      description = "Rounds of random (default: ${DEFAULT-VALUE}).")
  int rounds;

  @Option(names = "--seed", description = "Seed of the faults and commands (default: the clock).")
  Long seed;

  @Option(
      names = "--launcher",
      description = "The script of another release to test (default: this checkout's).")
  Path script;

  @Option(
      names = "--data",
      description = "Folder for all data; must not exist (default: one under load-tests/target).")
  Path data;

  @Option(
      names = "--port",
      description = "First of the 22 ports that are used (default: free ones).")
  int port;

  @Option(
      names = "--java-options",
      split = ",",
      description = "More options for each JVM, comma-separated.")
  List<String> javaOptions = List.of();

  @Override
  protected Request request() {
    int random = cases.indexOf(Cases.RANDOM);
    boolean isValid = Cases.NAMES.containsAll(cases) && (random < 0 || random == cases.size() - 1);
    return new Request(
        "campaign-operator",
        seed,
        data,
        isValid ? null : "--case takes " + Cases.NAMES + "; random must be last");
  }

  @Override
  protected int run(long usedSeed, Path folder) throws IOException {
    GroupPlan plan =
        GroupPlan.of(3, port, folder)
            .with(JAVA_OPTIONS)
            .with(GroupPlan.PATIENT_ELECTIONS)
            .with(javaOptions);
    Launcher launcher = script == null ? launcher() : Launcher.of(script.toAbsolutePath());
    boolean isComplete = false;
    Evidence evidence;
    try (Site site = new Site(plan, launcher, usedSeed)) {
      Consumer<String> timed = line -> say(site.seen.nowMs() + " ms  " + line);
      try {
        Cases story = new Cases(site, new Operator(site, plan, timed), usedSeed, timed);
        for (String name : cases) {
          story.run(name, rounds);
        }
        isComplete = true;
      } catch (TallystickException failure) {
        report(failure);
      }
      evidence = site.evidence();
    }
    List<String> violations = evidence.violations();
    say(
        "Checked "
            + evidence.acks().size()
            + " acknowledged transfers in "
            + evidence.histories().size()
            + " histories.");
    violations.forEach(line -> say("found: " + line));
    if (isComplete && violations.isEmpty()) {
      say("No findings");
      FileTree.remove(folder);
      return CLEAN;
    }
    say("The logs and folders are kept in " + folder + ". To repeat:");
    say(
        "load-tests/campaign --operator --case %s --rounds %s --seed %s%s"
            .formatted(
                String.join(",", cases),
                rounds,
                usedSeed,
                script == null ? "" : " --launcher " + script));
    return violations.isEmpty() ? NOT_RUN : FINDINGS;
  }
}
