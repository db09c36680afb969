package io.tallystick.e2e.security;

import static io.tallystick.system.SignedBanks.transfer;
import static io.tallystick.system.SignedClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Ran;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a key was stolen, all transfers submitted with it can be listed. */
@Tag("ci")
class SubmittingKeysTest {
  @TempDir Path folder;

  private final SigningKey root = SigningKey.generate();
  private SigningKey stolen;
  private SigningKey good;
  private SigningKey others;

  @Test
  void transfersShowTheirKeyAndAreFoundByIt() throws Exception {
    try (TestNode node = start()) {
      settle(node);
      assertShown(node);
    }
    assertThat(
            TestNode.command("verify", "--without-cassandra", "--data", data().toString())
                .exitCode())
        .isZero();
    try (TestNode node = start()) {
      assertShown(node);
    }
  }

  private Path data() {
    return folder.resolve("data");
  }

  private TestNode start() {
    return TestNode.in(data()).signed(root).embed();
  }

  private void settle(TestNode node) throws Exception {
    SignedClient operator = new SignedClient(node.url(), root);
    SignedBanks banks = new SignedBanks(operator);
    SignedClient thief = banks.participant("bank-a", "submit", "read", "admin");
    SignedClient a = banks.key("bank-a", "submit", "read");
    SignedClient b = banks.participant("bank-b", "submit", "read");
    stolen = thief.key;
    good = a.key;
    others = b.key;
    banks.open(a, b, operator);
    assertThat(a.result("/v1/transfers", transfer("a-1", "main", "@bank-b/main")))
        .isEqualTo("created");
    assertThat(thief.result("/v1/transfers", transfer("x-1", "main", "@bank-b/main")))
        .isEqualTo("created");
    String many =
        "[%s,%s,%s]"
            .formatted(
                transfer("x-bad", "main", "nobody"),
                transfer("x-2", "main", "@bank-b/main"),
                transfer("x-3", "main", "@bank-b/main"));
    assertThat(thief.post("/v1/transfers", many).body()).contains("credit_account_not_found");
    assertThat(b.result("/v1/transfers", transfer("b-1", "main", "@bank-a/main")))
        .isEqualTo("created");
  }

  private void assertShown(TestNode node) throws Exception {
    SignedClient operator = new SignedClient(node.url(), root);
    SignedClient a = new SignedClient(node.url(), good);
    SignedClient b = new SignedClient(node.url(), others);
    String id = KeyIds.text(stolen.id());

    for (String transfer : List.of("x-1", "x-bad", "x-2", "x-3")) {
      assertThat(json(a.get("/v1/transfers/" + transfer)).path("key").asText())
          .as(transfer)
          .isEqualTo(id);
    }
    assertThat(json(a.get("/v1/transfers/a-1")).path("key").asText())
        .isEqualTo(KeyIds.text(good.id()));
    assertThat(names(operator, "/v1/transfers?key=" + id)).containsExactly("x-3", "x-2", "x-1");
    assertThat(names(operator, "/v1/transfers?key=" + id + "&limit=1"))
        .containsExactly("x-3", "x-2", "x-1");
    assertThat(names(operator, "/v1/transfers?submitter=bank-a"))
        .containsExactly("x-3", "x-2", "x-1", "a-1");
    assertThat(names(operator, "/v1/transfers?submitter=bank-b&key=" + id)).isEmpty();
    assertThat(a.get("/v1/accounts/main/transfers").body()).contains("\"key\":\"" + id + "\"");
    long height = json(a.get("/v1/transfers/x-2")).path("height").asLong();
    assertThat(operator.get("/v1/batches/" + height + "/records").body())
        .contains("\"key\":\"" + id + "\"");
    assertCommands(node, id);
    assertOthersSeeLittle(b, id);
  }

  private void assertCommands(TestNode node, String id) throws Exception {
    Path pem = folder.resolve("root.pem");
    if (!Files.exists(pem)) {
      KeyFile.write(pem, root);
    }
    String[] signed = {"--key", pem.toString()};
    assertThat(run(node, signed, "transfer", "show", "@bank-a/x-1")).contains("bank-a", id);
    assertThat(run(node, signed, "transfer", "list", "--signed-by", id))
        .contains("x-1", "x-3")
        .doesNotContain("a-1");
    assertThat(run(node, signed, "transfer", "list", "--submitter", "bank-b"))
        .contains("b-1")
        .doesNotContain("a-1");
    Path file = folder.resolve("transfers.csv");
    run(node, signed, "export", "--transfers-file", file.toString());
    assertThat(Files.readAllLines(file))
        .anySatisfy(line -> assertThat(line).contains(",submitter,key,"))
        .anySatisfy(line -> assertThat(line).contains(",x-1,bank-a," + id + ","));
  }

  private static String run(TestNode node, String[] signed, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of(signed));
    Ran ran = node.client(all.toArray(String[]::new));
    assertThat(ran.exitCode()).as(ran.err()).isZero();
    return ran.out();
  }

  /** A participant's keys are visible only to itself and to operators. */
  private static void assertOthersSeeLittle(SignedClient b, String id) throws Exception {
    JsonNode seen = json(b.get("/v1/transfers/@bank-a%2Fx-1"));
    assertThat(seen.path("submitter").asText()).isEqualTo("bank-a");
    assertThat(seen.has("key")).isFalse();
    assertThat(names(b, "/v1/transfers?submitter=bank-a"))
        .containsExactly("x-3", "x-2", "x-1", "a-1");
    assertThat(names(b, "/v1/transfers?submitter=nobody")).isEmpty();
    assertThat(b.refusal("/v1/transfers?key=" + id)).isEqualTo("422 submitter_unknown");
  }

  /** Names of all transfers found by a search, over all pages. */
  private static List<String> names(SignedClient client, String search) throws Exception {
    List<String> names = new ArrayList<>();
    String cursor = "";
    do {
      JsonNode page = json(client.get(search + cursor));
      page.path("transfers").forEach(row -> names.add(row.path("name").asText()));
      cursor = page.path("cursor").isNull() ? null : "&cursor=" + page.path("cursor").asText();
    } while (cursor != null);
    return names;
  }
}
