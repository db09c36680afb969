package io.tallystick.e2e.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.system.FreePorts;
import io.tallystick.system.TestNode;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.SignatureType;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.witness.Witness.Answer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** No refusal without proof stops the log, and each one shows in the status and the metrics. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("cluster")
final class RefusingWitnessTest extends PublicLogCase {
  private TestWitness witness;
  private TestNode node;
  private int settled;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    witness = new TestWitness(FreePorts.next());
    witness.answerWith(answer(422, "no"), answer(404, "no"));
    Path policy = Files.writeString(folder.resolve("witnesses.txt"), witness.policy());
    node =
        TestNode.in(folder.resolve("data")).set(Map.of("log.witnesses", policy.toString())).embed();
    witness.trust(keys(node));
    begin(node);
  }

  @AfterAll
  void stop() {
    node.close();
    witness.close();
  }

  private static Answer answer(int status, String body) {
    return new Answer(status, "text/plain", body);
  }

  Stream<Arguments> refusals() throws Exception {
    String origin = keys(node).get(0).name();
    CheckpointText other = new CheckpointText(origin, 2, Hash.ZERO);
    NoteKey stranger = NoteKey.create(origin, SignatureType.ED25519, new SecureRandom());
    Answer unsigned =
        answer(200, new SignedNote(other.write(), List.of(stranger.sign(other, 1))).write());
    Answer none = answer(404, "no");
    return Stream.of(
        arguments("another history (422)", true, answer(422, "no"), none),
        arguments("another history (422)", true, answer(422, "no"), unsigned),
        arguments("another history (422)", true, answer(422, "no"), null),
        arguments(
            "99 records, more than this history", true, answer(409, "99\n"), answer(200, "?")),
        arguments("answers 404", false, none, none),
        arguments("200 without a signature", false, answer(200, "<html>"), none),
        arguments("no usable response", false, answer(200, "x".repeat(1 << 20)), none));
  }

  /**
   * @param toGet null for the witness's real checkpoint, which is a prefix of the history
   */
  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("refusals")
  void signingGoesOn(String problem, boolean disputes, Answer toAdd, Answer toGet)
      throws Exception {
    witness.answerWith(toAdd, toGet);
    settleAndSign();
    await(() -> status().at("/witnesses/0/problem").asText().contains(problem));
    settleAndSign();
    assertThat(status().at("/witnesses/0/disputes").asBoolean()).isEqualTo(disputes);
    assertThat(state(node).contains("witness_disputes")).isEqualTo(disputes);
    assertThat(node.client("status").out()).contains(problem);
    assertThat(node.get("/metrics").body().lines())
        .contains(
            "tallystick_public_log_size " + signedSize(node) + ".0",
            "tallystick_public_log_forked 0.0",
            "tallystick_witness_failing{witness=\"w\"} 1.0",
            "tallystick_witness_disputes{witness=\"w\"} " + (disputes ? "1.0" : "0.0"));

    witness.answerWith(null, null);
    settleAndSign();
    await(() -> isSignedBy(node, witness.verifier()));
    Awaitility.await().untilAsserted(this::assertWitnessIsUpToDate);
  }

  private void assertWitnessIsUpToDate() throws Exception {
    long size = signedSize(node);
    assertThat(status().path("public_log_size").asLong()).isEqualTo(size);
    assertThat(status().at("/witnesses/0").has("problem")).isFalse();
    assertThat(node.client("status").out()).contains("w: signed " + size + " records at 20");
    assertThat(node.get("/metrics").body().lines())
        .contains("tallystick_witness_signed_size{witness=\"w\"} " + size + ".0");
  }

  @Test
  void aSignatureWithoutATimeShowsInTheStatus() throws Exception {
    witness.answerWith(null, null);
    witness.signAt(0);
    try {
      settleAndSign();
      await(() -> isSignedBy(node, witness.verifier()));
      String signed = "w: signed " + signedSize(node) + " records\n";
      Awaitility.await()
          .untilAsserted(() -> assertThat(node.client("status").out()).contains(signed));
    } finally {
      witness.signAt(1_800_000_000L);
    }
  }

  private void settleAndSign() throws Exception {
    transfer(node);
    awaitSigned(node, ++settled);
  }

  private JsonNode status() throws Exception {
    return new ObjectMapper().readTree(node.get("/v1/status").body());
  }
}
