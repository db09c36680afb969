package io.tallystick.nostro;

import io.tallystick.base.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Banks with random habits report random events, in both formats and any order. After every step,
 * members' money, debts, open items and orders in flight add up to what the bank has reported, no
 * credit counts before its value date, and no order is paid or refunded twice. At the end, the
 * commands bring the reconciliation to 0, and each member has exactly its share of the bank's
 * balance. {@link RecoveryRun} adds recoveries.
 *
 * <p>{@code -Dbank.seed=17} runs one seed.
 */
final class BankModelTest {
  @TempDir(factory = InMemory.class)
  Path folder;

  private final AtomicInteger runsBegun = new AtomicInteger();

  /** Each order is forced to disk, which would take most of the time. */
  static final class InMemory implements TempDirFactory {
    private static final Path MEMORY = Path.of("/dev/shm");

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
        throws IOException {
      return Files.isWritable(MEMORY)
          ? Files.createTempDirectory(MEMORY, "bank")
          : Files.createTempDirectory("bank");
    }
  }

  private record Failure(int seed, Throwable cause, String story) {
    String summary() {
      String text = String.valueOf(cause.getMessage()).replaceAll("\\s+", " ");
      return "seed " + seed + ": " + text.substring(0, Math.min(text.length(), 200));
    }
  }

  /** The events of one seed. */
  interface Run {
    void run() throws IOException;

    /** The history of the run, a line for each step. */
    String story();
  }

  @Test
  void noPaymentIsLostDoubledOrStuck() {
    runSeeds(Seeds.from(1, 40, 300), ModelRun::new);
  }

  @Test
  void intradayReportsCountOnce() {
    runSeeds(Seeds.from(1, 20, 150), ModelRun::withIntradayReports);
  }

  @Test
  void afterRecoveriesEachMemberIsPaidExactlyOnce() {
    runSeeds(Seeds.from(1, 15, 60), RecoveryRun::new);
  }

  /** These once found a fault. They become useless when the model's steps change. */
  @Test
  void seedsThatFoundSomethingHold() {
    runSeeds(
        new int[] {
          900_012,
          1_300_138,
          1_700_242,
          467_473_807,
          556_908_852,
          612_000_280,
          615_000_294,
          622_000_124,
          624_000_006,
          635_000_068,
          643_000_207,
          664_000_149,
          720_000_045,
          731_001_607,
          731_001_652,
          731_002_457,
          1_004_052_727,
          666_000_076,
          720_001_615,
          721_000_598,
          731_002_755,
          303_788_850,
          455_369_765,
          100_002_310,
          200_002_939,
          200_005_433,
          400_000_769,
          400_003_224,
          400_003_697,
          473_955_769,
          600_003_222,
          700_001_476,
          700_003_459,
          798_290_957,
          810_000_477,
          810_006_588,
          810_013_107,
          1_027_266_425,
          999_955_743,
          213_495_909
        },
        ModelRun::new);
    runSeeds(
        new int[] {
          500_115,
          500_157,
          500_447,
          900_146,
          900_248,
          264_300_082,
          264_300_111,
          453_425_975,
          621_000_045,
          624_000_070,
          642_000_141,
          661_000_026,
          711_002_682,
          721_000_138,
          666_000_076,
          720_001_615,
          721_000_598,
          731_002_755,
          110_001_621,
          473_955_676,
          828_625_274,
          999_952_812
        },
        ModelRun::withIntradayReports);
    runSeeds(new int[] {454_485_045}, RecoveryRun::new);
  }

  private void runSeeds(int[] seeds, BiFunction<Integer, Path, Run> runs) {
    Integer only = Integer.getInteger("bank.seed");
    List<Failure> failures =
        (only == null ? IntStream.of(seeds) : IntStream.of(only))
            .parallel()
            .mapToObj(seed -> run(seed, runs))
            .flatMap(Optional::stream)
            .toList();
    if (!failures.isEmpty()) {
      Failure first = failures.get(0);
      String summaries = String.join("\n", failures.stream().map(Failure::summary).toList());
      throw new AssertionError(
          failures.size()
              + " seeds failed:\n"
              + summaries
              + "\nsteps of seed "
              + first.seed()
              + ":\n"
              + first.story(),
          first.cause());
    }
  }

  private Optional<Failure> run(int seed, BiFunction<Integer, Path, Run> runs) {
    Path own = folder.resolve(seed + "-" + runsBegun.incrementAndGet());
    Run run = runs.apply(seed, own);
    try {
      Files.createDirectory(own);
      run.run();
      return Optional.empty();
    } catch (AssertionError | RuntimeException | IOException failure) {
      return Optional.of(new Failure(seed, failure, run.story()));
    }
  }
}
