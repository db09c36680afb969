package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;

/** Reads any event of clearing. */
public final class ClearingEvents {
  private ClearingEvents() {}

  /** Empty for the rows of other subjects, and for those without a note. */
  public static Optional<Event> read(TransferRow row) {
    Optional<? extends Event> event =
        switch (row.code()) {
          case Code.FILE_TAKEN -> FileAccepted.read(row);
          case Code.FILE_FINISHED -> FileEnded.read(row);
          case Code.SCHEME_FEE -> SchemeFeeCharged.read(row);
          case Code.SALE_REFERRED -> SaleReferred.read(row);
          case Code.FILE_REFERRED -> FileReferred.read(row);
          case Code.SALES_ADMITTED -> SalesAdmitted.read(row);
          case Code.REFUND_MARK ->
              SaleExempted.read(row).map(Event.class::cast).or(() -> RecordRejected.read(row));
          case Code.DISPUTE_MARK -> RecordRejected.read(row);
          case Code.REFUND_TOTAL -> RefundsTotalled.read(row);
          case Code.DISPUTE_STEP -> DisputeStep.read(row);
          default ->
              RecordCleared.read(row)
                  .map(Event.class::cast)
                  .or(() -> DisputePayment.read(row))
                  .or(() -> CreditResolved.read(row));
        };
    return event.map(Event.class::cast);
  }
}
