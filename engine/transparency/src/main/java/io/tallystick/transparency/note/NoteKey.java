package io.tallystick.transparency.note;

import io.tallystick.transparency.error.TransparencyError;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.NoSuchElementException;

/**
 * A private key for signing checkpoints, in the format of its file: {@code
 * PRIVATE+KEY+name+keyid+base64(type ‖ seed)}.
 */
public final class NoteKey {
  private static final String PREFIX = "PRIVATE+KEY+";

  private final VerifierKey verifier;
  private final byte[] seed;

  private NoteKey(String name, SignatureType type, byte[] seed) {
    this.seed = seed;
    this.verifier = new VerifierKey(name, type, KeyAlgorithm.of(type).publicKey(seed));
  }

  /** A new key. */
  public static NoteKey create(String name, SignatureType type, SecureRandom random) {
    if (!VerifierKey.isName(name)) {
      throw TransparencyError.KEY_NAME_MALFORMED.error(
          "\""
              + name
              + "\" is not a valid key name, such as ledger.example.com/eur; spaces and + are not"
              + " allowed");
    }
    byte[] seed = new byte[KeyAlgorithm.SEED_BYTES];
    random.nextBytes(seed);
    return new NoteKey(name, type, seed);
  }

  /**
   * Parses a key file's line. Fails with {@code signing_key_malformed} (INVALID) if it is invalid.
   */
  public static NoteKey parse(String text) {
    String line = text.strip();
    String[] parts =
        line.startsWith(PREFIX) ? line.substring(PREFIX.length()).split("\\+", 3) : new String[0];
    try {
      byte[] bytes = parts.length == 3 ? Base64.getDecoder().decode(parts[2]) : new byte[0];
      if (bytes.length == 1 + KeyAlgorithm.SEED_BYTES) {
        SignatureType type = SignatureType.of(bytes[0] & 0xFF).orElseThrow();
        NoteKey key = new NoteKey(parts[0], type, Arrays.copyOfRange(bytes, 1, bytes.length));
        if (HexFormat.of().toHexDigits(key.verifier.keyId()).equals(parts[1])) {
          return key;
        }
      }
    } catch (IllegalArgumentException | NoSuchElementException malformed) {
      // Handled below, without quoting the key.
    }
    throw TransparencyError.SIGNING_KEY_MALFORMED.error(
        "the file does not contain a signing key of a log");
  }

  /** The line of its file: keep it secret. */
  public String write() {
    byte[] typed =
        ByteBuffer.allocate(1 + seed.length).put((byte) verifier.type().number()).put(seed).array();
    return PREFIX
        + verifier.name()
        + '+'
        + HexFormat.of().toHexDigits(verifier.keyId())
        + '+'
        + Base64.getEncoder().encodeToString(typed);
  }

  /** The public key for verification. */
  public VerifierKey verifier() {
    return verifier;
  }

  /**
   * Signs a checkpoint.
   *
   * @param time seconds since 1970; not included in Ed25519 signatures of logs
   */
  public NoteSignature sign(CheckpointText checkpoint, long time) {
    SignatureType type = verifier.type();
    byte[] message = SignedBytes.message(type, verifier.name(), checkpoint, time);
    byte[] signature = KeyAlgorithm.of(type).sign(seed, message);
    return new NoteSignature(
        verifier.name(), verifier.keyId(), new SignedBytes(time, signature).write(type));
  }
}
