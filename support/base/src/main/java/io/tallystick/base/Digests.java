package io.tallystick.base;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Creates digests that every Java runtime must provide. */
public final class Digests {
  private Digests() {}

  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw CommonError.SHA256_MISSING.error("this Java has no SHA-256", e);
    }
  }
}
