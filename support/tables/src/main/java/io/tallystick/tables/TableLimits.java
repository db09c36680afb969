package io.tallystick.tables;

/** Limits for input files. A row that exceeds one is refused, as is a whole file. */
public final class TableLimits {
  /** Maximum length of a row, in characters. */
  public static final int ROW_CHARS_MAX = 65_536;

  /**
   * Maximum length of a malformed line that is skipped, in characters; reading stops at a longer
   * one.
   */
  public static final int LINE_CHARS_MAX = 1 << 24;

  /** Maximum length of a cell, in characters; the limit of spreadsheets. */
  public static final int CELL_CHARS_MAX = 32_767;

  /** Maximum number of cells in a row. */
  public static final int COLUMNS_MAX = 256;

  /** Number of non-empty rows searched for the header. */
  public static final int HEADER_ROWS_MAX = 100;

  /** Maximum number of names of one kind in a summary; the count continues. */
  public static final int NAMES_MAX = 20;

  /** Maximum length of a name in a summary, in characters. */
  public static final int NAME_CHARS_MAX = 80;

  private TableLimits() {}
}
