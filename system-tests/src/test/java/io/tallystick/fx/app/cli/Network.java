package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.options.Invocation;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.queue.cli.QueueMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Card clearing, the desk and the queue with the members A and B, in one scope of a node with
 * signed requests. Anna runs the commands and Ben approves.
 */
final class Network implements AutoCloseable {

  final LedgerClient anna;
  private final SignedDesk node;
  private final SigningKey ben;
  private final String annaKeyId;
  private final Path folder;
  private final String prefix;

  /**
   * @param prefix by which others name its accounts, such as {@code @cards/}
   */
  Network(SignedDesk node, Path folder, String prefix, SigningKey anna, SigningKey ben)
      throws IOException {
    this.node = node;
    this.folder = Files.createDirectories(folder);
    this.prefix = prefix;
    this.anna = node.client(anna);
    this.ben = ben;
    KeyFile.write(folder.resolve("anna.pem"), anna);
    this.annaKeyId = KeyIds.text(anna.id());
  }

  /** A network of a participant of its own. */
  static Network of(SignedDesk node, Path folder, String code) throws IOException {
    SigningKey anna = SigningKey.generate();
    SigningKey ben = SigningKey.generate();
    node.createParticipant(code, anna, ben);
    return new Network(node, folder.resolve(code), '@' + code + '/', anna, ben);
  }

  /** Opens an account as earlier releases did, which let every participant credit it. */
  void openUnrestricted(String account, String ledger, int code, AccountFlag... flags) {
    assertThat(anna.createAccounts(List.of(NewAccount.of(account, ledger, code).with(flags))))
        .allMatch(RowResult::isCreated);
  }

  /** Loads the tables, enters the payment A/P1 in the queue, and sets the policy of control. */
  Network load() throws IOException {
    write(
        "cards/members.csv", "member,name,bic,currencies", "A,A,AAAAATWW,EUR", "B,B,BBBBDEFF,EUR");
    write("cards/caps.csv", "member,currency,stop_at", "A,EUR,none", "B,EUR,none");
    write("cards/bins.csv", "from,to,member,product,country", "541333,541333,A,,AT");
    write(
        "cards/interchange.csv",
        "kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max",
        "sale,,,,,,,1,,,");
    run(0, "cards table import " + folder.resolve("cards"));
    write("fx/members.csv", "member,name,aggregate_limit_usd", "A,A,5000000", "B,B,5000000");
    write(
        "fx/rates.csv",
        "currency,usd_rate,haircut_ppm,valid_from",
        "SGD,0.7800,50000,2026-01-01",
        "HKD,0.1280,10000,2026-01-01");
    write(
        "fx/currencies.csv",
        "currency,cut_off,zone,instalments",
        "SGD,23:59,UTC,1",
        "HKD,23:59,UTC,1");
    write("fx/matching.csv", "cut_off,zone", "23:59,UTC");
    write("fx/limits.csv", "member,currency,short_limit");
    run(0, "fx table import " + folder.resolve("fx"));
    run(0, "queue submit A B EUR 10 --reference P1");
    SignedDesk.post(
        anna,
        "/v1/accounts/control/policy",
        "{\"version\":0,\"approvals\":1,\"change_approvals\":1,\"approvers\":[\"%s\",\"%s\"]}"
            .formatted(annaKeyId, KeyIds.text(ben.id())));
    return this;
  }

  Path write(String name, String... lines) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.write(file, List.of(lines));
  }

  /** Runs a command of {@code cards}, {@code fx} or {@code queue}, and returns what it printed. */
  String run(int exitCode, String line) {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    String program = words.remove(0);
    if (line.startsWith("cards member pay-out")) {
      words.addAll(List.of("--out", folder.resolve("orders").toString()));
    } else if (line.startsWith("queue pay-out")) {
      words.addAll(List.of("--folder", folder.resolve("queue").toString()));
    } else if (program.equals("fx") && !line.startsWith("fx posting")) {
      words.addAll(List.of("--folder", folder.resolve("desk").toString()));
    }
    words.addAll(List.of("--url", node.url().toString()));
    words.addAll(List.of("--key", folder.resolve("anna.pem").toString()));
    String[] all = words.toArray(String[]::new);
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written, true);
    Map<String, String> environment = Map.of("USER", "anna");
    ProgramContext cards =
        new ProgramContext(out, out, at -> at.ledger(1, Code::isOurs), node.clock, environment);
    Invocation invocation = new Invocation(out, out, environment, Path.of(""), node.clock);
    int actual =
        switch (program) {
          case "cards" -> CardsCommandLine.create(cards).execute(all);
          case "queue" -> QueueMain.run(invocation, all);
          default -> FxMain.run(invocation, all);
        };
    assertThat(actual).as(line + '\n' + written).isEqualTo(exitCode);
    return written.toString();
  }

  /** Runs a command that waits for a second person, who approves it. */
  String runApproved(String line) {
    String text = run(0, line);
    assertThat(text).contains("waits for a second person");
    assertThat(approve()).as(line).containsExactly("settled");
    return text;
  }

  /** Runs a command that waits for a second person, and again after the approval. */
  void runTwice(String line) {
    run(4, line + " --fail-if-waiting");
    assertThat(approve()).as(line).containsExactly("settled");
    run(0, line + " --fail-if-waiting");
  }

  /** Ben approves all waiting requests. Returns their states. */
  List<String> approve() {
    return approveWith(ben);
  }

  List<String> approveWith(SigningKey key) {
    String path = "/v1/accounts/" + ApiClient.encode(named("control")) + "/approvals";
    List<String> states = new ArrayList<>();
    try (LedgerClient client = node.client(key)) {
      for (JsonNode request : anna.api().get(path).path("waiting")) {
        ApprovalStatement statement = ApprovalStatement.of(request);
        String signature = Base64.getEncoder().encodeToString(key.sign(statement.bytes()));
        JsonNode body =
            JsonNodeFactory.instance
                .objectNode()
                .put("key", KeyIds.text(key.id()))
                .put("signature", signature);
        states.add(
            client.api().post(path + '/' + statement.id().toHex(), body).path("state").asText());
      }
    }
    return states;
  }

  /** An account of this network as other participants name it. */
  String named(String account) {
    return prefix + account;
  }

  /** Credits less debits as the ledger has them, foreign money included. */
  long net(String account) {
    return anna.account(account).orElseThrow().balances().net();
  }

  /** A transfer from the sender's own unlimited account to an account of this network. */
  Transfer.Builder credit(LedgerClient sender, String account, long amount) {
    String ledger = anna.account(account).orElseThrow().opened().ledger();
    sender.createAccounts(List.of(NewAccount.of("air:" + ledger, ledger, 1)));
    return Transfer.withId(UUID.randomUUID().toString())
        .debit("air:" + ledger)
        .credit(named(account))
        .amount(amount)
        .ledger(ledger)
        .code(1);
  }

  @Override
  public void close() {
    anna.close();
  }
}
