package io.tallystick.pipeline.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StampClockTest {
  private static final long HOUR = TimeUnit.HOURS.toNanos(1);
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long SETTLED = TimeUnit.MILLISECONDS.toNanos(SteadyClock.SETTLED_MS);

  private final AtomicLong wall = new AtomicLong(1_000 * HOUR);
  private final AtomicLong monotonic = new AtomicLong(7);
  private final AtomicLong slept = new AtomicLong(11);
  private final StampClock clock =
      StampClock.alone(
          new SteadyClock(
              wall::get, monotonic::get, slept::get, TimeUnit.NANOSECONDS.toMillis(HOUR)));

  @Test
  void aForwardJumpPastTheBoundStopsStampingUntilTheClockIsRightAgain() {
    pass(HOUR, HOUR);
    assertThat(clock.now()).isEqualTo(wall.get());
    pass(2 * HOUR, 1);
    assertThatThrownBy(clock::now)
        .isInstanceOfSatisfying(
            TallystickException.class,
            refused -> {
              assertThat(refused.code()).isEqualTo("clock_jumped");
              assertThat(refused.kind()).isEqualTo(ErrorKind.UNAVAILABLE);
              assertThat(refused.retryAfterMs()).isPositive();
            });
    pass(-2 * HOUR, 1);
    assertThat(clock.now()).isEqualTo(wall.get());
  }

  @Test
  void aLongIdleTimeIsNoJump() {
    pass(30 * HOUR, 30 * HOUR);
    assertThat(clock.now()).isEqualTo(wall.get());
  }

  @Test
  void aStepIsIgnoredUntilItHasLastedFiveMinutes() {
    for (long step : new long[] {HOUR / 2, -HOUR / 2}) {
      long before = clock.now();
      pass(step, 0);
      assertThat(clock.now()).isEqualTo(before);
      pass(SETTLED - 1, SETTLED - 1);
      assertThat(clock.now()).isEqualTo(before + SETTLED - 1);

      pass(1, 1);
      assertThat(clock.now()).isEqualTo(wall.get());
    }
  }

  @Test
  void aClockThatWasWrongForAMomentLeavesNoMark() {
    long begin = clock.now();
    pass(HOUR / 2, 0);
    clock.now();
    pass(5 * SECOND, 5 * SECOND);
    assertThat(clock.now()).isEqualTo(begin + 5 * SECOND);
    pass(-HOUR / 2, 0);
    assertThat(clock.now()).isEqualTo(begin + 5 * SECOND).isEqualTo(wall.get());
    pass(SETTLED, SETTLED);
    pass(HOUR / 2, 0);
    assertThat(clock.now()).as("the next step has its own time").isEqualTo(wall.get() - HOUR / 2);
  }

  @Test
  void aSleepCountsAtOnceHoweverLong() {
    slept.addAndGet(9 * HOUR);
    pass(9 * HOUR, 1);
    assertThat(clock.now()).isCloseTo(wall.get(), within(1L));

    slept.addAndGet(HOUR / 4);
    pass(HOUR / 2, 1);
    assertThat(clock.now()).as("the rest is a step").isCloseTo(wall.get() - HOUR / 4, within(2L));
  }

  @Test
  void aSmallCorrectionIsFollowedAtOnce() {
    pass(SECOND / 10, 1);
    assertThat(clock.now()).isEqualTo(wall.get());
    pass(-SECOND / 10, 1);
    assertThat(clock.now()).isEqualTo(wall.get());
  }

  private void pass(long wallNanos, long monotonicNanos) {
    wall.addAndGet(wallNanos);
    monotonic.addAndGet(monotonicNanos);
  }
}
