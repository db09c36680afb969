package io.tallystick.pipeline.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that exchange their clocks. Errors are in seconds, and positive for a fast clock. */
final class MajorityTimeTest {

  private static final long SECOND = 1_000_000_000;
  private static final long HOUR = 3_600;

  private final List<Node> nodes = new ArrayList<>();
  private long trueNanos = 1_800_000_000 * SECOND;

  private final class Node {
    final int number = nodes.size() + 1;
    long error;
    long monotonicError = -number * 1_000_000L;
    StampClock clock;

    void start() {
      SteadyClock own =
          new SteadyClock(
              () -> trueNanos + error * SECOND,
              () -> trueNanos + monotonicError * SECOND,
              () -> 0,
              HOUR * 1_000);
      clock = new StampClock(own, number, () -> nodes.stream().map(node -> node.number).toList());
    }

    long stampError() {
      return (clock.now() - trueNanos) / SECOND;
    }
  }

  /** A dash is a node that is down. */
  private void start(String errors) {
    for (String error : errors.split(" +")) {
      Node node = new Node();
      nodes.add(node);
      if (!error.equals("-")) {
        node.error = Long.parseLong(error);
        node.start();
      }
    }
  }

  private Node node(int number) {
    return nodes.get(number - 1);
  }

  private List<Node> running() {
    return nodes.stream().filter(node -> node.clock != null).toList();
  }

  private void exchange(int seconds) {
    for (int left = seconds; left > 0; left--) {
      trueNanos += SECOND;
      exchange(0, 0);
    }
  }

  private void exchange(long requestDelay, long responseDelay) {
    List<Supplier<Runnable>> requests = new ArrayList<>();
    for (Node asker : running()) {
      for (Node peer : running()) {
        if (asker.number != peer.number) {
          Consumer<ClockReport> measurement = asker.clock.measure(peer.number);
          requests.add(
              () -> {
                ClockReport report = peer.clock.report();
                return () -> measurement.accept(report);
              });
        }
      }
    }
    trueNanos += requestDelay * SECOND;
    List<Runnable> responses = requests.stream().map(Supplier::get).toList();
    trueNanos += responseDelay * SECOND;
    responses.forEach(Runnable::run);
  }

  private void assertStampError(long error) {
    assertThat(running()).extracting(Node::stampError).containsOnly(error);
  }

  private List<Integer> refusing() {
    return running().stream()
        .filter(node -> node.clock.wrongWallClock().isPresent())
        .map(node -> node.number)
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # clocks          | timestamps | refusing nodes | agreed
          0 0 0             | 0          | []             | true
          -5 0 0            | 0          | []             | true
          -6 0 0            | 0          | [1]            | true
          0 0 28800         | 0          | [3]            | true
          0 -31536000 0     | 0          | [2]            | true
          -4 0 4            | 0          | []             | true
          0 28800 -         | 0          | []             | false
          0 -28800 -        | -28800     | []             | false
          -60 0 60          | 0          | []             | false
          0 0 60 60         | 0          | []             | false
          0 0 0 28800 28800 | 0          | [4, 5]         | true
          """)
  void aColdStart(String clocks, long timestamps, String refusing, boolean agreed) {
    start(clocks);
    exchange(1);

    assertStampError(timestamps);
    assertThat(refusing()).hasToString(refusing);
    assertThat(node(1).clock.isAgreed()).isEqualTo(agreed);
  }

  @Test
  void aLeaderStampsNothingUntilAVotersReportMakesAMajority() {
    start("28800 - -");
    StampClock clock = node(1).clock;
    ClockReport right = new ClockReport(trueNanos, trueNanos, OptionalLong.empty());
    assertThatThrownBy(clock::now).hasMessageContaining("waiting for the other nodes' clocks");
    clock.measure(9).accept(right);
    assertThatThrownBy(clock::now).as("node 9 has no vote").isInstanceOf(TallystickException.class);

    clock.measure(2).accept(right);
    assertStampError(0);
    assertThat(refusing()).isEmpty();

    clock.measure(3).accept(right);
    assertThat(refusing()).containsExactly(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {15, -15, 28_800, -28_800, 31_536_000, -31_536_000})
  void oneWrongClockMovesNothingEvenWhileAnotherNodeIsDown(long error) {
    start("0 0 0");
    exchange(1);
    node(1).error = error;
    assertThat(refusing()).as("from the next request").containsExactly(1);
    exchange(400);
    assertStampError(0);

    node(3).clock = null;
    exchange(20);
    for (Node node : running()) {
      node.start();
      exchange(1);
      assertStampError(0);
    }
    assertThat(refusing()).isEmpty();
    assertThat(node(2).clock.isAgreed()).isFalse();
  }

  @Test
  void aCorrectionCountsAtOnce() {
    start("-28800 0 -");
    exchange(1);
    node(1).error = 0;
    exchange(1);

    assertStampError(0);
  }

  @ParameterizedTest
  @CsvSource({"12, 0", "0, 12", "4, 4"})
  void delayIsNoClockError(long requestDelay, long responseDelay) {
    start("0 0 0");
    exchange(1);
    exchange(requestDelay, responseDelay);

    assertStampError(0);
    assertThat(refusing()).isEmpty();
  }

  @Test
  void twoClocksThatAreAheadWithoutAgreeingMoveNothing() {
    start("0 0 0");
    exchange(1);
    node(1).error = 100;
    node(2).error = 200;
    exchange(400);

    assertStampError(0);
    assertThat(refusing()).isEmpty();
  }

  @Test
  void aMachineWhoseMonotonicClockStoodStillCatchesUp() {
    start("0 0 0");
    exchange(1);
    trueNanos += 2 * HOUR * SECOND;
    node(1).monotonicError -= 2 * HOUR;
    exchange(1);

    assertStampError(0);
    assertThat(refusing()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1_800, -1_800})
  void aStepOfAllClocksCountsAfterFiveMinutes(long step) {
    start("0 0 0");
    exchange(1);
    nodes.forEach(node -> node.error = step);
    exchange(299);
    assertStampError(0);
    assertThat(refusing()).isEmpty();

    exchange(2);
    assertStampError(step);
  }

  @Test
  void aJumpOfAllClocksBeyondTheLimitRequiresARestart() {
    start("0 0 0");
    exchange(1);
    nodes.forEach(node -> node.error = 2 * HOUR);
    exchange(400);
    assertThatThrownBy(node(2).clock::now).hasMessageContaining("jumped forward by 7200 s");

    node(1).start();
    exchange(2);
    assertStampError(2 * HOUR);
  }
}
