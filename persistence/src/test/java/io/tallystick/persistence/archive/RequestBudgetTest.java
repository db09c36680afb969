package io.tallystick.persistence.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Background work keeps to its number of requests, whether it succeeds or fails. */
class RequestBudgetTest {
  private static final long ONE_A_MINUTE = 1_440;

  private final TallystickException refusal = PackStore.unavailable("s3://bucket", "denied");
  private Instant now = Instant.ofEpochSecond(1_000_000);
  private long requests;

  private boolean send(int count, boolean fails) {
    requests += count;
    if (fails) {
      throw refusal;
    }
    return true;
  }

  @ParameterizedTest(name = "{0} a day, {1} threads, {2} requests an attempt, failing: {3}")
  @CsvSource({
    "20000,   1, 1,  false",
    "20000,   1, 27, true",
    "20000,   3, 4,  true",
    "1000,    2, 1,  false",
    "1000000, 1, 1,  false"
  })
  void threadsShareTheRateAndUseItUp(long perDay, int threads, int each, boolean fails) {
    RequestBudget budget = new RequestBudget(perDay, () -> requests, () -> now);
    List<RequestBudget.Share> shares =
        List.of(budget.newShare(), budget.newShare(), budget.newShare());
    long[] attempts = new long[threads];
    for (Instant end = now.plus(Duration.ofHours(3)); now.isBefore(end); now = now.plusSeconds(1)) {
      for (int thread = 0; thread < threads; thread++) {
        try {
          while (shares.get(thread).isDue()) {
            attempts[thread]++;
            shares.get(thread).attempt(() -> send(each, fails), any -> false);
          }
        } catch (TallystickException failure) {
          assertThat(failure).isSameAs(refusal);
        }
      }
    }
    assertThat(requests).isBetween(perDay / 8, perDay / 8 + (long) threads * each + 1);
    assertThat(attempts[threads - 1]).isBetween(attempts[0] - 1, attempts[0]);
  }

  @ParameterizedTest(name = "{0} requests, then {1}")
  @CsvSource({
    "0,    PT0S,   true",
    "2,    PT118S, false",
    "2,    PT2M,   true",
    "9999, PT59M,  false",
    "9999, PT1H,   true",
    "2,    -P1D,   true"
  })
  void aFailureIsReportedUntilItsRetryIsDue(int count, Duration later, boolean isDue) {
    RequestBudget.Share share =
        new RequestBudget(ONE_A_MINUTE, () -> requests, () -> now).newShare();
    assertThatThrownBy(() -> share.attempt(() -> send(count, true), any -> true)).isSameAs(refusal);
    now = now.plus(later);
    if (isDue) {
      assertThat(share.isDue()).isTrue();
    } else {
      assertThatThrownBy(share::isDue).isSameAs(refusal);
    }
  }

  @Test
  void aPassOverTheCopyWaitsForTheBudgetExceptAfterARepair(@TempDir Path root) throws IOException {
    try (BackedUpStore node = new BackedUpStore(root, true).write(4, 1).upload()) {
      Files.delete(BackedUpStore.file(node.bucket, 2));
      PackCheck.Target copy = node.copy.orElseThrow().target();
      PackCheck.Target counted =
          new PackCheck.Target(
              copy.packs(),
              copy.archive(),
              copy.newest(),
              number -> {
                requests++;
                return copy.reread().apply(number);
              });
      RequestBudget budget = new RequestBudget(ONE_A_MINUTE, () -> requests, () -> node.now);
      PackCheck check = node.check("copy", counted, budget);

      StringBuilder stepsEachMinute = new StringBuilder();
      for (int minute = 0; minute < 31; minute++) {
        long before = requests;
        for (int second = 0; second < 50; second++) {
          check.step();
          node.now = node.now.plusSeconds(1);
        }
        node.now = node.now.plusSeconds(10);
        stepsEachMinute.append(requests - before);
      }
      // The rest is nine times the three minutes that were charged.
      assertThat(stepsEachMinute).hasToString("121" + "0".repeat(26) + "11");
    }
  }
}
