package io.tallystick.fx.week;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.fx.app.cli.FxCommandLine;
import io.tallystick.fx.app.cli.FxMain;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.options.Invocation;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.Scheduler;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * {@code fx serve} on a signed node, on a clock that the test advances. Anna runs commands, and Ben
 * approves. The test calls the server's tasks, so nothing waits for real time.
 */
final class BackOffice implements AutoCloseable {
  private static final String APPROVALS = "/v1/accounts/control/approvals";
  private static final List<String> ROLES = List.of("submit", "read", "admin", "approve");
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Longer than the pause of the server's tasks. */
  private static final Duration ROUND = Duration.ofSeconds(6);

  private final Path folder;
  private final AtomicReference<Instant> time;
  private final URI url;
  private final Consumer<Instant> advanceNode;
  private final LedgerClient serverClient;
  private final LedgerClient ben;
  private final List<Runnable> serverTasks = new ArrayList<>();
  private final StringWriter serverLog = new StringWriter();
  private int delivered;

  BackOffice(Path folder, URI url, Instant start, Consumer<Instant> advanceNode)
      throws IOException {
    this.url = url;
    this.advanceNode = advanceNode;
    this.folder = folder;
    time = new AtomicReference<>(start);
    Files.deleteIfExists(folder.resolve("anna.pem"));
    KeyFile.write(folder.resolve("anna.pem"), key("anna"));

    serverClient = client(key("server"));
    ben = client(key("ben"));
  }

  /** Derived from the name, so that a stored ledger needs no key files. */
  static SigningKey key(String name) {
    return SigningKey.of(Arrays.copyOf(name.getBytes(StandardCharsets.US_ASCII), 32));
  }

  private LedgerClient client(SigningKey key) {
    return LedgerClient.connect(ClientOptions.of(url).signedBy(key));
  }

  private static void post(LedgerClient client, String path, Map<String, Object> body) {
    client.api().post(path, JSON.<JsonNode>valueToTree(body));
  }

  /** Prepares an empty ledger. The tables are CSV texts by name. */
  void setUp(SigningKey operatorKey, Map<String, String> tables) throws IOException {
    try (LedgerClient operator = client(operatorKey)) {
      post(operator, "/v1/participants", Map.of("code", "desk", "name", "Desk", "roles", ROLES));
      for (String name : List.of("anna", "ben", "server")) {
        post(
            operator,
            "/v1/participants/desk/keys",
            Map.of("public_key", PublicKeyText.write(key(name).publicKey()), "roles", ROLES));
      }
      Stream.of(Currency.values()).map(Currency::name).forEach(operator::createLedger);
      operator.createLedger(new LedgerInfo(Ops.NUMBER, Ops.LEDGER, 0));
    }
    Path files = Files.createDirectory(folder.resolve("tables"));
    for (Map.Entry<String, String> table : tables.entrySet()) {
      Files.writeString(files.resolve(table.getKey() + ".csv"), table.getValue());
    }
    List<String> load = List.of("table", "import", files.toString());
    // This import is refused for lack of a policy, and creates the account for it.
    StringWriter refusal = new StringWriter();
    execute(load, refusal);
    assertThat(refusal.toString()).contains("policy");
    try (LedgerClient anna = client(key("anna"))) {
      List<String> approvers = List.of(KeyIds.text(key("anna").id()), KeyIds.text(key("ben").id()));
      post(
          anna,
          "/v1/accounts/control/policy",
          Map.of("version", 0, "approvals", 1, "change_approvals", 1, "approvers", approvers));
    }
    assertThat(execute(load, refusal)).as("%s", refusal).isEqualTo(4);
    // The server loads the tables when it starts.
    approveAll();
  }

  Instant now() {
    return time.get();
  }

  void advanceTo(Instant later) {
    assertThat(later).isAfter(now());
    advanceNode.accept(later);
    time.set(later);
  }

  private Invocation invocation(String user, StringWriter output) {
    PrintWriter out = new PrintWriter(output, true);
    return new Invocation(out, out, Map.of("USER", user), folder, time::get);
  }

  private int execute(List<String> words, StringWriter output) {
    List<String> all = new ArrayList<>(words);
    all.addAll(List.of("--url", url.toString(), "--key", folder.resolve("anna.pem").toString()));
    return FxMain.run(invocation("anna", output), all.toArray(String[]::new));
  }

  /** Runs a command of {@code fx} that must succeed, and returns its output. */
  String run(List<String> words) {
    StringWriter output = new StringWriter();
    assertThat(execute(words, output)).as("%s fx %s: %s", now(), words, output).isZero();
    return output.toString();
  }

  List<JsonNode> list(String command, String pointer) throws IOException {
    List<JsonNode> rows = new ArrayList<>();
    JSON.readTree(run(List.of((command + " --json").split(" "))))
        .requiredAt(pointer)
        .forEach(rows::add);
    return rows;
  }

  /** Returns the number of approvals. */
  int approveAll() {
    SigningKey key = key("ben");
    JsonNode waiting = ben.api().get(APPROVALS).path("waiting");
    for (JsonNode request : waiting) {
      ApprovalStatement statement = ApprovalStatement.of(request);
      String signature = Base64.getEncoder().encodeToString(key.sign(statement.bytes()));
      post(
          ben,
          APPROVALS + '/' + statement.id().toHex(),
          Map.of("key", KeyIds.text(key.id()), "signature", signature));
    }
    return waiting.size();
  }

  /** Runs the server until a round logs nothing. */
  void serve() {
    if (serverTasks.isEmpty()) {
      ProgramContext context =
          new ProgramContext(
              invocation("server", serverLog),
              options -> new RemoteLedger(serverClient, Code::isOurs),
              (threads, report) -> new CollectedTasks(),
              () -> Duration.ofMillis(now().toEpochMilli()).toNanos());
      assertThat(FxCommandLine.create(context).execute("serve")).as("%s", serverLog).isZero();
    }
    int logged;
    do {
      logged = serverLog.getBuffer().length();
      advanceTo(now().plus(ROUND));
      serverTasks.forEach(Runnable::run);
    } while (serverLog.getBuffer().length() > logged);
  }

  String serverLog() {
    return serverLog.toString();
  }

  /** Places a complete file in one of the server's folders, such as {@code in/B}. */
  void deliver(String inbox, String ending, String text) throws IOException {
    Path file =
        Files.createDirectories(folder.resolve("data/fx").resolve(inbox))
            .resolve("%06d.%s".formatted(++delivered, ending));
    Files.setLastModifiedTime(Files.writeString(file, text), FileTime.from(now()));
  }

  /** Removes the files from one of the server's folders, and returns their texts. */
  List<String> collect(String outbox, String ending) throws IOException {
    List<String> texts = new ArrayList<>();
    try (Stream<Path> files =
        Files.list(Files.createDirectories(folder.resolve("data/fx").resolve(outbox)))) {
      for (Path file : files.filter(one -> one.toString().endsWith(ending)).sorted().toList()) {
        texts.add(Files.readString(file));
        Files.delete(file);
      }
    }
    return texts;
  }

  @Override
  public void close() {
    ben.close();
    serverClient.close();
  }

  private final class CollectedTasks implements Scheduler {
    @Override
    public void every(Duration pause, Runnable task) {
      serverTasks.add(task);
    }

    @Override
    public void onStop(Runnable work) {}

    @Override
    public int await() {
      return 0;
    }

    @Override
    public void close() {}
  }
}
