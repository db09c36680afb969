package io.tallystick.campaign.network;

import io.tallystick.base.TallystickException;
import io.tallystick.campaign.bench.RunCommand;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "load-tests/campaign",
    mixinStandardHelpOptions = true,
    description = {
      "Drops packets between three secure nodes with the default timers, and measures how long"
          + " clients and a card acceptor wait during each fault. Also checks restarts and all"
          + " balances. Requires Linux, root or sudo, iproute2 and nftables.",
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
      description = "The cases to run, in order (default: all): ${COMPLETION-CANDIDATES}.")
  List<String> names = new ArrayList<>();

  @Option(
      names = "--seconds",
      defaultValue = "60",
      description =
          "Duration of each fault (default: ${DEFAULT-VALUE}). A fault that is shorter than the"
              + " pause that it may cause proves nothing.")
  int seconds;

  @Option(
      names = "--seed",
      description = "Draws nodes, directions and connections (default: the clock).")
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
      return NetworkCase.ALL.stream().map(NetworkCase::name).iterator();
    }
  }

  @Override
  protected Request request() {
    String problem =
        names.stream()
            .filter(name -> NetworkCase.named(name).isEmpty())
            .map(
                name -> "--case must be one of " + String.join(", ", new Names()) + ", not " + name)
            .findFirst()
            .orElse(seconds < 1 ? "--seconds must be at least 1" : null);
    return new Request("campaign-network", seed, data, problem);
  }

  @Override
  protected int run(long usedSeed, Path folder) throws IOException {
    List<NetworkCase> cases =
        names.isEmpty()
            ? NetworkCase.ALL
            : names.stream().map(name -> NetworkCase.named(name).orElseThrow()).toList();
    NetworkCampaign campaign = new NetworkCampaign(cases, 1_000L * seconds, usedSeed, out());
    Path checkout = root.toAbsolutePath().normalize();
    String named = System.getenv().getOrDefault("TALLYSTICK_LAUNCHER", "");
    Path script =
        named.isEmpty() ? checkout.resolve("tallystick") : Path.of(named).toAbsolutePath();
    boolean finished = false;
    try {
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
