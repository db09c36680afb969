package io.tallystick.program.event;

import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;

/** Reads the events that all programs share. */
public final class ProgramEvents {
  private ProgramEvents() {}

  /** Empty if the transfer has no note, or is of another kind. */
  public static Optional<Event> read(TransferRow row) {
    if (row.note().isEmpty()) {
      return Optional.empty();
    }
    Optional<Event> none = Optional.empty();
    return switch (row.code()) {
      case Codes.IMPORT_APPROVAL ->
          none.or(() -> ImportResumed.read(row))
              .or(() -> ImportStored.read(row))
              .or(() -> ImportDropped.read(row))
              .or(() -> Optional.of(ImportApprovalSet.of(row)));
      case Codes.IMPORT_REQUEST -> Optional.of(ImportRequested.of(row));
      case Codes.CARD_LEASE, Codes.FX_LEASE -> none.or(() -> LeaseRecorded.read(row));
      case Codes.EVIDENCE -> Optional.of(EvidenceStated.of(row));
      case Codes.PAY_OUT_FILE -> none.or(() -> BookingMissed.read(row));
      case Codes.QUARANTINE -> Optional.of(MoneyQuarantined.of(row));
      case Codes.QUARANTINE_DEBT -> Optional.of(new ForeignMoneySpent());
      case Codes.QUARANTINE_CONTROL -> Optional.of(QuarantineRequested.of(row));
      case Codes.FORGOTTEN_PAY_OUT ->
          none.or(() -> PayOutMarked.read(row)).or(() -> Optional.of(BankEntryTraced.of(row)));
      default ->
          none.or(() -> PayIn.read(row))
              .or(() -> PayOutBooked.read(row))
              .or(() -> PayInTakenBack.read(row));
    };
  }
}
