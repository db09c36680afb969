package io.tallystick.nostro.event;

import io.tallystick.nostro.event.entry.EntryEvents;
import io.tallystick.nostro.event.order.FolderClaimed;
import io.tallystick.nostro.event.order.FurtherPayOutStated;
import io.tallystick.nostro.event.order.OrderApproved;
import io.tallystick.nostro.event.order.OrderChanged;
import io.tallystick.nostro.event.order.OrderRefunded;
import io.tallystick.nostro.event.order.OrderRequested;
import io.tallystick.nostro.event.order.OrderStateEntered;
import io.tallystick.nostro.event.order.OrderTurnTaken;
import io.tallystick.nostro.event.order.OrderWithdrawn;
import io.tallystick.nostro.event.order.PayOutFileDue;
import io.tallystick.nostro.event.order.PayOutFileStep;
import io.tallystick.nostro.event.order.RecallChanged;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;

/** Reads the events of settlement banks. */
public final class BankEvents {
  private BankEvents() {}

  /** Empty if the transfer has no note, or is of another kind. */
  public static Optional<Event> read(TransferRow row) {
    if (row.note().isEmpty()) {
      return Optional.empty();
    }
    return RecallChanged.read(row).map(Event.class::cast).or(() -> byCode(row));
  }

  private static Optional<Event> byCode(TransferRow row) {
    return switch (row.code()) {
      case Codes.BANK_ORDER -> Optional.of(OrderApproved.of(row));
      case Codes.BANK_ORDER_REQUEST -> Optional.of(OrderRequested.of(row));
      case Codes.BANK_ORDER_TURN -> Optional.of(OrderTurnTaken.of(row));
      case Codes.BANK_STATE -> Optional.of(OrderStateEntered.of(row));
      case Codes.BANK_ORDER_STEP -> Optional.of(OrderChanged.of(row));
      case Codes.BANK_ORDER_WITHDRAWN -> Optional.of(OrderWithdrawn.of(row));
      case Codes.BANK_BACK -> Optional.of(OrderRefunded.of(row));
      case Codes.BANK_NOSTROS ->
          NostroClaimed.read(row)
              .<Event>map(claim -> claim)
              .or(() -> NostroChangeRequested.read(row));
      case Codes.PAY_OUT_FILE ->
          PayOutFileDue.read(row)
              .map(Event.class::cast)
              .or(() -> PayOutFileStep.read(row))
              .or(() -> FolderClaimed.read(row))
              .or(() -> FurtherPayOutStated.read(row));
      case Codes.BANK_DEBT -> DebtRepaid.read(row).map(repaid -> repaid);
      default -> EntryEvents.read(row, payer -> payer);
    };
  }
}
