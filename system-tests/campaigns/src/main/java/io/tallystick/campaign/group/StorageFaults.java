package io.tallystick.campaign.group;

import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.bench.FileDamage;
import io.tallystick.campaign.bench.StoreFiles;
import io.tallystick.node.NodeExit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Fills, wipes or corrupts a node's disk. One node at a time, since the group tolerates the loss of
 * a minority only.
 */
final class StorageFaults {
  /** Normal size of the small disk. */
  static final int DISK_MB = 3_072;

  private static final int[] ROOM_MB = {4, 24, 300};
  private static final long FULL_MS_MAX = 20_000;

  private StorageFaults() {}

  /**
   * Fills the disk of one node. A node that cannot write must exit with the exit code for a storage
   * failure; a leader may refuse bodies first.
   */
  static String diskFull(GroupBench bench) throws IOException {
    int node = bench.diskNode();
    int roomMb = ROOM_MB[bench.random().nextInt(ROOM_MB.length)];
    boolean leads = bench.leader() == node;
    bench.note("disk of node " + node + " full after " + roomMb + " MB more");
    bench.disk().leaveFree(roomMb);
    Waiting.until(() -> !bench.group().alive(node), FULL_MS_MAX);
    bench.disk().remount("size=" + DISK_MB + "m");
    String what =
        (leads ? "leader " : "follower ") + node + ", disk full after " + roomMb + " MB more, ";
    if (bench.group().alive(node)) {
      return what + "it kept running";
    }
    String end = bench.end(node);
    if (!end.startsWith("exit " + NodeExit.STORAGE_FAILED + ",")) {
      bench.findings().add(what + "it exited with " + end);
    }
    bench.startAndAwait(node);
    return what + end.substring(0, end.indexOf(','));
  }

  /**
   * Flips one bit in a file of a stopped node. The node must repair it or refuse to start. A node
   * that refuses gets an empty folder, as the operating page describes.
   */
  static String bitFlip(GroupBench bench) throws IOException {
    int node = bench.anyNode();
    if (bench.random().nextBoolean()) {
      bench.group().process(node).stop();
    } else {
      bench.group().process(node).kill();
    }
    String where = flip(bench, bench.group().plan().data(node));
    bench.note("node " + node + ": " + where);
    bench.startAndAwait(node);
    String what = "node " + node + ", " + where + ": ";
    if (bench.group().alive(node)) {
      bench.taint(node);
      return what + "started";
    }
    String end = bench.end(node);
    if (!end.startsWith("exit " + NodeExit.DAMAGED + ",")) {
      bench.findings().add(what + "it exited with " + end);
    }
    bench.wipe(node);
    bench.startAndAwait(node);
    return what
        + "refused, "
        + end.substring(0, end.indexOf(','))
        + ", then fetched the history again";
  }

  private static String flip(GroupBench bench, Path data) throws IOException {
    FileDamage damage =
        bench.random().nextBoolean() ? FileDamage.BIT_FLIPPED : FileDamage.TAIL_BIT_FLIPPED;
    List<Path> files = StoreFiles.newest(data);
    String where = null;
    Path file = null;
    while (where == null) {
      file = files.get(bench.random().nextInt(files.size()));
      where = damage.damage(file, bench.random());
    }
    return data.relativize(file) + ", " + where;
  }

  static String wiped(GroupBench bench) throws IOException {
    int node = bench.anyNode();
    bench.note("wipe node " + node);
    bench.group().process(node).kill();
    bench.wipe(node);
    bench.startAndAwait(node);
    bench.awaitCaughtUp(node);
    return "node " + node + " killed and wiped";
  }
}
