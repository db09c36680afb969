package io.tallystick.e2e.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Contents of a node's folder after a stop, and detection of tampering. */
@Tag("ci")
class RestartTest {
  private static final String TRANSFER =
      """
      [{"id":"%s","debit_account_id":"alice","credit_account_id":"bob","amount":"%d","ledger":"EUR","code":1}]
      """;

  @TempDir Path folder;

  @Test
  void whatWasAnsweredIsThereAfterARestartAndARetryAnswersExists() throws Exception {
    try (TestNode node = TestNode.in(folder).embed()) {
      settleSome(node);
    }
    try (TestNode node = TestNode.in(folder).embed()) {
      assertThat(node.get("/v1/accounts/bob").body()).contains("\"credits_posted\":\"55\"");
      assertThat(node.post("/v1/transfers", TRANSFER.formatted("t-7", 7)).body())
          .contains("\"result\":\"exists\"");
      assertThat(node.post("/v1/transfers", TRANSFER.formatted("t-7", 8)).body())
          .contains("exists_with_different_amount");
      assertThat(node.client("account", "show", "bob").out())
          .contains("0.55")
          .doesNotContain("final");
      assertThat(node.client("account", "show", "bob", "--through", "2099-01-01").out())
          .contains("0.55")
          .containsPattern("final +no: transfers can settle until then");
      assertThat(node.client("transfer", "show", "t-3").exitCode()).isZero();
      assertThat(node.client("transfer", "show", "t-none").exitCode()).isEqualTo(1);
    }
  }

  @Test
  void aMetricShowsALedgerThatAnEarlierRunLeftAheadOfTheClock() throws Exception {
    InstantSource ahead = InstantSource.offset(InstantSource.system(), Duration.ofHours(8));
    try (TestNode node = TestNode.in(folder).clock(ahead).embed()) {
      settleSome(node);
    }
    try (TestNode node = TestNode.in(folder).embed()) {
      assertThat(node.get("/metrics").body())
          .containsPattern("(?m)^tallystick_clock_behind_seconds 28[5-8]\\d\\d\\.");
    }
  }

  @Test
  void aSecondNodeOnTheSameFolderIsRefusedAndNamesTheFirst() {
    try (TestNode node = TestNode.in(folder).embed()) {
      Ran ran =
          TestNode.command(
              "start", "--without-cassandra", "--data", folder.toString(), "--port", "0");
      assertThat(ran.exitCode()).isNotZero();
      assertThat(ran.err())
          .contains(folder.toString())
          .contains(Long.toString(ProcessHandle.current().pid()));
      assertThat(node.url()).isNotNull();
    }
  }

  @Test
  void verifyNamesHeightAndBytesOfAChangedRecordAndExitsWithOne() throws Exception {
    try (TestNode node = TestNode.in(folder).embed()) {
      settleSome(node);
    }
    Path records = only(folder.resolve("segments"), "records");
    try (FileChannel file =
        FileChannel.open(records, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      java.nio.ByteBuffer one = java.nio.ByteBuffer.allocate(1);
      long place = 5 * 176 + 48;
      file.read(one, place);
      one.put(0, (byte) (one.get(0) ^ 1)).rewind();
      file.write(one, place);
    }
    Ran ran = TestNode.command("verify", "--without-cassandra", "--data", folder.toString());
    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.out()).contains(records.getFileName().toString()).containsPattern("height \\d+");
  }

  @Test
  void verifyFindsACutEndAgainstTheHeadThatIsHeld() throws Exception {
    try (TestNode node = TestNode.in(folder).embed()) {
      settleSome(node);
    }
    Ran whole = TestNode.command("verify", "--without-cassandra", "--data", folder.toString());
    assertThat(whole.exitCode()).isZero();
    Ran ran =
        TestNode.command(
            "verify",
            "--without-cassandra",
            "--data",
            folder.toString(),
            "--expect",
            "9999:" + "ab".repeat(32));
    assertThat(ran.exitCode()).isEqualTo(1);
  }

  private static void settleSome(TestNode node) throws Exception {
    assertThat(node.post("/v1/ledgers", "{\"code\":\"EUR\",\"scale\":2}").statusCode())
        .isEqualTo(200);
    assertThat(
            node.post(
                    "/v1/accounts",
                    "[{\"id\":\"alice\",\"ledger\":\"EUR\",\"code\":1},{\"id\":\"bob\",\"ledger\":\"EUR\",\"code\":1}]")
                .body())
        .doesNotContain("not_found")
        .contains("created");
    for (int i = 1; i <= 10; i++) {
      assertThat(node.post("/v1/transfers", TRANSFER.formatted("t-" + i, i)).body())
          .contains("\"result\":\"created\"");
    }
  }

  private static Path only(Path folder, String family) throws Exception {
    try (Stream<Path> files = Files.walk(folder)) {
      List<Path> found =
          files.filter(f -> f.getFileName().toString().matches(family + ".*[0-9].*")).toList();
      assertThat(found).hasSize(1);
      return found.get(0);
    }
  }
}
