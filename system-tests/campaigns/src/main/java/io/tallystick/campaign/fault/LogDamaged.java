package io.tallystick.campaign.fault;

import io.tallystick.base.process.NodeProcess;
import io.tallystick.campaign.bench.FileDamage;
import io.tallystick.campaign.bench.StoreFiles;
import io.tallystick.load.process.Sleep;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Kills a node under load and damages the middle of the ordering log in copies of its folder. The
 * sealed batches are intact, so the node must repair the log, even if it is killed during the
 * repair.
 */
final class LogDamaged implements FaultCase {
  private static final int AREA_BYTES = 4_096;
  private static final int FLIPS = 3;
  private static final int KILLS = 3;
  private static final long KILL_MS_MIN = 500;
  private static final long KILL_MS_MAX = 6_000;

  @Override
  public List<FaultResult> run(FaultBench bench, Path folder) throws IOException {

    Path original = folder.resolve("original");
    Path record = folder.resolve("requests.rec");
    bench.killUnderLoad(original, record);
    List<FaultResult> results = new ArrayList<>();
    for (int i = 0; i < FLIPS; i++) {
      results.add(healed(bench, original, record, "one bit", 1, 1));
    }
    results.add(healed(bench, original, record, "two bits apart", 2, 1));
    results.add(healed(bench, original, record, "other bytes", 1, AREA_BYTES));
    for (int i = 0; i < KILLS; i++) {
      results.add(killed(bench, original, record));
    }
    return results;
  }

  private static FaultResult healed(
      FaultBench bench, Path original, Path record, String how, int places, int bytes)
      throws IOException {
    Path copy = damagedCopy(bench, original, places, bytes);
    return judged(bench, "log, " + how + " in its middle", copy, record);
  }

  /** Kills the node at a time when it may be before, in or just after the repair. */
  private static FaultResult killed(FaultBench bench, Path original, Path record)
      throws IOException {
    Path copy = damagedCopy(bench, original, 1, 1);
    long afterMs = bench.random().nextLong(KILL_MS_MIN, KILL_MS_MAX);
    try (NodeProcess node = bench.launch(copy, FaultBench.WITHOUT_CASSANDRA)) {
      Sleep.forMs(afterMs);
      node.kill();
    }
    String what = "log, one bit in its middle, killed " + afterMs + " ms after the start";
    return judged(bench, what, copy, record);
  }

  private static FaultResult judged(FaultBench bench, String what, Path copy, Path record)
      throws IOException {
    FaultResult result = bench.judge(what, copy, record, FaultBench.WITHOUT_CASSANDRA);
    boolean kept = Files.isDirectory(copy.resolve("log.damaged-1"));
    if (!result.outcome().equals(FaultResult.REPAIRED) || !kept) {
      bench.findings().add(what + ": not repaired, " + result.detail());
      result = new FaultResult(what, FaultResult.WRONG, result.detail());
    }
    bench.print(result);
    return result;
  }

  private static Path damagedCopy(FaultBench bench, Path original, int places, int bytes)
      throws IOException {
    Path copy = original.resolveSibling("copy");
    FileTree.remove(copy);
    StoreFiles.copy(original, copy);
    Path file = newest(copy.resolve("log"));
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      for (int i = 0; i < places; i++) {
        damage(channel, bytes, bench.random());
      }
    }
    return copy;
  }

  private static Path newest(Path log) throws IOException {
    try (Stream<Path> files = Files.list(log)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("segment-"))
          .max(Path::compareTo)
          .orElseThrow(() -> new IOException("no log file in " + log));
    }
  }

  /** Changes bytes between the first and the third quarter of the written part. */
  private static void damage(FileChannel channel, int bytes, RandomGenerator random)
      throws IOException {
    long written = FileDamage.writtenBytes(channel);
    ByteBuffer changed = ByteBuffer.allocate(bytes);
    long at;
    // Zeros may pad a group to its sector. Nothing reads those, so they need no repair.
    do {
      at = random.nextLong(written / 4, 3 * written / 4 - bytes);
      channel.read(changed.clear(), at);
    } while (changed.get(0) == 0);
    if (bytes == 1) {
      changed.put(0, (byte) (changed.get(0) ^ (1 << random.nextInt(8))));
    } else {
      random.nextBytes(changed.array());
    }
    channel.write(changed.rewind(), at);
  }
}
