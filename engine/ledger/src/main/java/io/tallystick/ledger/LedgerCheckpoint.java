package io.tallystick.ledger;

import io.tallystick.base.Checks;
import io.tallystick.base.LittleEndian;
import io.tallystick.ledger.error.LedgerError;
import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.ledger.state.LedgerState;
import io.tallystick.ledger.state.PagedLongs;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Copies the whole state as of the end of a batch, while further batches are applied: each page is
 * copied before its first change, and the others in limited slices by {@link #copySlice} (between
 * batches, on the apply thread). Requires one bit of memory per page.
 *
 * <p>Cost per batch: at most one page copy (4 KiB) for each page that it changes for the first
 * time. A batch of 8,190 transfers between random accounts changes at most 16,380 account pages, 64
 * MiB.
 *
 * <p>{@link #meta()}, little-endian: 0 version u32 | 4 sections u32 | 8 length of each section in
 * 64-bit words, u64. Sections are only ever added: those missing in an older checkpoint are
 * restored as empty. The version is {@link LedgerState#format()}, so a release that would ignore
 * part of the state refuses the checkpoint.
 */
public final class LedgerCheckpoint {
  /** Sections of pages. */
  public static final int SECTIONS = LedgerState.SECTIONS;

  /** 64-bit words of a page. */
  public static final int PAGE_LONGS = PagedLongs.PAGE_LONGS;

  private static final int LENGTHS = 8;

  /** Number of sections in checkpoints of the first release. */
  private static final int SECTIONS_MIN = 11;

  private final LedgerState state;
  private final long[] lengths;
  private final int version;
  private final long pagesTotal;
  private boolean over;

  LedgerCheckpoint(LedgerState state, PageSink sink) {
    this.state = state;
    this.lengths = state.lengths();
    this.version = state.format();
    long pages = 0;
    for (int i = 0; i < SECTIONS; i++) {
      pages += pages(i);
    }
    this.pagesTotal = pages;
    state.changes().beginCopy(sink::page);
  }

  /** Pages of a section. */
  public long pages(int section) {
    return pages(lengths[section]);
  }

  /** Pages of all sections. */
  public long pagesTotal() {
    return pagesTotal;
  }

  /** Number of pages copied so far. */
  public long pagesCopied() {
    return over ? pagesTotal : state.changes().pagesCopied();
  }

  /**
   * The sizes required for a restore, in addition to the pages. Copied at once: OpenJDK 17.0.15's
   * C2 compiler loses the words of a loop that writes them into the new array individually (see
   * {@code LittleEndian}).
   */
  public byte[] meta() {
    ByteBuffer meta =
        ByteBuffer.allocate(LENGTHS + SECTIONS * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    meta.putInt(version).putInt(SECTIONS).asLongBuffer().put(lengths);
    requirePages(meta.array());
    return meta.array();
  }

  /**
   * Checks that {@code meta} covers all pages. Otherwise the checkpoint could not be restored,
   * which would be noticed too late.
   */
  private void requirePages(byte[] meta) {
    long pages = 0;
    for (long ofSection : pagesOf(meta)) {
      pages += ofSection;
    }
    Checks.equal(pages, pagesTotal, "pages in a checkpoint's metadata");
  }

  /**
   * Copies at most {@code pagesMax} further pages.
   *
   * @return whether all pages have been copied, which ends the checkpoint
   */
  public boolean copySlice(int pagesMax) {
    if (!over) {
      over = state.changes().copySlice(pagesMax);
    }
    return over;
  }

  /** Aborts the checkpoint. */
  public void abort() {
    if (!over) {
      over = true;
      state.changes().endCopy();
    }
  }

  /** Number of pages in each section according to {@link #meta()}. */
  public static long[] pagesOf(byte[] meta) {
    long[] pages = Arrays.copyOf(lengthsOf(meta), LittleEndian.getInt(meta, 4));
    for (int i = 0; i < pages.length; i++) {
      pages[i] = pages(pages[i]);
    }
    return pages;
  }

  static long[] lengthsOf(byte[] meta) {
    int sections = meta.length < LENGTHS ? 0 : LittleEndian.getInt(meta, 4);
    if (sections < SECTIONS_MIN
        || sections > SECTIONS
        || meta.length != LENGTHS + sections * Long.BYTES
        || LittleEndian.getInt(meta, 0) < BatchFormat.FIRST
        || LittleEndian.getInt(meta, 0) > BatchFormat.NEWEST) {
      throw LedgerError.CHECKPOINT_UNKNOWN.error(
          "not a ledger checkpoint of version 1 … " + BatchFormat.NEWEST);
    }
    long[] lengths = new long[SECTIONS];
    for (int i = 0; i < sections; i++) {
      lengths[i] = LittleEndian.getLong(meta, LENGTHS + i * Long.BYTES);
      if (lengths[i] < 0) {
        throw LedgerError.CHECKPOINT_UNKNOWN.error("section " + i + " has no length");
      }
    }
    return lengths;
  }

  private static long pages(long words) {
    return (words + PAGE_LONGS - 1) / PAGE_LONGS;
  }
}
