package io.tallystick.persistence.journal;

/**
 * A unit as an event of the journal: an {@link EncodedUnit} when it is written, a {@link
 * JournalUnit} when it is read. Both are stored as the same bytes.
 */
public sealed interface UnitEvent permits JournalUnit, EncodedUnit {
  /** Counts from 1 within an epoch; the event's sequence number. */
  long number();

  long firstHeight();

  long lastHeight();

  /** SHA-256 of the last batch's header, 32 bytes. */
  byte[] lastHash();
}
