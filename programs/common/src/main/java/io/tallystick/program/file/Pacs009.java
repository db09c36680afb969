package io.tallystick.program.file;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.program.currency.SettlementZones;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import javax.xml.stream.XMLStreamException;

/**
 * Writes payment orders between banks: pacs.009.001.08 (ISO 20022, financial institution credit
 * transfer).
 */
public final class Pacs009 {
  /** The namespace of the message. */
  public static final String NAMESPACE = "urn:iso:std:iso:20022:tech:xsd:pacs.009.001.08";

  /** Maximum length of a reference. */
  public static final int REFERENCE_MAX = 35;

  private final XmlTree xml;

  private Pacs009(XmlTree xml) {
    this.xml = xml;
  }

  /**
   * One of the two banks.
   *
   * @param bic 8 or 11 characters; empty where only the name is known
   */
  public record Party(String bic, String name) {}

  /**
   * A payment order.
   *
   * @param id of the message, up to 35 characters
   * @param reference the pay-out's, up to {@link #REFERENCE_MAX} characters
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

  /** Writes a file; an earlier one is replaced. */
  public static void write(Path file, Order order) throws IOException {
    WholeFile.write(file, out -> write(out, order));
  }

  /** Writes a whole document in UTF-8. The stream stays open. */
  public static void write(OutputStream out, Order order) {
    try {
      XmlTree.write(out, xml -> new Pacs009(xml).document(order));
    } catch (XMLStreamException e) {
      throw TallystickException.of(
          ErrorKind.INTERNAL, "payment_not_written", "a payment file cannot be written", e);
    }
  }

  private void document(Order order) throws XMLStreamException {
    xml.root("Document", NAMESPACE);
    xml.open("FICdtTrf");
    xml.open("GrpHdr");
    xml.text("MsgId", order.id());
    xml.text("CreDtTm", order.time().truncatedTo(ChronoUnit.SECONDS).toString());
    xml.text("NbOfTxs", "1");
    xml.open("SttlmInf");
    xml.text("SttlmMtd", "INDA");
    xml.close();
    xml.close();
    xml.open("CdtTrfTxInf");
    xml.open("PmtId");
    xml.text("EndToEndId", order.reference());
    xml.text("TxId", order.id());
    xml.close();
    xml.text("IntrBkSttlmAmt", "Ccy", order.currency(), order.amount().toPlainString());
    xml.text("IntrBkSttlmDt", day(order).toString());
    party("Dbtr", order.payer());
    party("Cdtr", order.payee());
    xml.close();
    xml.close();
    xml.close();
  }

  /** The date in the time zone of the currency's settlement system. */
  private static LocalDate day(Order order) {
    return order.time().atZone(SettlementZones.of(order.currency())).toLocalDate();
  }

  private void party(String role, Party party) throws XMLStreamException {
    xml.open(role);
    xml.open("FinInstnId");
    if (!party.bic().isEmpty()) {
      xml.text("BICFI", party.bic());
    }
    xml.text("Nm", IsoText.of(party.name(), IsoText.NAME_MAX));
    xml.close();
    xml.close();
  }
}
