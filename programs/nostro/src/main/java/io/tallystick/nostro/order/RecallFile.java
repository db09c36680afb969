package io.tallystick.nostro.order;

import io.tallystick.nostro.table.Instruction;
import io.tallystick.program.currency.SwiftCurrency;
import io.tallystick.program.file.CreditTransfer.Kind;
import io.tallystick.program.file.XmlTree;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import javax.xml.stream.XMLStreamException;

/**
 * The recall of an order: a payment cancellation request (camt.056.001.08) with its business
 * application header, as CBPR+ uses it.
 *
 * @param number of the order's recall, from 1
 * @param approved dates the message, so that a copy has the same content
 * @param settlementDay of the order
 */
public record RecallFile(
    PaymentOrder order, OrderName name, int number, Instant approved, LocalDate settlementDay) {
  /** Sorts after the names of orders, so a transfer that goes by name sends the order first. */
  public static final String PREFIX = "recall-";

  private static final String DEFINITION = "camt.056.001.08";

  /** ISO 20022's code for an undue payment. */
  private static final String REASON = "UPAY";

  public String fileName() {
    Instruction payee = order.payee();
    return PREFIX + String.join("-", payee.member(), payee.currency(), caseId()) + ".xml";
  }

  private String caseId() {
    return RecallCase.id(name, number);
  }

  /**
   * Writes a whole file in UTF-8. The stream stays open.
   *
   * @param isRepeated whether the bank may have the same recall already
   */
  public void write(OutputStream out, boolean isRepeated) {
    XmlTree.write(
        out,
        "payment",
        xml ->
            xml.root(
                "Envelope",
                OrderFile.ENVELOPE,
                () -> {
                  xml.root("AppHdr", OrderFile.HEADER, () -> header(xml, isRepeated));
                  xml.message(DEFINITION, "FIToFIPmtCxlReq", () -> request(xml));
                }));
  }

  private void header(XmlTree xml, boolean isRepeated) throws XMLStreamException {
    bank(xml, "Fr/FIId", order.nostro().ownBic());
    bank(xml, "To/FIId", order.nostro().bic());
    xml.text("BizMsgIdr", caseId());
    xml.text("MsgDefIdr", DEFINITION);
    xml.text("BizSvc", order.service());
    xml.text("CreDt", OrderFile.TIME.format(approved));
    xml.optional("PssblDplct", isRepeated ? "true" : "");
  }

  private void request(XmlTree xml) throws XMLStreamException {
    xml.element(
        "Assgnmt",
        () -> {
          xml.text("Id", caseId());
          bank(xml, "Assgnr/Agt", order.nostro().ownBic());
          bank(xml, "Assgne/Agt", order.nostro().bic());
          xml.text("CreDtTm", OrderFile.TIME.format(approved));
        });
    xml.element("Undrlyg/TxInf", () -> transaction(xml));
  }

  private void transaction(XmlTree xml) throws XMLStreamException {
    Kind original = order.creditor().isCustomer() ? Kind.TO_CUSTOMER : Kind.TO_BANK;
    xml.element(
        "Case",
        () -> {
          xml.text("Id", caseId());
          bank(xml, "Cretr/Agt", order.nostro().ownBic());
        });
    xml.element(
        "OrgnlGrpInf",
        () -> {
          xml.text("OrgnlMsgId", name.instruction());
          xml.text("OrgnlMsgNmId", original.definition());
        });
    xml.text("OrgnlInstrId", name.instruction());
    xml.text("OrgnlEndToEndId", order.endToEndId());
    xml.text("OrgnlUETR", name.uetr());
    xml.amount(
        "OrgnlIntrBkSttlmAmt",
        SwiftCurrency.code(order.payee().currency()),
        BigDecimal.valueOf(order.amount(), order.scale()).toPlainString());
    xml.text("OrgnlIntrBkSttlmDt", settlementDay.toString());
    xml.text("CxlRsnInf/Rsn/Cd", REASON);
  }

  private static void bank(XmlTree xml, String role, String bic) throws XMLStreamException {
    xml.text(role + "/FinInstnId/BICFI", bic);
  }
}
