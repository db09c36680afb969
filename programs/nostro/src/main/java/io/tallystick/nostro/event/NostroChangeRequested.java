package io.tallystick.nostro.event;

import io.tallystick.program.event.Event;
import io.tallystick.program.file.IsoText;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A line of a change of {@code nostros} or {@code settlement-instructions}. Up to 0.8 each line was
 * a transfer.
 *
 * @param subject what its kind describes; a long one is cut off
 */
public record NostroChangeRequested(Kind kind, String subject) implements Event {
  private static final int NOTE_CHARS_MAX = 250;

  public enum Kind {
    /** Has no subject. */
    EMPTIED("nostros becomes empty: pay-outs then need no second person"),
    /** The names of all accounts, in their new order. */
    LISTED("nostros: "),
    /** An account's name, currency and number. */
    DROPPED("drop "),
    /** The new row, as CSV. */
    ADDED("add "),
    /** The new row, as CSV. */
    CHANGED("change to "),
    /** The number of new or changed settlement instructions. */
    INSTRUCTIONS("settlement-instructions: new or changed rows: ");

    private final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }
  }

  /** Empty for the other events with this code. */
  public static Optional<NostroChangeRequested> read(TransferRow row) {
    return Stream.of(Kind.values())
        .filter(kind -> row.note().startsWith(kind.prefix))
        .findFirst()
        .map(kind -> new NostroChangeRequested(kind, row.note().substring(kind.prefix.length())));
  }

  /**
   * The first line of a request that was approved by itself.
   *
   * @param version of the tables that are replaced
   * @param digest of the new rows
   */
  public static Id id(BankIds ids, String version, Id digest) {
    return ids.of("nostros/" + version + '/' + KeyedIds.hex(digest) + "/0");
  }

  @Override
  public int code() {
    return Codes.BANK_NOSTROS;
  }

  @Override
  public String note() {
    return IsoText.of(kind.prefix + subject.replaceAll("\\p{Cc}", " "), NOTE_CHARS_MAX);
  }

  @Override
  public String text() {
    return switch (kind) {
      case EMPTIED -> "All nostro accounts are removed, so pay-outs then get only an advice.";
      case LISTED ->
          "The nostro accounts will be " + subject + ". A currency's first account pays.";
      case DROPPED -> "Removes the nostro account " + subject + '.';
      case ADDED -> "Adds the nostro account " + subject + '.';
      case CHANGED -> "Changes a nostro account to " + subject + '.';
      case INSTRUCTIONS -> "New or changed accounts to which members are paid: " + subject + '.';
    };
  }
}
