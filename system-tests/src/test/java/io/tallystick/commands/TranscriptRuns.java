package io.tallystick.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the transcripts that a subclass chooses, or some of them: {@code -Dtranscripts=api,ledger}.
 * Logs go to target/transcripts.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class TranscriptRuns {
  protected static final Set<String> PROGRAM_TUTORIALS =
      Set.of("bilateral-day", "card-day", "fx-day");
  static final Set<String> PROGRAM_GUIDES =
      Set.of("authorisation", "banks", "cards", "disputes", "fx", "fx-default", "queue", "routing");

  static final Path LOGS = Path.of("target", "transcripts");

  private Workplace workplace;

  @BeforeAll
  protected void open(@TempDir Path folder) throws IOException {
    workplace = new Workplace(folder);
  }

  @AfterAll
  protected void close() throws IOException {
    workplace.close();
  }

  protected abstract boolean runs(String transcript);

  protected Stream<Named<Transcript>> transcripts() throws IOException {
    String names = System.getProperty("transcripts", ".*").replace(',', '|');
    return Transcript.all().stream()
        .filter(one -> runs(one.name()) && one.name().matches(names))
        .map(one -> Named.of(one.name(), one));
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("transcripts")
  protected void runsAsWritten(Transcript transcript) throws IOException {
    Path file = Files.createDirectories(LOGS).resolve(transcript.name() + ".log");
    try (Writer log = Files.newBufferedWriter(file);
        Shell shell = workplace.newShell()) {
      List<String> differences = Replay.differences(transcript, shell, log);
      assertThat(differences)
          .withFailMessage("%s%nThe whole session: %s", String.join("\n", differences), file)
          .isEmpty();
    }
  }
}
