package io.tallystick.cards.app.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.app.mailbox.Statements.Written;
import io.tallystick.cards.app.mailbox.WindowReports;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.settlement.bank.AutomaticPayOuts;
import io.tallystick.cards.settlement.bank.AutomaticPayOuts.Withheld;
import io.tallystick.nostro.cli.BankLog;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.cli.MemberAmount;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.currency.Money;
import io.tallystick.program.error.ProgramError;
import java.nio.file.Path;
import java.util.List;

/** Logs statements and automatic pay-outs. */
final class DayLog implements WindowReports.Results, AutomaticPayOuts.Results {
  private final ServerLog log;

  DayLog(ServerLog log) {
    this.log = log;
  }

  @Override
  public void written(int window, List<Written> statements) {
    log.log(
        "window " + window + ": statements written: " + statements.size(),
        log.event("statements").put("window", window).put("written", statements.size()));
  }

  @Override
  public void failed(int window, String reason) {
    log.failure("statements of window " + window + ": " + reason);
  }

  @Override
  public void ordered(PayOut payment, Path file) {
    log.log(text(payment) + " is ordered: " + file, event(payment).put("order", file.toString()));
  }

  @Override
  public void awaitsApproval(PayOut payment) {
    log.log(
        text(payment) + " waits for a second person: ./tallystick approval list control",
        event(payment).put("waiting", true));
  }

  @Override
  public void withheld(Withheld part) {
    PayOut rest = part.payment().asPayOut();
    log.log(
        text(rest) + " is withheld: " + part.reason(),
        event(rest)
            .put("alarm", CardError.PAY_OUT_WITHHELD.code())
            .put("withheld", true)
            .put("owes", Long.toString(part.owes()))
            .put("reason", part.reason()));
  }

  @Override
  public void refused(PayOut payment, TallystickException reason) {
    log.log(
        text(payment) + " is not made: " + reason.getMessage(),
        event(payment)
            .put("refused", reason.code())
            .put("alarm", BankError.PAY_OUT_REFUSED.code()));
  }

  @Override
  public void notWritten(PayOut payOut, String cause) {
    log.log(
        text(payOut) + " waits for its file, which cannot be written: " + cause,
        event(payOut)
            .put("refused", ProgramError.BOOKED_UNFINISHED.code())
            .put("alarm", BankError.PAY_OUT_REFUSED.code()));
  }

  @Override
  public void orderedAfterApproval(PayOut payOut, Path file) {
    new BankLog(log).paid(payOut, file);
  }

  @Override
  public void refusedAfterApproval(PayOut payOut, TallystickException reason) {
    new BankLog(log).notPaid(payOut, reason);
  }

  private static String text(PayOut payment) {
    String amount = Money.named(payment.amount(), payment.currency());
    return "pay-out " + payment.reference() + " of " + amount;
  }

  private ObjectNode event(PayOut payment) {
    MemberAmount paid = new MemberAmount(payment.member(), payment.currency(), payment.amount());
    return log.event("pay_out", paid).put("reference", payment.reference());
  }
}
