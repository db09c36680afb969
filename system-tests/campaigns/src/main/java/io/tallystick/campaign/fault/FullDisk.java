package io.tallystick.campaign.fault;

import io.tallystick.base.process.NodeProcess;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.bench.Mounts;
import io.tallystick.campaign.history.LoadSession;
import io.tallystick.load.process.Sleep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Fills the disk under load. The node must exit with an exit code and a message, or refuse with
 * 503. Once there is space again, every acknowledged transfer must exist.
 */
final class FullDisk implements FaultCase {
  private static final int LARGE_MB = 4_096;
  private static final long FILL_MS_MAX = 180_000;

  private static final int[] ROOM_MB = {64, 16};

  @Override
  public List<FaultResult> run(FaultBench bench, Path folder) throws IOException {
    List<FaultResult> results = new ArrayList<>();

    for (int roomMb : ROOM_MB) {
      Path disk = folder.resolve("disk-" + roomMb);
      Mounts mount;
      try {
        mount = Mounts.memory(disk, LARGE_MB);
      } catch (IOException e) {
        results.add(new FaultResult("full disk", FaultResult.SKIPPED, e.getMessage()));
        return results;
      }
      try (mount) {
        results.addAll(fill(bench, mount, disk, folder.resolve("requests-" + roomMb), roomMb));
      }
    }
    return results;
  }

  private static List<FaultResult> fill(
      FaultBench bench, Mounts mount, Path disk, Path record, int roomMb) throws IOException {
    List<FaultResult> results = new ArrayList<>();
    Path data = disk.resolve("data");
    String what = "disk full after " + roomMb + " MB more";
    try (NodeProcess node = bench.start(data, FaultBench.WITHOUT_CASSANDRA);
        LoadSession session = bench.load(node, record)) {
      Sleep.forMs(bench.options().seconds * 1_000L);
      mount.leaveFree(roomMb);
      results.add(awaitTrouble(bench, node, session, what));
      session.hold();
      node.kill();
    }
    mount.remount("size=" + LARGE_MB + "m");
    results.add(
        bench.judge(
            what + ", restarted with free space", data, record, FaultBench.WITHOUT_CASSANDRA));
    results.forEach(bench::print);
    return results;
  }

  private static FaultResult awaitTrouble(
      FaultBench bench, NodeProcess node, LoadSession session, String what) {
    if (Waiting.until(() -> !node.alive() || session.count("http.503") > 0, FILL_MS_MAX)) {
      return node.alive()
          ? new FaultResult(what, FaultResult.REFUSED, "responded with 503 and kept running")
          : bench.refused(what, node);
    }
    String wrong = "neither exited nor refused within " + FILL_MS_MAX + " ms";
    bench.findings().add(what + ": " + wrong);
    return new FaultResult(what, FaultResult.WRONG, wrong);
  }
}
