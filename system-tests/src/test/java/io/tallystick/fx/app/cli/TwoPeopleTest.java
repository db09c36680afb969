package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.UserData;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.SharedTail;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Manually entered pay-ins and new limits, on a node that requires signed requests. */
@Tag("ci")
class TwoPeopleTest {
  @TempDir Path folder;
  private SignedDesk desk;
  private String text;

  private int run(String... arguments) {
    StringWriter written = new StringWriter();
    int exitCode = desk.run(written, arguments);
    text = written.toString();
    return exitCode;
  }

  /** Approves all waiting requests. */
  private static void approve(ApiClient api, SigningKey key) {
    String approvals = "/v1/accounts/" + Ops.CONTROL + "/approvals";
    ApprovalStatement waiting = ApprovalStatement.of(api.get(approvals).path("waiting").path(0));
    api.post(
        approvals + "/" + waiting.id().toHex(),
        JsonNodeFactory.instance
            .objectNode()
            .put("key", KeyIds.text(key.id()))
            .put("signature", Base64.getEncoder().encodeToString(key.sign(waiting.bytes()))));
  }

  private void askOneOfTwo() throws IOException {
    try (LedgerClient client = desk.client(desk.anna)) {
      SignedDesk.post(
          client,
          "/v1/accounts/" + Ops.CONTROL + "/policy",
          "{\"version\":0,\"approvals\":1,\"change_approvals\":1,\"approvers\":[\"%s\",\"%s\"]}"
              .formatted(KeyIds.text(desk.anna.id()), KeyIds.text(desk.ben.id())));
    }
  }

  /** A participant's own ids differ from those under which the ledger stores its transfers. */
  private void aSnapshotSavesReadingTheLedger() {
    try (LedgerClient client = desk.client(desk.anna)) {
      Ledger ledger = new RemoteLedger(client, Code::isOurs);
      HistorySource snapshot = Desks.source(folder.resolve("snapshot"), SharedTail.none());

      History all = new History(ledger, snapshot);
      assertThat(all.taken()).as("the desk's steps and tables").isGreaterThan(5);
      assertThat(all.save()).isTrue();
      History saved = new History(ledger, snapshot);
      assertThat(saved.taken()).isZero();
      assertThat(saved.turns().last()).isEqualTo(all.turns().last());
    }
  }

  @Test
  void aSecondPersonApprovesWithAKeyOfHisOwnAndNobodyDoesItAlone() throws Exception {
    try (SignedDesk started = SignedDesk.start(folder)) {
      desk = started;
      String tables = desk.writeTables("");
      assertThat(run("table", "import", tables)).as(text).isZero();
      askOneOfTwo();

      String[] payIn = {"member", "pay-in", "B", "SGD", "900.00", "--reference", "bank-18"};
      assertThat(run(payIn)).as(text).isZero();
      assertThat(text).contains("waits for a second person");
      try (LedgerClient client = desk.client(desk.anna)) {
        assertThat(new RemoteLedger(client, Code::isOurs).awaitingApproval())
            .as("pages do not offer it again")
            .contains(
                new WaitingRow(
                    Code.PAY_IN,
                    new Movement("ext:B:SGD", "fx:B:SGD", 90_000, "SGD"),
                    new UserData(Id.ZERO, 0, 7),
                    "pay-in bank-18 by anna"));
      }
      try (LedgerClient approver = desk.client(desk.anna)) {
        assertThatThrownBy(() -> approve(approver.api(), desk.anna))
            .hasMessageContaining("cannot approve their own requests");
      }
      assertThat(run("risk", "show", "B")).isZero();
      assertThat(text).contains("0.00").doesNotContain("666.90");
      try (LedgerClient approver = desk.client(desk.ben)) {
        approve(approver.api(), desk.ben);
        assertThat(run("risk", "show", "B")).isZero();
        assertThat(text).as("900 at 0.78, less 5 %").contains("666.90");
        assertThat(run(payIn)).isZero();
        assertThat(text).contains("was done before");

        desk.writeTables("A,SGD,1000.00\n");
        assertThat(run("table", "import", tables)).as(text).isEqualTo(4);
        assertThat(run("table", "import", tables)).as("asked again: " + text).isEqualTo(4);
        approve(approver.api(), desk.ben);
        assertThat(run("table", "import", tables)).as(text).isZero();
        assertThat(text).contains("short limit of A: SGD 1,000.00, was 0.00");
        aSnapshotSavesReadingTheLedger();
      }
    }
  }
}
