package io.tallystick.cards.file;

/** Result of validating a record's line. */
public sealed interface Judged permits Presentment, DisputeRecord, Rejection {
  /** The line in its file, from 1. */
  int line();

  /** The acquirer reference number; empty if the line has none with 23 digits. */
  String arn();
}
