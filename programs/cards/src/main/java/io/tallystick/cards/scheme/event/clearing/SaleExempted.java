package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/**
 * A sale clears without an approval although one of its parties is suspended. It takes the id that
 * its {@link RecordRejected} would.
 */
public record SaleExempted(Basis basis) implements Event {
  /** The marks in both parties' files. The names are stored. */
  public enum Basis {
    /** It is dated before its issuer's suspension, and the collateral covers it. */
    EARLIER,
    /** See {@link SalesAdmitted}. */
    ADMITTED;

    private static final WireNames<Basis> NAMES = new WireNames<>(Basis.class);
  }

  public static Id id(String file, int line, Ids ids) {
    return RecordRejected.id(Code.REFUND_MARK, file, line, ids);
  }

  public static Optional<SaleExempted> read(TransferRow row) {
    return row.code() == Code.REFUND_MARK
        ? Basis.NAMES.find(row.note()).map(SaleExempted::new)
        : Optional.empty();
  }

  public Posting posting(String file, int line, Ids ids) {
    return Posting.of(id(file, line, ids), code(), Accounts.none()).with(note());
  }

  @Override
  public int code() {
    return Code.REFUND_MARK;
  }

  @Override
  public String note() {
    return WireNames.of(basis);
  }

  @Override
  public String text() {
    return switch (basis) {
      case EARLIER ->
          "Cleared against the suspended issuer's collateral, as a sale from before the suspension.";
      case ADMITTED -> "Cleared during a suspension, since two people have admitted it.";
    };
  }
}
