package io.tallystick.nostro.order;

import io.tallystick.nostro.message.PostalAddress;
import io.tallystick.nostro.table.ClearingCode;
import io.tallystick.nostro.table.Iban;
import io.tallystick.program.currency.SwiftCurrency;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;

/**
 * Writes an order for the settlement bank: a financial institution credit transfer
 * (pacs.009.001.08) with its business application header (head.001.001.02). A payee that is no bank
 * gets a customer credit transfer (pacs.008.001.08).
 */
public final class OrderFile {
  static final String ENVELOPE = "urn:swift:xsd:envelope";
  static final String HEADER = XmlTree.namespace("head.001.001.02");

  /** Cross-border ISO 20022 messages do not allow Z for UTC, so offsets are written in full. */
  static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssxxx").withZone(ZoneOffset.UTC);

  /** Beside a town and a country, an address has two lines of 70 characters. */
  private static final Pattern LONG_LINE = Pattern.compile("\\S.{0,69}(?= |$)|\\S{70}");

  /** Without them, it has three lines of 35. */
  private static final Pattern SHORT_LINE = Pattern.compile("\\S.{0,34}(?= |$)|\\S{35}");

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
            order.creditor().isCustomer() ? Kind.TO_CUSTOMER : Kind.TO_BANK,
            name.instruction(),
            TIME.format(ordered),
            new PaymentId(name.instruction(), order.endToEndId(), "", name.uetr()),
            BigDecimal.valueOf(order.amount(), order.scale()),
            SwiftCurrency.code(order.payee().currency()),
            settlementDay);
    xml.root(
        "Envelope",
        ENVELOPE,
        () -> {
          xml.root("AppHdr", HEADER, () -> header(transfer, isRepeated));
          transfer.write(xml, this::settlementAccount, () -> parties(transfer));
        });
  }

  private void header(CreditTransfer transfer, boolean isRepeated) throws XMLStreamException {
    bank("Fr/FIId", order.nostro().ownBic());
    bank("To/FIId", order.nostro().bic());
    xml.text("BizMsgIdr", transfer.messageId());
    xml.text("MsgDefIdr", transfer.kind().definition());
    xml.text("BizSvc", order.service());
    xml.text("CreDt", transfer.created());
    xml.optional("PssblDplct", isRepeated ? "true" : "");
  }

  /** With the method INDA, the receiving bank debits this account. */
  private void settlementAccount() throws XMLStreamException {
    if (order.namesSettlementAccount()) {
      account("SttlmAcct", order.nostro().account());
    }
  }

  private void parties(CreditTransfer transfer) throws XMLStreamException {
    boolean isToCustomer = transfer.kind() == Kind.TO_CUSTOMER;
    if (isToCustomer && !order.isFirstFormat()) {
      xml.amount("InstdAmt", transfer.currency(), transfer.amount().toPlainString());
    }
    xml.optional("ChrgBr", isToCustomer ? "SHAR" : "");
    bank("InstgAgt", order.nostro().ownBic());
    bank("InstdAgt", order.nostro().bic());
    if (!order.payee().intermediary().isEmpty()) {
      bank("IntrmyAgt1", order.payee().intermediary());
    }
    if (isToCustomer) {
      customers();
    } else {
      banks();
    }
    account("CdtrAcct", order.payee().account());
    xml.text("RmtInf/Ustrd", order.sentReference());
  }

  private void banks() throws XMLStreamException {
    bank("Dbtr", order.nostro().ownBic());
    account("DbtrAcct", order.nostro().account());
    if (!order.payee().agent().isEmpty()) {
      xml.element("CdtrAgt", () -> xml.element("FinInstnId", this::agent));
    }
    bank("Cdtr", order.payee().bic());
  }

  private void agent() throws XMLStreamException {
    xml.text("BICFI", order.payee().agent());
    if (order.payee().agentCode().isPresent()) {
      ClearingCode code = order.payee().agentCode().get();
      xml.element(
          "ClrSysMmbId",
          () -> {
            xml.text("ClrSysId/Cd", code.scheme().name());
            xml.text("MmbId", code.member());
          });
    }
  }

  private void customers() throws XMLStreamException {
    xml.text("Dbtr/Id/OrgId/AnyBIC", order.nostro().ownBic());
    account("DbtrAcct", order.nostro().account());
    bank("DbtrAgt", order.nostro().bic());
    bank("CdtrAgt", order.payee().agent());
    xml.element("Cdtr", this::creditor);
  }

  private void creditor() throws XMLStreamException {
    Creditor creditor = order.creditor();
    if (!order.payee().bic().isEmpty()) {
      xml.text("Id/OrgId/AnyBIC", order.payee().bic());
      return;
    }
    xml.text("Nm", order.isFirstFormat() ? SwiftText.of(creditor.name()) : creditor.name());
    if (!creditor.address().isEmpty()) {
      xml.element("PstlAdr", () -> address(creditor.address()));
    }
  }

  private void address(PostalAddress address) throws XMLStreamException {
    xml.optional("PstCd", address.postCode());
    xml.optional("TwnNm", address.town());
    xml.optional("Ctry", address.country());
    boolean hasTown = !address.town().isEmpty();
    Matcher line = (hasTown ? LONG_LINE : SHORT_LINE).matcher(address.street());
    for (int left = hasTown ? 2 : 3; left > 0 && line.find(); left--) {
      xml.text("AdrLine", line.group());
    }
  }

  /** A BIC identifies a bank; an additional name could only contradict it. */
  private void bank(String role, String bic) throws XMLStreamException {
    xml.text(role + "/FinInstnId/BICFI", bic);
  }

  private void account(String role, String account) throws XMLStreamException {
    xml.text(role + (Iban.isValid(account) ? "/Id/IBAN" : "/Id/Othr/Id"), account);
  }
}
