package io.tallystick.rehearsal;

import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The outcome of a {@link Rehearsal}.
 *
 * @param failure empty if all checks held
 */
record Run(int seed, Optional<Throwable> failure, String transcript) {

  /** The property that selects one seed, and keeps its transcript. */
  static final String SEED = "rehearsal.seed";

  static Run of(int seed) {
    return of(seed, world -> world.ledger, Rehearsal::play);
  }

  /**
   * Plays a seed in a folder of its own.
   *
   * @param ledger gives the programs' view of the world's ledger
   */
  static Run of(int seed, Function<World, Ledger> ledger, Consumer<Rehearsal> script) {
    try {
      Path folder = Files.createTempDirectory("rehearsal");
      try {
        return play(seed, new World(seed, folder), ledger, script);
      } finally {
        try (Stream<Path> files = Files.walk(folder)) {
          files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Run play(
      int seed, World world, Function<World, Ledger> ledger, Consumer<Rehearsal> script) {
    try {
      script.accept(new Rehearsal(world, ledger.apply(world)));
      return new Run(seed, Optional.empty(), world.transcript());
    } catch (AssertionError | RuntimeException e) {
      return new Run(seed, Optional.of(e), world.transcript() + e + '\n');
    }
  }

  /** The check that has failed. */
  Optional<Check> violated() {
    return failure
        .filter(Check.Violation.class::isInstance)
        .map(violation -> ((Check.Violation) violation).check);
  }

  /** Fails with the seed, and keeps the transcript in {@code target/rehearsal}. */
  void requireAllChecks() throws IOException {
    Path file = Path.of("target/rehearsal", seed + ".txt");
    if (failure.isPresent() || System.getProperty(SEED) != null) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, transcript);
    }
    if (failure.isPresent()) {
      throw new AssertionError(
          "seed %d: %s%nThe transcript is %s. Repeat it with -Dtest=RehearsalTest -Drehearsal.seed=%d"
              .formatted(seed, failure.get().getMessage(), file.toAbsolutePath(), seed),
          failure.get());
    }
  }
}
