package io.tallystick.transparency.note;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A text with signatures: {@code text \n — name base64(key id ‖ signature) \n …}. Do not use its
 * content before verifying a trusted key's signature.
 *
 * @param text with its final line feed
 * @param signatures in order
 */
public record SignedNote(String text, List<NoteSignature> signatures) {
  /** Far above sixteen ML-DSA signatures, which verifiers must accept. */
  private static final int BYTES_MAX = 1 << 20;

  /** Bounds the work of a verifier, which checks every signature of a known key. */
  private static final int SIGNATURES_MAX = 256;

  private static final String SIGNATURE = "\u2014 ";
  private static final int KEY_ID_BYTES = 4;

  public SignedNote {
    signatures = List.copyOf(signatures);
  }

  /** Returns a copy with an additional signature. */
  public SignedNote with(List<NoteSignature> more) {
    List<NoteSignature> all = new ArrayList<>(signatures);
    all.addAll(more);
    return new SignedNote(text, all);
  }

  /** Parses a note. Fails with {@code note_malformed} (INVALID). */
  public static SignedNote read(byte[] bytes) {
    String note = text(bytes);
    int end = note.lastIndexOf("\n\n");
    if (end < 0 || !note.endsWith("\n")) {
      throw malformed("a text, an empty line and signatures, each with a line feed");
    }
    String text = note.substring(0, end + 1);
    List<NoteSignature> signatures = signatures(note.substring(end + 2));
    if (signatures.isEmpty() || signatures.size() > SIGNATURES_MAX) {
      throw malformed("1 to " + SIGNATURES_MAX + " signatures");
    }
    return new SignedNote(text, signatures);
  }

  private static String text(byte[] bytes) {
    if (bytes.length > BYTES_MAX) {
      throw malformed("at most " + BYTES_MAX + " bytes");
    }
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      if (text.chars().noneMatch(c -> c < ' ' && c != '\n')) {
        return text;
      }
    } catch (CharacterCodingException notUtf8) {
      // Handled below, like control characters.
    }
    throw malformed("UTF-8 without control characters");
  }

  /** Parses signature lines, such as a witness's response. */
  public static List<NoteSignature> signatures(String lines) {
    List<NoteSignature> signatures = new ArrayList<>();
    for (String line : lines.split("\n", -1)) {
      if (!line.isEmpty()) {
        signatures.add(signature(line));
      }
    }
    return signatures;
  }

  private static NoteSignature signature(String line) {
    String[] parts = line.split(" ", -1);
    if (line.startsWith(SIGNATURE) && parts.length == 3 && VerifierKey.isName(parts[1])) {
      try {
        byte[] bytes = Base64.getDecoder().decode(parts[2]);
        if (bytes.length > KEY_ID_BYTES) {
          ByteBuffer buffer = ByteBuffer.wrap(bytes);
          int keyId = buffer.getInt();
          byte[] signature = new byte[buffer.remaining()];
          buffer.get(signature);
          return new NoteSignature(parts[1], keyId, signature);
        }
      } catch (IllegalArgumentException notBase64) {
        // Reported below.
      }
    }
    throw malformed("signature lines such as \"\u2014 name base64\"");
  }

  /** The serialised note. */
  public String write() {
    return text + '\n' + write(signatures);
  }

  /** Signature lines alone. */
  public static String write(List<NoteSignature> signatures) {
    StringBuilder lines = new StringBuilder();
    for (NoteSignature one : signatures) {
      byte[] bytes =
          ByteBuffer.allocate(KEY_ID_BYTES + one.bytes().length)
              .putInt(one.keyId())
              .put(one.bytes())
              .array();
      lines.append(SIGNATURE).append(one.name()).append(' ');
      lines.append(Base64.getEncoder().encodeToString(bytes)).append('\n');
    }
    return lines.toString();
  }

  private static TallystickException malformed(String rule) {
    return ProtocolError.NOTE_MALFORMED.error("this is not a signed note, which must have " + rule);
  }
}
