package io.tallystick.campaign.fault;

import io.tallystick.base.process.NodeProcess;
import io.tallystick.campaign.bench.Mounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes the data folder read-only: a new one, and one with acknowledged transfers. */
final class ReadOnlyFolder implements FaultCase {
  private static final int SIZE_MB = 4_096;
  private static final long EXIT_MS_MAX = 60_000;

  @Override
  public List<FaultResult> run(FaultBench bench, Path folder) throws IOException {

    Path disk = folder.resolve("disk");
    List<FaultResult> results = new ArrayList<>();
    Mounts mount;
    try {
      mount = Mounts.memory(disk, SIZE_MB);
    } catch (IOException e) {
      results.add(new FaultResult("read-only folder", FaultResult.SKIPPED, e.getMessage()));
      return results;
    }
    try (mount) {
      tryAll(bench, mount, folder, disk, results);
    }
    results.forEach(bench::print);
    return results;
  }

  private static void tryAll(
      FaultBench bench, Mounts mount, Path folder, Path disk, List<FaultResult> results)
      throws IOException {
    // The node's output is outside the folder, where it can be written.
    Path link = folder.resolve("data");
    Files.createSymbolicLink(link, disk);
    Path record = folder.resolve("requests.rec");
    mount.remount("ro");
    results.add(startRefused(bench, "new folder on a read-only disk", link));
    mount.remount("rw");
    bench.killUnderLoad(link, record);
    mount.remount("ro");
    results.add(startRefused(bench, "used folder on a read-only disk", link));
    mount.remount("rw");
    results.add(bench.judge("writable again", link, record, FaultBench.WITHOUT_CASSANDRA));
  }

  private static FaultResult startRefused(FaultBench bench, String what, Path data)
      throws IOException {

    try (NodeProcess node = bench.launch(data, FaultBench.WITHOUT_CASSANDRA)) {
      if (node.awaitReady(EXIT_MS_MAX)) {
        bench.findings().add(what + ": the node became ready");
        return new FaultResult(what, FaultResult.WRONG, "ready");
      }
      return bench.refused(what, node);
    }
  }
}
