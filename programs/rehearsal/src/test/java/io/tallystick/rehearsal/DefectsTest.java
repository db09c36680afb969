package io.tallystick.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the checks: each must find a deliberate defect. */
@Tag("ci")
class DefectsTest {
  /** A change of a program can change what a seed plays, so the following seeds are tried too. */
  private static final int SEEDS_MAX = 20;

  @ParameterizedTest
  @EnumSource
  void itsCheckFindsEachDefect(Defect defect) {
    assertThat(
            IntStream.range(defect.seed, defect.seed + SEEDS_MAX)
                .anyMatch(
                    seed ->
                        Run.of(seed, defect::in, defect::play)
                            .violated()
                            .equals(Optional.of(defect.check))))
        .as("%s finds it within %d seeds from %d", defect.check, SEEDS_MAX, defect.seed)
        .isTrue();
  }

  @Test
  void theScriptedCaseHoldsWithoutItsDefect() throws IOException {
    Defect scripted = Defect.PROVIDERS_PAY_IN_IS_SHARED;
    Run.of(scripted.seed, world -> world.ledger, scripted::play).requireAllChecks();
  }

  @Test
  void everyCheckHasADefect() {
    assertThat(Stream.of(Defect.values()).map(defect -> defect.check)).contains(Check.values());
  }
}
