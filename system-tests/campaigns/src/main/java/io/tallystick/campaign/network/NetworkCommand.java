package io.tallystick.campaign.network;

import io.tallystick.base.TallystickException;
import io.tallystick.campaign.bench.RunCommand;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "load-tests/campaign",
    mixinStandardHelpOptions = true,
    description = {
      "Drops packets between three secure nodes with the default timers, sets their clocks wrong"
          + " or slows them down, and measures how long"
          + " clients and a card acceptor wait during each fault. Also checks restarts and all"
          + " balances. Requires Linux, root or sudo, iproute2, nftables and a C compiler.",
      "TALLYSTICK_LAUNCHER names the launcher of nodes and commands (default: this checkout's).",
      "Exit codes: 0 no findings, 1 findings, 2 wrong usage, 3 the campaign could not be run.",
      "Example: load-tests/campaign --network --case silent-leader,link-followers --seed 7"
    })
public final class NetworkCommand extends RunCommand {
  @Option(names = "--network", required = true, description = "Selects this campaign.")
  boolean network;

  @Option(
      names = "--case",
      split = ",",
      paramLabel = "NAME",
      completionCandidates = Names.class,
      description =
          "The groups or cases to run, in order (default: the groups network,machines). A name may"
              + " end with *. The cases: ${COMPLETION-CANDIDATES}.")
  List<String> names = new ArrayList<>();

  @Option(
      names = "--seconds",
      description =
          "Duration of each fault except freeze-* (default: 60; clock-* 16; slow-cpu 300)."
              + " A fault that is shorter than the pause that it may cause proves nothing.")
  Integer seconds;

  @Option(
      names = "--seed",
      description = "Draws nodes, directions, connections and offsets (default: the clock).")
  Long seed;

  @Option(
      names = "--data",
      description = "A new folder for data and logs (default: one under load-tests/target).")
  Path data;

  @Option(names = "--keep", description = "Keep the folder even without findings.")
  boolean keep;

  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return NetworkCases.all().stream().map(NetworkCase::name).iterator();
    }
  }

  @Override
  protected Request request() {
    String problem =
        names.stream()
            .filter(name -> NetworkCases.select(name, 0).isEmpty())
            .map(
                name ->
                    "--case must be network, machines or one of "
                        + String.join(", ", new Names())
                        + ", not "
                        + name)
            .findFirst()
            .orElse(seconds != null && seconds < 1 ? "--seconds must be at least 1" : null);
    return new Request("campaign-network", seed, data, problem);
  }

  @Override
  protected int run(long usedSeed, Path folder) throws IOException {
    List<NetworkCase> cases =
        (names.isEmpty() ? NetworkCases.GROUPS : names)
            .stream().flatMap(name -> NetworkCases.select(name, usedSeed).stream()).toList();
    OptionalLong faultMs =
        seconds == null ? OptionalLong.empty() : OptionalLong.of(1_000L * seconds);
    NetworkCampaign campaign = new NetworkCampaign(cases, faultMs, usedSeed, out());
    Path checkout = root.toAbsolutePath().normalize();
    String named = System.getenv().getOrDefault("TALLYSTICK_LAUNCHER", "");
    Path script =
        named.isEmpty() ? checkout.resolve("tallystick") : Path.of(named).toAbsolutePath();
    boolean finished = false;
    try {
      NodeClock.compile(checkout, folder);
      campaign.run(script, folder, checkout.resolveSibling("shared/data/czech-bank"));
      finished = true;
    } catch (IOException | TallystickException failure) {
      say("the campaign could not finish: " + failure.getMessage());
    }
    say("%n%s%n", campaign.table());
    if (!finished || !campaign.isClean()) {
      say("FAILED with --seed " + usedSeed + "; the logs are in " + folder);
      return campaign.isClean() ? NOT_RUN : FINDINGS;
    }
    say("no findings");
    if (!keep) {
      FileTree.remove(folder);
    }
    return CLEAN;
  }
}
