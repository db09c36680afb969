package io.tallystick.cli.command.common;

import io.tallystick.base.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/** SHA-256 of a document that a transfer refers to. */
public final class DocumentDigest {

  private DocumentDigest() {}

  public static byte[] of(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      MessageDigest digest = Digests.sha256();
      in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
      return digest.digest();
    }
  }
}
