package io.tallystick.transparency.note;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.hash.Sha256;
import io.tallystick.transparency.error.TransparencyError;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * A public key with its name, in the format for publication: {@code name+keyid+base64(type ‖ key)}.
 *
 * @param name such as {@code ledger.example.com/eur}
 * @param type determines the signed bytes
 * @param publicKey raw bytes
 */
public record VerifierKey(String name, SignatureType type, byte[] publicKey) {

  private static final Pattern NAME = Pattern.compile("[^\\p{Z}+\\p{Cc}]+");

  /** Whether a text is a valid key name: without white space and plus signs. */
  static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  /** The key's id in signature lines. */
  public int keyId() {
    byte[] head = (name + '\n').getBytes(StandardCharsets.UTF_8);
    byte[] hashed =
        ByteBuffer.allocate(head.length + 1 + publicKey.length)
            .put(head)
            .put((byte) type.number())
            .put(publicKey)
            .array();
    return ByteBuffer.wrap(Sha256.of(hashed, 0, hashed.length).toBytes()).getInt();
  }

  /** Parses a key. Fails with {@code verifier_key_malformed} (INVALID), also if its id is wrong. */
  public static VerifierKey parse(String text) {
    String[] parts = text.strip().split("\\+", 3);
    if (parts.length == 3 && isName(parts[0])) {
      try {
        byte[] bytes = Base64.getDecoder().decode(parts[2]);
        SignatureType type =
            bytes.length == 0 ? null : SignatureType.of(bytes[0] & 0xFF).orElse(null);
        if (type != null && bytes.length == 1 + type.publicKeyBytes()) {
          VerifierKey key =
              new VerifierKey(parts[0], type, Arrays.copyOfRange(bytes, 1, bytes.length));
          if (HexFormat.of().toHexDigits(key.keyId()).equals(parts[1])) {
            return key;
          }
        }
      } catch (IllegalArgumentException notBase64) {
        // Reported below.
      }
    }
    throw TransparencyError.VERIFIER_KEY_MALFORMED.error(
        "\""
            + text.strip().substring(0, Math.min(text.strip().length(), 60))
            + "\" is not a verifier key for Ed25519 or ML-DSA-44, such as name+12345678+AbCd…");
  }

  @Override
  public String toString() {
    byte[] typed =
        ByteBuffer.allocate(1 + publicKey.length).put((byte) type.number()).put(publicKey).array();
    return name
        + '+'
        + HexFormat.of().toHexDigits(keyId())
        + '+'
        + Base64.getEncoder().encodeToString(typed);
  }

  /** Whether a signature line refers to this key. */
  public boolean isOf(NoteSignature signature) {
    return signature.keyId() == keyId() && signature.name().equals(name);
  }

  /**
   * Verifies every signature of this key on a checkpoint. One invalid signature of a known key
   * invalidates the note (c2sp.org/signed-note).
   *
   * @return the time of the first in seconds since 1970, 0 if it has none; empty if the note has no
   *     signature of this key
   * @throws TallystickException {@code signature_wrong} (UNPROCESSABLE)
   */
  public OptionalLong signedAt(SignedNote note) {
    CheckpointText checkpoint = CheckpointText.read(note.text());
    OptionalLong first = OptionalLong.empty();
    for (NoteSignature signature : note.signatures()) {
      if (isOf(signature)) {
        OptionalLong time = verify(checkpoint, signature);
        if (time.isEmpty()) {
          throw TransparencyError.SIGNATURE_WRONG.error("the signature of " + name + " is wrong");
        }
        first = first.isPresent() ? first : time;
      }
    }
    return first;
  }

  /**
   * Verifies a signature of this key on a checkpoint.
   *
   * @return its time in seconds since 1970, 0 if it has none; empty if the signature is invalid
   */
  public OptionalLong verify(CheckpointText checkpoint, NoteSignature signature) {
    if (!isOf(signature)) {
      return OptionalLong.empty();
    }
    SignedBytes signed = SignedBytes.read(type, signature.bytes());
    boolean holds =
        signed != null
            && KeyAlgorithm.of(type)
                .verify(
                    publicKey,
                    SignedBytes.message(type, name, checkpoint, signed.time()),
                    signed.signature());
    return holds ? OptionalLong.of(signed.time()) : OptionalLong.empty();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof VerifierKey key
        && key.name.equals(name)
        && key.type == type
        && Arrays.equals(key.publicKey, publicKey);
  }

  @Override
  public int hashCode() {
    return keyId();
  }
}
