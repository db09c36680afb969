package io.tallystick.nostro.order;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.program.file.XmlTree;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import javax.xml.stream.XMLStreamException;

/**
 * Writes an order for the settlement bank: a financial institution credit transfer
 * (pacs.009.001.08) with its business application header (head.001.001.02). A payee without a BIC
 * is no bank, and gets a customer credit transfer (pacs.008.001.08).
 */
public final class OrderFile {
  private static final String ENVELOPE = "urn:swift:xsd:envelope";
  private static final String HEADER = "urn:iso:std:iso:20022:tech:xsd:head.001.001.02";
  private static final String DOCUMENT = "urn:iso:std:iso:20022:tech:xsd:";

  /** Cross-border ISO 20022 messages do not allow Z for UTC, so offsets are written in full. */
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssxxx").withZone(ZoneOffset.UTC);

  /** CBPR+ requires a service. This one is that of the standards release of November 2026. */
  private static final String USUAL_SERVICE = "swift.cbprplus.04";

  private final XmlTree xml;
  private final PaymentOrder order;
  private final OrderName name;

  private OrderFile(XmlTree xml, PaymentOrder order, OrderName name) {
    this.xml = xml;
    this.order = order;
    this.name = name;
  }

  /**
   * Writes a whole file in UTF-8. The stream stays open.
   *
   * @param ordered when the order's money moved in the ledger
   * @param settlementDay a business day of the currency
   * @param isRepeated whether the bank may have the same order already
   */
  public static void write(
      OutputStream out,
      PaymentOrder order,
      OrderName name,
      Instant ordered,
      LocalDate settlementDay,
      boolean isRepeated) {
    try {
      XmlTree.write(
          out,
          xml -> {
            OrderFile file = new OrderFile(xml, order, name);
            xml.root("Envelope", ENVELOPE);
            file.header(ordered, isRepeated);
            file.document(ordered, settlementDay);
            xml.close();
          });
    } catch (XMLStreamException e) {
      throw TallystickException.of(
          ErrorKind.INTERNAL, "payment_not_written", "a payment file cannot be written", e);
    }
  }

  private void header(Instant ordered, boolean isRepeated) throws XMLStreamException {
    xml.root("AppHdr", HEADER);
    for (String role : new String[] {"Fr", "To"}) {
      xml.open(role);
      xml.open("FIId");
      bank(role.equals("Fr") ? order.nostro().ownBic() : order.nostro().bic());
      xml.close();
      xml.close();
    }
    xml.text("BizMsgIdr", name.instruction());
    xml.text("MsgDefIdr", message());
    String service = order.nostro().service();
    xml.text("BizSvc", service.isEmpty() ? USUAL_SERVICE : service);
    xml.text("CreDt", TIME.format(ordered));
    if (isRepeated) {
      xml.text("PssblDplct", "true");
    }
    xml.close();
  }

  private void document(Instant ordered, LocalDate settlementDay) throws XMLStreamException {
    xml.root("Document", DOCUMENT + message());
    xml.open(isToCustomer() ? "FIToFICstmrCdtTrf" : "FICdtTrf");
    xml.open("GrpHdr");
    xml.text("MsgId", name.instruction());
    xml.text("CreDtTm", TIME.format(ordered));
    xml.text("NbOfTxs", "1");
    xml.open("SttlmInf");
    // The receiving bank is also the account servicer.
    xml.text("SttlmMtd", "INDA");
    xml.close();
    xml.close();
    xml.open("CdtTrfTxInf");
    xml.open("PmtId");
    xml.text("InstrId", name.instruction());
    xml.text("EndToEndId", SwiftText.reference(order.reference()));
    xml.text("UETR", name.uetr());
    xml.close();
    xml.text(
        "IntrBkSttlmAmt",
        "Ccy",
        order.payee().currency(),
        BigDecimal.valueOf(order.amount(), order.scale()).toPlainString());
    xml.text("IntrBkSttlmDt", settlementDay.toString());
    if (isToCustomer()) {
      xml.text("ChrgBr", "SHAR");
    }
    party("InstgAgt", order.nostro().ownBic());
    party("InstdAgt", order.nostro().bic());
    if (isToCustomer()) {
      customers();
    } else {
      banks();
    }
    account("CdtrAcct", order.payee().account());
    xml.open("RmtInf");
    xml.text("Ustrd", SwiftText.reference(order.reference()));
    xml.close();
    xml.close();
    xml.close();
    xml.close();
  }

  private boolean isToCustomer() {
    return order.payee().bic().isEmpty();
  }

  private String message() {
    return isToCustomer() ? "pacs.008.001.08" : "pacs.009.001.08";
  }

  private void banks() throws XMLStreamException {
    party("Dbtr", order.nostro().ownBic());
    account("DbtrAcct", order.nostro().account());
    if (!order.payee().agent().isEmpty()) {
      party("CdtrAgt", order.payee().agent());
    }
    party("Cdtr", order.payee().bic());
  }

  private void customers() throws XMLStreamException {
    xml.open("Dbtr");
    xml.open("Id");
    xml.open("OrgId");
    xml.text("AnyBIC", order.nostro().ownBic());
    xml.close();
    xml.close();
    xml.close();
    account("DbtrAcct", order.nostro().account());
    party("DbtrAgt", order.nostro().bic());
    party("CdtrAgt", order.payee().agent());
    xml.open("Cdtr");
    xml.text("Nm", SwiftText.of(order.payeeName()));
    xml.close();
  }

  private void party(String role, String bic) throws XMLStreamException {
    xml.open(role);
    bank(bic);
    xml.close();
  }

  /** A BIC identifies a bank; an additional name could only contradict it. */
  private void bank(String bic) throws XMLStreamException {
    xml.open("FinInstnId");
    xml.text("BICFI", bic);
    xml.close();
  }

  private void account(String role, String account) throws XMLStreamException {
    xml.open(role);
    xml.open("Id");
    if (Iban.isValid(account)) {
      xml.text("IBAN", account);
    } else {
      xml.open("Othr");
      xml.text("Id", account);
      xml.close();
    }
    xml.close();
    xml.close();
  }
}
