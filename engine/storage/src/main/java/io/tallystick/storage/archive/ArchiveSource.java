package io.tallystick.storage.archive;

import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.archive.PackFolder;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.storage.error.StorageError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** An archive in S3 for a command that reads all of it: a failed request is repeated. */
public final class ArchiveSource implements PackStore {
  private static final long FIRST_PAUSE_MS = 250;

  /** The pauses double, and add up to about a minute. */
  private static final int ATTEMPTS_MAX = 9;

  private final PackStore remote;
  private final LongConsumer pauseMs;

  /** Until the store has responded, a failure is more likely a wrong setting than an outage. */
  private volatile boolean hasResponded;

  private volatile boolean isClosed;

  ArchiveSource(PackStore remote, LongConsumer pauseMs) {
    this.remote = remote;
    this.pauseMs = pauseMs;
  }

  /**
   * Opens a folder or an address in S3.
   *
   * @throws TallystickException NOT_FOUND, {@code archive_missing}
   */
  public static PackStore open(String address, NodeSettings settings) {
    if (address.contains("://")) {
      return new ArchiveSource(
          S3Packs.open(address, settings.archive().s3()),
          ms -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms)));
    }
    Path folder = Path.of(address).toAbsolutePath().normalize();
    if (!Files.isDirectory(folder)) {
      throw missing(folder.toString());
    }
    return new PackFolder(folder, FileAccess.standard());
  }

  public static TallystickException missing(String address) {
    return StorageError.ARCHIVE_MISSING.error(
        "There is no archive in " + address + "; name the folder or prefix that contains packs/");
  }

  private <T> T repeated(Supplier<T> request) {
    for (int attempt = 1; ; attempt++) {
      try {
        T response = request.get();
        hasResponded = true;
        return response;
      } catch (TallystickException problem) {
        if (problem.retryAfterMs() == 0 || !hasResponded || isClosed || attempt == ATTEMPTS_MAX) {
          throw problem;
        }
        pauseMs.accept(FIRST_PAUSE_MS << (attempt - 1));
      }
    }
  }

  @Override
  public String address() {
    return remote.address();
  }

  @Override
  public List<String> list(String folder) {
    return repeated(() -> remote.list(folder));
  }

  @Override
  public Optional<byte[]> read(long number, int bytesMax) {
    return repeated(() -> remote.read(number, bytesMax));
  }

  @Override
  public int parallelReads() {
    return remote.parallelReads();
  }

  @Override
  public boolean add(long number, byte[] bytes) {
    return remote.add(number, bytes);
  }

  @Override
  public void replace(long number, byte[] bytes) {
    remote.replace(number, bytes);
  }

  @Override
  public void close() {
    isClosed = true;
    remote.close();
  }
}
