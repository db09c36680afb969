package io.tallystick.cards.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.options.Invocation;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.inbox.FolderId;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands against a drill change only folders that they have created. */
class DrillFoldersTest {
  private static final String REFUSAL = "folder_of_drill";

  @TempDir Path folder;
  private InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);

  @BeforeEach
  void drill() throws IOException {
    FolderId.of(folder.resolve("live/data/cards"));
    Files.createDirectories(folder.resolve("unserved/data/cards/out"));
    ledger.becomeDrill();
  }

  private String run(String directory, String line) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    Invocation invocation =
        new Invocation(out, out, Map.of(), folder.resolve(directory), () -> Instant.EPOCH);
    CardsCommandLine.create(new ProgramContext(invocation, options -> ledger))
        .execute(line.split(" "));
    return text.toString();
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.toList();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "serve",
        "member pay-out A EUR 1 --reference out-1",
        "bank item return 1",
        "bank reconcile",
        "bank import a.sta",
        "file import a.tcf",
        "window report 1"
      })
  void aLiveFolderIsRefusedUnchanged(String command) throws IOException {
    List<Path> before = files();

    assertThat(run("live", command)).contains(REFUSAL);
    assertThat(run("unserved", command)).contains(REFUSAL);

    assertThat(files()).isEqualTo(before);
  }

  @Test
  void aNewFolderServesAllCommandsOfTheDrillAndNoneOfTheLiveLedger() {
    // The folders above the working directory do not count.
    FolderId.of(folder);
    assertThat(run("new", "window report 1")).doesNotContain(REFUSAL);
    assertThat(run("new", "bank reconcile")).doesNotContain(REFUSAL);
    assertThat(run("new", "window report 1")).doesNotContain(REFUSAL);

    ledger = InMemoryLedger.signed(Code::isOurs);

    assertThat(run("new", "bank reconcile")).contains(REFUSAL);
    assertThat(run("live", "bank reconcile")).doesNotContain(REFUSAL);
  }
}
