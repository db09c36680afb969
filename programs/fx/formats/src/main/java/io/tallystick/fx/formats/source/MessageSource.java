package io.tallystick.fx.formats.source;

import io.tallystick.program.ledger.KeyedIds;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Derives {@link TradeMessage#source} from a file's content, which is read only if a message needs
 * it.
 */
public final class MessageSource {
  private static final int DIGEST_BYTES = 8;

  private final Path file;
  private String digest;

  public MessageSource(Path file) {
    this.file = file;
  }

  /** The source of the message with a {@linkplain MessageFile#number number}. */
  public String at(long number) {
    if (digest == null) {
      // A pipe cannot be read a second time.
      digest = Files.isRegularFile(file) ? digest() : "";
    }
    return digest + Long.toHexString(number);
  }

  private String digest() {
    MessageDigest sha = KeyedIds.sha256();
    try (InputStream in = new DigestInputStream(Files.newInputStream(file), sha)) {
      in.transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(sha.digest(), 0, DIGEST_BYTES);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
