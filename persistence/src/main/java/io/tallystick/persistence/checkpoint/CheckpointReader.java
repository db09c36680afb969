package io.tallystick.persistence.checkpoint;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.Checksum;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.FileReads;
import io.tallystick.persistence.file.StorageFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.zip.CRC32C;

/**
 * Reads one checkpoint, and verifies each page whenever it is read. Not thread-safe.
 *
 * <p>Invalid content is reported as DAMAGED, {@code checkpoint_damaged}, with file and byte range.
 */
public final class CheckpointReader implements AutoCloseable {
  @FunctionalInterface
  public interface PageTaker {
    /**
     * @param bytes the page, little-endian, from position to limit; must not be kept after the call
     */
    void page(int section, int page, ByteBuffer bytes);
  }

  private final Path file;
  private final FileReads reads;
  private final CheckpointLayout layout;
  private final PagePositions places;
  private final SortedMap<String, byte[]> blobs;

  private CheckpointReader(
      Path file,
      FileReads reads,
      CheckpointLayout layout,
      PagePositions places,
      SortedMap<String, byte[]> blobs) {
    this.file = file;
    this.reads = reads;
    this.layout = layout;
    this.places = places;
    this.blobs = blobs;
  }

  /** Opens a checkpoint and checks its head, page tables and blobs, but not the pages. */
  static CheckpointReader open(Path file, FileAccess files) {
    FileReads reads = new FileReads(files, number -> file, PageRun.BYTES);
    boolean opened = false;
    try {
      byte[] head = read(reads, file, 0, CheckpointLayout.HEAD_BYTES);
      CheckpointLayout layout = CheckpointLayout.decodeHead(head);
      if (layout == null) {
        throw damaged(file, 0, CheckpointLayout.HEAD_BYTES, "its head is not valid");
      }
      long blobBytes = CheckpointLayout.blobBytes(head);
      if (Files.size(file) != layout.blobsPosition() + blobBytes) {
        throw damaged(file, layout.blobsPosition(), blobBytes, "its length is wrong");
      }
      PagePositions places = places(reads, file, layout, CheckpointLayout.tablesCrc(head));
      byte[] blobs = read(reads, file, layout.blobsPosition(), (int) blobBytes);
      if (Checksum.crc32c(blobs, 0, blobs.length) != CheckpointLayout.blobsCrc(head)) {
        throw damaged(
            file, layout.blobsPosition(), blobBytes, "the checksum of its blobs is wrong");
      }
      opened = true;
      return new CheckpointReader(file, reads, layout, places, CheckpointLayout.decodeBlobs(blobs));
    } catch (IOException e) {
      throw StorageFailure.reading(file, e);
    } finally {
      if (!opened) {
        reads.close();
      }
    }
  }

  private static PagePositions places(
      FileReads reads, Path file, CheckpointLayout layout, int expected) {
    PagePositions places = new PagePositions(layout.sections());
    CRC32C crc = new CRC32C();
    boolean within = true;
    long inOrderFrom = CheckpointLayout.HEAD_BYTES;
    for (int section = 0; section < layout.sections().size(); section++) {
      byte[] table = read(reads, file, layout.tablePosition(section), layout.tableBytes(section));
      crc.update(table);
      within &= places.decode(layout, section, table, inOrderFrom);
      SectionSpec spec = layout.sections().get(section);
      inOrderFrom += spec.pages() * spec.pageBytes();
    }
    if ((int) crc.getValue() != expected || !within) {
      long from = layout.pagesEnd();
      throw damaged(
          file, from, layout.blobsPosition() - from, "the checksum of its page tables is wrong");
    }
    return places;
  }

  private static byte[] read(FileReads reads, Path file, long position, int length) {
    byte[] bytes = new byte[length];
    if (!reads.readFully(0, position, ByteBuffer.wrap(bytes))) {
      throw damaged(file, position, length, "it is truncated");
    }
    return bytes;
  }

  private static TallystickException damaged(Path file, long from, long bytes, String what) {
    return PersistenceError.CHECKPOINT_DAMAGED.error(
        "The checkpoint "
            + file
            + " is damaged: "
            + what
            + " (bytes "
            + from
            + " … "
            + (from + bytes - 1)
            + ")");
  }

  public long height() {
    return layout.height();
  }

  /** The sections, in their original order. */
  public List<SectionSpec> sections() {
    return layout.sections();
  }

  public List<String> blobNames() {
    return List.copyOf(blobs.keySet());
  }

  public byte[] blob(String name) {
    byte[] bytes = blobs.get(name);
    if (bytes == null) {
      throw PersistenceError.BLOB_NOT_FOUND.error(file + " has no blob " + name);
    }
    return bytes.clone();
  }

  /** Reads and checks every page once, in file order. */
  public void pages(PageTaker taker) {
    int largest = sections().stream().mapToInt(SectionSpec::pageBytes).max().orElse(0);
    byte[] window = new byte[PageRun.bytesFor(largest)];
    long windowAt = 0;
    long windowEnd = 0;
    for (long next : places.inFileOrder()) {
      int section = PagePositions.section(next);
      int page = PagePositions.page(next);
      long position = places.position(section, page);
      int bytes = sections().get(section).pageBytes();
      if (position < windowAt || position + bytes > windowEnd) {
        int length = (int) Math.min(window.length, layout.pagesEnd() - position);
        if (!reads.readFully(0, position, ByteBuffer.wrap(window, 0, length))) {
          throw damaged(file, position, length, "it is truncated");
        }
        windowAt = position;
        windowEnd = position + length;
      }
      int at = (int) (position - windowAt);
      if (Checksum.crc32c(window, at, bytes) != places.checksum(section, page)) {
        String what = "page " + page + " of section " + sections().get(section).name();
        throw damaged(file, position, bytes, what + " has a wrong checksum");
      }
      taker.page(section, page, ByteBuffer.wrap(window, at, bytes).order(ByteOrder.LITTLE_ENDIAN));
    }
  }

  public void verify() {
    pages((section, page, bytes) -> {});
  }

  @Override
  public void close() {
    reads.close();
  }
}
