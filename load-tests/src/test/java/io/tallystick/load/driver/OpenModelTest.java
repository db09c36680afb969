package io.tallystick.load.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class OpenModelTest {
  private static final long SECOND = Window.NANOS_PER_SECOND;

  @Test
  void requestsAreDueAtTheRateWhateverTheServerDoes() {
    OpenSchedule schedule = new OpenSchedule(1_000, 1_000 + 10 * SECOND, 250.0);
    assertThat(schedule.dueNanos(0)).isEqualTo(1_000);
    assertThat(schedule.dueNanos(250)).isEqualTo(1_000 + SECOND);
    assertThat(schedule.dueNanos(2_499)).isEqualTo(1_000 + 9_996_000_000L);
    assertThat(schedule.dueNanos(2_500)).isEqualTo(Pacing.OVER);
  }

  @Test
  void whatNoConnectionDrewFromTheScheduleIsCountedWithTheTimeThatItHadWaited() {
    Window window = Window.of(0, 2, 8);
    WorkerStats stats = new WorkerStats(window, true, new SecondLatency.Gathering());
    OpenSchedule schedule = new OpenSchedule(0, window.endNanos(), 50_000);
    NeverSent.count(schedule, 10_000, 40 * SECOND, 20, stats);
    assertThat(stats.neverSentRequests()).isEqualTo(490_000);
    assertThat(stats.latencyMicros().getTotalCount()).isEqualTo(320_000);
    assertThat(stats.readMicros().getTotalCount()).isEqualTo(80_000);
    assertThat(stats.latencyMicros().getMinValue()).isBetween(29_900_000L, 30_100_000L);
    assertThat(stats.latencyMicros().getMaxValue()).isBetween(37_900_000L, 38_100_000L);
  }

  @Test
  void anOddRateDoesNotDriftOverAnHour() {
    OpenSchedule schedule = new OpenSchedule(0, 4_000 * SECOND, 30.523);
    assertThat(schedule.dueNanos(schedule.requests() - 1)).isNotEqualTo(Pacing.OVER);
    assertThat(schedule.dueNanos(schedule.requests())).isEqualTo(Pacing.OVER);
    long due = schedule.dueNanos(109_883);
    assertThat(due / (double) SECOND)
        .isCloseTo(109_883 / 30.523, org.assertj.core.data.Offset.offset(1e-6));
  }

  @Test
  void connectionsShareOneScheduleWhateverTheTimeIs() {
    AtomicLong nextIndex = new AtomicLong();
    OpenSchedule schedule = new OpenSchedule(0, SECOND, 4);
    Pacing one = Pacing.open(schedule, nextIndex);
    Pacing other = Pacing.open(schedule, nextIndex);
    assertThat(one.next()).isEqualTo(0);
    assertThat(other.next()).isEqualTo(SECOND / 4);
    assertThat(one.next()).isEqualTo(SECOND / 2);
    assertThat(one.next()).isEqualTo(SECOND * 3 / 4);
    assertThat(other.next()).isEqualTo(Pacing.OVER);
  }

  @Test
  void theClosedModelStopsAtTheEndOfTheWindow() {
    AtomicLong clock = new AtomicLong(5);
    Pacing pacing = Pacing.closed(new Window(0, 1, 10), clock::get);
    assertThat(pacing.next()).isEqualTo(5);
    clock.set(10);
    assertThat(pacing.next()).isEqualTo(Pacing.OVER);
  }
}
