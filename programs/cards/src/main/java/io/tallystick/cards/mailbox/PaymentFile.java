package io.tallystick.cards.mailbox;

import io.tallystick.cards.file.MemberName;
import io.tallystick.cards.payment.CardPayments.Payment;
import io.tallystick.cards.table.Member;
import io.tallystick.cards.table.Tables;
import io.tallystick.program.cli.Money;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.file.Pacs009.Order;
import io.tallystick.program.file.Pacs009.Party;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;

/**
 * Writes payment orders for the settlement bank. A repeated pay-out writes the same file.
 *
 * @param tables with the banks' names and BICs
 */
public record PaymentFile(Path folder, Tables tables) {
  /** Writes the file of a settled pay-out. */
  public Path write(Payment payment, Settled paid) throws IOException {
    Order order =
        new Order(
            paid.id().toReference(),
            payment.reference(),
            BigDecimal.valueOf(payment.amount(), Money.scale(payment.currency())),
            payment.currency(),
            paid.time(),
            party(MemberName.NETWORK),
            party(payment.member()));
    return Pacs009.write(folder, payment.member(), order);
  }

  private Party party(String member) {
    Member known = tables.members().get(member);
    return known == null
        ? new Party("", member)
        : new Party(known.bic(), known.name().isEmpty() ? member : known.name());
  }
}
