package io.tallystick.cards.mailbox;

import io.tallystick.cards.file.MemberName;
import io.tallystick.cards.payment.CardPayments.Payment;
import io.tallystick.cards.table.Member;
import io.tallystick.cards.table.Tables;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.file.Pacs009.Order;
import io.tallystick.program.file.Pacs009.Party;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Currency;

/** Writes payment orders for the settlement bank. A repeated pay-out writes the same file. */
public final class PaymentFile {
  private final Path folder;
  private final Tables tables;

  /**
   * Payment files in a folder.
   *
   * @param tables with the banks' names and BICs
   */
  public PaymentFile(Path folder, Tables tables) {
    this.folder = folder;
    this.tables = tables;
  }

  /** Writes the file of a settled pay-out. */
  public Path write(Payment payment, Settled paid) throws IOException {
    int places = Currency.getInstance(payment.currency()).getDefaultFractionDigits();
    String id = paid.id().toReference();
    Order order =
        new Order(
            id,
            payment.reference(),
            BigDecimal.valueOf(payment.amount(), Math.max(0, places)),
            payment.currency(),
            paid.time().truncatedTo(ChronoUnit.SECONDS),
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
