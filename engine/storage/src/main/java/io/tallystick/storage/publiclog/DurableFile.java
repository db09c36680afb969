package io.tallystick.storage.publiclog;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.storage.error.StorageError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A small file that is always replaced completely. Its content is on disk when a write returns. */
final class DurableFile {
  private final FileAccess files = FileAccess.standard();
  private final Path file;

  DurableFile(Path file) {
    this.file = file;
  }

  /** Its content; empty if the file does not exist. */
  Optional<byte[]> read() {
    try {
      return Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
    } catch (IOException e) {
      throw unusable("read", e);
    }
  }

  void write(byte[] content) {
    Path next = file.resolveSibling(file.getFileName() + ".next");
    try {
      try (FileChannel out = files.openForWriting(next)) {
        out.truncate(0);
        ByteBuffer bytes = ByteBuffer.wrap(content);
        while (bytes.hasRemaining()) {
          out.write(bytes);
        }
        out.force(true);
      }
      files.replace(next, file);
      files.forceFolder(file.getParent());
    } catch (IOException e) {
      throw unusable("written", e);
    }
  }

  void remove() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw unusable("removed", e);
    }
  }

  private TallystickException unusable(String what, IOException cause) {
    return StorageError.CHECKPOINT_FILE
        .as(ErrorKind.INTERNAL)
        .error(file + " cannot be " + what + ": " + cause, cause);
  }
}
