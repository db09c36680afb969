package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import java.util.Arrays;
import java.util.Optional;

/** Credits a member's balance from its debt account, which leaves its position as it is. */
public record DebtBooked(Cause cause) implements Event {
  /** Each has its stored note. */
  public enum Cause {
    SUSPENSION("short position at the suspension"),
    UNPAID_SHARE("unpaid loss share");

    private final String note;

    Cause(String note) {
      this.note = note;
    }
  }

  static Optional<DebtBooked> read(TransferRow row) {
    return Arrays.stream(Cause.values())
        .filter(cause -> cause.note.equals(row.note()))
        .findFirst()
        .map(DebtBooked::new);
  }

  @Override
  public int code() {
    return Code.DEFAULT_DEBT;
  }

  @Override
  public String note() {
    return cause.note;
  }

  @Override
  public String text() {
    return switch (cause) {
      case SUSPENSION -> "The short position of a suspended bank becomes a debt.";
      case UNPAID_SHARE -> "An unpaid loss share becomes a debt.";
    };
  }
}
