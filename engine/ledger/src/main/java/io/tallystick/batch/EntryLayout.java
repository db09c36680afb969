package io.tallystick.batch;

/** Offsets of the entry (docs/batch-format.md, "Entry"). */
final class EntryLayout {
  // Kinds of bodies that affect the version.
  static final int TRANSFERS = 1;
  static final int ACCOUNTS = 2;
  static final int LEDGERS = 3;
  static final int RESTRICTIONS = 7;

  static final int VERSION = 0;
  static final int FLAGS = 2;
  static final int ENTRY_BYTES = 4;
  static final int STAMP = 8;
  static final int EVENT_COUNT = 16;
  static final int BODY_COUNT = 20;
  static final int SIDE_BYTES = 24;
  static final int PENDINGS_MAX = 28;
  static final int HEADER_BYTES = 32;

  static final int BODY_KIND = 0;
  static final int BODY_FLAGS = 2;
  static final int BODY_ROWS = 4;
  static final int BODY_HEADER_BYTES = 8;

  static final int CHECKSUM_BYTES = 4;

  private EntryLayout() {}
}
