package io.tallystick.nostro.payout;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.message.PostalAddress;
import io.tallystick.nostro.order.Creditor;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.table.BankRow;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.program.event.Evidence;
import java.util.Map;

/** To whom a credit goes back: its payer as the bank has stated it, with an operator's changes. */
record ReturnPayee(Instruction instruction, Creditor creditor) {
  private static final String SOURCE = "the open item";

  /**
   * A payer is identified either by its own BIC or by name and address, since CBPR+ forbids both
   * together. A typed name or address therefore replaces the BIC.
   *
   * @throws TallystickException {@code payer_unknown}
   */
  static ReturnPayee of(Counterparty stated, Counterparty typed, String currency) {
    PostalAddress address = typed.address().isEmpty() ? stated.address() : checked(typed.address());
    boolean isNamed =
        stated.bic().isEmpty() || !typed.name().isBlank() || !typed.address().isEmpty();
    boolean isCustomer = isNamed || stated.isCompany();
    String agent = or(typed.agent(), stated.agent());
    Instruction checked = checked(or(typed.account(), stated.account()), or(agent, stated.bank()));
    return new ReturnPayee(
        new Instruction(
            PaymentOrder.PAYER,
            currency,
            isNamed ? "" : stated.bic(),
            agent.isEmpty() && !isCustomer ? "" : checked.bic(),
            checked.account()),
        isNamed
            ? new Creditor(true, or(typed.name(), stated.name()), address)
            : new Creditor(isCustomer, "", PostalAddress.NONE));
  }

  private static PostalAddress checked(PostalAddress typed) {
    PostalAddress sent = new Creditor(true, "", typed).sentBy("").address();
    if (sent.isEmpty()) {
      throw unknown(
          "town or country",
          typed.town().isBlank() || typed.country().isBlank(),
          "--payer-town and --payer-country (two letters, such as GB)");
    }
    return typed;
  }

  private static Instruction checked(String account, String bic) {
    Map<String, String> cells = Map.of("account", account, "bic", bic);
    return new BankRow(
            new BankRow.Fields() {
              @Override
              public String text(String column) {
                return cells.getOrDefault(column, "");
              }

              @Override
              public TallystickException malformed(String column, String rule) {
                return unknown(
                    column, text(column).isEmpty(), "--payer-%s (%s)".formatted(column, rule));
              }
            })
        .instruction();
  }

  /** Refuses an order that identifies its payee neither by BIC nor by name. */
  static void requireName(PaymentOrder order) {
    if (order.payee().bic().isEmpty() && order.creditor().name().isEmpty()) {
      throw unknown("name", /* isMissing= */ true, "--payer-name (in letters or digits)");
    }
  }

  /** What the approver of an order must know: its payee, and how that differs from the payer. */
  static Evidence evidence(PaymentOrder order, Counterparty stated) {
    Instruction payee = order.payee();
    Creditor creditor = order.creditor();
    String bank = or(payee.agent(), payee.bic());
    Creditor unchanged =
        new Creditor(true, stated.name(), stated.address()).sentBy(order.service());
    String name = or(stated.name(), stated.bic());
    Evidence evidence =
        Evidence.NONE
            .and(
                "The credit of %s goes back to %s at %s."
                    .formatted(
                        or(name, "an unnamed payer"),
                        or(creditor.name(), "its BIC " + payee.bic()),
                        bank))
            .typed("Account", payee.account(), SOURCE, stated.account())
            .typed("Bank", bank, SOURCE, stated.bank());
    if (!creditor.name().equals(unchanged.name())) {
      evidence = evidence.typed("Name", creditor.name(), SOURCE, name);
    }
    return creditor.address().equals(unchanged.address())
        ? evidence
        : evidence.typed("Address", creditor.address().text(), SOURCE, stated.address().text());
  }

  private static String or(String first, String second) {
    return first.isBlank() ? second : first.strip();
  }

  private static TallystickException unknown(String what, boolean isMissing, String options) {
    return BankError.PAYER_UNKNOWN.error(
        "the payer's %s is %s: state it with %s"
            .formatted(what, isMissing ? "missing" : "not valid", options));
  }
}
