package io.tallystick.fx.load;

import io.tallystick.protocol.hash.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Derives {@link TradeMessage#source} from a file's content, which is read only if a message needs
 * it.
 */
public final class MessageSource {
  private static final int DIGEST_BYTES = 8;
  private static final int BUFFER_BYTES = 1 << 16;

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
    try (InputStream in = Files.newInputStream(file)) {
      Sha256 sha = new Sha256();
      byte[] bytes = new byte[BUFFER_BYTES];
      for (int read = in.read(bytes); read >= 0; read = in.read(bytes)) {
        sha.update(bytes, 0, read);
      }
      sha.finish(bytes, 0);
      return HexFormat.of().formatHex(bytes, 0, DIGEST_BYTES);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
