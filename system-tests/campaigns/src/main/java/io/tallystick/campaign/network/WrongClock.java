package io.tallystick.campaign.network;

import io.tallystick.base.process.NodeProcess;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.bench.NodeCheck;
import io.tallystick.load.http.JsonClient;
import io.tallystick.load.process.Sleep;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * The ways in which one node gets a wrong wall clock. Each is a {@link NetworkCase.Course}.
 *
 * @param victim never {@link Role#OTHER_FOLLOWER}, through which the holds are watched
 */
record WrongClock(Role victim, Duration offset) {
  /** Just above the longest pause that is allowed. */
  private static final long FAULT_MS = 16_000;

  /** Until the nodes have compared their clocks, a 401 only counts towards the caller's pause. */
  private static final long DETECTION_MS = 5_000;

  /** Enough for a payment to reach the leader, and too short for the leader to step down. */
  private static final long ALONE_MS = 300;

  private static final long SCRAPE_MS = 300;
  private static final long ELECTION_MS_MAX = 20_000;
  private static final long RESPONSE_MS_MAX = 12_000;

  long step(Scene scene) {
    prepare(scene);
    long struckNanos = System.nanoTime();
    setClock(scene);
    hold(scene);
    return struckNanos;
  }

  long restart(Scene scene) {
    prepare(scene);
    long struckNanos = System.nanoTime();
    scene.node(victim).kill();
    setClock(scene);
    scene.node(victim).launch();
    awaitBack(scene, victim);
    hold(scene);
    return struckNanos;
  }

  /** The victim is the leader. */
  long coldStart(Scene scene) {
    killAll(scene);
    scene.cluster().nodes().forEach(RoutedNode::launch);
    return holdOnceBack(scene);
  }

  /** The victim is the leader. It runs with one right clock before the second one starts. */
  long staggeredStart(Scene scene) {
    killAll(scene);
    List<RoutedNode> first = List.of(scene.node(victim), scene.node(Role.OTHER_FOLLOWER));
    first.forEach(RoutedNode::launch);
    awaitBack(scene, victim, Role.OTHER_FOLLOWER);
    Waiting.until(
        () -> first.stream().anyMatch(node -> node.metrics().leads()),
        ELECTION_MS_MAX,
        () -> Waiting.pause(SCRAPE_MS));
    scene
        .log()
        .note(
            "the node with the wrong clock "
                + (scene.node(victim).metrics().leads() ? "leads" : "does not lead"));
    scene.node(Role.FOLLOWER).launch();
    return holdOnceBack(scene);
  }

  private static void prepare(Scene scene) {
    placeHolds(scene, "before");
    scene.traffic().tolerateRejections(true);
  }

  private static void placeHolds(Scene scene, String when) {
    scene.holds().place("holds:%s:%x".formatted(when, scene.random().nextInt()));
  }

  private void setClock(Scene scene) {
    scene.node(victim).clock().setOffset(offset);
    scene
        .log()
        .note(
            "the clock of node %d is off by %+d s"
                .formatted(scene.node(victim).number(), offset.toSeconds()));
  }

  /** The leader ends last and with the longest log, which favours it in the next election. */
  private void killAll(Scene scene) {
    prepare(scene);
    scene.node(Role.OTHER_FOLLOWER).kill();
    Sleep.forMs(ALONE_MS);
    scene.node(Role.FOLLOWER).kill();
    Sleep.forMs(ALONE_MS);
    scene.node(Role.LEADER).kill();
    scene.log().note("killed all nodes");
    setClock(scene);
  }

  private long holdOnceBack(Scene scene) {
    awaitBack(scene, Role.FOLLOWER, Role.OTHER_FOLLOWER);
    long upNanos = System.nanoTime();
    scene.log().note("two right clocks are up; pauses count from now");
    awaitBack(scene, victim);
    hold(scene);
    return upNanos;
  }

  private static void awaitBack(Scene scene, Role... roles) {
    for (Role role : roles) {
      RoutedNode node = scene.node(role);
      if (!node.awaitBack(NodeProcess.START_MS_MAX)) {
        scene
            .log()
            .found(
                "node " + node.number() + " did not start: " + NodeCheck.message(node.process()));
      }
    }
  }

  private void hold(Scene scene) {
    long endNanos = System.nanoTime() + Waiting.nanos(scene.requestedMs().orElse(FAULT_MS));
    Sleep.forMs(DETECTION_MS);
    scene.traffic().tolerateRejections(false);
    scene.watch().beginRequests();
    placeHolds(scene, "during");
    Sleep.until(endNanos);
    scene.holds().checkOverdue();
    for (Role role : Role.values()) {
      RoutedNode node = scene.node(role);
      String who =
          "node %d, whose clock is %s, "
              .formatted(node.number(), role == victim ? "wrong" : "right");
      new ClockReport(node.isReady(), response(scene, node), node.metrics())
          .findings(role == victim ? offset : Duration.ZERO)
          .forEach(finding -> scene.log().found(who + finding));
    }
  }

  private static String response(Scene scene, RoutedNode node) {
    try (JsonClient client =
        scene.cluster().credentials().plainClient(RoutedNode.url(node.number()), RESPONSE_MS_MAX)) {
      JsonClient.Answer answer = client.post("/v1/transfers", NodeWatch.TRANSFER);
      return (answer.status() + " " + answer.body().path("code").asText()).strip();
    } catch (IOException silent) {
      return silent.toString();
    }
  }
}
