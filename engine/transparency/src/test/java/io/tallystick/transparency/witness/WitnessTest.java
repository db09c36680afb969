package io.tallystick.transparency.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.MerkleHasher;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.NoteSignature;
import io.tallystick.transparency.note.SignatureType;
import io.tallystick.transparency.note.SignedNote;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The answers of c2sp.org/tlog-witness, from a witness that has cosigned a log of one record. */
final class WitnessTest {
  private static final String ORIGIN = "example.com/log";

  /** By {@code printf example.com/log | sha256sum}. */
  private static final String PATH =
      "/4d3203c8f35cdf600e475f55fede6081a703d3d322f208865fca2ec4f0e030f8/checkpoint";

  private static final NoteKey LOG = key(ORIGIN, SignatureType.ED25519);
  private static final NoteKey SECOND = key(ORIGIN, SignatureType.COSIGNATURE_ML_DSA_44);
  private static final NoteKey UNKNOWN = key(ORIGIN, SignatureType.ED25519);
  private static final NoteKey OWN = key("witness.example", SignatureType.COSIGNATURE_ED25519);
  private static final Hash A = new MerkleHasher().leaf(new byte[] {'a'}, 0, 1);
  private static final Hash B = new MerkleHasher().leaf(new byte[] {'b'}, 0, 1);
  private static final CheckpointText ONE = new CheckpointText(ORIGIN, 1, A);
  private static final CheckpointText TWO =
      new CheckpointText(ORIGIN, 2, new MerkleHasher().node(A, B));

  private final Map<String, SignedNote> stored = new HashMap<>();
  private final Witness witness =
      new Witness(
          List.of(LOG.verifier(), SECOND.verifier()),
          List.of(OWN),
          new Witness.State() {
            @Override
            public Optional<SignedNote> newest(String origin) {
              return Optional.ofNullable(stored.get(origin));
            }

            @Override
            public void store(String origin, SignedNote checkpoint) {
              stored.put(origin, checkpoint);
            }
          },
          () -> 7);

  private static NoteKey key(String name, SignatureType type) {
    return NoteKey.create(name, type, new SecureRandom());
  }

  private static String request(long old, Hash proof, CheckpointText next, NoteSignature... by) {
    String line = proof == null ? "" : Base64.getEncoder().encodeToString(proof.toBytes()) + "\n";
    return "old " + old + "\n" + line + "\n" + new SignedNote(next.write(), List.of(by)).write();
  }

  private static String signed(long old, Hash proof, CheckpointText next) {
    return request(old, proof, next, LOG.sign(next, 1));
  }

  private int add(String request) {
    return witness.add(request.getBytes(StandardCharsets.UTF_8)).status();
  }

  static Stream<Arguments> requests() {
    NoteSignature good = LOG.sign(TWO, 1);
    return Stream.of(
        arguments("the log grew", 200, signed(1, B, TWO)),
        arguments("the same checkpoint", 200, signed(1, null, ONE)),
        arguments(
            "a bad line of an unknown key", 200, request(1, B, TWO, good, UNKNOWN.sign(ONE, 1))),
        arguments("an old size above the new", 400, signed(3, null, TWO)),
        arguments("no note", 400, "old 1\n\n"),
        arguments("only an unknown key", 403, request(1, B, TWO, UNKNOWN.sign(TWO, 1))),
        arguments(
            "one trusted key good, one bad", 403, request(1, B, TWO, good, SECOND.sign(ONE, 1))),
        arguments("one key good, then bad", 403, request(1, B, TWO, good, LOG.sign(ONE, 1))),
        arguments("an unknown origin", 404, signed(0, null, new CheckpointText("other", 1, A))),
        arguments("another old size", 409, signed(0, null, TWO)),
        arguments("a wrong proof", 422, signed(1, A, TWO)),
        arguments(
            "another root of the same size",
            422,
            signed(1, null, new CheckpointText(ORIGIN, 1, B))));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("requests")
  void answers(String what, int status, String request) {
    assertThat(add(signed(0, null, ONE))).isEqualTo(200);
    assertThat(add(request)).as(what).isEqualTo(status);
    assertThat(stored.get(ORIGIN).text())
        .isEqualTo((status == 200 && request.contains(TWO.write()) ? TWO : ONE).write());
  }

  @Test
  void anEmptyTreeHasOneRootAndNoProof() {
    assertThat(add(signed(0, null, new CheckpointText(ORIGIN, 0, A)))).isEqualTo(422);
    assertThat(add(signed(0, B, ONE))).isEqualTo(422);
  }

  @Test
  void servesItsNewestCheckpointWithTheSignaturesThatItVerified() {
    assertThat(witness.get(PATH).status()).isEqualTo(404);
    add(request(0, null, ONE, UNKNOWN.sign(ONE, 1), LOG.sign(ONE, 1)));
    assertThat(witness.get(PATH).body())
        .isEqualTo(
            new SignedNote(ONE.write(), List.of(LOG.sign(ONE, 1), OWN.sign(ONE, 7))).write());
    assertThat(witness.get(WitnessPaths.checkpoint("other")).status()).isEqualTo(404);
  }
}
