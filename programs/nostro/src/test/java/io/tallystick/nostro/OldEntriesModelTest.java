package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The runs of {@link BankModelTest} with seven weeks between their days, so that late files,
 * reversals and returns concern what was dropped from memory. Each seed runs twice: books that drop
 * all they can before each file must submit the same transfers as books that keep everything.
 */
final class OldEntriesModelTest {
  private static final int[] SEEDS = Seeds.from(1, 8, 50);

  @TempDir(factory = BankModelTest.InMemory.class)
  Path folder;

  @Test
  void droppingOldEntriesChangesNoTransfer() throws IOException {
    int shortened = 0;
    for (int seed : SEEDS) {
      ModelRun dropping = run(seed, /* drops= */ true);
      List<String> expected = run(seed, /* drops= */ false).transfers();

      assertThat(dropping.transfers()).as(dropping::story).isEqualTo(expected);
      shortened += dropping.hasDropped() ? 1 : 0;
    }
    assertThat(shortened).as("seeds that dropped entries").isGreaterThan(SEEDS.length / 3);
  }

  private ModelRun run(int seed, boolean drops) throws IOException {
    ModelRun run =
        ModelRun.ofMonths(seed, Files.createDirectory(folder.resolve(seed + "-" + drops)), drops);
    try {
      run.run();
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(
          "seed %d, drops %b:%n%s".formatted(seed, drops, run.story()), failure);
    }
    return run;
  }
}
