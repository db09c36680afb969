package io.tallystick.e2e.restart;

import static io.tallystick.e2e.restart.StoredChecks.keeps;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.program.ledger.Codes;
import io.tallystick.system.Launcher;
import io.tallystick.system.StoredCommands;
import io.tallystick.system.StoredFolders;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This version reads what each release stored as that release did, and continues. The data is in
 * the repository and requires no Cassandra, so these tests never skip.
 */
@Tag("ci")
class ReleasedDataTest {
  /** Above the {@code transfer_max} of the stored policy, but within the account's balance. */
  private static final String ABOVE_POLICY =
"""
{"id":"large","debit_account_id":"vault","credit_account_id":"a:1","amount":"50001","ledger":"EUR","code":1}
""";

  @TempDir Path folder;

  static List<String> releases() throws IOException {
    return StoredFolders.releases();
  }

  static List<String> releasesWithAnArchive() throws IOException {
    return releasesWith("archive");
  }

  static List<String> releasesWithPrograms() throws IOException {
    return releasesWith("work");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theNodesFolderVerifiesAndGoesOn(String release) throws Exception {
    JsonNode answers = StoredFolders.releaseAnswers(release);
    Path data = StoredFolders.unpackRelease(release, folder).resolve("node");
    JsonNode status = answers.required("status");
    String head = status.get("sealed_height").asText() + ":" + status.get("sealed_hash").asText();
    TestNode.command("verify", "--without-cassandra", "--data", data.toString(), "--expect", head)
        .ok();

    StoredChecks.goesOnAlone(answers, data);

    assertThat(data.resolve("checkpoints"))
        .as("a start sets a checkpoint aside if it cannot read it")
        .isNotEmptyDirectory()
        .isDirectoryNotContaining("glob:**.bad");
    try (TestNode node = StoredChecks.node(answers, data).embed()) {
      assertThat(node.post("/v1/transfers", ABOVE_POLICY).body())
          .contains("policy_refused", "transfer_max");
    }
  }

  @ParameterizedTest
  @MethodSource("releasesWithAnArchive")
  void theArchiveIsRecoveredAndContinued(String release) throws Exception {
    Path archive = StoredFolders.unpackRelease(release, folder).resolve("archive");
    StoredChecks.isRecoveredAndContinued(
        StoredFolders.releaseAnswers(release), archive, folder.resolve("recovered"));
  }

  @ParameterizedTest
  @MethodSource("releasesWithPrograms")
  void theProgramsShowTheSameAndRepeatedCommandsBookNothing(String release) throws Exception {
    JsonNode answers = StoredFolders.releaseAnswers(release);
    Path work = StoredFolders.unpackRelease(release, folder).resolve("work");
    Clock clock = StoredFolders.clock(answers);
    try (TestNode node = TestNode.in(folder.resolve("node")).clock(clock).embed()) {
      Launcher tallystick =
          Launcher.in(work)
              .at(node.url())
              .with(Map.of("USER", "anna", "TALLYSTICK_CARDS_PASSWORD", "stored"));
      StoredNotes.arePrintedBack(node);
      List<JsonNode> usedCodes = transfers(node).stream().map(one -> one.required("code")).toList();
      showTheSame(answers, tallystick, clock);
      stateLimits(work, tallystick, clock);
      stateShared(work, tallystick, clock);
      List<JsonNode> booked = transfers(node);

      assertThat(answers.required("repeats")).isNotEmpty();
      for (JsonNode command : answers.get("repeats")) {
        tallystick.inThisJvm(clock, StoredCommands.current(command.asText())).ok();
      }

      onlyNewKindsOfBookkeepingWereAdded(usedCodes, booked, transfers(node));
      showTheSame(answers, tallystick, clock);
      if (answers.get("queries").has("fx queue list") || answers.get("queries").has("queue list")) {
        tallystick.inThisJvm(clock, "queue pay-in A EUR 10 --reference new").ok();
        tallystick.inThisJvm(clock, "queue run").ok();
        assertThat(tallystick.inThisJvm(clock, "queue list A/P1").ok().out()).contains("settled");
      }
    }
  }

  /** The upgrade step without which a card scheme's members cannot be imported again. */
  private static void stateLimits(Path work, Launcher tallystick, Clock clock) throws IOException {
    if (Files.isDirectory(work.resolve("cards"))
        && Files.notExists(work.resolve("cards/caps.csv"))) {
      Path limits = Files.createDirectory(work.resolve("limits"));
      Files.writeString(
          limits.resolve("caps.csv"), "member,currency,stop_at\nA,EUR,none\nB,EUR,none\n");
      tallystick.inThisJvm(clock, "cards table import limits").ok();
    }
  }

  /** The upgrade step without which the tables of a bank's own desk cannot be imported again. */
  private static void stateShared(Path work, Launcher tallystick, Clock clock) throws IOException {
    Path nostros = work.resolve("tables/nostros.csv");
    if (Files.exists(work.resolve("tables/own-bank.csv"))
        && !Files.readString(nostros).contains("shared")) {
      Files.write(
          nostros,
          Files.readAllLines(nostros).stream()
              .map(line -> line + (line.startsWith("nostro,") ? ",shared" : ",no"))
              .toList());
      tallystick.inThisJvm(clock, "fx table import tables").ok();
    }
  }

  /** A program may catch up on steps that the release did not record; those move no money. */
  private static void onlyNewKindsOfBookkeepingWereAdded(
      List<JsonNode> usedCodes, List<JsonNode> before, List<JsonNode> now) {
    assertThat(now).containsAll(before);
    for (JsonNode added : now.stream().filter(transfer -> !before.contains(transfer)).toList()) {
      if (storesStatement(added) || storesSettlementTerms(added)) {
        assertThat(added.required("amount").asText()).as("%s", added).isEqualTo("0");
      } else if (!switchesMembers(added)) {
        assertThat(added.required("ledger").asText()).as("%s", added).isEqualTo("OPS");
        assertThat(usedCodes).as("%s", added).doesNotContain(added.required("code"));
      }
    }
  }

  /**
   * Releases up to 0.7 did not store a confirmation's terms. The event shares its code with older
   * ones.
   */
  private static boolean storesSettlementTerms(JsonNode transfer) {
    return transfer.path("note").asText().startsWith("terms-stated ");
  }

  /** Even an unchanged table of members gets a new version, which marks them as forwarded. */
  private static boolean switchesMembers(JsonNode transfer) {
    int code = transfer.required("code").asInt();
    String note = transfer.path("note").asText();
    return (code == Codes.CARD_TABLE && note.startsWith("members "))
        || (code == Codes.CARD_TABLE_PART && note.contains("forwarded"));
  }

  /** Releases up to 0.7 stored neither a statement's format nor its entries. */
  private static boolean storesStatement(JsonNode transfer) {
    int code = transfer.required("code").asInt();
    return code == Codes.BANK_TURN
        || code == Codes.BANK_PAGE
        || (code == Codes.BANK_RECORD
            && transfer.required("note").asText().matches("[{]\"type\":\"(statement|lines)\".*"));
  }

  /** The whole history, which fits one page. */
  private static List<JsonNode> transfers(TestNode node) throws Exception {
    List<JsonNode> all = new ArrayList<>();
    StoredChecks.read(node, "/v1/transfers?limit=1000").required("transfers").forEach(all::add);
    assertThat(all).hasSizeBetween(1, 999);
    return all;
  }

  private static void showTheSame(JsonNode answers, Launcher tallystick, Clock clock) {
    assertThat(answers.required("queries")).isNotEmpty();
    for (Map.Entry<String, JsonNode> query : answers.get("queries").properties()) {
      JsonNode now =
          tallystick
              .inThisJvm(clock, StoredCommands.current(query.getKey()) + " --json")
              .ok()
              .json();
      keeps(query.getValue(), now, query.getKey());
    }
  }

  private static List<String> releasesWith(String part) throws IOException {
    List<String> releases = new ArrayList<>();
    for (String release : StoredFolders.releases()) {
      if (StoredFolders.releaseHas(release, part)) {
        releases.add(release);
      }
    }
    return releases;
  }
}
