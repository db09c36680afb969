package io.tallystick.rehearsal;

import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RehearsalTest {
  /** With {@code -Drehearsal.seed=N}, only that one. */
  static IntStream seeds() {
    Integer given = Integer.getInteger(Run.SEED);
    return given == null ? IntStream.of(1, 2) : IntStream.of(given);
  }

  @ParameterizedTest
  @Tag("ci")
  @MethodSource("seeds")
  void everyAccountGoesBackToZero(int seed) throws IOException {
    Run.of(seed).requireAllChecks();
  }

  /**
   * These found faults of release 0.6: in seeds 17 and 226 a card pay-out is killed before its
   * advice, in seed 165 an unapproved request withholds the next close's pay-out, in seed 340 a
   * card net stays unpaid, and in seed 496 a waiting order takes a trade's funding.
   */
  @ParameterizedTest
  @Tag("ci")
  @ValueSource(ints = {17, 165, 226, 340, 496})
  void seedsThatFoundAReleasedFaultHold(int seed) throws IOException {
    Run.of(seed).requireAllChecks();
  }

  /** Any change of a party or a program changes what a seed plays. */
  @ParameterizedTest
  @Tag("rehearsal")
  @ValueSource(
      ints = {
        7,
        136,
        10_520,
        107_380_178,
        111_862_174,
        149_392_052,
        266_860_000,
        378_295_963,
        378_296_173,
        378_296_241,
        892_403_063,
        940_565_258,
        940_565_588,
        940_565_892,
        959_925_842,
        1_021_850_094,
        1_021_850_152,
        1_557_199_587
      })
  void seedsThatFoundSomethingHold(int seed) throws IOException {
    Run.of(seed).requireAllChecks();
  }

  @ParameterizedTest
  @Tag("ci")
  @ValueSource(ints = {19, 29})
  void seedsWithRoutedCardsHold(int seed) throws IOException {
    Run.of(seed).requireAllChecks();
  }
}
