package io.tallystick.fx.app.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.options.Invocation;
import io.tallystick.program.ledger.Ops;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.system.TestClock;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A desk on a node that takes signed requests only. Anna and Ben have a key each of the participant
 * {@code fx}; the commands are Anna's.
 */
final class SignedDesk implements AutoCloseable {
  private static final String PARTICIPANT =
      "{\"code\":\"%s\",\"name\":\"Desk\",\"roles\":[\"submit\",\"read\",\"admin\",\"approve\"]}";
  private static final String KEY =
      "{\"public_key\":\"%s\",\"roles\":[\"submit\",\"read\",\"admin\",\"approve\"]}";

  final SigningKey anna = SigningKey.generate();
  final SigningKey ben = SigningKey.generate();
  final SigningKey operator = SigningKey.generate();
  final Clock clock;
  private final Path folder;
  private final TestNode node;

  private SignedDesk(Path folder, Clock clock, Map<String, String> further) {
    this.folder = folder;
    this.clock = clock;
    Map<String, String> settings =
        Map.of(
            "security.mode",
            "signed",
            "security.operator-key",
            PublicKeyText.write(operator.publicKey()));
    node = TestNode.in(folder.resolve("ledger")).set(settings).set(further).clock(clock).embed();
  }

  /** Starts the node and creates the desk's participant and ledgers. */
  static SignedDesk start(Path folder) throws IOException {
    return start(folder, TestClock.start());
  }

  static SignedDesk start(Path folder, Clock clock) throws IOException {
    return start(folder, clock, Map.of());
  }

  static SignedDesk start(Path folder, Clock clock, Map<String, String> settings)
      throws IOException {
    SignedDesk desk = new SignedDesk(folder, clock, settings);
    KeyFile.write(folder.resolve("anna.pem"), desk.anna);
    desk.createParticipant("fx", desk.anna, desk.ben);
    try (LedgerClient client = desk.client(desk.operator)) {
      List.of("SGD", "EUR", "USD").forEach(client::createLedger);
      client.createLedger(new LedgerInfo(Ops.NUMBER, Ops.LEDGER, 0));
    }
    return desk;
  }

  void createParticipant(String code, SigningKey... keys) throws IOException {
    try (LedgerClient client = client(operator)) {
      post(client, "/v1/participants", PARTICIPANT.formatted(code));
      for (SigningKey key : keys) {
        String body = KEY.formatted(PublicKeyText.write(key.publicKey()));
        post(client, "/v1/participants/" + code + "/keys", body);
      }
    }
  }

  /** Creates a further participant with an operator's key. */
  void createOperator(String code, SigningKey key) throws IOException {
    UnaryOperator<String> asOperator = body -> body.replace("\"approve\"", "\"operator\"");
    try (LedgerClient client = client(operator)) {
      post(client, "/v1/participants", asOperator.apply(PARTICIPANT.formatted(code)));
      String body = KEY.formatted(PublicKeyText.write(key.publicKey()));
      post(client, "/v1/participants/" + code + "/keys", asOperator.apply(body));
    }
  }

  /** Registers a key that can request, but not approve. Returns its file. */
  Path createServerKey() throws IOException {
    SigningKey key = SigningKey.generate();
    String body = "{\"public_key\":\"%s\",\"roles\":[\"submit\",\"read\"]}";
    try (LedgerClient client = client(operator)) {
      post(
          client, "/v1/participants/fx/keys", body.formatted(PublicKeyText.write(key.publicKey())));
    }
    KeyFile.write(folder.resolve("server.pem"), key);
    return folder.resolve("server.pem");
  }

  /** What {@code approval list} prints for Anna. */
  String approvalList() {
    return node.client("approval", "list", "--key", folder.resolve("anna.pem").toString())
        .ok()
        .out();
  }

  URI url() {
    return node.url();
  }

  LedgerClient client(SigningKey key) {
    return LedgerClient.connect(ClientOptions.of(url()).signedBy(key));
  }

  static JsonNode post(LedgerClient client, String path, String body) throws IOException {
    return client.api().post(path, new ObjectMapper().readTree(body));
  }

  /** Runs a command with Anna's key, and returns its exit code. */
  int run(Writer written, String... arguments) {
    return runWith(folder.resolve("anna.pem"), written, arguments);
  }

  int runWith(Path key, Writer written, String... arguments) {
    PrintWriter out = new PrintWriter(written, true);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--url", url().toString(), "--key", key.toString()));
    all.addAll(List.of("--folder", folder.resolve("desk").toString()));
    return FxMain.create(new Invocation(out, out, Map.of("USER", "anna"), Path.of(""), clock))
        .execute(all.toArray(String[]::new));
  }

  /**
   * Writes tables for two banks and Singapore dollars.
   *
   * @param limits rows of {@code limits.csv}
   * @return their folder
   */
  String writeTables(String limits) throws IOException {
    Path tables = Files.createDirectories(folder.resolve("tables"));
    Files.writeString(
        tables.resolve("members.csv"),
        "member,name,aggregate_limit_usd\nA,Bank A,5000000.00\nB,Bank B,5000000.00\n");
    Files.writeString(
        tables.resolve("rates.csv"),
        "currency,usd_rate,haircut_ppm,valid_from\nSGD,0.7800,50000,2026-01-01\n");
    Files.writeString(
        tables.resolve("currencies.csv"), "currency,cut_off,zone,instalments\nSGD,23:59,UTC,1\n");
    Files.writeString(tables.resolve("limits.csv"), "member,currency,short_limit\n" + limits);
    return tables.toString();
  }

  @Override
  public void close() {
    node.close();
  }
}
