package io.tallystick.nostro.console;

import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.console.action.Field;
import java.math.BigDecimal;
import java.util.List;

/** The terms of a program whose members pay in first. */
public record PrefundedTerms(String program) implements ProgramTerms {
  /** In the dialog of a manual pay-out. */
  public static final Field FURTHER =
      Field.flag("--further", "A further payment, besides a recent one of the same amount", false);

  @Override
  public List<String> payingCommand(PayOut payOut, BigDecimal amount) {
    return List.of(
        program,
        "member",
        "pay-out",
        payOut.member(),
        payOut.currency(),
        amount.toPlainString(),
        "--reference=" + payOut.reference());
  }

  @Override
  public String afterDecline(PaymentOrder order) {
    return order.nostro().use() == Nostro.Use.FX
        ? " A scheduled close requests whatever is payable then."
        : "";
  }

  @Override
  public String afterDebit() {
    return " Any part that its balance does not cover becomes a debt.";
  }

  @Override
  public String withoutNostro() {
    return "operators record payments manually";
  }

  @Override
  public boolean explainsUnbookedOrders() {
    return false;
  }
}
