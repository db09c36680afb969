package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a record compares with its authorisation. It is stored with the card's charge or credit, or
 * for a routed card by itself, so that a repeated file reports the same.
 *
 * @param amount of the record, in minor units
 * @param networkId of its authorisation; 0 for none
 * @param authorised minor units
 * @param isAdvised whether the authorisation is the acquirer's advice, without an approved request
 */
public record RecordMatched(
    int code,
    Match match,
    String arn,
    long amount,
    long networkId,
    long authorised,
    boolean isAdvised)
    implements Event {
  /** In {@code user_data_32}. */
  private static final int ADVISED = 1;

  private static final Set<Integer> CODES =
      Set.of(Code.CHARGE, Code.CREDIT, Code.REPAYMENT, Code.UNBOOKED, Code.ROUTED_MATCH);
  private static final Pattern NOTE =
      Pattern.compile("([a-z]+)\\|([^|]*)\\|([0-9]{1,18})\\|([0-9]{1,18})");

  /** The marks in the issuer's file. */
  public enum Match {
    MATCHED,
    /** Its authorisation's presentments exceed the authorised amount and the tolerance. */
    OVER,
    /** The hold had expired. */
    LATE,
    UNMATCHED,
    /** Its routed request was declined, by the issuer, the switch or a time-out. */
    DECLINED,
    /** The ledger refused the charge or credit, so the issuer has to book it. */
    UNBOOKED;

    private static final WireNames<Match> NAMES = new WireNames<>(Match.class);
  }

  /** A record without an authorisation. */
  public static RecordMatched unmatched(Presentment record) {
    int code = record.kind().isDebit() != record.reversal() ? Code.CHARGE : Code.CREDIT;
    return new RecordMatched(code, Match.UNMATCHED, record.arn(), record.amount(), 0, 0, false);
  }

  /** A record that has cleared without its rows on the card. */
  public static RecordMatched unbooked(Presentment record) {
    return unbooked(record.arn(), record.amount());
  }

  public static RecordMatched unbooked(String arn, long amount) {
    return new RecordMatched(Code.UNBOOKED, Match.UNBOOKED, arn, amount, 0, 0, false);
  }

  public static Optional<RecordMatched> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (!CODES.contains(row.code()) || !parts.matches()) {
      return Optional.empty();
    }
    return Match.NAMES
        .find(parts.group(1))
        .map(
            match ->
                new RecordMatched(
                    row.code(),
                    match,
                    parts.group(2),
                    Long.parseLong(parts.group(3)),
                    row.data().data64(),
                    Long.parseLong(parts.group(4)),
                    row.data().data32() == ADVISED));
  }

  /** The key of the id of a record's charge or credit. Its other rows on the card extend it. */
  public static String key(String arn, boolean isReversal) {
    return "card/" + arn + (isReversal ? "/reversal" : "/first");
  }

  /**
   * A record is {@code UNBOOKED} only after a chain in which it was matched or required no match.
   */
  public boolean isApproved() {
    return match == Match.MATCHED || match == Match.UNBOOKED;
  }

  /** The id under which the match of a routed sale is stored. */
  public static Id routedId(String arn, Ids ids) {
    return ids.of(key(arn, false) + "/routed");
  }

  /**
   * @param cardTag by which a late advice finds the sale
   */
  public Posting routedPosting(Id cardTag, Ids ids) {
    return Posting.of(routedId(arn, ids), Code.ROUTED_MATCH, Accounts.none())
        .with(new UserData(cardTag, networkId, data().data32()))
        .with(note());
  }

  public UserData data() {
    return new UserData(Id.ZERO, networkId, isAdvised ? ADVISED : 0);
  }

  @Override
  public String note() {
    return WireNames.of(match) + '|' + arn + '|' + amount + '|' + authorised;
  }

  @Override
  public String text() {
    String named = (isAdvised ? "advice " : "authorisation ") + networkId;
    return "Record "
        + arn
        + switch (match) {
          case MATCHED -> " matches " + named;
          case OVER -> " exceeds " + named + " and its tolerance";
          case LATE -> " arrived after " + named + " had expired";
          case DECLINED -> " was presented although " + named + " was declined";
          case UNMATCHED -> " has no open authorisation";
          case UNBOOKED -> " has cleared, but the issuer has to book it on the card";
        };
  }
}
