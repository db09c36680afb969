package io.tallystick.program.inbox;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * An open file that a member can still change or replace. It is a regular file, it ends at the size
 * that it had when it was opened, and all its {@linkplain #read streams} return the same bytes or
 * fail. Not thread-safe.
 */
public final class MemberFile implements Closeable {
  /** Opening a pipe blocks, and the member can put one in the place of a file at any time. */
  private static final Duration OPEN_MAX = Duration.ofSeconds(5);

  private final Path path;
  private final Version version;
  private final FileChannel channel;
  private final RepeatableReads reads;

  /**
   * Changes when a file is written or replaced.
   *
   * @param key the file system's identity of the file; null if it has none
   */
  public record Version(Object key, long bytes, FileTime modified) {
    public static Version of(BasicFileAttributes attributes) {
      return new Version(attributes.fileKey(), attributes.size(), attributes.lastModifiedTime());
    }

    /** Whether a path still leads to this version, without a link. */
    public boolean isAt(Path file) throws IOException {
      try {
        return equals(of(attributes(file)));
      } catch (NoSuchFileException removed) {
        return false;
      }
    }
  }

  /** The file was changed while it was read. */
  public static final class Changed extends FileSystemException {
    private static final long serialVersionUID = 1L;

    // Without the file's name, which may contain a card number.
    public Changed() {
      super(null, null, "the sender changed the file while it was read");
    }
  }

  private MemberFile(Path path, Version version, FileChannel channel) {
    this.path = path;
    this.version = version;
    this.channel = channel;
    this.reads = new RepeatableReads(this, version.bytes());
  }

  /** The attributes of a folder's entry itself, never those of a link's target. */
  public static BasicFileAttributes attributes(Path entry) throws IOException {
    return Files.readAttributes(entry, BasicFileAttributes.class, NOFOLLOW_LINKS);
  }

  /**
   * Opens a file.
   *
   * @param bytesMax a whole number of MiB
   * @throws TallystickException {@code file_not_regular} or {@code file_too_large} (INVALID)
   */
  public static MemberFile open(Path file, long bytesMax) throws IOException {
    BasicFileAttributes attributes = attributes(file);
    if (!attributes.isRegularFile()) {
      throw ProgramError.FILE_NOT_REGULAR.error(
          "links, pipes and devices are not read: send the file itself");
    }
    if (attributes.size() > bytesMax) {
      throw ProgramError.FILE_TOO_LARGE.error(
          "a file has at most " + (bytesMax >> 20) + " MiB: split it");
    }
    return new MemberFile(file, Version.of(attributes), channel(file, OPEN_MAX));
  }

  /** Java cannot open a file without blocking, so another thread does it. */
  static FileChannel channel(Path file, Duration wait) throws IOException {
    CompletableFuture<FileChannel> opened = new CompletableFuture<>();
    new DaemonThreads("member-file").newThread(() -> openInto(opened, file)).start();
    try {
      return opened.orTimeout(wait.toMillis(), TimeUnit.MILLISECONDS).get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof TimeoutException
          ? new FileSystemException(null, null, "a file could not be opened in time")
          : (IOException) e.getCause();
    } catch (InterruptedException e) {
      opened.cancel(false);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while a file was opened");
    }
  }

  private static void openInto(CompletableFuture<FileChannel> opened, Path file) {
    try {
      FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, NOFOLLOW_LINKS);
      if (!opened.complete(channel)) {
        channel.close();
      }
    } catch (IOException e) {
      opened.completeExceptionally(e);
    }
  }

  /** The version that was opened. */
  public Version version() {
    return version;
  }

  /** Whether the file is still in its place, as it was opened. */
  public boolean isUnchanged() throws IOException {
    return version.isAt(path);
  }

  /** The content from its beginning. Reading fails with {@link Changed} rather than differ. */
  public InputStream read() {
    return reads.stream();
  }

  /** Up to {@code bytesMax} bytes from a position, as they are now. */
  public byte[] peek(long position, int bytesMax) throws IOException {
    byte[] bytes = new byte[(int) Math.min(bytesMax, version.bytes() - position)];
    readFully(position, ByteBuffer.wrap(bytes));
    return bytes;
  }

  /** A read at a position fails on a pipe, where any other read would block. */
  void readFully(long position, ByteBuffer into) throws IOException {
    while (into.hasRemaining()) {
      if (channel.read(into, position + into.position()) < 0) {
        throw new Changed();
      }
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
