package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.RecordLine;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/** The principal of a sale, refund or cash withdrawal, or of its reversal. */
public record RecordCleared(Kind kind, RecordLine line) implements Event {
  /**
   * The id of a leg of the record with an ARN, or of that record's reversal.
   *
   * @param leg 0 for the principal, 1 for the interchange
   */
  public static Id id(String arn, boolean isReversal, int attempt, int leg, Ids ids) {
    return ids.presentment(arn, isReversal ? "first-reversal" : "first", attempt, leg);
  }

  public static Optional<RecordCleared> read(TransferRow row) {
    return Kind.ofCode(row.code())
        .flatMap(kind -> RecordLine.read(row.note()).map(line -> new RecordCleared(kind, line)));
  }

  /** For a row with the code of a {@link Kind}. */
  public static RecordCleared of(TransferRow row) {
    return new RecordCleared(Kind.ofCode(row.code()).orElseThrow(), new RecordLine(row.note()));
  }

  /** Whether a row of any code is the principal of a reversal. */
  public static boolean isReversal(TransferRow row) {
    return read(row).filter(record -> record.line.isReversal()).isPresent();
  }

  /** Whether the acquirer receives the amount. */
  public boolean creditsAcquirer() {
    return kind.isDebit() != line.isReversal();
  }

  @Override
  public int code() {
    return kind.code();
  }

  @Override
  public String note() {
    return line.text();
  }

  @Override
  public String text() {
    return "%s %s of %s, dated %s, with the ARN %s."
        .formatted(
            line.isReversal() ? "The reversal of a" : "A",
            kind == Kind.CASH ? "cash withdrawal" : WireNames.of(kind),
            Amounts.text(line.amount(), line.field(Field.CURRENCY)),
            line.field(Field.DATE),
            line.keyArn());
  }
}
