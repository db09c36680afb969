package io.tallystick.campaign.network;

import static io.tallystick.campaign.network.Role.FOLLOWER;
import static io.tallystick.campaign.network.Role.LEADER;
import static io.tallystick.campaign.network.Role.OTHER_FOLLOWER;

import io.tallystick.campaign.network.NetworkCase.Course;
import io.tallystick.campaign.network.NetworkCase.Strike;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** All cases, and their selection by {@code --case}. */
final class NetworkCases {
  static final List<String> GROUPS = List.of("network", "machines");

  private static final List<NetworkCase> NETWORK =
      List.of(
          silent("silent-leader", LEADER),
          silent("silent-follower", FOLLOWER),
          link("link-followers", Set.of(), faults -> faults.cut(FOLLOWER, OTHER_FOLLOWER)),
          link(
              "link-followers-one-way",
              Set.of(),
              faults -> faults.cutOneWay(FOLLOWER, OTHER_FOLLOWER)),
          link("link-leader", Set.of(LEADER, FOLLOWER), faults -> faults.cut(LEADER, FOLLOWER)),
          link(
              "link-leader-one-way",
              Set.of(LEADER, FOLLOWER),
              faults -> faults.cutOneWay(LEADER, FOLLOWER)),
          direct("direct-refused", Limits.DIRECT_LINK_LOST, Faults::refuseDirectLinks),
          direct("direct-silent", Limits.DIRECT_LINK_LOST, Faults::silenceDirectLinks),
          direct("direct-stalled", Limits.DIRECT_LINK_STALLED, Faults::stallDirectLinks),
          struck("forget-idle", Limits.IDLE_CONNECTIONS, FOLLOWER, Set.of(), Faults::forgetIdle),
          forget("forget-one-of-leader", faults -> faults.forgetOne(LEADER, FOLLOWER)),
          forget(
              "forget-one-of-follower",
              faults -> faults.forgetOne(FOLLOWER, LEADER, OTHER_FOLLOWER)),
          forget("forget-one-of-caller", Faults::forgetOneOfCaller),
          forget("forget-all-of-nodes", Faults::forgetAllOfNodes),
          forget("forget-all", Faults::forgetAll),
          struck(
              "disk-leader", Limits.STALLED_DISK, LEADER, Set.of(LEADER), Faults::stallLeadersDisk),
          restart("restart-leader", LEADER, OTHER_FOLLOWER),
          restart("restart-follower", OTHER_FOLLOWER, LEADER));

  /** A year is 52 weeks, which keeps it within the certificates' validity in both directions. */
  private static final List<Map.Entry<String, Duration>> OFFSETS =
      List.of(
          Map.entry("15s", Duration.ofSeconds(15)),
          Map.entry("8h", Duration.ofHours(8)),
          Map.entry("1y", Duration.ofDays(364)));

  /** Those with a long history come last, so that it slows no other case. */
  private static final List<NetworkCase> ALL_MACHINES =
      List.of(
          course("down-between-nodes", Limits.SILENT_MACHINE, FOLLOWER, MachineFaults::cutAllLinks),
          course("down-all", Limits.SILENT_MACHINE, FOLLOWER, MachineFaults::silenceAll),
          course("slow-cpu", Limits.SLOW_MACHINES, FOLLOWER, MachineFaults::throttleAll),
          freeze("freeze-followers-first", FOLLOWER, OTHER_FOLLOWER, LEADER),
          freeze("freeze-leader-first", LEADER, FOLLOWER, OTHER_FOLLOWER));

  private NetworkCases() {}

  static List<NetworkCase> all() {
    List<NetworkCase> all = new ArrayList<>(NETWORK);
    for (Map.Entry<String, Duration> size : OFFSETS) {
      all.addAll(clocks(size, true));
      all.addAll(clocks(size, false));
    }
    all.addAll(ALL_MACHINES);
    return all;
  }

  /**
   * @param name of a group or a case, or the start of cases' names followed by {@code *}
   * @return empty if nothing has that name
   */
  static List<NetworkCase> select(String name, long seed) {
    return switch (name) {
      case "network" -> NETWORK;
      case "machines" -> Stream.concat(drawClocks(seed).stream(), ALL_MACHINES.stream()).toList();
      default -> all().stream().filter(one -> matches(one.name(), name)).toList();
    };
  }

  private static boolean matches(String name, String pattern) {
    return pattern.endsWith("*")
        ? name.startsWith(pattern.substring(0, pattern.length() - 1))
        : name.equals(pattern);
  }

  /** Every way and every offset once. Each pair of ways gets a clock ahead and a clock behind. */
  private static List<NetworkCase> drawClocks(long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    List<Map.Entry<String, Duration>> sizes = new ArrayList<>(OFFSETS);
    List<NetworkCase> drawn = new ArrayList<>();
    while (!sizes.isEmpty()) {
      Map.Entry<String, Duration> size = sizes.remove(random.nextInt(sizes.size()));
      boolean ahead = random.nextBoolean();
      drawn.add(clocks(size, ahead).get(drawn.size()));
      drawn.add(clocks(size, !ahead).get(drawn.size()));
    }
    return drawn;
  }

  private static List<NetworkCase> clocks(Map.Entry<String, Duration> size, boolean ahead) {
    String by = (ahead ? "+" : "-") + size.getKey();
    Duration offset = ahead ? size.getValue() : size.getValue().negated();
    WrongClock leader = new WrongClock(LEADER, offset);
    WrongClock follower = new WrongClock(FOLLOWER, offset);
    return List.of(
        course("clock-leader" + by, Limits.STEPPED_CLOCK, LEADER, leader::step),
        course("clock-follower" + by, Limits.STEPPED_CLOCK, FOLLOWER, follower::step),
        course("clock-restart-leader" + by, Limits.SILENT_MACHINE, LEADER, leader::restart),
        course("clock-restart-follower" + by, Limits.SILENT_MACHINE, FOLLOWER, follower::restart),
        course("clock-cold" + by, Limits.SILENT_MACHINE, LEADER, leader::coldStart),
        course("clock-staggered" + by, Limits.SILENT_MACHINE, LEADER, leader::staggeredStart));
  }

  private static NetworkCase freeze(String name, Role... order) {
    Course course = scene -> MachineFaults.freezeInTurn(scene, order);
    return new NetworkCase(name, Limits.SLOW_MACHINES, order[0], Set.of(order), true, course);
  }

  private static NetworkCase course(String name, Limits limits, Role exposed, Course course) {
    return new NetworkCase(name, limits, exposed, Set.of(), false, course);
  }

  private static NetworkCase struck(
      String name, Limits limits, Role exposed, Set<Role> removable, Strike strike) {
    return new NetworkCase(name, limits, exposed, removable, false, strike);
  }

  private static NetworkCase silent(String name, Role victim) {
    return struck(
        name, Limits.SILENT_MACHINE, victim, Set.of(victim), faults -> faults.silence(victim));
  }

  private static NetworkCase link(String name, Set<Role> removable, Strike strike) {
    return struck(name, Limits.BROKEN_LINK, FOLLOWER, removable, strike);
  }

  private static NetworkCase direct(String name, Limits limits, Strike strike) {
    return struck(name, limits, LEADER, Set.of(), strike);
  }

  private static NetworkCase forget(String name, Strike strike) {
    return struck(name, Limits.FORGOTTEN_CONNECTION, FOLLOWER, Set.of(), strike);
  }

  private static NetworkCase restart(String name, Role victim, Role otherEnd) {
    return link(
        name,
        Set.of(FOLLOWER, otherEnd),
        faults -> {
          faults.cut(FOLLOWER, otherEnd);
          faults.restart(victim);
        });
  }
}
