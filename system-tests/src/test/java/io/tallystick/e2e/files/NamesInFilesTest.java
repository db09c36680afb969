package io.tallystick.e2e.files;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.format.Json;
import io.tallystick.client.ApiClient;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names and notes of transfers in files, against a real node. */
@Tag("ci")
class NamesInFilesTest {
  private static final String COLUMNS = "id,debit_account,credit_account,amount,currency,code";

  @TempDir static Path data;
  private static TestNode node;

  @TempDir Path folder;

  @BeforeAll
  static void start() {
    node = TestNode.in(data.resolve("node")).embed();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void accounts() throws Exception {
    Files.writeString(folder.resolve("accounts.csv"), "account,currency,code\na,EUR,1\nb,EUR,1\n");
  }

  private Ran importing(TestNode to, Path transfers) {
    return to.client(
        "import",
        "--accounts-file",
        folder.resolve("accounts.csv").toString(),
        "--transfers-file",
        transfers.toString(),
        "--rejects",
        folder.resolve("rejects.csv").toString());
  }

  private Ran imported(TestNode to, Path transfers) {
    Ran ran = importing(to, transfers);
    assertThat(ran.exitCode()).as(ran.err()).isZero();
    return ran;
  }

  private Path file(String header, String... rows) throws Exception {
    return Files.writeString(
        folder.resolve("transfers.csv"), header + "\n" + String.join("\n", rows) + "\n");
  }

  private static JsonNode transfer(String id) throws Exception {
    return Json.mapper().readTree(node.get("/v1/transfers/" + ApiClient.encode(id)).body());
  }

  @ParameterizedTest(name = "{0}, with {1} {2}: called {3}, note {4}")
  @CsvSource(
      nullValues = "-",
      value = {
        // id, additional column, its cell, name, note
        "t-1, note, rent, t-1, rent",
        "müller/2, Memo, =1+1, müller/2, =1+1",
        "6BA7B810-9dad-11d1-80b4-00c04fd430c8, Notes, -, 6BA7B810-9dad-11d1-80b4-00c04fd430c8, -",
        "4711, reference, R 5, -, R 5",
        "0042, Description, 'a  b', 0042, 'a  b'",
        "340282366920938463463374607431768211000, x, y, 340282366920938463463374607431768211000, -",
        "4712, name, 04712, 04712, -",
        "0x41cb7fbc01d4c9a07ff4a88b4b4a4dcb, name, John, -, -",
        "t-2, name, John, t-2, -",
        "t-3, name, 1234567890123456789012345678901234567890123, t-3, -",
      })
  void aRowKeepsWhatItsSenderWrote(String id, String column, String cell, String name, String note)
      throws Exception {
    imported(node, file(COLUMNS + "," + column, id + ",a,b,1,EUR,1," + (cell == null ? "" : cell)));
    assertThat(transfer(id).path("name").textValue()).isEqualTo(name);
    assertThat(transfer(id).path("note").textValue()).isEqualTo(note);
  }

  @Test
  void anExportOfAnImportOfAnExportIsTheSame() throws Exception {
    try (TestNode one = TestNode.in(folder.resolve("one")).embed();
        TestNode two = TestNode.in(folder.resolve("two")).embed()) {
      imported(
          one,
          file(
              COLUMNS + ",note,flags,pending_id",
              "t-1,a,b,1,EUR,1,\"said \"\"yes\"\", then paid\",,",
              "6ba7b810-9dad-11d1-80b4-00c04fd430c8,a,b,2,EUR,1,'@home,,",
              "17,a,b,3,EUR,1,,pending,",
              "0018,,,,EUR,,-5 %,post_pending_transfer,17"));
      List<String> first = exported(one, "first.csv");
      assertThat(first).anyMatch(row -> row.contains(",t-1,")).hasSize(5);
      imported(two, folder.resolve("first.csv"));
      assertThat(exported(two, "second.csv")).isEqualTo(first);
      assertThat(imported(one, folder.resolve("second.csv")).out())
          .containsPattern("transfers +4 +0 +4 +0");
    }
  }

  /** Exported rows without their times. */
  private List<String> exported(TestNode from, String name) throws Exception {
    Path file = folder.resolve(name);
    assertThat(from.client("export", "--transfers-file", file.toString()).exitCode()).isZero();
    return Files.readAllLines(file).stream().map(row -> row.replaceAll(",\\d{19},", ",,")).toList();
  }

  @Test
  void notesOfManyMegabytesAllArrive() throws Exception {
    int rows = 3_000;
    String note = "é".repeat(500);
    imported(
        node,
        file(
            COLUMNS + ",note,flags",
            IntStream.range(0, rows)
                .mapToObj(
                    i -> "m-" + i + ",a,b,1,EUR,9," + note + i + (i % 3 < 2 ? ",linked" : ","))
                .toArray(String[]::new)));
    for (int row : new int[] {0, 1_021, rows - 1}) {
      assertThat(transfer("m-" + row).path("note").asText()).isEqualTo(note + row);
    }
  }

  @Test
  void aLineBreakInANoteBecomesASpaceAndTheImportSaysSo() throws Exception {
    Ran ran = imported(node, file(COLUMNS + ",note", "n-1,a,b,1,EUR,1,\"two\nlines\""));
    assertThat(transfer("n-1").path("note").asText()).isEqualTo("two lines");
    assertThat(ran.err()).contains("notes changed", ": 1, first on line 2");
  }

  @ParameterizedTest
  @CsvSource({"long-1", "7001"})
  void aNoteThatIsTooLongRejectsOnlyARowThatHasNotSettled(String id) throws Exception {
    String row = id + ",a,b,1,EUR,1,";
    String fitting = "ü".repeat(512);

    Ran rejected = importing(node, file(COLUMNS + ",note", row + fitting + "x"));
    assertThat(rejected.exitCode()).isEqualTo(1);
    assertThat(folder.resolve("rejects.csv")).content().contains("1025 bytes", "keep the row's id");
    assertThat(node.get("/v1/transfers/" + id).statusCode()).isEqualTo(404);

    assertThat(imported(node, file(COLUMNS + ",note", row + fitting)).out())
        .containsPattern("transfers +1 +1 +0 +0");
    assertThat(imported(node, file(COLUMNS + ",note", row + fitting + "x")).out())
        .containsPattern("transfers +1 +0 +1 +0");
    assertThat(transfer(id).path("note").asText()).isEqualTo(fitting);
  }

  @Test
  void postsAndVoidsFollowAHoldThatGotANewId() throws Exception {
    Path accounts = folder.resolve("accounts.csv");
    Files.writeString(
        accounts,
        "account,currency,code,flags\na,EUR,1,\nb,EUR,1,\n"
            + "purse,EUR,1,debits_must_not_exceed_credits\n");
    String header = COLUMNS + ",flags,pending_id";
    String[] rows = {
      "h-1,purse,b,5,EUR,1,pending,",
      "p-1,,,3,EUR,,post_pending_transfer,h-1",
      "h-2,purse,b,5,EUR,1,linked|pending,",
      "p-2,,,,EUR,,post_pending_transfer,h-2",
      "h-3,purse,b,6,EUR,1,pending,",
      "v-3,,,,EUR,,void_pending_transfer,h-3"
    };
    String[] command = {
      "import",
      "--accounts-file",
      accounts.toString(),
      "--transfers-file",
      file(header, rows).toString(),
      "--rejects",
      folder.resolve("rejects.csv").toString()
    };
    String[] again = Arrays.copyOf(command, command.length + 1);
    again[command.length] = "--retry-refused";
    assertThat(node.client(command).out()).containsPattern("transfers +6 +0 +0 +6");
    imported(node, file(COLUMNS, "f-1,a,purse,100,EUR,1"));
    file(header, rows);
    assertThat(node.client(command).out()).containsPattern("transfers +6 +0 +0 +6");
    Ran settled = node.client(again);
    assertThat(settled.out()).as(settled.err()).containsPattern("transfers +6 +6 +0 +0");
    assertThat(node.client(command).out()).containsPattern("transfers +6 +0 +6 +0");
    assertThat(transfer("retry:2:p-1").path("pending_id"))
        .isEqualTo(transfer("retry:2:h-1").get("id"));
    assertThat(transfer("p-2").path("pending_id")).isEqualTo(transfer("retry:2:h-2").get("id"));
    assertThat(transfer("retry:2:h-3").path("pending_state").asText()).isEqualTo("voided");
    JsonNode purse = Json.mapper().readTree(node.get("/v1/accounts/purse").body());
    assertThat(purse.path("debits_posted").asText()).isEqualTo("800");
    assertThat(purse.path("debits_pending").asText()).isEqualTo("0");
  }

  @Test
  void aPostThatComesLaterFindsItsHoldUnderTheNewId() throws Exception {
    Path accounts = folder.resolve("accounts.csv");
    Files.writeString(
        accounts,
        "account,currency,code,flags\na,EUR,1,\nb,EUR,1,\n"
            + "late,EUR,1,debits_must_not_exceed_credits\n");
    String header = COLUMNS + ",flags,pending_id";
    String hold = "h-4,late,b,5,EUR,1,pending,";
    for (String row :
        List.of(hold, "f-4,a,late,5,EUR,1,,", hold, "p-4,,,,EUR,,post_pending_transfer,h-4")) {
      node.client(
          "import",
          "--accounts-file",
          accounts.toString(),
          "--transfers-file",
          file(header, row).toString(),
          "--rejects",
          folder.resolve("rejects.csv").toString(),
          "--retry-refused");
    }
    JsonNode late = Json.mapper().readTree(node.get("/v1/accounts/late").body());
    assertThat(late.path("debits_posted").asText()).isEqualTo("500");
  }
}
