package io.tallystick.load.compare;

import io.tallystick.load.process.Programs;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * TigerBeetle with its own {@code benchmark}, which formats a file and starts one replica for each
 * run. It runs for a number of transfers rather than a time, so a first run determines how many fit
 * into the measured seconds.
 */
final class TigerBeetlePeer implements PeerBench.Measurement {
  /** Environment variable with the path of the program. */
  static final String VARIABLE = "TIGERBEETLE";

  private static final int CLIENTS_BATCHED = 4;
  private static final int CLIENTS_SINGLE = 64;

  /** Transfers of the first run, which takes a few seconds on a small machine. */
  private static final long FIRST_BATCHED = 1_000_000;

  private static final long FIRST_SINGLE = 5_000;

  private final CompareOptions options;
  private final long seed;
  private final Path program;
  private final Path folder;

  /**
   * @param folder contains its data file while it runs
   */
  TigerBeetlePeer(CompareOptions options, long seed, Path program, Path folder) {
    this.options = options;
    this.seed = seed;
    this.program = program;
    this.folder = folder;
  }

  /** It has no TLS. */
  @Override
  public boolean supports(Workload workload) {
    return !workload.replicated();
  }

  @Override
  public PeerRun measure(Workload workload, int repetition) throws IOException {
    Files.createDirectories(folder);
    long first = workload.batched() ? FIRST_BATCHED : FIRST_SINGLE;
    double rate = benchmark(workload, first, 1).perSecond();
    long transfers = Math.max(first, Math.round(rate * options.seconds));
    TigerBeetleOutput measured = benchmark(workload, transfers, 2 + repetition);
    FileTree.remove(folder);
    return new PeerRun(
        Peer.TIGERBEETLE,
        workload,
        repetition,
        measured.perSecond(),
        measured.p50Ms(),
        measured.p99Ms(),
        clients(workload));
  }

  private static int clients(Workload workload) {
    return workload.batched() ? CLIENTS_BATCHED : CLIENTS_SINGLE;
  }

  private TigerBeetleOutput benchmark(Workload workload, long transfers, int run)
      throws IOException {
    List<String> words = arguments(workload, transfers, seed + run);
    words.add(0, program.toString());
    words.add("--file=" + folder.resolve("run-" + run + ".tigerbeetle"));
    return TigerBeetleOutput.of(Programs.run(words.toArray(new String[0])));
  }

  /**
   * Options of {@code tigerbeetle benchmark}, see src/tigerbeetle/cli.zig. With a hot pair, the hot
   * account is debited.
   */
  static List<String> arguments(Workload workload, long transfers, long seed) {
    List<String> words = new ArrayList<>(List.of("benchmark"));
    words.add("--account-count=" + Math.max(workload.accounts(), 2));
    words.add("--account-count-hot=" + (workload.hot() ? 1 : 0));
    words.add("--transfer-hot-percent=" + (workload.hot() ? 100 : 0));
    words.add("--transfer-count=" + transfers);
    words.add("--transfer-batch-count=" + workload.rows());
    words.add("--clients=" + clients(workload));
    words.add("--id-order=random");
    words.add("--query-count=0");
    words.add("--seed=" + Math.floorMod(seed, Integer.MAX_VALUE));
    return words;
  }
}
