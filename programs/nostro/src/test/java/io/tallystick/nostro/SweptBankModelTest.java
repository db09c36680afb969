package io.tallystick.nostro;

import static io.tallystick.nostro.simulator.Trait.ALSO_CAMT;
import static io.tallystick.nostro.simulator.Trait.ALSO_MT950;
import static io.tallystick.nostro.simulator.Trait.BACK_VALUES;
import static io.tallystick.nostro.simulator.Trait.BATCHES;
import static io.tallystick.nostro.simulator.Trait.CORRECTED;
import static io.tallystick.nostro.simulator.Trait.CUMULATIVE;
import static io.tallystick.nostro.simulator.Trait.CUT_ANYWHERE;
import static io.tallystick.nostro.simulator.Trait.CYCLES;
import static io.tallystick.nostro.simulator.Trait.DAILY_CAMT;
import static io.tallystick.nostro.simulator.Trait.FUNDED;
import static io.tallystick.nostro.simulator.Trait.LOST;
import static io.tallystick.nostro.simulator.Trait.NEW_FORMAT;
import static io.tallystick.nostro.simulator.Trait.NEW_REFERENCES;
import static io.tallystick.nostro.simulator.Trait.NEW_YEAR;
import static io.tallystick.nostro.simulator.Trait.NOTICES;
import static io.tallystick.nostro.simulator.Trait.NO_BOOKING_DATES;
import static io.tallystick.nostro.simulator.Trait.NO_NUMBERS;
import static io.tallystick.nostro.simulator.Trait.NO_REFERENCES;
import static io.tallystick.nostro.simulator.Trait.NO_RESEND;
import static io.tallystick.nostro.simulator.Trait.ONLY_CAMT;
import static io.tallystick.nostro.simulator.Trait.PAGES;
import static io.tallystick.nostro.simulator.Trait.POSITIONS;
import static io.tallystick.nostro.simulator.Trait.RENUMBERED;
import static io.tallystick.nostro.simulator.Trait.SHUFFLED;
import static io.tallystick.nostro.simulator.Trait.SLIDING;
import static io.tallystick.nostro.simulator.Trait.SORTED;
import static io.tallystick.nostro.simulator.Trait.UETRS;
import static io.tallystick.nostro.simulator.Trait.VALUE_DATES;
import static io.tallystick.nostro.simulator.Trait.WEEKENDS;
import static io.tallystick.nostro.simulator.Trait.WINDOWS;

import io.tallystick.base.Seeds;
import io.tallystick.nostro.simulator.Trait;
import io.tallystick.nostro.table.StatementHabits.Coverage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Banks sweep an account, correct and lose statements, and send several formats. Members' credits
 * differ from the bank's own book only while an item is open. They are exact once operators have
 * answered, and importing every file again changes nothing.
 *
 * <p>{@code -Dbank.seed=17} runs one seed, and {@code -Dbank.name=CYCLES+SHUFFLED} one bank.
 */
final class SweptBankModelTest {
  private static final List<Bank> ORDINARY =
      List.of(
          bank(),
          bank(NO_REFERENCES),
          bank(NO_NUMBERS, NO_REFERENCES),
          bank(PAGES, SHUFFLED),
          bank(PAGES, NO_REFERENCES),
          bank(ALSO_CAMT),
          bank(NOTICES),
          bank(CYCLES),
          bank(CYCLES, SHUFFLED),
          bank(CYCLES, ALSO_CAMT),
          bank(CYCLES, ALSO_CAMT, DAILY_CAMT),
          bank(CUMULATIVE, SORTED),
          bank(WINDOWS, NO_NUMBERS),
          bank(CYCLES, NO_REFERENCES),
          bank(CYCLES, POSITIONS),
          bank(CYCLES, FUNDED, SORTED),
          bank(CUMULATIVE, NO_REFERENCES),
          bank(CUMULATIVE, NEW_REFERENCES),
          bank(WINDOWS, NEW_REFERENCES));

  private static final List<Bank> DETAILED =
      List.of(
          bank(CYCLES, ONLY_CAMT, BATCHES),
          bank(CYCLES, ALSO_CAMT, UETRS, VALUE_DATES),
          bank(CYCLES, NO_BOOKING_DATES, VALUE_DATES),
          bank(CYCLES, NO_BOOKING_DATES, BACK_VALUES),
          bank(CYCLES, ALSO_MT950),
          bank(NO_NUMBERS, WEEKENDS),
          bank(CYCLES, WEEKENDS, NEW_YEAR));

  private static final List<Bank> WITHOUT_PAYERS =
      List.of(
          bank(CYCLES, ALSO_MT950, SHUFFLED),
          bank(CYCLES, ONLY_CAMT, DAILY_CAMT, ALSO_MT950, SHUFFLED),
          bank(CYCLES, ALSO_CAMT, BATCHES, SHUFFLED));

  private static final List<Bank> MISHAPS =
      List.of(
          bank(LOST),
          bank(LOST, NO_NUMBERS, WEEKENDS),
          bank(LOST, CYCLES, PAGES),
          bank(LOST, WEEKENDS, NEW_YEAR),
          bank(LOST, NO_RESEND),
          bank(LOST, NO_RESEND, CYCLES),
          bank(CORRECTED),
          bank(CORRECTED, RENUMBERED),
          bank(CORRECTED, RENUMBERED, NO_REFERENCES),
          bank(CORRECTED, ONLY_CAMT, BATCHES, VALUE_DATES),
          bank(CYCLES, NEW_FORMAT));

  private static final List<Bank> HARD =
      List.of(
          bank(WINDOWS, NO_NUMBERS, NO_REFERENCES),
          bank(CYCLES, NO_REFERENCES),
          bank(CYCLES, POSITIONS),
          bank(CYCLES, NO_NUMBERS, SHUFFLED),
          bank(CUMULATIVE, NO_NUMBERS, NO_REFERENCES),
          bank(CUMULATIVE, NO_NUMBERS, NEW_REFERENCES),
          bank(CUMULATIVE, NEW_REFERENCES),
          bank(SLIDING, SORTED, NEW_REFERENCES),
          bank(SLIDING, CUT_ANYWHERE, SHUFFLED),
          bank(SLIDING, CUT_ANYWHERE, SHUFFLED, NO_REFERENCES),
          bank(NOTICES, NEW_REFERENCES));

  /** Equal lines of neighbouring days share a value date, and nothing else dates them. */
  private static final List<Bank> UNDATED =
      List.of(
          bank(NO_BOOKING_DATES, VALUE_DATES, SORTED, NO_NUMBERS, NO_REFERENCES),
          bank(NO_BOOKING_DATES, VALUE_DATES, SORTED, CUMULATIVE, NO_REFERENCES),
          bank(NO_BOOKING_DATES, VALUE_DATES, BACK_VALUES, SORTED, CYCLES, NO_REFERENCES),
          bank(NO_BOOKING_DATES, BACK_VALUES, WINDOWS, NO_REFERENCES));

  @TempDir(factory = BankModelTest.InMemory.class)
  Path folder;

  private record Bank(Set<Trait> traits, Coverage declared) {
    String name() {
      return traits.isEmpty()
          ? "DAILY"
          : traits.stream().map(Trait::name).collect(Collectors.joining("+"));
    }

    /** The same bank with its coverage declared, if a declaration describes it. */
    Bank declaring() {
      if (traits.contains(CUMULATIVE) || traits.contains(WINDOWS)) {
        return new Bank(traits, Coverage.CUMULATIVE);
      }
      return traits.contains(CYCLES) && !hidesCorrections()
          ? new Bank(traits, Coverage.SEPARATE)
          : this;
    }

    /** Declared {@code separate}, such a correction is just what a further cycle would be. */
    private boolean hidesCorrections() {
      return traits.contains(CORRECTED)
          && Stream.of(RENUMBERED, NO_NUMBERS).anyMatch(traits::contains)
          && Stream.of(NO_REFERENCES, POSITIONS, NEW_REFERENCES).anyMatch(traits::contains);
    }
  }

  private record Trial(Bank bank, int seed) {}

  private record Failure(Trial trial, Throwable cause, String story) {
    String summary() {
      String text = String.valueOf(cause.getMessage()).replaceAll("\\s+", " ");
      return "seed %d %s, %s: %.200s"
          .formatted(trial.seed(), trial.bank().name(), trial.bank().declared(), text);
    }
  }

  @Test
  void anOrdinaryBankWhoseHabitIsDeclaredNeedsNoPerson() {
    runAll(trials(declaring(ORDINARY)), /* mayAsk= */ false);
  }

  @Test
  void batchesDatesAndCalendarsNeedNoPerson() {
    runAll(trials(declaring(DETAILED)), /* mayAsk= */ false);
  }

  @Test
  void aLineWithoutAPayerCountsOnce() {
    runAll(trials(WITHOUT_PAYERS), /* mayAsk= */ true);
  }

  @Test
  void noMishapIsSilent() {
    runAll(trials(MISHAPS), /* mayAsk= */ true);
  }

  @Test
  void poorIdentifiersCauseNoSilentError() {
    runAll(trials(HARD), /* mayAsk= */ true);
  }

  @Test
  void missingBookingDatesCauseNoSilentError() {
    runAll(trials(UNDATED), /* mayAsk= */ true);
  }

  @Test
  void declaredHabitsCauseNoSilentError() {
    List<Bank> banks = declaring(HARD).stream().filter(bank -> !HARD.contains(bank)).toList();
    runAll(trials(banks), /* mayAsk= */ true);
  }

  @Test
  @Tag("ci")
  void mixedTraitsCauseNoSilentError() {
    runMixed(seeds(20, 500));
  }

  /** These once found a fault. They become useless when the model's steps change. */
  @Test
  @Tag("ci")
  void seedsThatFoundSomethingHold() {
    runMixed(
        IntStream.of(
            1_000,
            1_018,
            1_093,
            1_214,
            1_363,
            1_428,
            1_002_122,
            1_030_009,
            840_005_076,
            3_001_004,
            3_006_144,
            510_000_473,
            733_100_058,
            733_100_308,
            496_303_358,
            840_061_752,
            840_061_917,
            840_083_322,
            840_077_699,
            840_087_014,
            840_105_235,
            740_881_896,
            828_625_448,
            828_625_540,
            828_625_589,
            326_528_587));
  }

  private void runMixed(IntStream seeds) {
    runAll(seeds.mapToObj(seed -> new Trial(mixed(random(seed)), seed)), /* mayAsk= */ true);
  }

  private static Bank mixed(Random random) {
    Bank bank = new Bank(Trait.mixed(random), Coverage.UNKNOWN);
    return random.nextInt(3) == 0 ? bank.declaring() : bank;
  }

  private static List<Bank> declaring(List<Bank> banks) {
    return banks.stream().map(Bank::declaring).toList();
  }

  private static Bank bank(Trait... traits) {
    return new Bank(new TreeSet<>(List.of(traits)), Coverage.UNKNOWN);
  }

  private static Stream<Trial> trials(List<Bank> banks) {
    return banks.stream().flatMap(bank -> seeds(1, 32).mapToObj(seed -> new Trial(bank, seed)));
  }

  private static IntStream seeds(int few, int many) {
    Integer only = Integer.getInteger("bank.seed");
    return only == null ? IntStream.of(Seeds.from(1, few, many)) : IntStream.of(only);
  }

  /** The first values of Random are alike for neighbouring seeds. */
  private static Random random(long seed) {
    return new Random(new SplittableRandom(seed).nextLong());
  }

  private void runAll(Stream<Trial> trials, boolean mayAsk) {
    String only = System.getProperty("bank.name");
    List<Trial> chosen =
        trials.filter(trial -> only == null || only.equals(trial.bank().name())).toList();
    List<Failure> failures =
        chosen.parallelStream().flatMap(trial -> run(trial, mayAsk).stream()).toList();
    if (!failures.isEmpty()) {
      Failure shortest =
          failures.stream().min(Comparator.comparingInt(one -> one.story().length())).orElseThrow();
      String summaries = String.join("\n", failures.stream().map(Failure::summary).toList());
      throw new AssertionError(
          "%d of %d runs failed:%n%s%nsteps of %s%n%s"
              .formatted(
                  failures.size(), chosen.size(), summaries, shortest.summary(), shortest.story()),
          shortest.cause());
    }
  }

  private Optional<Failure> run(Trial trial, boolean mayAsk) {
    Bank bank = trial.bank();
    Path own = folder.resolve(trial.seed() + "-" + bank.name());
    Random random = random(((long) bank.name().hashCode() << Integer.SIZE) + trial.seed());
    SweptRun run = new SweptRun(own, bank.traits(), bank.declared(), mayAsk, random);
    try {
      Files.createDirectory(own);
      run.run();
      return Optional.empty();
    } catch (AssertionError | RuntimeException | IOException failure) {
      return Optional.of(new Failure(trial, failure, run.story()));
    }
  }
}
