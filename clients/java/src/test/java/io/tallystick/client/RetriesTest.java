package io.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RetriesTest {
  private final AtomicLong nanos = new AtomicLong();
  private final List<Long> pauses = new ArrayList<>();
  private final Retries retries =
      new Retries(
          10_000,
          nanos::get,
          pauseMs -> {
            pauses.add(pauseMs);
            nanos.addAndGet(pauseMs * 1_000_000);
          });

  private static Supplier<String> failing(int times, TallystickException failure) {
    int[] left = {times};
    return () -> {
      if (left[0]-- > 0) {
        throw failure;
      }
      return "done";
    };
  }

  private String run(Supplier<String> request) {
    return retries.run(request, (failure, pauseMs) -> {});
  }

  @ParameterizedTest
  @EnumSource(
      value = ErrorKind.class,
      names = {"TOO_MANY", "UNAVAILABLE", "OUTCOME_UNKNOWN"})
  void whatMayPassIsTriedAgainWithGrowingPauses(ErrorKind kind) {
    assertThat(run(failing(4, TallystickException.of(kind, "busy", "busy")))).isEqualTo("done");
    assertThat(pauses).containsExactly(100L, 200L, 400L, 800L);
  }

  @ParameterizedTest
  @EnumSource(
      value = ErrorKind.class,
      mode = EnumSource.Mode.EXCLUDE,
      names = {"TOO_MANY", "UNAVAILABLE", "OUTCOME_UNKNOWN"})
  void whatWillNotPassIsToldAtOnce(ErrorKind kind) {
    assertThatThrownBy(() -> run(failing(1, TallystickException.of(kind, "no", "no"))))
        .isInstanceOf(TallystickException.class);
    assertThat(pauses).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"not_tallystick", "tls_not_trusted"})
  void whatOnlyOtherSettingsMendIsToldAtOnce(String code) {
    TallystickException failure = TallystickException.of(ErrorKind.UNAVAILABLE, code, "no");
    assertThatThrownBy(() -> run(failing(1, failure))).isSameAs(failure);
    assertThat(pauses).isEmpty();
  }

  @Test
  void eachFailureIsToldWithThePauseThatFollows() {
    List<String> told = new ArrayList<>();
    TallystickException busy = TallystickException.of(ErrorKind.TOO_MANY, "busy", "busy");
    retries
        .telling((failure, pauseMs) -> told.add(failure.code() + " " + pauseMs))
        .run(failing(2, busy));
    assertThat(told).containsExactly("busy 100", "busy 200");
  }

  @Test
  void theServersWishForALongerPauseIsFollowedWithinReason() {
    run(failing(1, TallystickException.retry(ErrorKind.UNAVAILABLE, "x", "x", 3_000)));
    run(failing(1, TallystickException.retry(ErrorKind.UNAVAILABLE, "x", "x", 60_000)));
    assertThat(pauses).containsExactly(3_000L, Retries.LONGEST_PAUSE_MS);
  }

  @Test
  void itEndsWithTheLastFailureWhenTheTimeIsOver() {
    TallystickException failure =
        TallystickException.of(ErrorKind.UNAVAILABLE, "unreachable", "gone");
    assertThatThrownBy(() -> run(failing(Integer.MAX_VALUE, failure))).isSameAs(failure);
    assertThat(pauses.stream().mapToLong(Long::longValue).sum()).isLessThanOrEqualTo(10_000);
  }

  @ParameterizedTest
  @EnumSource(
      value = ErrorKind.class,
      names = {"UNAVAILABLE", "TOO_MANY", "UNAUTHENTICATED", "FORBIDDEN"})
  void aLostAnswerStaysAnUnknownOutcomeWhateverFailsLater(ErrorKind later) {
    TallystickException lost = TallystickException.of(ErrorKind.OUTCOME_UNKNOWN, "lost", "lost");
    int[] attempts = {0};
    Supplier<String> request =
        () -> {
          throw attempts[0]++ == 0 ? lost : TallystickException.of(later, "away", "away");
        };
    assertThatThrownBy(() -> run(request))
        .isInstanceOfSatisfying(
            TallystickException.class,
            e -> {
              assertThat(e.kind()).isEqualTo(ErrorKind.OUTCOME_UNKNOWN);
              assertThat(e.code()).isEqualTo("outcome_unknown");
              assertThat(e).hasMessageContaining("away");
            });
  }

  @Test
  void aListenerThatFailsDoesNotHideALostAnswer() {
    Retries retries =
        new Retries(1_000, () -> 0, pauseMs -> {})
            .telling(
                (failure, pauseMs) -> {
                  throw new IllegalStateException();
                });
    assertThatThrownBy(
            () ->
                retries.run(
                    () -> {
                      throw Outcomes.unknown("lost", null);
                    }))
        .hasFieldOrPropertyWithValue("kind", ErrorKind.OUTCOME_UNKNOWN)
        .hasCauseInstanceOf(IllegalStateException.class);
  }

  @Test
  void jitterLengthensAPauseByUpToHalf() {
    TallystickException busy = TallystickException.retry(ErrorKind.TOO_MANY, "x", "x", 1_000);
    for (int call = 0; call < 20; call++) {
      retries.amongSeveralNodes().run(failing(1, busy));
    }
    assertThat(pauses).allMatch(pauseMs -> pauseMs >= 1_000 && pauseMs <= 1_500);
    assertThat(pauses.stream().distinct()).hasSizeGreaterThan(1);
  }
}
