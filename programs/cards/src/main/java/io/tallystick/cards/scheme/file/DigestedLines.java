package io.tallystick.cards.scheme.file;

import io.tallystick.program.ledger.KeyedIds;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Writes the lines of a file whose trailer ends with the SHA-256 of all bytes before it. */
final class DigestedLines {
  private final OutputStream out;
  private final MessageDigest digest = KeyedIds.sha256();

  DigestedLines(OutputStream out) {
    this.out = out;
  }

  /** Returns the line's bytes, with its line feed. */
  byte[] write(String line) throws IOException {
    byte[] bytes = (line + '\n').getBytes(StandardCharsets.UTF_8);
    digest.update(bytes);
    out.write(bytes);
    return bytes;
  }

  /** Writes {@code T|}, the totals and the digest. */
  void writeTrailer(String totals) throws IOException {
    write("T|" + totals + '|' + HexFormat.of().formatHex(digest.digest()));
    out.flush();
  }
}
