package io.tallystick.cards.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transcripts clear the samples; this covers their text and the refusals. */
class SampleCommandsTest {
  private static final Instant NOW = Instant.parse("2028-12-31T23:59:59.5Z");

  @TempDir Path folder;
  private final StringWriter text = new StringWriter();

  private int write(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(List.of("--out", file().toString()));
    PrintWriter out = new PrintWriter(text, true);
    return CardsCommandLine.create(
            new ProgramContext(
                out, out, options -> InMemoryLedger.unsigned(Code::isOurs), () -> NOW, Map.of()))
        .executeInsideServer(words);
  }

  private Path file() {
    return folder.resolve("sample.tcf");
  }

  @Test
  void salesHaveTheDayAndNumbersOfTheirFileAndReplaceNothing() throws IOException {
    assertThat(write("file sample a/2 500 0.01")).isZero();
    assertThat(write("file sample A/3 1")).isEqualTo(2);
    assertThat(Files.readAllLines(file()))
        .satisfiesExactly(
            line -> assertThat(line).isEqualTo("H|TCF1|A|2|2028-12-31T23:59:59Z"),
            line ->
                assertThat(line)
                    .startsWith("P|7541333836600000000200")
                    .contains("|50000|EUR|2028-12-31|"),
            line -> assertThat(line).startsWith("P|7541333836600000000201").contains("|1|EUR|"),
            line -> assertThat(line).startsWith("T|2|EUR:2:50001:0|"));
  }

  @ParameterizedTest
  @CsvSource({
    "file sample A 1, such as A/1",
    "file sample A|B/1 1, such as A/1",
    "file sample A/1 5 0, an amount is 0.01 to",
    "file sample A/1 1.001, at most 2 decimal places",
    "file sample A/1 1 --network-id 7, 15 digits",
    "dispute sample B/1 7 1 chargeback, 23 digits",
    "dispute sample B/1 75413336322000000001009 1 decision, a stage is chargeback"
  })
  void wrongInputWritesNothing(String command, String message) {
    assertThat(write(command)).isNotZero();
    assertThat(text.toString()).contains(message);
    assertThat(folder).isEmptyDirectory();
  }
}
