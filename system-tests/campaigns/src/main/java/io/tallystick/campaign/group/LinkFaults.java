package io.tallystick.campaign.group;

import io.tallystick.campaign.bench.LinkMesh;
import io.tallystick.campaign.bench.LinkProxy.Mode;

/** Cuts, slows or degrades the links between nodes. */
final class LinkFaults {
  private static final int MS_MIN = 1_000;

  /** Longer than the ten seconds after which Akka Cluster downs the smaller side. */
  private static final int MS_MAX = 15_000;

  private LinkFaults() {}

  static String cutLeader(GroupBench bench) {
    return isolate(bench, bench.leader(), "leader");
  }

  static String cutFollower(GroupBench bench) {
    return isolate(bench, bench.follower(), "follower");
  }

  private static String isolate(GroupBench bench, int node, String role) {
    Mode mode = cut(bench);
    bench.links().setFrom(node, mode);
    bench.links().setTo(node, mode);
    return hold(bench, role + " " + node + " cut off both ways, " + words(mode));
  }

  static String cutOneWay(GroupBench bench) {
    LinkMesh links = bench.links();
    Mode mode = cut(bench);
    int leader = bench.leader();
    int follower = bench.follower();
    String what;
    switch (bench.random().nextInt(4)) {
      case 0 -> {
        links.setFrom(leader, mode);
        what = "from leader " + leader + " to all";
      }
      case 1 -> {
        links.setTo(leader, mode);
        what = "from all to leader " + leader;
      }
      case 2 -> {
        links.set(leader, follower, mode);
        what = "from leader " + leader + " to " + follower;
      }
      default -> {
        links.set(follower, leader, mode);
        what = "from " + follower + " to leader " + leader;
      }
    }
    return hold(bench, "cut " + what + ", " + words(mode));
  }

  static String cutAll(GroupBench bench) {
    Mode mode = cut(bench);
    bench.links().setAll(mode);
    return hold(bench, "all links cut, " + words(mode));
  }

  static String slow(GroupBench bench) {
    bench.links().setAll(Mode.SLOW);
    return hold(bench, "all links slow");
  }

  static String lossy(GroupBench bench) {
    bench.links().setAll(Mode.LOSSY);
    return hold(bench, "all links lossy");
  }

  private static Mode cut(GroupBench bench) {
    return bench.random().nextBoolean() ? Mode.HELD : Mode.BROKEN;
  }

  private static String words(Mode mode) {
    return mode == Mode.HELD ? "traffic is delayed" : "connections are closed";
  }

  private static String hold(GroupBench bench, String what) {
    bench.note(what);
    long ms = bench.pause(MS_MIN, MS_MAX);
    bench.links().setAll(Mode.OPEN);
    bench.note("links restored");
    return what + ", for " + ms + " ms";
  }
}
