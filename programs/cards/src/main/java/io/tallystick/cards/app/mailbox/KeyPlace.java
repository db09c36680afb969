package io.tallystick.cards.app.mailbox;

import io.tallystick.base.Checks;
import io.tallystick.base.WholeFile;
import io.tallystick.cards.scheme.token.CardKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.function.UnaryOperator;

/**
 * The file with the keys of card tokens. If it is lost, the same cards get different tokens, so it
 * is created once and must be backed up.
 */
public final class KeyPlace {
  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private final Path file;
  private final char[] password;

  public KeyPlace(Path file, char[] password) {
    this.file = file;
    this.password = password.clone();
  }

  /** Whether the key file exists. */
  public boolean exists() {
    return Files.exists(file);
  }

  /** Reads the keys. */
  public CardKeys read() throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return CardKeys.read(in, password);
    }
  }

  /** Creates the network's key, or reads it if another program has just created it. */
  public CardKeys create(SecureRandom random) throws IOException {
    return locked(
        () -> {
          if (!exists()) {
            write(CardKeys.create(random));
          }
          return read();
        });
  }

  /**
   * Changes the keys in the file. At any moment the file holds all earlier keys or all new ones.
   */
  public void change(UnaryOperator<CardKeys> change) throws IOException {
    locked(
        () -> {
          write(change.apply(read()));
          return null;
        });
  }

  private interface Work<T> {
    T run() throws IOException;
  }

  /** Prevents concurrent changes, which would lose a key. */
  private <T> T locked(Work<T> work) throws IOException {
    Files.createDirectories(folder());
    try (FileChannel lock =
            FileChannel.open(
                folder().resolve(".keys.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        FileLock held = lock.lock()) {
      Checks.that(held.isValid(), "the lock lasts until it is closed");
      return work.run();
    }
  }

  /** Replaces the file atomically. Only its owner can read it. */
  private void write(CardKeys keys) throws IOException {
    ByteArrayOutputStream sealed = new ByteArrayOutputStream();
    keys.write(sealed, password);
    WholeFile.replace(file, folder().resolve(".keys.unfinished"), sealed.toByteArray(), OWNER_ONLY);
  }

  private Path folder() {
    return file.toAbsolutePath().getParent();
  }
}
