package io.tallystick.campaign.network;

import static io.tallystick.campaign.network.Role.FOLLOWER;
import static io.tallystick.campaign.network.Role.LEADER;
import static io.tallystick.campaign.network.Role.OTHER_FOLLOWER;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A fault, and what it may cost.
 *
 * @param exposed the node that the acceptor and the import try first
 * @param removable the nodes of which one may restart: those that a leader may be unable to reach,
 *     and the ends of a link that blocks a join
 */
record NetworkCase(String name, Limits limits, Role exposed, Set<Role> removable, Strike strike) {
  /** Begins the fault. Pauses count from its return. */
  @FunctionalInterface
  interface Strike {
    void with(Faults faults) throws IOException;
  }

  static final List<NetworkCase> ALL =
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
          new NetworkCase(
              "forget-idle", Limits.IDLE_CONNECTIONS, FOLLOWER, Set.of(), Faults::forgetIdle),
          forget("forget-one-of-leader", faults -> faults.forgetOne(LEADER, FOLLOWER)),
          forget(
              "forget-one-of-follower",
              faults -> faults.forgetOne(FOLLOWER, LEADER, OTHER_FOLLOWER)),
          forget("forget-one-of-caller", Faults::forgetOneOfCaller),
          forget("forget-all-of-nodes", Faults::forgetAllOfNodes),
          forget("forget-all", Faults::forgetAll),
          new NetworkCase(
              "disk-leader", Limits.STALLED_DISK, LEADER, Set.of(LEADER), Faults::stallLeadersDisk),
          restart("restart-leader", LEADER, OTHER_FOLLOWER),
          restart("restart-follower", OTHER_FOLLOWER, LEADER));

  static Optional<NetworkCase> named(String name) {
    return ALL.stream().filter(one -> one.name.equals(name)).findFirst();
  }

  private static NetworkCase silent(String name, Role victim) {
    return new NetworkCase(
        name, Limits.SILENT_MACHINE, victim, Set.of(victim), faults -> faults.silence(victim));
  }

  private static NetworkCase link(String name, Set<Role> removable, Strike strike) {
    return new NetworkCase(name, Limits.BROKEN_LINK, FOLLOWER, removable, strike);
  }

  private static NetworkCase forget(String name, Strike strike) {
    return new NetworkCase(name, Limits.FORGOTTEN_CONNECTION, FOLLOWER, Set.of(), strike);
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
