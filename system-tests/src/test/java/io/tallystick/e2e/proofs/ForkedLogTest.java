package io.tallystick.e2e.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.node.NodeFixture;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.SignatureType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log never contradicts what it signed: it stops, or continues under another name. */
@Tag("cluster")
final class ForkedLogTest extends PublicLogCase {
  @TempDir Path folder;

  private Path data() {
    return folder.resolve("data");
  }

  private TestNode start(Map<String, String> settings) {
    return TestNode.in(data()).set(settings).embed();
  }

  private Map<String, String> signing(String origin, String file) throws Exception {
    NoteKey key = NoteKey.create(origin, SignatureType.ED25519, new SecureRandom());
    Path path = Files.writeString(folder.resolve(file), key.write() + "\n");
    return Map.of("log.origin", origin, "log.keys.0", path.toString());
  }

  /**
   * Settles one transfer before a copy is made and two after it; then the copy replaces the folder.
   */
  private void loseTwoTransfers(Map<String, String> settings) throws Exception {
    try (TestNode node = start(settings)) {
      begin(node);
      transfer(node);
      awaitSigned(node, 1);
    }
    NodeFixture.copyTree(data(), folder.resolve("copy"));
    try (TestNode node = start(settings)) {
      transfer(node);
      transfer(node);
      awaitSigned(node, 3);
    }
    Files.move(data(), folder.resolve("newer"));
    Files.move(folder.resolve("copy"), data());
  }

  @Test
  void lostRecordsStopItUntilItHasAnotherOrigin() throws Exception {
    loseTwoTransfers(Map.of());
    FileTree.remove(data().resolve("public-log"));
    NodeFixture.copyTree(folder.resolve("newer/public-log"), data().resolve("public-log"));
    try (TestNode node = start(Map.of())) {
      await(() -> state(node).startsWith("log_forked"));
      assertThat(state(node)).contains("6 records with root", "4 records with root");
      transfer(node);
      assertThat(node.client("status").out()).contains("log_forked");
      assertThat(signedSize(node)).isEqualTo(6);
      assertNoReceipt(node, "t4");
    }
    try (TestNode node = start(signing("ledger.example/second", "second.key"))) {
      awaitSigned(node, 2);
      assertThat(state(node))
          .contains(
              "as ledger.example/second", "6 records with root", "from number 4 on were lost");
      assertThat(node.get("/log/former").body())
          .startsWith("first lost record: 4\n\ntallystick/main-")
          .contains("\n6\n");
    }
  }

  @Test
  void witnessRemembersWhatTheFolderForgot() throws Exception {
    try (TestWitness witness = new TestWitness(FreePorts.next())) {
      Path policy = Files.writeString(folder.resolve("witnesses.txt"), witness.policy());
      try (TestNode node = start(Map.of())) {
        witness.trust(keys(node));
      }
      loseTwoTransfers(Map.of("log.witnesses", policy.toString()));
      try (TestNode node = start(Map.of("log.witnesses", policy.toString()))) {
        await(() -> state(node).startsWith("log_forked"));
        assertThat(state(node)).contains("witness w signed 6 records", "4 records with root");
        transfer(node);
        transfer(node);
        transfer(node);
      }
    }
    try (TestNode node = start(Map.of())) {
      assertThat(state(node)).as("without the witness").startsWith("log_forked");
      assertThat(signedSize(node)).isEqualTo(4);
      assertNoReceipt(node, "t6");
      Ran earlier =
          node.client("transfer", "show", "t1", "--receipt", folder.resolve("t1").toString());
      assertThat(earlier.exitCode()).as(earlier.err()).isZero();
      assertThat(earlier.err()).contains("may contradict", "log_forked");
      Ran monitor = node.client("log", "monitor", "--data", folder.resolve("monitor").toString());
      assertThat(monitor.exitCode()).as(monitor.err()).isEqualTo(1);
      assertThat(monitor.out()).contains("NOT INTACT", "log_forked");
      assertThat(node.get("/metrics").body()).contains("\ntallystick_public_log_forked 1.0");
    }
    try (TestNode node = start(signing("ledger.example/second", "second.key"))) {
      awaitSigned(node, 4);
      assertThat(node.get("/log/former").body())
          .startsWith("first lost record: 4\n\ntallystick/main-")
          .contains("\n6\n");
    }
    try (TestNode node = start(Map.of())) {
      assertThat(state(node)).as("back under the first origin").startsWith("log_forked");
    }
  }

  @Test
  void receiptsOutliveTheKeyThatSignedThem() throws Exception {
    String origin = "ledger.example/eur";
    Path first = folder.resolve("first.tlog-proof");
    Path second = folder.resolve("second.tlog-proof");
    String firstPolicy;
    String secondPolicy;
    try (TestNode node = start(signing(origin, "first.key"))) {
      begin(node);
      transfer(node);
      firstPolicy = policy(node);
      receipt(node, first);
    }
    try (TestNode node = start(signing(origin, "second.key"))) {
      secondPolicy = policy(node);
      await(() -> isSignedBy(node, keys(node).get(0)));
      transfer(node);
      awaitSigned(node, 2);
      assertThat(state(node)).doesNotContain("before as");
      receipt(node, second);
    }
    assertThat(check(first, firstPolicy)).isZero();
    assertThat(check(second, secondPolicy)).isZero();
    assertThat(check(first, secondPolicy)).isEqualTo(1);
  }

  private void assertNoReceipt(TestNode node, String transfer) {
    Path file = folder.resolve("receipt");
    Ran ran = node.client("transfer", "show", transfer, "--receipt", file.toString());
    assertThat(ran.exitCode()).as(ran.err()).isEqualTo(1);
    assertThat(ran.err()).contains("is recorded", "log_forked", "begin a new origin");
    assertThat(file).doesNotExist();
  }

  private static String policy(TestNode node) throws Exception {
    return "log " + keys(node).get(0) + "\nquorum none\n";
  }

  private static void receipt(TestNode node, Path file) {
    Ran ran = node.client("transfer", "show", "t1", "--receipt", file.toString());
    assertThat(ran.exitCode()).as(ran.err()).isZero();
  }

  private int check(Path receipt, String policy) throws Exception {
    Path file = Files.writeString(folder.resolve("policy.txt"), policy);
    return TestNode.command("receipt", "verify", receipt.toString(), "--policy", file.toString())
        .exitCode();
  }
}
