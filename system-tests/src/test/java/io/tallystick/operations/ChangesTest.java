package io.tallystick.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code export --follow} and {@code --after} against real nodes. */
@Tag("cluster")
class ChangesTest {
  @TempDir Path folder;

  @Test
  void theFileHasEveryTransferOnceThroughAKillAndAFailover() throws Exception {
    Path file = Files.createFile(folder.resolve("changes.jsonl"));
    try (TestCluster group = TestCluster.embed(folder, 3)) {
      Payments.awaitReady(group);
      int leader = group.awaitLeader();
      TestNode other = group.node(leader % 3 + 1);
      Object[] follow = {
        "export",
        "--follow",
        "--transfers-file",
        file,
        "--url",
        group.node(leader).url(),
        "--fallback-url",
        other.url()
      };
      Payments.openAccounts(other);
      Payments.pay(other, 1, 10);
      try (Running export = Launcher.in(folder).start(follow)) {
        awaitLines(file, 10);
        assertThat(
                other
                    .client("export", "--after", "start", "--transfers-file", file.toString())
                    .exits(1)
                    .text())
            .contains("Another export");
        export.kill();
      }
      String lines = Files.readString(file);
      Files.writeString(file, lines.substring(0, lines.length() - 20));
      Payments.pay(other, 11, 20);

      try (Running export = Launcher.in(folder).start(follow)) {
        awaitLines(file, 20);
        group.stop(leader);
        Payments.pay(other, 21, 30);
        awaitLines(file, 30);
        assertThat(export.stop().err()).contains("continuing after the last line", "retrying");
      }
      assertThat(Payments.field("name", Files.readString(file))).isEqualTo(Payments.ids(1, 30));
    }
  }

  private static void awaitLines(Path file, int count) {
    Awaitility.await()
        .atMost(Payments.PATIENCE)
        .until(() -> Files.readString(file).chars().filter(c -> c == '\n').count() >= count);
  }

  @Test
  void aParticipantSeesItsOwnTransfersOnPagesOfAnySize() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("data")).signed().embed()) {
      SignedClient a = node.banks().participant("bank-a", "submit", "read");
      SignedClient b = node.banks().participant("bank-b", "submit", "read");
      SignedClient c = node.banks().participant("bank-c", "submit", "read");
      node.banks().open(a, b, c);
      a.result("/v1/transfers", SignedBanks.transfer("ab", "main", "@bank-b/main"));
      b.result("/v1/transfers", SignedBanks.transfer("bc", "main", "@bank-c/main"));
      a.result("/v1/transfers", SignedBanks.transfer("refused", "main", "nowhere"));
      c.result(
          "/v1/transfers",
          SignedBanks.transfer("ca", "main", "@bank-a/main")
              .replace("}", ",\"flags\":[\"pending\"],\"timeout\":1}"));

      Awaitility.await()
          .atMost(Payments.PATIENCE)
          .until(() -> changes(node.operator(), 1_000).size() == 4);
      for (int limit : new int[] {1, 2, 1_000}) {
        assertThat(changes(a, limit))
            .containsExactly(
                "transfer_created main",
                "transfer_created @bank-c/main",
                "pending_expired @bank-c/main");
      }
      assertThat(node.banks().key("bank-a", "submit").refusal("/v1/changes")).contains("403");
    }
  }

  /** Type and debit account of every change. */
  private static List<String> changes(SignedClient reader, int limit) throws Exception {
    List<String> seen = new ArrayList<>();
    String cursor = "start";
    JsonNode page;
    do {
      page = SignedClient.json(reader.get("/v1/changes?limit=" + limit + "&after=" + cursor));
      page.path("changes")
          .forEach(
              change ->
                  seen.add(
                      change.get("type").asText() + " " + change.get("debit_account_id").asText()));
      cursor = page.get("cursor").asText();
    } while (page.get("more").asBoolean());
    return seen;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aRestartBeforeTheFirstLineSkipsNothingAfterNow(int before) throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("data")).embed()) {
      Path file = folder.resolve("changes.jsonl");
      String[] export = {"export", "--after", "now", "--transfers-file", file.toString()};
      Payments.openAccounts(node);
      if (before > 0) {
        Payments.pay(node, 1, before);
      }
      node.client(export).ok();
      assertThat(file).isEmptyFile();

      Payments.pay(node, 3, 4);
      node.client(export).ok();

      assertThat(Payments.field("name", Files.readString(file))).isEqualTo(Payments.ids(3, 4));
    }
  }

  @Test
  void aCursorContinuesOnlyItsOwnLedger() throws Exception {
    try (TestNode one = TestNode.in(folder.resolve("one")).embed();
        TestNode other = TestNode.in(folder.resolve("other")).embed()) {
      assertThat(Payments.settled(one)).isEmpty();
      for (TestNode node : List.of(one, other)) {
        Payments.openAccounts(node);
        Payments.pay(node, 1, 3);
      }
      one.create(
          "/v1/transfers",
          SignedBanks.transfer("t-4", "a", "b").replace("}", ",\"note\":\"Zürich\"}"));
      String cursor =
          Payments.field("cursor", one.client("export", "--after", "start").ok().out()).get(1);

      String rest = one.client("export", "--after", cursor).ok().out();
      assertThat(Payments.field("name", rest)).isEqualTo(Payments.ids(3, 4));
      assertThat(Payments.field("note", rest)).endsWith("Zürich");
      assertThat(rest).isASCII();
      Path file = folder.resolve("changes.jsonl");
      one.client("export", "--after", "start", "--transfers-file", file.toString()).ok();
      Files.move(file, folder.resolve("rotated.jsonl"));
      Payments.pay(one, 5, 6);
      one.client("export", "--after", "start", "--transfers-file", file.toString()).ok();
      assertThat(Payments.field("name", Files.readString(file))).isEqualTo(Payments.ids(5, 6));
      assertThat(other.client("export", "--after", cursor).exits(1).text())
          .contains("another ledger");
      assertThat(one.client("export", "--after", "17").text()).contains("must be start");
      one.client("export", "--follow", "--accounts-file", "accounts.csv").exits(2);
    }
  }
}
