package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.time.Duration;
import java.util.Optional;

/**
 * Two people admit the referred sales of a file. Each clears when its acquirer sends it again, and
 * only once, since it then takes the id of its ARN.
 */
public record SalesAdmitted(FileReferred file, String who) implements Event {
  /** From the approval to the acceptance of the file that has the sale again. */
  public static final Duration VALID = Duration.ofDays(7);

  private static final String BY = " by ";

  public static Optional<SalesAdmitted> read(TransferRow row) {
    String[] parts = row.note().split(BY, 2);
    if (row.code() != Code.SALES_ADMITTED || parts.length < 2) {
      return Optional.empty();
    }
    return FileReferred.parse(parts[0], row.data().data64())
        .map(file -> new SalesAdmitted(file, parts[1]));
  }

  /**
   * @param attempt from 0; a refusal may have used up the ids of earlier ones
   */
  public Posting posting(int attempt, Ids ids) {
    return Posting.of(
            ids.of("admitted/" + file.name() + '/' + file.takenNs(), attempt),
            code(),
            Accounts.none())
        .with(file.data(ids))
        .with(note());
  }

  @Override
  public int code() {
    return Code.SALES_ADMITTED;
  }

  @Override
  public String note() {
    return file.note() + BY + who;
  }

  @Override
  public String text() {
    return file.admissionText() + " Requested by " + who + '.';
  }
}
