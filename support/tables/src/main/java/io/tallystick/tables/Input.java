package io.tallystick.tables;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A file that can be read repeatedly. Input from a pipe is copied to a temporary file. */
final class Input implements Closeable {
  private static final int HEAD_BYTES = 4_096;

  private final Path path;
  private final boolean copied;

  private Input(Path path, boolean copied) {
    this.path = path;
    this.copied = copied;
  }

  static Input of(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      throw new NoSuchFileException(path + ", only a folder with that name");
    }
    if (Files.isRegularFile(path)) {
      return new Input(path, false);
    }
    try (InputStream in = Files.newInputStream(path)) {
      return of(in);
    }
  }

  static Input of(InputStream in) throws IOException {
    Path copy = Files.createTempFile("tallystick-", ".table");
    // Writes into the existing file, which only its owner can read.
    try (OutputStream out = Files.newOutputStream(copy)) {
      in.transferTo(out);
      return new Input(copy, true);
    } catch (IOException e) {
      Files.deleteIfExists(copy);
      throw DiskFailure.notWritten(copy, e);
    }
  }

  Path path() {
    return path;
  }

  /** The first bytes, which identify the file type. */
  byte[] head() throws IOException {
    try (InputStream in = Files.newInputStream(path)) {
      return in.readNBytes(HEAD_BYTES);
    }
  }

  @Override
  public void close() throws IOException {
    if (copied) {
      Files.deleteIfExists(path);
    }
  }
}
