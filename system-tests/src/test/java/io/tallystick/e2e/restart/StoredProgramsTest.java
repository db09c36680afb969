package io.tallystick.e2e.restart;

import static io.tallystick.e2e.restart.StoredChecks.keeps;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.system.Launcher;
import io.tallystick.system.StoredCommands;
import io.tallystick.system.StoredFolders;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ledgers and folders on which released versions ran the demos of card clearing and the desk. */
@Tag("upgrade")
class StoredProgramsTest {
  /** The others depend on today's date, or are not commands. */
  private static final List<String> QUERIES =
      List.of(
          "cards position",
          "cards window list",
          "cards bank orders",
          "fx trades",
          "fx bank orders");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "programs-6c003f9e",
        "programs-b8628f67",
        "programs-77c28c75",
        "programs-ad711609",
        "programs-53eddeba"
      })
  void theAnswersStayAndFilesSentAgainBookNothing(String name) throws Exception {
    JsonNode answers = StoredFolders.sharedAnswers(name);
    Path work = StoredFolders.unpackShared(name, folder).resolve("work");
    try (TestNode node = TestNode.in(folder.resolve("node")).embed()) {
      Launcher tallystick =
          Launcher.in(work).at(node.url()).with("TALLYSTICK_CARDS_PASSWORD", "stored");
      StoredNotes.arePrintedBack(node);
      List<JsonNode> before = postedMoney(node);

      tallystick.inThisJvm("fx trade import data/fx/fx/demo/trades-ALPHA.csv").ok();
      for (String program : List.of("cards", "fx")) {
        loadAgain(
            tallystick, program, work.resolve(Path.of("data", program, program, "bank/done")));
      }

      assertThat(postedMoney(node)).isEqualTo(before);
      assertThat(
              tallystick.inThisJvm("cards posting check --json").ok().json().required("unbacked"))
          .isEmpty();
      for (String query : QUERIES) {
        if (answers.has(query)) {
          keeps(
              answers.get(query),
              tallystick.inThisJvm(StoredCommands.current(query) + " --json").ok().json(),
              query);
        }
      }
    }
  }

  private static void loadAgain(Launcher tallystick, String program, Path done) throws IOException {
    if (Files.isDirectory(done)) {
      try (Stream<Path> files = Files.list(done)) {
        tallystick.inThisJvm(program + " bank import", files.sorted().toArray()).ok();
      }
    }
  }

  /** The total of each ledger except the programs' own bookkeeping. */
  private static List<JsonNode> postedMoney(TestNode node) {
    List<JsonNode> totals = new ArrayList<>();
    for (JsonNode ledger : node.client("ledger", "list", "--json").ok().json().path("ledgers")) {
      if (!ledger.path("code").asText().equals("OPS")) {
        totals.add(ledger.required("debits_posted"));
      }
    }
    assertThat(totals).isNotEmpty();
    return totals;
  }
}
