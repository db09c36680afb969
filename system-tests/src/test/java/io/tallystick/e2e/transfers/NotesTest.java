package io.tallystick.e2e.transfers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.base.LittleEndian;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A transfer's note is returned wherever the transfer is. */
@Tag("ci")
public class NotesTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ROW =
"""
{"id":"%s","debit_account_id":"a","credit_account_id":"b","amount":"%d","ledger":"EUR","code":1,"note":"%s"}
""";

  @TempDir Path folder;

  @Test
  void aNoteIsShownInEveryViewAndOutlivesARestart() throws Exception {
    try (TestNode node = node()) {
      declare(node);
      assertThat(node.post("/v1/transfers", ROW.formatted("t-1", 5, "Miete März 🏠")).body())
          .contains("created");
      assertThat(node.post("/v1/transfers", ROW.formatted("t-1", 5, "another")).body())
          .contains("\"exists\"");
      Ran ran =
          node.client(
              ("transfer submit --id t-2 --debit a --credit b --amount 1 --ledger EUR --code 1"
                      + " --note invoice")
                  .split(" "));
      assertThat(ran.exitCode()).isZero();
      assertShown(node);
    }
    assertThat(
            TestNode.command("verify", "--without-cassandra", "--data", folder.toString())
                .exitCode())
        .isZero();
    try (TestNode node = node()) {
      assertShown(node);
    }
  }

  private void assertShown(TestNode node) throws Exception {
    assertThat(noteOf(node, "t-1")).isEqualTo("Miete März 🏠");
    assertThat(noteOf(node, "t-2")).isEqualTo("invoice");
    for (String path :
        new String[] {"/v1/transfers?code=1", "/v1/accounts/a/transfers?side=debit"}) {
      assertThat(node.get(path).body())
          .contains("Miete März ", "\"note\":\"invoice\"", "\"name\":\"t-2\"");
    }
    String height = JSON.readTree(node.get("/v1/transfers/t-1").body()).path("height").asText();
    assertThat(node.get("/v1/batches/" + height + "/records").body())
        .contains("Miete März ", "\"name\":\"t-1\"");
    assertThat(node.get("/v1/transfers/t-1/proof").statusCode()).isEqualTo(200);
    assertThat(node.client("transfer", "show", "t-1").out()).contains("Miete März 🏠");
    assertThat(node.client("account", "show", "a", "--history").out()).contains("invoice", "t-2");
    Path file = folder.resolveSibling(folder.getFileName() + "-transfers.csv");
    assertThat(node.client("export", "--transfers-file", file.toString()).exitCode()).isZero();
    assertThat(Files.readString(file)).contains(",note,name,").contains(",invoice,t-2,");
  }

  @Test
  void aBrokenChainLeavesNoNoteAndARefusedTextNothingAtAll() throws Exception {
    try (TestNode node = node()) {
      declare(node);
      String first =
          ROW.formatted("c-1", 5, "first leg")
              .replace("\"code\"", "\"flags\":[\"linked\"],\"code\"");
      String second = ROW.formatted("c-2", 5, "second leg").replace("\"b\"", "\"nobody\"");
      String third = ROW.formatted("c-3", 5, "alone");
      assertThat(node.post("/v1/transfers", "[" + first + "," + second + "," + third + "]").body())
          .contains("linked_event_failed", "credit_account_not_found", "created");
      String height = JSON.readTree(node.get("/v1/transfers/c-3").body()).path("height").asText();
      assertThat(node.get("/v1/batches/" + height + "/records").body())
          .contains("alone")
          .doesNotContain("leg");
      for (String note : new String[] {"", "a\\nb", "\\u0085", "\\ud800", "é".repeat(513)}) {
        assertThat(node.post("/v1/transfers", ROW.formatted("n-1", 5, note)).body())
            .as(note)
            .contains("note_malformed");
      }
      assertThat(node.post("/v1/transfers", ROW.formatted("n-1", 5, "é".repeat(512))).body())
          .contains("created");
    }
  }

  @Test
  void theSecondBinaryFormCarriesNotes() throws Exception {
    try (TestNode node = node()) {
      declare(node);
      byte[] rows = new byte[2 * 128];
      for (int row = 0; row < 2; row++) {
        int at = row * 128;
        TransferRequest.id(rows, at, 0, 70 + row);
        Id debit = Id.ofName("", "a");
        Id credit = Id.ofName("", "b");
        TransferRequest.debitAccountId(rows, at, debit.high(), debit.low());
        TransferRequest.creditAccountId(rows, at, credit.high(), credit.low());
        TransferRequest.amount(rows, at, 1);
        TransferRequest.ledger(rows, at, 978);
        TransferRequest.code(rows, at, 1);
      }
      byte[] note = "café".getBytes(StandardCharsets.UTF_8);
      byte[] item = new byte[7 + note.length];
      item[0] = 7;
      LittleEndian.putInt(item, 1, 1);
      LittleEndian.putShort(item, 5, note.length);
      System.arraycopy(note, 0, item, 7, note.length);
      assertThat(send(node, body(2, rows, item)).body()).isEmpty();
      assertThat(noteOf(node, "71")).isEqualTo("café");
      assertThat(noteOf(node, "70")).isNull();
      byte[] name = {1, 0, 0, 0, 0, 3, 0, 'b', '-', '1'};
      assertThat(text(send(node, body(2, rows, name)))).contains("id_malformed");
      TransferRequest.id(rows, 0, 0, 0);
      assertThat(send(node, body(2, rows, name)).statusCode()).isEqualTo(200);
      assertThat(field(node, "b-1", "name")).isEqualTo("b-1");
      item[0] = 6;
      assertThat(text(send(node, body(2, rows, item)))).contains("annotations_malformed");
      assertThat(text(send(node, body(3, rows, item)))).contains("body_incomplete");
      item[0] = 7;
      item[9] = 1;
      assertThat(text(send(node, body(2, rows, item)))).contains("note_malformed");
    }
  }

  @Test
  void whatWasSentForTheIdComesBack() throws Exception {
    try (TestNode node = node()) {
      declare(node);
      String uuid = "6ba7b810-9dad-11d1-80b4-00c04fd430c8";
      for (String id : new String[] {"order/17", uuid, "4711"}) {
        assertThat(node.post("/v1/transfers", ROW.formatted(id, 5, "x")).body())
            .contains("created");
        assertThat(field(node, id.replace("/", "%2F"), "name")).isEqualTo(id);
      }
      // A refused transfer that burnt its id can also be found by its name.
      assertThat(
              node.post("/v1/transfers", ROW.formatted("r-1", 5, "x").replace("\"b\"", "\"c\""))
                  .body())
          .contains("credit_account_not_found");
      assertThat(field(node, "r-1", "name")).isEqualTo("r-1");
      assertThat(field(node, "r-1", "note")).isNull();
      assertThat(field(node, "4711", "id")).isEqualTo("4711");
      assertThat(field(node, "order%2F17", "id")).isEqualTo(Id.ofName("", "order/17").toHex());
    }
  }

  private static byte[] body(int rows, byte[] records, byte[] items) {
    return ByteBuffer.allocate(8 + records.length + items.length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(rows)
        .putInt(0)
        .put(records)
        .put(items)
        .array();
  }

  private static HttpResponse<byte[]> send(TestNode node, byte[] body) throws Exception {
    return TestNode.HTTP.send(
        HttpRequest.newBuilder(node.url().resolve("/v1/transfers"))
            .header("Content-Type", "application/vnd.tallystick.annotated-transfers")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
            .build(),
        HttpResponse.BodyHandlers.ofByteArray());
  }

  private static String text(HttpResponse<byte[]> response) {
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  public static String noteOf(TestNode node, String transfer) throws Exception {
    return field(node, transfer, "note");
  }

  private static String field(TestNode node, String transfer, String field) throws Exception {
    JsonNode found = JSON.readTree(node.get("/v1/transfers/" + transfer).body());
    return found.path(field).textValue();
  }

  private TestNode node() {
    return TestNode.in(folder).embed();
  }

  private static void declare(TestNode node) throws Exception {
    node.post("/v1/ledgers", "{\"code\":\"EUR\"}");
    assertThat(
            node.post(
                    "/v1/accounts",
                    "[{\"id\":\"a\",\"ledger\":\"EUR\",\"code\":1},{\"id\":\"b\",\"ledger\":\"EUR\",\"code\":1}]")
                .body())
        .contains("created");
  }
}
