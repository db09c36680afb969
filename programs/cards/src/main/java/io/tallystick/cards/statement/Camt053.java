package io.tallystick.cards.statement;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.program.file.IsoText;
import io.tallystick.program.file.XmlTree;
import java.io.OutputStream;
import java.time.LocalDate;
import java.util.List;
import javax.xml.stream.XMLStreamException;

/**
 * Writes a statement as camt.053.001.08 (ISO 20022, bank to customer statement). Its times are
 * those of the window, not the time of writing.
 */
public final class Camt053 {
  /** The namespace of the message. */
  public static final String NAMESPACE = "urn:iso:std:iso:20022:tech:xsd:camt.053.001.08";

  private static final String ISSUER = "TALLYSTICK";

  private final XmlTree xml;
  private final StatementHead head;

  private Camt053(XmlTree xml, StatementHead head) {
    this.xml = xml;
    this.head = head;
  }

  /** Writes a whole document in UTF-8. The stream stays open. */
  public static void write(OutputStream out, StatementHead head, List<Entry> entries) {
    long moved = entries.stream().mapToLong(Entry::amount).sum();
    Checks.equal(head.opening() + moved, head.closing(), "closing balance of " + head.id());
    try {
      XmlTree.write(out, xml -> new Camt053(xml, head).document(entries));
    } catch (XMLStreamException e) {
      throw TallystickException.of(
          ErrorKind.INTERNAL, "statement_not_written", "a statement cannot be written", e);
    }
  }

  private void document(List<Entry> entries) throws XMLStreamException {
    xml.root("Document", NAMESPACE);
    xml.open("BkToCstmrStmt");
    xml.open("GrpHdr");
    xml.text("MsgId", head.id());
    xml.text("CreDtTm", head.to().toString());
    xml.close();
    xml.open("Stmt");
    xml.text("Id", head.id());
    xml.text("ElctrncSeqNb", Integer.toString(head.window()));
    xml.text("CreDtTm", head.to().toString());
    xml.open("FrToDt");
    xml.text("FrDtTm", head.from().toString());
    xml.text("ToDtTm", head.to().toString());
    xml.close();
    account();
    balance("OPBD", head.opening());
    balance("CLBD", head.closing());
    summary(entries);
    for (Entry entry : entries) {
      entry(entry);
    }
    xml.close();
    xml.close();
    xml.close();
  }

  private void account() throws XMLStreamException {
    xml.open("Acct");
    xml.open("Id");
    xml.open("Othr");
    xml.text("Id", "pos:" + head.member() + ':' + head.currency());
    xml.close();
    xml.close();
    xml.text("Ccy", head.currency());
    xml.open("Ownr");
    String name = head.name().isEmpty() ? head.member() : head.name();
    xml.text("Nm", IsoText.of(name, IsoText.NAME_MAX));
    if (!head.bic().isEmpty()) {
      xml.open("Id");
      xml.open("OrgId");
      xml.text("AnyBIC", head.bic());
      xml.close();
      xml.close();
    }
    xml.close();
    xml.close();
  }

  private void balance(String type, long minorUnits) throws XMLStreamException {
    xml.open("Bal");
    xml.open("Tp");
    xml.open("CdOrPrtry");
    xml.text("Cd", type);
    xml.close();
    xml.close();
    amount("Amt", minorUnits);
    side(minorUnits);
    day("Dt", head.day(head.to()));
    xml.close();
  }

  private void summary(List<Entry> entries) throws XMLStreamException {
    long net = entries.stream().mapToLong(Entry::amount).sum();
    long sum = entries.stream().mapToLong(entry -> Math.abs(entry.amount())).sum();
    xml.open("TxsSummry");
    xml.open("TtlNtries");
    xml.text("NbOfNtries", Integer.toString(entries.size()));
    xml.text("Sum", head.amount(sum));
    xml.open("TtlNetNtry");
    xml.text("Amt", head.amount(net));
    side(net);
    xml.close();
    xml.close();
    xml.close();
  }

  private void entry(Entry entry) throws XMLStreamException {
    xml.open("Ntry");
    amount("Amt", entry.amount());
    side(entry.amount());
    if (entry.reversal()) {
      xml.text("RvslInd", "true");
    }
    xml.open("Sts");
    xml.text("Cd", "BOOK");
    xml.close();
    day("BookgDt", entry.dates().booked());
    day("ValDt", entry.dates().value());
    xml.open("BkTxCd");
    xml.open("Prtry");
    xml.text("Cd", entry.kind());
    xml.text("Issr", ISSUER);
    xml.close();
    xml.close();
    xml.open("NtryDtls");
    xml.open("Btch");
    xml.text("NbOfTxs", Long.toString(entry.count()));
    amount("TtlAmt", entry.amount());
    side(entry.amount());
    xml.close();
    xml.close();
    if (!entry.counterparty().isEmpty()) {
      xml.text("AddtlNtryInf", "counterparty " + entry.counterparty());
    }
    xml.close();
  }

  private void amount(String name, long minorUnits) throws XMLStreamException {
    xml.text(name, "Ccy", head.currency(), head.amount(minorUnits));
  }

  /** Zero is a credit. */
  private void side(long minorUnits) throws XMLStreamException {
    xml.text("CdtDbtInd", minorUnits < 0 ? "DBIT" : "CRDT");
  }

  private void day(String name, LocalDate day) throws XMLStreamException {
    xml.open(name);
    xml.text("Dt", day.toString());
    xml.close();
  }
}
