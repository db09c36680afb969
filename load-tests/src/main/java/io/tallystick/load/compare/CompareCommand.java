package io.tallystick.load.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Launcher;
import io.tallystick.load.error.LoadError;
import io.tallystick.load.process.Required;
import io.tallystick.load.process.RunFiles;
import io.tallystick.load.process.RunFolder;
import io.tallystick.load.process.Tool;
import io.tallystick.load.report.ComparePage;
import io.tallystick.load.report.MeasuredPart;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The command that compares databases. Exit codes: 0 measured, 1 a database does not contain what
 * it acknowledged, 2 wrong usage, 3 a run failed.
 */
@Command(
    name = "load-tests/compare",
    mixinStandardHelpOptions = true,
    description = {
      "Runs the same workload on Tallystick, PostgreSQL and, if the environment variable"
          + " TIGERBEETLE contains the path of its program, TigerBeetle: one after another on this"
          + " machine, with new files and full durability. PostgreSQL is required as Debian's"
          + " package (apt-get install postgresql).",
      "Example: load-tests/compare --seconds 30 --repeat 3 --report load-tests/target/compare.md"
          + " --page peers.html"
    })
public final class CompareCommand extends Tool {
  private static final int MEASURED = 0;
  private static final int CHECK_FAILED = 1;

  private static final int RUN_FAILED = 3;

  @Mixin CompareOptions options = new CompareOptions();

  @Override
  protected PrintWriter progress() {
    return options.json ? err() : out();
  }

  @Override
  public Integer call() {
    long seed = options.seed == null ? System.currentTimeMillis() : options.seed;
    Path checkout = root.toAbsolutePath().normalize();
    Path folder = RunFolder.of(options.data, checkout, "compare", seed);
    String problem = options.problem();
    if (problem == null) {
      problem = RunFolder.problem(folder);
    }
    try {
      if (problem != null) {
        err().println(problem);
        return WRONG_USAGE;
      }
      return measure(seed, checkout, folder);
    } catch (TallystickException e) {
      report(e);
      return e.is(LoadError.CHECK_FAILED) ? CHECK_FAILED : RUN_FAILED;
    } catch (IOException e) {
      err().println("a run failed: " + e.getMessage());
      return RUN_FAILED;
    }
  }

  private int measure(long seed, Path checkout, Path folder) throws IOException {
    Map<Peer, PeerBench.Measurement> peers = peers(seed, checkout, folder);
    List<Workload> workloads = options.workloads();
    long pairs =
        peers.values().stream().flatMap(peer -> workloads.stream().filter(peer::supports)).count();
    say("%d runs, seed %d, folder %s", pairs * options.repeat, seed, folder);
    CompareTable table;
    try (RunFiles files = RunFiles.of(folder)) {
      table = new CompareTable(PeerBench.run(peers, workloads, options.repeat, this::tell));
      files.remove();
    }
    String setting = setting(seed);
    say("%n%s", table.markdown());
    ObjectNode json = table.json();
    if (options.json) {
      out().println(json.toPrettyString());
    }
    if (options.report != null) {
      new MeasuredPart("compare").write(options.report, setting + "\n\n" + table.markdown());
    }
    if (options.page != null) {
      Files.writeString(options.page, new ComparePage(json, setting.replace("`", "")).html());
    }
    return MEASURED;
  }

  private Map<Peer, PeerBench.Measurement> peers(long seed, Path checkout, Path folder) {
    Map<Peer, PeerBench.Measurement> peers = new EnumMap<>(Peer.class);
    peers.put(
        Peer.TALLYSTICK,
        new TallystickPeer(options, seed, Launcher.in(checkout), folder.resolve("tallystick")));
    peers.put(
        Peer.POSTGRESQL,
        new PostgresPeer(options, seed, PostgresPrograms.require(), folder.resolve("postgresql")));
    String tigerBeetle = System.getenv(TigerBeetlePeer.VARIABLE);
    if (tigerBeetle != null && !tigerBeetle.isEmpty()) {
      Path program = Path.of(tigerBeetle).toAbsolutePath();
      Required.that(
          Files.isExecutable(program),
          LoadError.TIGERBEETLE_MISSING,
          TigerBeetlePeer.VARIABLE + " names " + program + ", which is not an executable file");
      peers.put(
          Peer.TIGERBEETLE,
          new TigerBeetlePeer(options, seed, program, folder.resolve("tigerbeetle")));
    }
    return peers;
  }

  private void tell(PeerRun run) {
    say(
        "%2d/%d  %-17s %-12s %,10.0f settled/s  p50 %.1f ms  p99 %.1f ms",
        run.repetition(),
        options.repeat,
        run.workload().word(),
        run.peer().title(),
        run.settledPerSecond(),
        run.p50Ms(),
        run.p99Ms());
  }

  private String setting(long seed) {
    return String.format(
        Locale.ROOT,
        "`%s` (%d cores, Java %s, PostgreSQL %s)",
        options.commandLine(seed),
        Runtime.getRuntime().availableProcessors(),
        Runtime.version(),
        PostgresPrograms.require().version());
  }
}
