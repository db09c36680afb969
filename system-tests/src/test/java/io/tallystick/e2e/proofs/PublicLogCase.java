package io.tallystick.e2e.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.TestNode;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.note.VerifierKey;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;

/** Common parts of tests of the public log. */
public abstract class PublicLogCase {
  private static final int NOT_FOUND = 404;

  /** A ledger and two accounts. */
  private static final int RECORDS_BEFORE_TRANSFERS = 3;

  private int transfers;

  public static void begin(TestNode node) throws Exception {
    node.create("/v1/ledgers", "{\"code\":\"EUR\",\"scale\":2}");
    node.create(
        "/v1/accounts",
        "[{\"id\":\"a\",\"ledger\":\"EUR\",\"code\":1},{\"id\":\"b\",\"ledger\":\"EUR\",\"code\":1}]");
  }

  void transfer(TestNode node) throws Exception {
    transfers++;
    node.create(
        "/v1/transfers",
        ("[{\"id\":\"t%d\",\"debit_account_id\":\"a\",\"credit_account_id\":\"b\",\"amount\":\"1\","
                + "\"ledger\":\"EUR\",\"code\":1}]")
            .formatted(transfers));
  }

  public static List<VerifierKey> keys(TestNode node) throws Exception {
    return node.get("/log/keys").body().lines().map(VerifierKey::parse).toList();
  }

  public static Optional<SignedNote> checkpoint(TestNode node) throws Exception {
    HttpResponse<String> answer = node.get("/log/checkpoint");
    if (answer.statusCode() == NOT_FOUND) {
      return Optional.empty();
    }
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    assertThat(answer.headers().firstValue("Cache-Control")).contains("max-age=1");
    return Optional.of(SignedNote.read(answer.body().getBytes(StandardCharsets.UTF_8)));
  }

  public static long signedSize(TestNode node) throws Exception {
    return checkpoint(node).map(note -> CheckpointText.read(note.text()).size()).orElse(0L);
  }

  public static boolean isSignedBy(TestNode node, VerifierKey key) throws Exception {
    return checkpoint(node).stream()
        .anyMatch(
            note ->
                note.signatures().stream()
                    .anyMatch(
                        one -> key.verify(CheckpointText.read(note.text()), one).isPresent()));
  }

  public static String state(TestNode node) throws Exception {
    String status = node.get("/v1/status").body();
    return status.replaceAll(".*\"public_log\":\"([^\"]*)\".*", "$1");
  }

  /** Waits until the newest checkpoint covers this many transfers. */
  public static void awaitSigned(TestNode node, int transfers) {
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () ->
                assertThat(signedSize(node))
                    .as(state(node))
                    .isEqualTo(RECORDS_BEFORE_TRANSFERS + transfers));
  }

  public static void await(java.util.concurrent.Callable<Boolean> condition) {
    Awaitility.await().atMost(Duration.ofSeconds(30)).until(condition);
  }
}
