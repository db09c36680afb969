package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/**
 * A rejection that depends on more than the file and its tables. It is stored, since the same
 * record could be in order when the file is cleared again. A record that clears may take the same
 * id, so that its line has one result.
 *
 * @param code {@link Code#DISPUTE_MARK} for a dispute, otherwise {@link Code#REFUND_MARK}
 * @param rule the code of the {@link Rejection}
 * @param reason its text
 */
public record RecordRejected(int code, String field, String rule, String reason) implements Event {
  private static final int FIELDS = 3;

  /** The id of the decision on a line of a file. */
  public static Id id(int code, String file, int line, Ids ids) {
    return ids.of(
        (code == Code.DISPUTE_MARK ? "dispute-line/" : "refund-line/") + file + '/' + line);
  }

  public static Posting posting(int code, String file, Rejection rejection, Ids ids) {
    return Posting.of(id(code, file, rejection.line(), ids), code, Accounts.none())
        .with(
            new RecordRejected(code, rejection.field(), rejection.code(), rejection.text()).note());
  }

  /** Empty for the decision on a line that has cleared. */
  public static Optional<RecordRejected> read(TransferRow row) {
    String[] fields = row.note().split("\\|", FIELDS);
    return fields.length == FIELDS
        ? Optional.of(new RecordRejected(row.code(), fields[0], fields[1], fields[2]))
        : Optional.empty();
  }

  public Rejection rejection(int line, String arn) {
    return new Rejection(line, arn, field, rule, reason);
  }

  @Override
  public String note() {
    return field + '|' + rule + '|' + reason;
  }

  @Override
  public String text() {
    return "A record is rejected with %s: %s.".formatted(rule, reason);
  }
}
