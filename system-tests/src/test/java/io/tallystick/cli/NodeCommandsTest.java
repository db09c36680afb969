package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.view.SampleProof;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeAddress;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeRole;
import io.tallystick.node.NodeExit;
import io.tallystick.node.launch.EmbeddedLauncher;
import io.tallystick.options.ExitCode;
import io.tallystick.protocol.Id;
import io.tallystick.recovery.options.Shorthand;
import io.tallystick.recovery.verify.KnownBatch;
import io.tallystick.recovery.verify.VerifyReport;
import io.tallystick.system.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
final class NodeCommandsTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @TempDir Path folder;
  private FakeServer server;
  private FakeLauncher launcher;

  @BeforeEach
  void start() {
    server = FakeServer.start();
    launcher = new FakeLauncher(URI.create(server.url()));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private static String nobody() throws IOException {
    return "http://127.0.0.1:" + FreePorts.next();
  }

  @Test
  void startTellsTheUrlInOneLineAndStopsCleanly() {
    CliRun run = CliRun.with(launcher, "start", "--data", folder.toString(), "--port", "0");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .startsWith("Listening on " + server.url())
        .contains("Console: " + server.url() + "/console/")
        .hasLineCount(2);
    assertThat(run.err()).contains("waiting for Cassandra");
    assertThat(launcher.started.data()).isEqualTo(folder);
    assertThat(launcher.started.port()).isZero();
    assertThat(launcher.started.cassandra()).isEqualTo(CassandraChoice.child());
    assertThat(launcher.isClosed()).isTrue();
  }

  @Test
  void aNodeThatASignalStopsSaysWhenItBeginsToStopAndThatItHasStopped() throws Exception {
    Path log = folder.resolve("log");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty(
                    "surefire.test.class.path", System.getProperty("java.class.path")),
                "io.tallystick.cli.Main",
                "start",
                "--without-cassandra",
                "--port",
                "0",
                "--data",
                folder.resolve("data").toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      await()
          .atMost(Duration.ofSeconds(90))
          .until(() -> Files.readString(log).contains("Listening on"));
      process.destroy();
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(Files.readString(log)).containsPattern("\n  stopping\n(?s:.*)\n?  stopped in [0-9]");
  }

  @Test
  void aRefusedStartEndsForDamageAndForAnotherHistoryAsAServerThatStopsForIt() {
    launcher.failure =
        TallystickException.of(ErrorKind.DAMAGED, "ordering_log_damaged", "the log is damaged");
    CliRun damaged = CliRun.with(launcher, "start", "--data", folder.toString());
    assertThat(damaged.exitCode()).isEqualTo(NodeExit.DAMAGED);
    assertThat(damaged.err()).contains("the log is damaged");
    launcher.failure =
        TallystickException.of(ErrorKind.UNAVAILABLE, "data_folder_in_use", "somebody has it");
    assertThat(CliRun.with(launcher, "start", "--data", folder.toString()).exitCode())
        .isEqualTo(ExitCode.UNREACHABLE);
    launcher.failure =
        TallystickException.of(ErrorKind.DAMAGED, "history_newer_epoch", "a rebuild replaced it");
    assertThat(CliRun.with(launcher, "start", "--data", folder.toString()).exitCode())
        .isEqualTo(NodeExit.OTHER_HISTORY);
    launcher.failure = TallystickException.of(ErrorKind.DAMAGED, "x", "damaged");
    assertThat(demo("--transfers", "1", "--accounts", "4").exitCode()).isEqualTo(ExitCode.REFUSED);
  }

  @Test
  void aStartOnAPortInUseMakesNoFolderAndAdvisesAnotherPort() throws IOException {
    Path data = folder.resolve("data");
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String port = Integer.toString(taken.getLocalPort());
      String[] start = {"start", "--without-cassandra", "--port", port, "--data", data.toString()};
      CliRun run = CliRun.with(new EmbeddedLauncher(), start);
      assertThat(run.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
      assertThat(run.err()).contains(port, "--port").doesNotContain("Try again");
      assertThat(data).doesNotExist();
    }
  }

  @Test
  void startWithoutCassandraSaysWhatThatGivesUp() {
    CliRun run = CliRun.with(launcher, "start", "--without-cassandra", "--data", folder.toString());
    assertThat(run.err()).contains("the only copy");
    assertThat(launcher.started.cassandra()).isEqualTo(CassandraChoice.none());
  }

  @Test
  void anotherCassandraIsNamedWithOrWithoutItsPort() {
    CliRun.with(launcher, "start", "--cassandra", "10.0.0.5:9142");
    assertThat(launcher.started.cassandra()).isEqualTo(CassandraChoice.external("10.0.0.5", 9142));
    CliRun.with(launcher, "start", "--cassandra", "db.example.org");
    assertThat(launcher.started.cassandra())
        .isEqualTo(CassandraChoice.external("db.example.org", 9042));
  }

  @Test
  void theDataFolderIsRelativeToTheCurrentOneByDefault() {
    CliRun.with(launcher, "start");
    assertThat(launcher.started.data()).isEqualTo(Path.of("data").toAbsolutePath());
  }

  @Test
  void aNodeOfAClusterIsToldItsPlaceAndItsSettings() throws IOException {
    Path config = Files.writeString(folder.resolve("node.conf"), "");
    CliRun run =
        CliRun.with(
            launcher,
            "start",
            "--node",
            "2",
            "--peers",
            "1=10.0.0.1:25520,2=10.0.0.2:25520,3=10.0.0.3:25520",
            "--join",
            "--config",
            config.toString());
    assertThat(run.exitCode()).as(run.err()).isZero();
    NodeOptions.Place place = launcher.started.place();
    assertThat(place.node()).isEqualTo(2);
    assertThat(place.role()).isEqualTo(NodeRole.LEDGER);
    assertThat(place.peers().addresses()).hasSize(3);
    assertThat(place.join()).isTrue();
    assertThat(place.address()).isEqualTo(new NodeAddress("10.0.0.2", 25_520));
    assertThat(launcher.started.config()).contains(config);
  }

  @Test
  void aNodeIsAloneUnlessPeersAreNamed() {
    CliRun.with(launcher, "start");
    assertThat(launcher.started.place()).isEqualTo(NodeOptions.Place.SINGLE);
    assertThat(launcher.started.config()).isEmpty();
  }

  @Test
  void aWrongPlaceIsToldWithItsFieldValueAndRule() {
    CliRun run = CliRun.with(launcher, "start", "--node", "4", "--peers", "1=a:1,2=b:1,3=c:1");
    assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("--node 4: must be in the list of peers 1=a:1,2=b:1,3=c:1");
    assertThat(launcher.started).isNull();
  }

  @Test
  void demoSettlesWhatWasAskedForShowsItAndKeepsServing() {
    CliRun run = demo("--transfers", "20000", "--accounts", "10");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(new HashSet<>(server.settledIds())).hasSize(20_001);
    assertThat(server.accountCount()).isEqualTo(10);
    assertThat(run.err()).contains("20,000 settled").contains("100 %");
    assertThat(run.out())
        .contains("Intact")
        .contains("EUR", "USD", "debits = credits")
        .contains("valid: verified here")
        .contains("until Ctrl-C")
        .contains("curl " + server.url());
    assertThat(launcher.isClosed()).isTrue();
    assertThat(launcher.verified.expected().height()).isPositive();
  }

  @Test
  void aSecondDemoAddsToTheData() {
    demo("--transfers", "100", "--accounts", "10");
    demo("--transfers", "100", "--accounts", "10");
    assertThat(server.settledIds()).hasSize(202);
    assertThat(server.accountCount()).isEqualTo(10);
  }

  @Test
  void demoSummarisesInJson() throws IOException {
    CliRun run = demo("--transfers", "100", "--accounts", "10", "--json");
    JsonNode json = MAPPER.readTree(run.out());
    assertThat(json.path("transfers").asInt()).isEqualTo(100);
    assertThat(json.path("verified").path("intact").asBoolean()).isTrue();
    assertThat(json.path("receipt").path("holds").asBoolean()).isTrue();
  }

  @Test
  void withoutDataTheDemoRemovesItsFolder() {
    server.answerProofs(SampleProof.of(3, 7));
    assertThat(CliRun.with(launcher, "demo", "--transfers", "1", "--accounts", "4").exitCode())
        .isZero();
    assertThat(launcher.started.data().getParent()).isDirectory();
    assertThat(launcher.started.data()).doesNotExist();
  }

  @Test
  void noDemoTouchesAFolderWithOtherFiles() throws IOException {
    Path real = Files.writeString(folder.resolve("group"), "real");
    for (String demo : List.of("demo", "cluster demo")) {
      CliRun run = CliRun.with(launcher, (demo + " --data " + folder).split(" "));
      assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
      assertThat(run.err()).contains("may be real data", "--data");
    }
    assertThat(launcher.started).isNull();
    assertThat(folder.toFile().listFiles()).containsExactly(real.toFile());
  }

  @Test
  void demoEndsWithOneIfTheChainIsNotIntact() {
    launcher.damages = List.of(new VerifyReport.Damage(7, "x.seg", 0, 9, "hash_link", "differs"));
    assertThat(demo("--transfers", "100", "--accounts", "10").exitCode())
        .isEqualTo(ExitCode.REFUSED);
    assertThat(launcher.isClosed()).isTrue();
  }

  private CliRun demo(String... more) {
    server.answerProofs(SampleProof.of(3, 7));
    String[] all = new String[more.length + 3];
    all[0] = "demo";
    all[1] = "--data";
    all[2] = folder.toString();
    System.arraycopy(more, 0, all, 3, more.length);
    return CliRun.with(launcher, all);
  }

  @Test
  void theReceiptsTransferIsSettledUnderItsName() {
    CliRun run = demo("--transfers", "1", "--accounts", "4");
    String id = run.out().replaceAll("(?s).*The receipt of transfer (\\S+):.*", "$1");
    assertThat(server.settledIds()).contains(Id.ofName(Id.OPERATOR, id));
  }

  @Test
  void verifyReportsHeightsHeadAndConservation() throws IOException {
    CliRun run = CliRun.with(launcher, "verify", "--data", folder.toString(), "--url", nobody());
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .contains("height 20, 2,000 records")
        .contains("Cassandra    height 19")
        .contains("head         20:efef")
        .contains("123.45")
        .contains("note: the journal is 1 batch behind")
        .contains("Intact");
    assertThat(launcher.verified.expected()).isNull();
  }

  @Test
  void verifySaysSoWhereAServerDoesNotStateItsHead() throws IOException {
    server.status =
        FakeAnswer.problem(401, "signature_missing", null, null, "signed requests only");
    String[] verify = {"verify", "--data", folder.toString(), "--url", server.url()};
    CliRun run = CliRun.with(launcher, verify);
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("warning: ", "signed requests only", "--key FILE");
    JsonNode json =
        MAPPER.readTree(
            CliRun.with(launcher, "verify", "--json", "--url", server.url(), verify[1], verify[2])
                .out());
    assertThat(json.path("compared_with_server").asBoolean(true)).isFalse();
    assertThat(json.path("warning").asText()).contains("--key FILE");
  }

  @Test
  void theHeadOfANamedServerMustBeInTheChainOfANamedFolder() throws IOException {
    demo("--transfers", "1", "--accounts", "4");
    CliRun run =
        CliRun.with(
            launcher, "verify", "--json", "--data", folder.toString(), "--url", server.url());
    assertThat(launcher.verified.expected()).isEqualTo(new KnownBatch(5, "05".repeat(32)));
    assertThat(MAPPER.readTree(run.out()).path("compared_with_server").asBoolean()).isTrue();
  }

  @Test
  void aServerOfAnotherLedgerSaysNothingOfTheFolder() throws IOException {
    demo("--transfers", "1", "--accounts", "4");
    String[] verify = {"verify", "--json", "--data", folder.toString(), "--url", server.url()};
    launcher.group = Optional.of(new UUID(0, 0));
    JsonNode own = MAPPER.readTree(CliRun.with(launcher, verify).out());
    assertThat(own.path("compared_with_server").asBoolean()).isTrue();
    launcher.group = Optional.of(new UUID(1, 2));
    JsonNode another = MAPPER.readTree(CliRun.with(launcher, verify).out());
    assertThat(launcher.verified.expected()).isNull();
    assertThat(another.path("compared_with_server").asBoolean(true)).isFalse();
    assertThat(another.path("warning").asText()).contains("serves another ledger");
  }

  @Test
  void verifyNamesTheFirstBadHeightAndByteRangeAndEndsWithOne() throws IOException {
    launcher.damages =
        List.of(
            new VerifyReport.Damage(
                7, "records-000001.seg", 1_024, 1_199, "record_checksum", "bytes were changed"));
    CliRun run =
        CliRun.with(launcher, "verify", "--data", folder.toString(), "--without-cassandra");
    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.out())
        .contains("height 7, records-000001.seg, bytes 1024 to 1199: bytes were changed")
        .contains("NOT INTACT")
        .contains("Cassandra    skipped");
    JsonNode json =
        MAPPER.readTree(
            CliRun.with(launcher, "verify", "--json", "--data", folder.toString()).out());
    assertThat(json.path("intact").asBoolean()).isFalse();
    assertThat(json.path("damages").path(0).path("height").asInt()).isEqualTo(7);
  }

  @Test
  void aHeadThatTheReaderHoldsIsHandedOn() {
    String hash = "AB".repeat(32);
    CliRun.with(launcher, "verify", "--data", folder.toString(), "--expect", "12:" + hash);
    assertThat(launcher.verified.expected()).isEqualTo(new KnownBatch(12, "ab".repeat(32)));
    CliRun wrong =
        CliRun.with(launcher, "verify", "--data", folder.toString(), "--expect", "12:abc");
    assertThat(wrong.exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      rebuild --from-cassandra,                         FROM_JOURNAL,  0, Done:
      rebuild --from-survivor,                          FROM_SURVIVOR, 0, Done:
      restore --archive a,                              FROM_ARCHIVE,  0, Done:
      restore --archive a --until 5,                    FROM_ARCHIVE,  1, With --discard-later:
      restore --archive a --until 5 --discard-later,    FROM_ARCHIVE,  0, Done:
      """)
  void aShorthandRunsRecoverAndGivesUpNoSource(
      String line, Shorthand shorthand, int exitCode, String heading) {
    Path target = folder.resolve("new");
    CliRun run = CliRun.with(launcher, (line + " --data " + target).split(" "));
    assertThat(run.exitCode()).isEqualTo(exitCode);
    assertThat(run.out()).contains(heading, "Epoch 1000 begins");
    assertThat(launcher.recovered.shorthand()).contains(shorthand);
    assertThat(launcher.recovered.node().data()).isEqualTo(target);
    assertThat(launcher.recovered.node().settings()).isEmpty();
    assertThat(launcher.recovered.keep()).isEmpty();
    assertThat(launcher.recovered.ignored()).isEmpty();
    assertThat(Files.exists(target)).isFalse();
  }

  @Test
  void clientCommandsNeverAskForANode() {
    CliRun run = CliRun.with(null, "status", "--url", server.url());
    assertThat(run.exitCode()).isZero();
  }
}
