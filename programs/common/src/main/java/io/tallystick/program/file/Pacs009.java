package io.tallystick.program.file;

import io.tallystick.base.WholeFile;
import io.tallystick.program.currency.SettlementZones;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import javax.xml.stream.XMLStreamException;

/**
 * Writes the advice of a pay-out in a currency without a nostro account: a pacs.009 that names the
 * two banks, but no accounts. It lacks the header, UETR and agents that CBPR+ requires of an order.
 */
public final class Pacs009 {
  private Pacs009() {}

  /**
   * One of the two banks.
   *
   * @param bic 8 or 11 characters; empty where only the name is known
   */
  public record Party(String bic, String name) {}

  /**
   * The terms of an advice.
   *
   * @param id of the message, up to 35 characters
   * @param reference the pay-out's, up to {@link CreditTransfer#REFERENCE_MAX} characters
   * @param amount with the currency's decimal places
   * @param currency three letters
   * @param time of the pay-out in the ledger
   * @param payer the debtor bank
   * @param payee the creditor bank
   */
  public record Order(
      String id,
      String reference,
      BigDecimal amount,
      String currency,
      Instant time,
      Party payer,
      Party payee) {}

  /** Writes {@code MEMBER-CURRENCY-ID.xml} into a folder; an earlier file is replaced. */
  public static Path write(Path folder, String member, Order order) throws IOException {
    Path file = folder.resolve(member + '-' + order.currency() + '-' + order.id() + ".xml");
    try {
      WholeFile.write(file, out -> write(out, order));
    } catch (IOException e) {
      throw new OrderNotWritten(e);
    }
    return file;
  }

  /** Writes a whole document in UTF-8. The stream stays open. */
  public static void write(OutputStream out, Order order) {
    CreditTransfer transfer =
        new CreditTransfer(
            CreditTransfer.Kind.TO_BANK,
            order.id(),
            order.time().truncatedTo(ChronoUnit.SECONDS).toString(),
            new CreditTransfer.PaymentId("", order.reference(), order.id(), ""),
            order.amount(),
            order.currency(),
            order.time().atZone(SettlementZones.of(order.currency())).toLocalDate());
    XmlTree.write(out, "payment", xml -> transfer.write(xml, () -> {}, () -> parties(xml, order)));
  }

  private static void parties(XmlTree xml, Order order) throws XMLStreamException {
    xml.element("Dbtr/FinInstnId", () -> bank(xml, order.payer()));
    xml.element("Cdtr/FinInstnId", () -> bank(xml, order.payee()));
  }

  private static void bank(XmlTree xml, Party party) throws XMLStreamException {
    xml.optional("BICFI", party.bic());
    xml.text("Nm", IsoText.of(party.name(), IsoText.NAME_MAX));
  }
}
