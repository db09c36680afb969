package io.tallystick.cluster.forward;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.forward.LeaderView.Leader;
import io.tallystick.cluster.outbox.Outboxes;
import io.tallystick.cluster.wire.TestSystems;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.settlement.ClockReading;
import io.tallystick.settlement.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/** Three actor systems connected by sockets: replicas 1 and 2, gateway 3. */
abstract class ForwardingCase {
  /** Each test has its own group, so that all can share the actor systems. */
  private static final int GROUPS = 40;

  private static int groupsUsed;
  static TestSystems systems;
  private static ActorSystem<Void> system1;
  private static ActorSystem<Void> system2;
  static ActorSystem<Void> system3;

  /** How far the sender's clock is known to the leader. */
  static volatile ClockReading.Converter clocks;

  static final long HISTORY = 77;

  final Map<Integer, Address> addresses = new ConcurrentHashMap<>();
  final List<AutoCloseable> open = new ArrayList<>();
  final FakeRing ring1 = new FakeRing();
  final FakeRing ring2 = new FakeRing();
  final GroupFormat formats2 = new GroupFormat(2, () -> null);
  volatile int leaderNode = 1;
  volatile long term = 1;
  ForwardingIntake node1;
  ForwardingIntake node2;
  ForwardingIntake gateway;

  ForwardSettings settings;

  @BeforeAll
  static void startSystems() {
    List<String> large = new ArrayList<>();
    for (int group = 1; group <= GROUPS; group++) {
      settings(group).largeDestinations().forEach(path -> large.add('"' + path + '"'));
    }
    systems =
        new TestSystems(
            "akka.remote.artery.large-message-destinations = [" + String.join(",", large) + "]");
    system1 = systems.start();
    system2 = systems.start();
    system3 = systems.start();
  }

  @AfterAll
  static void stopSystems() {
    systems.close();
  }

  private static ForwardSettings settings(int group) {
    return new ForwardSettings("g" + group, 8, 4 << 20, 1_000, 200);
  }

  @BeforeEach
  void start() {
    clocks = ClockReading.Converter.LOCAL_ONLY;
    settings = settings(++groupsUsed);
    settings.check(systems.config());
    addresses.put(1, TestSystems.address(system1));
    addresses.put(2, TestSystems.address(system2));
    addresses.put(3, TestSystems.address(system3));
    open.add(
        ForwardedIntake.start(
            system1,
            settings,
            HISTORY,
            ring1,
            view(1),
            new Outboxes(system1),
            reading -> clocks.toLocal(reading)));
    open.add(
        ForwardedIntake.start(
            system2, settings, HISTORY, ring2, view(2), new Outboxes(system2), clocks));
    node1 =
        ForwardingIntake.onReplica(
            system1,
            settings,
            ring1,
            view(1),
            addresses::get,
            (node, format) -> false,
            new Outboxes(system1));
    node2 =
        ForwardingIntake.onReplica(
            system2,
            settings,
            ring2,
            view(2),
            addresses::get,
            formats2::isTooNewFor,
            new Outboxes(system2));
    gateway = ForwardingIntake.onGateway(system3, settings, view(3), addresses::get);
    open.addAll(List.of(node1, node2, gateway));
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable part : open) {
      part.close();
    }
  }

  LeaderView view(int self) {
    return () -> leaderNode == 0 ? null : new Leader(leaderNode, term, leaderNode == self, HISTORY);
  }

  static long inMs(long ms) {
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
  }

  static Outcome join(CompletionStage<Outcome> submitted) {
    return submitted.toCompletableFuture().orTimeout(20, TimeUnit.SECONDS).join();
  }

  static TallystickException failure(CompletionStage<Outcome> submitted) {
    return WireErrors.known(
        submitted
            .toCompletableFuture()
            .orTimeout(20, TimeUnit.SECONDS)
            .handle((ok, failure) -> failure)
            .join());
  }

  static void assertRefused(CompletionStage<Outcome> submitted, ErrorKind k, String code) {
    TallystickException reason = failure(submitted);
    assertThat(reason.kind()).isEqualTo(k);
    assertThat(reason.code()).isEqualTo(code);
  }
}
