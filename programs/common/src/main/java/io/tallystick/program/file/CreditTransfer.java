package io.tallystick.program.file;

import io.tallystick.program.file.XmlTree.Children;
import java.math.BigDecimal;
import java.time.LocalDate;
import javax.xml.stream.XMLStreamException;

/**
 * A message with one credit transfer, up to its parties. A repeated pay-out must produce the same
 * bytes in every release, so that the bank recognises it.
 *
 * @param messageId up to 35 characters
 * @param created an ISO 8601 date and time
 * @param amount with the currency's decimal places
 */
public record CreditTransfer(
    Kind kind,
    String messageId,
    String created,
    PaymentId id,
    BigDecimal amount,
    String currency,
    LocalDate settlementDay) {

  /** Maximum length of a reference. */
  public static final int REFERENCE_MAX = 35;

  /** The message that fits the payee. */
  public enum Kind {
    TO_BANK("pacs.009.001.08", "FICdtTrf"),
    TO_CUSTOMER("pacs.008.001.08", "FIToFICstmrCdtTrf");

    private final String definition;
    private final String element;

    Kind(String definition, String element) {
      this.definition = definition;
      this.element = element;
    }

    public String definition() {
      return definition;
    }
  }

  /** The identifiers of the payment. All but the end-to-end id are omitted if empty. */
  public record PaymentId(String instruction, String endToEnd, String transaction, String uetr) {}

  /**
   * Writes the {@code Document}.
   *
   * @param settlement writes all that follows the settlement method
   * @param parties writes all that follows the settlement date in the transaction
   */
  public void write(XmlTree xml, Children settlement, Children parties) throws XMLStreamException {
    xml.message(
        kind.definition,
        kind.element,
        () -> {
          xml.element("GrpHdr", () -> groupHeader(xml, settlement));
          xml.element("CdtTrfTxInf", () -> transaction(xml, parties));
        });
  }

  private void groupHeader(XmlTree xml, Children settlement) throws XMLStreamException {
    xml.text("MsgId", messageId);
    xml.text("CreDtTm", created);
    xml.text("NbOfTxs", "1");
    // The receiving bank is also the account servicer.
    xml.element(
        "SttlmInf",
        () -> {
          xml.text("SttlmMtd", "INDA");
          settlement.write();
        });
  }

  private void transaction(XmlTree xml, Children parties) throws XMLStreamException {
    xml.element(
        "PmtId",
        () -> {
          xml.optional("InstrId", id.instruction());
          xml.text("EndToEndId", id.endToEnd());
          xml.optional("TxId", id.transaction());
          xml.optional("UETR", id.uetr());
        });
    xml.amount("IntrBkSttlmAmt", currency, amount.toPlainString());
    xml.text("IntrBkSttlmDt", settlementDay.toString());
    parties.write();
  }
}
