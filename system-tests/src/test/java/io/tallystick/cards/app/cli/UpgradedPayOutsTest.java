package io.tallystick.cards.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.settlement.bank.AutomaticPayOuts;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Launcher;
import io.tallystick.system.SignedClient;
import io.tallystick.system.StoredFolders;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Release 0.8 has left a card pay-out at each stage; {@code stored/README.md} lists them. */
@Tag("ci")
class UpgradedPayOutsTest {
  private static final String STORED = "orders-0.8.0";
  private static final String APPROVALS = "/v1/accounts/control/approvals";
  private static final String PAY_OUT = "cards member pay-out B EUR 100 --reference ";

  @TempDir Path folder;
  private Clock clock;

  @Test
  void eachIsPaidOnceAndAnOldCopyPaysNoneAgain() throws Exception {
    clock = StoredFolders.clock(StoredFolders.answers(STORED));
    Path work = StoredFolders.unpack(STORED, folder.resolve("work"));
    try (TestNode node = start(work)) {
      Launcher here = annaIn(work, node);
      Launcher elsewhere = annaIn(Files.createDirectory(folder.resolve("other")), node);
      assertThat(collect(work)).containsExactly("ordered");
      assertThat(elsewhere.inThisJvm(clock, PAY_OUT + "approved").exits(1).err())
          .as("the lease of 0.8 names the folder")
          .contains("folder_differs");
      assertThat(here.inThisJvm(clock, PAY_OUT + "requested").ok().out()).contains("waits");
      assertThat(here.inThisJvm(clock, PAY_OUT + "new").exits(1).err()).contains("--further");

      assertThat(served(node, work)).containsExactly("approved");
      assertThat(approveAll(node)).isEqualTo(3);
      assertThat(served(node, work)).containsExactly("out-1-A", "out-1-NETWORK", "requested");
      assertThat(served(node, work)).isEmpty();
      assertThat(approveAll(node)).isZero();
    }

    Files.move(work.resolve("data"), folder.resolve("current"));
    StoredFolders.unpack(STORED, work);
    try (TestNode node = start(work)) {
      assertThat(annaIn(work, node).inThisJvm(clock, PAY_OUT + "approved").exits(1).err())
          .contains("ledger_outdated", "tallystick recover");
      assertThat(collect(work)).containsExactly("ordered");
    }
  }

  private static SigningKey key(String name) {
    return SigningKey.of(Arrays.copyOf(name.getBytes(StandardCharsets.US_ASCII), 32));
  }

  private TestNode start(Path work) {
    return TestNode.in(work.resolve("data")).signed(key("operator")).clock(clock).embed();
  }

  private Launcher annaIn(Path directory, TestNode node) throws IOException {
    Path file =
        new SignedClient(node.url(), key("anna"))
            .writeKey(Files.createTempDirectory(folder, "key").resolve("anna.pem"));
    return Launcher.in(directory).at(node.url()).signedBy(file);
  }

  private static LedgerClient client(TestNode node, String person) {
    return LedgerClient.connect(
        ClientOptions.of(node.url()).signedBy(key(person)).participant("cards"));
  }

  private List<String> served(TestNode node, Path work) throws IOException {
    try (LedgerClient client = client(node, "anna")) {
      serve(client, work);
    }
    return collect(work);
  }

  private void serve(LedgerClient client, Path work) throws IOException {
    Ledger ledger =
        new RequestingLedger(
            new RemoteLedger(client, Code::isOurs), RequestingLedger.Requester.SERVER);
    PrintWriter out = new PrintWriter(new StringWriter());
    ServerLog log =
        new ServerLog(new ProgramContext(out, out, any -> ledger, clock, Map.of()), "cards", false);
    AutomaticPayOuts payOuts =
        new AutomaticPayOuts(
            ledger, new CardBank(), work.resolve("data/cards"), clock, new DayLog(log), "serve");
    for (int round = 0; round < 2; round++) {
      payOuts.finish();
      payOuts.run();
    }
  }

  /** Takes the orders away as the bank does, and returns their references. */
  private static List<String> collect(Path work) throws IOException {
    List<String> references = new ArrayList<>();
    try (Stream<Path> files = Files.list(work.resolve("data/cards/bank/out"))) {
      for (Path file : files.toList()) {
        references.add(Files.readString(file).split("</?EndToEndId>", -1)[1]);
        Files.delete(file);
      }
    }
    return references.stream().sorted().toList();
  }

  private static int approveAll(TestNode node) {
    try (LedgerClient client = client(node, "ben")) {
      SigningKey ben = key("ben");
      JsonNode waiting = client.api().get(APPROVALS).path("waiting");
      for (JsonNode request : waiting) {
        ApprovalStatement statement = ApprovalStatement.of(request);
        JsonNode approval =
            new ObjectMapper()
                .createObjectNode()
                .put("key", KeyIds.text(ben.id()))
                .put("signature", Base64.getEncoder().encodeToString(ben.sign(statement.bytes())));
        client.api().post(APPROVALS + '/' + statement.id().toHex(), approval);
      }
      return waiting.size();
    }
  }
}
