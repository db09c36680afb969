package io.tallystick.nostro.order;

import io.tallystick.program.file.CreditTransfer;
import io.tallystick.program.file.CreditTransfer.Kind;
import io.tallystick.program.file.CreditTransfer.PaymentId;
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
  private static final String HEADER = XmlTree.namespace("head.001.001.02");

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
    XmlTree.write(
        out,
        "payment",
        xml -> new OrderFile(xml, order, name).envelope(ordered, settlementDay, isRepeated));
  }

  private void envelope(Instant ordered, LocalDate settlementDay, boolean isRepeated)
      throws XMLStreamException {
    CreditTransfer transfer =
        new CreditTransfer(
            order.payee().bic().isEmpty() ? Kind.TO_CUSTOMER : Kind.TO_BANK,
            name.instruction(),
            TIME.format(ordered),
            new PaymentId(
                name.instruction(), SwiftText.reference(order.reference()), "", name.uetr()),
            BigDecimal.valueOf(order.amount(), order.scale()),
            order.payee().currency(),
            settlementDay);
    xml.root(
        "Envelope",
        ENVELOPE,
        () -> {
          xml.root("AppHdr", HEADER, () -> header(transfer, isRepeated));
          transfer.write(xml, () -> parties(transfer));
        });
  }

  private void header(CreditTransfer transfer, boolean isRepeated) throws XMLStreamException {
    bank("Fr/FIId", order.nostro().ownBic());
    bank("To/FIId", order.nostro().bic());
    xml.text("BizMsgIdr", transfer.messageId());
    xml.text("MsgDefIdr", transfer.kind().definition());
    String service = order.nostro().service();
    xml.text("BizSvc", service.isEmpty() ? USUAL_SERVICE : service);
    xml.text("CreDt", transfer.created());
    xml.optional("PssblDplct", isRepeated ? "true" : "");
  }

  private void parties(CreditTransfer transfer) throws XMLStreamException {
    boolean isToCustomer = transfer.kind() == Kind.TO_CUSTOMER;
    xml.optional("ChrgBr", isToCustomer ? "SHAR" : "");
    bank("InstgAgt", order.nostro().ownBic());
    bank("InstdAgt", order.nostro().bic());
    if (isToCustomer) {
      customers();
    } else {
      banks();
    }
    account("CdtrAcct", order.payee().account());
    xml.text("RmtInf/Ustrd", transfer.id().endToEnd());
  }

  private void banks() throws XMLStreamException {
    bank("Dbtr", order.nostro().ownBic());
    account("DbtrAcct", order.nostro().account());
    if (!order.payee().agent().isEmpty()) {
      bank("CdtrAgt", order.payee().agent());
    }
    bank("Cdtr", order.payee().bic());
  }

  private void customers() throws XMLStreamException {
    xml.text("Dbtr/Id/OrgId/AnyBIC", order.nostro().ownBic());
    account("DbtrAcct", order.nostro().account());
    bank("DbtrAgt", order.nostro().bic());
    bank("CdtrAgt", order.payee().agent());
    xml.text("Cdtr/Nm", SwiftText.of(order.payeeName()));
  }

  /** A BIC identifies a bank; an additional name could only contradict it. */
  private void bank(String role, String bic) throws XMLStreamException {
    xml.text(role + "/FinInstnId/BICFI", bic);
  }

  private void account(String role, String account) throws XMLStreamException {
    xml.text(role + (Iban.isValid(account) ? "/Id/IBAN" : "/Id/Othr/Id"), account);
  }
}
