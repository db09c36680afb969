package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;

/** Reads the events of this package. */
public final class SettlementEvents {
  private SettlementEvents() {}

  /** Empty for other transfers, and for those without a note. */
  public static Optional<Event> read(TransferRow row) {
    return row.note().isEmpty() ? Optional.empty() : byCode(row).map(Event.class::cast);
  }

  private static Optional<? extends Event> byCode(TransferRow row) {
    return switch (row.code()) {
      case Code.MARK -> WindowClosed.read(row);
      case Code.SCHEDULED_CLOSE -> ScheduledClose.read(row);
      case Code.NETS -> Optional.of(NetsRecorded.of(row));
      case Code.WINDOW_STATE -> StateChange.read(row);
      case Code.OPEN_WINDOWS -> Optional.of(OpenWindowsListed.of(row));
      case Code.SETTLEMENT -> CoveredInPositions.read(row);
      case Code.SUSPENSION -> SuspensionChanged.read(row);
      case Code.COLLATERAL_DRAWN -> CollateralDrawn.read(row);
      case Code.COLLATERAL_RETURNED -> CollateralReturned.read(row);
      case Code.WRITE_OFF -> DebtWrittenOff.read(row);
      case Code.CORRECTION -> PositionCorrected.read(row);
      case Code.PAY_OUT_DUE -> Optional.of(PayOutDue.of(row));
      case Code.PAY_OUT_ENDED -> Optional.of(PayOutEnded.of(row));
      default -> Optional.empty();
    };
  }
}
