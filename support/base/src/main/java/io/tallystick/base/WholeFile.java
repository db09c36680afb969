package io.tallystick.base;

import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;

/**
 * A file that appears under its name only when it is complete and on disk. Readers never see a part
 * of it, and it survives a power failure, so its source may be deleted after {@link #finish}.
 *
 * <p>Each writer has its own hidden file, so two commands may write the same file at once. A killed
 * writer leaves its hidden file behind.
 */
public final class WholeFile {
  private final Path file;
  private final Path unfinished;

  public WholeFile(Path file) {
    this.file = file.toAbsolutePath();
    this.unfinished = this.file.resolveSibling("." + UUID.randomUUID() + ".unfinished");
  }

  /**
   * Replaces a small file that has one writer at a time, in a folder that exists. The unfinished
   * file has a fixed name, so the next attempt removes the one that a killed writer left.
   */
  public static void replace(
      Path file, Path unfinished, byte[] content, FileAttribute<?>... attributes)
      throws IOException {
    Files.deleteIfExists(unfinished);
    try (OutputStream out = create(unfinished, attributes)) {
      out.write(content);
    }
    rename(unfinished, file);
  }

  /** Gives a closed file its final name, replacing an existing file. Both are in one folder. */
  public static void publish(Path unfinished, Path file) throws IOException {
    force(unfinished);
    rename(unfinished, file);
  }

  private static void rename(Path unfinished, Path file) throws IOException {
    Files.move(
        unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    force(file.toAbsolutePath().getParent());
  }

  /** Writes the content of a file. */
  public interface Content {
    /** Writes the whole content. The caller closes the stream. */
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * Writes a file or replaces it atomically. On failure an existing file is unchanged and no
   * unfinished one is left. The failure never names the unfinished file: that name is random, and a
   * server logs a failure again whenever its message changes.
   */
  public static void write(Path file, Content content) throws IOException {
    WholeFile whole = new WholeFile(file);
    boolean isFinished = false;
    try {
      try (OutputStream out = whole.open()) {
        content.writeTo(out);
      }
      whole.finish();
      isFinished = true;
    } catch (FileSystemException e) {
      throw whole.unfinished.toString().equals(e.getFile()) ? named(file, e) : e;
    } catch (IOException e) {
      // Errors such as a full disk do not name the file.
      throw named(file, e);
    } finally {
      if (!isFinished && Files.exists(whole.unfinished)) {
        whole.drop();
      }
    }
  }

  /** Keeps the two types by which callers tell a wrong path from a failing disk. */
  private static FileSystemException named(Path file, IOException cause) {
    FileSystemException named;
    if (cause instanceof AccessDeniedException) {
      named = new AccessDeniedException(file.toString());
    } else if (cause instanceof NoSuchFileException) {
      named = new NoSuchFileException(file.toString());
    } else {
      String reason =
          cause instanceof FileSystemException known ? known.getReason() : cause.getMessage();
      named = new FileSystemException(file.toString(), null, reason);
    }
    named.initCause(cause);
    return named;
  }

  /** Starts the file; call it once. Closing the stream forces its content to disk. */
  public OutputStream open() throws IOException {
    return open(new FileAttribute<?>[0]);
  }

  /** Starts a file that only its owner may read, where the file system has permissions. */
  public OutputStream openPrivate() throws IOException {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? open(PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
        : open();
  }

  private OutputStream open(FileAttribute<?>... attributes) throws IOException {
    Path folder = file.getParent();
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder);
      force(folder.getParent());
    }
    return create(unfinished, attributes);
  }

  private static OutputStream create(Path unfinished, FileAttribute<?>... attributes)
      throws IOException {
    // Members can write to some folders. CREATE_NEW opens no link or pipe of theirs.
    return new Forced(
        FileChannel.open(
            unfinished,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            attributes));
  }

  /** Gives the closed file its name, replacing an existing file. */
  public void finish() throws IOException {
    rename(unfinished, file);
  }

  /** Deletes the unfinished file. */
  public void drop() throws IOException {
    Files.deleteIfExists(unfinished);
  }

  /** Forces a file or a folder to disk, such as a folder after a move into it. */
  public static void force(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Forces the file to disk on close. A failure is thrown to the writer. */
  static final class Forced extends FilterOutputStream {
    private final FileChannel channel;

    Forced(FileChannel channel) {
      super(new BufferedOutputStream(Channels.newOutputStream(channel)));
      this.channel = channel;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length);
    }

    @Override
    public void close() throws IOException {
      try (channel) {
        if (channel.isOpen()) {
          out.flush();
          channel.force(true);
        }
      }
    }
  }
}
