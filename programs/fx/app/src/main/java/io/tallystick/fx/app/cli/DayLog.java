package io.tallystick.fx.app.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.club.defaults.Payable;
import io.tallystick.fx.club.report.DefaultsView;
import io.tallystick.fx.club.scheduled.DayEvents;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.nostro.cli.BankLog;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.cli.MemberAmount;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.event.standing.DefaultOrder;
import java.nio.file.Path;
import java.time.LocalDate;

/** Logs the scheduled day. */
final class DayLog implements DayEvents {
  private final ServerLog log;
  private final Amounts amounts;

  DayLog(ServerLog log, Amounts amounts) {
    this.log = log;
    this.amounts = amounts;
  }

  @Override
  public void opened(LocalDate valueDate) {
    log.log("value date " + valueDate + " is open", event("opened", valueDate));
  }

  @Override
  public void closed(DayClose close) {
    int failed = close.failed().size();
    log.log(
        "value date " + close.valueDate() + " is closed: " + failed + " trades failed",
        event("closed", close.valueDate()).put("failed", failed));
  }

  @Override
  public void reported(LocalDate valueDate, Path page) {
    log.log(
        "the report of " + valueDate + " is " + page,
        event("report", valueDate).put("page", page.toString()));
  }

  @Override
  public void ordered(PayOut payment, Path file) {
    log.log(
        text(payment) + " is ordered: " + file,
        event(payment).put("outcome", "done").put("file", file.toString()));
  }

  @Override
  public void awaitsApproval(PayOut payment) {
    log.log(
        text(payment) + " waits for a second person: ./tallystick approval list control",
        event(payment).put("outcome", "waiting"));
  }

  @Override
  public void withdrawn(PayOut payOut) {
    log.log(
        text(payOut) + " is withdrawn: this close pays what is payable now",
        event(payOut).put("outcome", "withdrawn"));
  }

  @Override
  public void refused(PayOut payOut, TallystickException reason) {
    alarm(
        BankError.PAY_OUT_REFUSED.code(), text(payOut) + " is not made: " + Failures.line(reason));
  }

  @Override
  public void notWritten(PayOut payOut, String cause) {
    alarm(
        BankError.PAY_OUT_REFUSED.code(),
        text(payOut) + " waits for its file, which cannot be written: " + cause);
  }

  @Override
  public void orderedAfterApproval(PayOut payOut, Path file) {
    new BankLog(log).paid(payOut, file);
  }

  @Override
  public void refusedAfterApproval(PayOut payOut, TallystickException reason) {
    new BankLog(log).notPaid(payOut, reason);
  }

  @Override
  public void keptBack(LocalDate valueDate, Payable balance) {
    log.log(
        DefaultsView.keptBack(balance, amounts),
        event("kept_back", valueDate).setAll(DefaultsView.keptBackJson(balance)));
  }

  @Override
  public void carriedOut(DefaultOrder order) {
    log.log(
        "carried out: " + order.note(),
        log.event("default_order").put("member", order.bank()).put("order", order.note()));
  }

  @Override
  public void alarm(String code, String message) {
    log.alarm("alarm: " + code + ": " + message, code, message);
  }

  private ObjectNode event(String kind, LocalDate valueDate) {
    return log.event(kind).put("value_date", valueDate.toString());
  }

  private ObjectNode event(PayOut payment) {
    return log.event(
            "pay_out", new MemberAmount(payment.member(), payment.currency(), payment.amount()))
        .put("reference", payment.reference());
  }

  private String text(PayOut payment) {
    String amount = amounts.named(payment.amount(), payment.currency());
    return "pay-out " + payment.reference() + " of " + amount;
  }
}
