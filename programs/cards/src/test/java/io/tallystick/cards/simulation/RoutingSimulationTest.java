package io.tallystick.cards.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded {@link RoutingRun}s. {@code -Dacceptor.seed=17} runs one seed. */
class RoutingSimulationTest {
  /**
   * A change of the acceptor can change what a seed plays, so the following seeds are tried too.
   */
  private static final int SEEDS_MAX = 40;

  private static Set<String> play(int seed) {
    try {
      return new RoutingRun(seed, new Defect() {}).play();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
    }
  }

  @Test
  void acquirersIssuersAndLedgerAgreeOnceAllIsQuiet() {
    Integer only = Integer.getInteger("acceptor.seed");
    if (only != null) {
      play(only);
      return;
    }
    Set<String> seen = new TreeSet<>();
    for (int seed : Seeds.from(1, 12, 500)) {
      seen.addAll(play(seed));
    }
    assertThat(seen)
        .contains(
            "request 00 00",
            "request 91 00",
            "request 00 91",
            "request 91 91",
            "request 10",
            "request N7",
            "increment 00",
            "increment 91",
            "advice",
            "partial reversal",
            "stand-in after 91",
            "wrong answer",
            "another issuer answers",
            "approval after its reversal",
            "power cut");
  }

  /**
   * In seed 34 a completion follows the expiry of its reservation. In seed 50 the issuer approves
   * an increment late, and then applies a partial reversal. In the third seed a reservation expires
   * before the copy that has recorded its approval learns of that.
   */
  @ParameterizedTest
  @ValueSource(ints = {34, 50, 393_711_466})
  void seedsThatFoundSomethingHold(int seed) {
    play(seed);
  }

  @ParameterizedTest
  @Tag("ci")
  @EnumSource
  void itsCheckFindsEachDefect(RoutingDefect defect) {
    OptionalInt found =
        IntStream.range(defect.seed, defect.seed + SEEDS_MAX)
            .filter(seed -> shows(seed, defect))
            .findFirst();
    assertThat(found).as("a seed in which %s finds it", defect.check).isPresent();
    // Without the defect the same seed passes, so the check has found nothing else.
    play(found.getAsInt());
  }

  private static boolean shows(int seed, RoutingDefect defect) {
    try {
      new RoutingRun(seed, defect).play();
      return false;
    } catch (RoutingCheck.Violation violation) {
      return violation.check == defect.check;
    }
  }

  @Test
  void everyCheckHasADefect() {
    assertThat(Stream.of(RoutingDefect.values()).map(defect -> defect.check))
        .contains(RoutingCheck.values());
  }
}
