package io.tallystick.cluster.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An outbox on a clock that the test moves. An item is a name, and its size in KiB if it has one.
 */
class OutboxTest {
  private static final long MS = 1_000_000;

  private record Task(long atNanos, Runnable run) {}

  private final List<Task> tasks = new ArrayList<>();
  private final List<String> sent = new ArrayList<>();
  private long nowNanos = Long.MAX_VALUE - 3 * MS;
  private final RoundPace pace = new RoundPace();
  private final Outbox<String> outbox =
      new Outbox<>(
          new Outbox.Scheduler() {
            @Override
            public long nanoTime() {
              return nowNanos;
            }

            @Override
            public void schedule(Runnable task, long delayNanos) {
              tasks.add(new Task(nowNanos + delayNanos, task));
            }
          },
          pace,
          item -> item.matches("[0-9]+") ? Integer.parseInt(item) << 10 : 1,
          bundle -> sent.add("[" + String.join(" ", bundle) + "]"));

  private void pass(long nanos) {
    nowNanos += nanos;
    for (int i = 0; i < tasks.size(); i++) {
      if (tasks.get(i).atNanos - nowNanos <= 0) {
        tasks.remove(i).run.run();
        i = -1;
      }
    }
  }

  /** Many transfers are in flight, each for this long, and a round has just left. */
  private void underLoad(long transferNanos) {
    for (int i = 0; i < 1_000; i++) {
      pace.began();
      pace.ended(transferNanos);
    }
    for (int i = 0; i < RoundPace.UNDER_LOAD; i++) {
      pace.began();
    }
    outbox.add("first", Wait.ROUND);
    pass(0);
    assertThat(sent).containsExactly("[first]");
    sent.clear();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1            | [[1]]
          1 2 3        | [[1 2 3]]
          16 16 1      | [[16 16], [1]]
          30 30 30     | [[30], [30], [30]]
          1 900 2 3    | [[1], [900], [2 3]]
          900 901      | [[900], [901]]
          0 900 0      | [[0 900], [0]]
          """)
  void waitingItemsTravelTogetherInOrderAndAreSplitIntoBundles(String items, String bundles) {
    Stream.of(items.split(" ")).forEach(item -> outbox.add(item, Wait.NONE));
    assertThat(tasks).hasSize(1);
    pass(0);
    assertThat(sent).hasToString(bundles);
  }

  @Test
  void aLoneTransferNeverWaitsHoweverSlowTheLastOnesWere() {
    for (int i = 1; i <= 100; i++) {
      pace.began();
      outbox.add("lone", Wait.ROUND);
      pass(0);
      assertThat(sent).hasSize(i);
      pace.ended(50 * MS);
    }
  }

  @ParameterizedTest(name = "transfers of {0} µs: {1} µs")
  @CsvSource({"1000, 500", "6000, 3000", "8000, 4000", "10000000, 4000"})
  void underLoadRoundsAreHalfATransferApartButAtMostFourMilliseconds(long took, long apart) {
    underLoad(1_000 * took);
    outbox.add("a", Wait.ROUND);
    pass(1_000 * (apart - 1));
    outbox.add("b", Wait.ROUND);
    pass(0);
    assertThat(sent).isEmpty();
    pass(1_000);
    assertThat(sent).containsExactly("[a b]");
  }

  @Test
  void anItemThatIsDueTakesAlongWhatWaitsInOrder() {
    underLoad(8 * MS);
    outbox.add("notice", Wait.NEXT_MESSAGE);
    outbox.add("a", Wait.ROUND);
    outbox.add("b", Wait.ROUND);
    outbox.add("answer", Wait.NONE);
    pass(0);
    pass(100 * MS);
    assertThat(sent).containsExactly("[notice a b answer]");
    assertThat(tasks).isEmpty();
  }

  @Test
  void aRoundThatBeginsEarlyIsNotForNoticesAlone() {
    underLoad(8 * MS);
    outbox.add("notice", Wait.NEXT_MESSAGE);
    outbox.beginRound();
    pass(0);
    assertThat(sent).isEmpty();
    outbox.add("a", Wait.ROUND);
    outbox.beginRound();
    pass(0);
    assertThat(sent).containsExactly("[notice a]");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void noItemIsLostReorderedOrLateWhateverTimersAreSet(long seed) {
    underLoad(8 * MS);
    SplittableRandom random = new SplittableRandom(seed);
    List<Long> latestNanos = new ArrayList<>();
    long[] waitNanos = {0, 4 * MS, 10 * MS};
    int arrived = 0;
    for (int step = 0; step < 20_000; step++) {
      if (step < 19_000 && random.nextInt(12) == 0) {
        Wait wait = Wait.values()[random.nextInt(3)];
        outbox.add("n" + latestNanos.size(), wait);
        latestNanos.add(nowNanos + waitNanos[wait.ordinal()]);
      }
      pass(random.nextBoolean() ? 0 : MS / 4);
      for (String item : Pattern.compile("\\D+").split(sent.toString(), 0)) {
        if (!item.isEmpty()) {
          assertThat(Integer.parseInt(item)).isEqualTo(arrived++);
        }
      }
      sent.clear();
      assertThat(latestNanos.subList(arrived, latestNanos.size()))
          .allMatch(latest -> latest - nowNanos > 0);
    }
    assertThat(arrived).isEqualTo(latestNanos.size()).isGreaterThan(1_000);
  }
}
