package io.tallystick.fx.bilateral.rules;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.nostro.error.BankError;
import io.tallystick.program.error.ProgramError;
import java.util.Optional;
import java.util.stream.Stream;

/** Why an open payable is not ordered. */
public record Wait(Reason reason, String text) {
  public enum Reason {
    FIXING_UNAGREED(DeskError.FIXING_UNAGREED),
    FIXING_HELD(DeskError.FIXING_HELD),
    FIXING_OFFSET(DeskError.FIXING_OFFSET),
    POSSIBLY_REBOOKED(DeskError.POSSIBLY_REBOOKED),
    ORDER_ENDED(DeskError.ORDER_ENDED),
    DEBIT_UNAPPLIED(DeskError.DEBIT_UNAPPLIED),
    RATE_MISSING(DeskError.RATE_MISSING),
    COUNTERPARTY_OVERDUE(DeskError.COUNTERPARTY_OVERDUE),
    EXPOSURE_LIMIT(DeskError.EXPOSURE_LIMIT),
    SETTLEMENT_INSTRUCTION_MISSING(BankError.SETTLEMENT_INSTRUCTION_MISSING),
    NOSTRO_SHORT(BankError.NOSTRO_SHORT),
    PAY_OUTS_HELD(ProgramError.PAY_OUTS_HELD),
    PAY_OUT_UNDECIDED(ProgramError.PAY_OUT_UNDECIDED),
    REQUEST_DECLINED(ProgramError.REQUEST_DECLINED),
    PAYMENTS_STOPPED(DeskError.PAYMENTS_STOPPED),
    NOT_REQUESTED(DeskError.NOT_REQUESTED),
    ORDER_SCHEDULED(DeskError.ORDER_SCHEDULED),
    AWAITING_APPROVAL(DeskError.AWAITING_APPROVAL);

    private final ErrorCode error;

    Reason(ErrorCode error) {
      this.error = error;
    }

    public String code() {
      return error.code();
    }
  }

  public static Optional<Wait> of(Reason reason, String format, Object... values) {
    return Optional.of(new Wait(reason, format.formatted(values)));
  }

  /** Whether a refusal is a wait, which a task explains. */
  public static boolean isCode(String code) {
    return code.equals(ProgramError.APPROVAL_EXPIRED.code())
        || code.equals(ProgramError.ORDER_WITHDRAWN.code())
        || Stream.of(Reason.values()).anyMatch(reason -> reason.code().equals(code));
  }

  public TallystickException refusal() {
    return reason.error.as(ErrorKind.UNPROCESSABLE).error(text);
  }
}
