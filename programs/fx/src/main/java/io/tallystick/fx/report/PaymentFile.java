package io.tallystick.fx.report;

import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.funding.Payment;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.file.Pacs009.Order;
import io.tallystick.program.file.Pacs009.Party;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;

/**
 * Writes the payment order of a pay-out for the nostro bank. The same pay-out yields the same file.
 */
public record PaymentFile(Path folder, DeskRules rules) {
  private static final Party DESK = new Party("", "The currency desk");

  /** Writes the order of a recorded pay-out. */
  public Path write(Payment payment, Settled paid) throws IOException {
    String id = paid.id().toString();
    String currency = payment.currency();
    String name = rules.tables().members().get(payment.bank()).name();
    return Pacs009.write(
        folder,
        payment.bank(),
        new Order(
            id,
            payment.reference(),
            BigDecimal.valueOf(payment.amount(), rules.scales().of(currency)),
            currency,
            paid.time(),
            DESK,
            new Party("", name.isEmpty() ? payment.bank() : name)));
  }
}
