package io.tallystick.cards.card;

import io.tallystick.cards.file.Presentment;
import io.tallystick.cards.file.WireNames;
import io.tallystick.cards.table.HoldTerms;
import io.tallystick.program.ledger.Settled;
import java.util.Optional;

/**
 * How a record compares with its authorisation. It is stored with the card's charge or credit, so
 * that a repeated file reports the same.
 *
 * @param amount of the record, in minor units
 * @param networkId of its authorisation; 0 for none
 * @param authorised minor units
 */
public record PresentmentNote(
    Match match, String arn, long amount, long networkId, long authorised) {
  private static final int FIELDS = 4;

  /** The marks in the issuer's file. */
  public enum Match {
    MATCHED,
    /** Its authorisation's presentments exceed the authorised amount and the tolerance. */
    OVER,
    /** The hold had expired. */
    LATE,
    UNMATCHED,
    /** The ledger refused the charge or credit, so the issuer has to book it. */
    UNBOOKED;

    private static final WireNames<Match> NAMES = new WireNames<>(Match.class);
  }

  /** A record without an authorisation. */
  public static PresentmentNote unmatched(Presentment record) {
    return new PresentmentNote(Match.UNMATCHED, record.arn(), record.amount(), 0, 0);
  }

  /** A record that has cleared without its rows on the card. */
  public static PresentmentNote unbooked(Presentment record) {
    return new PresentmentNote(Match.UNBOOKED, record.arn(), record.amount(), 0, 0);
  }

  static PresentmentNote of(Presentment record, Authorisation found) {
    long authorised = found.authorised();

    Match match =
        switch (found.status()) {
          case OPEN ->
              compare(
                  found.presented() + record.amount(), authorised, found.request().tolerancePpm());
          case EXPIRED -> Match.LATE;
          case REVERSED, PRESENTED -> Match.UNMATCHED;
        };
    return new PresentmentNote(match, record.arn(), record.amount(), found.networkId(), authorised);
  }

  static PresentmentNote of(Presentment record, long networkId, PostableHolds.Hold hold) {
    Match match = compare(record.amount(), hold.amount(), hold.tolerancePpm());
    return new PresentmentNote(match, record.arn(), record.amount(), networkId, hold.amount());
  }

  private static Match compare(long presented, long authorised, int tolerancePpm) {
    long tolerated = authorised + authorised * tolerancePpm / HoldTerms.PPM_MAX;
    return presented > tolerated ? Match.OVER : Match.MATCHED;
  }

  /** The note of a record's transfer on a card. */
  public static Optional<PresentmentNote> of(Settled row) {
    String[] fields = row.note().split("\\|", -1);
    return Match.NAMES
        .find(fields.length == FIELDS ? fields[0] : "")
        .map(
            match ->
                new PresentmentNote(
                    match,
                    fields[1],
                    Long.parseLong(fields[2]),
                    row.data().data64(),
                    Long.parseLong(fields[3])));
  }

  /**
   * A record is {@code UNBOOKED} only after a chain in which it was matched or required no match.
   */
  public boolean isApproved() {
    return match == Match.MATCHED || match == Match.UNBOOKED;
  }

  String text() {
    return WireNames.of(match) + '|' + arn + '|' + amount + '|' + authorised;
  }
}
