package io.tallystick.fx.history;

/**
 * The newest {@linkplain SnapshotCopies copy of the snapshot} that the desk knows.
 *
 * @param number from 1; 0 for none
 * @param transfersSince number of the desk's transfers after it
 */
record LastCopy(int number, long transfersSince) {
  static final LastCopy NONE = new LastCopy(0, 0);

  LastCopy withOneMore() {
    return new LastCopy(number, transfersSince + 1);
  }
}
