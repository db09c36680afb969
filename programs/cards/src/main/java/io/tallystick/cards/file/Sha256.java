package io.tallystick.cards.file;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** SHA-256 over whole lines with their line feeds. */
final class Sha256 {
  private final MessageDigest digest;

  Sha256() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw TallystickException.of(ErrorKind.INTERNAL, "digest_missing", "no SHA-256 here", e);
    }
  }

  void addLine(Line line) {
    digest.update(line.bytes(), line.from(), line.to() - line.from());
    digest.update((byte) '\n');
  }

  void add(byte[] bytes, int from, int length) {
    digest.update(bytes, from, length);
  }

  byte[] finish() {
    return digest.digest();
  }
}
