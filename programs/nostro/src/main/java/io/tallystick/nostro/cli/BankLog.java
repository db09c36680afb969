package io.tallystick.nostro.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.nostro.desk.BankDesk;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.load.LoadedFile;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.cli.ServerLog;
import java.nio.file.Path;

/** Logs events of settlement banks. */
public final class BankLog implements BankDesk.Results {
  private static final String EVENT = "bank";

  private final ServerLog log;

  public BankLog(ServerLog log) {
    this.log = log;
  }

  @Override
  public void loaded(String file, LoadedFile result) {
    ObjectNode event = log.event(EVENT, BankLoadCommand.Summary.of(file, result));
    if (!result.alarms().isEmpty() || !result.debts().isEmpty()) {
      event.put("alarm", BankError.BANK_ENTRY.code());
    }
    log.log("bank file " + file + ": " + BankLoadCommand.text(result), event);
  }

  @Override
  public void refused(String file, TallystickException reason) {
    ObjectNode event =
        log.event(EVENT)
            .put("file", file)
            .put("refused", reason.code())
            .put("alarm", BankError.BANK_FILE_REFUSED.code())
            .put("reason", reason.getMessage());
    log.log("bank file " + file + " is refused: " + reason.getMessage(), event);
  }

  /** An order is written after its approval. */
  public void paid(PayOut order, Path file) {
    ObjectNode event = log.event(EVENT).put("pay_out", name(order)).put("order", file.toString());
    log.log("pay-out " + name(order) + " is ordered: " + file, event);
  }

  /** An order is refused after its approval. */
  public void notPaid(PayOut order, TallystickException reason) {
    log.log(
        "pay-out " + name(order) + " is approved, but not made: " + reason.getMessage(),
        log.event(EVENT)
            .put("pay_out", name(order))
            .put("refused", reason.code())
            .put("alarm", BankError.PAY_OUT_REFUSED.code()));
  }

  @Override
  public void available(ForwardCredits.Credit credit) {
    log.log(
        BankLoadCommand.text(credit),
        log.event(EVENT)
            .put("nostro", credit.nostro().name())
            .put("available", Long.toString(credit.amount()))
            .put("what", credit.what()));
  }

  private static String name(PayOut order) {
    return order.member() + ' ' + order.currency() + ' ' + order.reference();
  }
}
