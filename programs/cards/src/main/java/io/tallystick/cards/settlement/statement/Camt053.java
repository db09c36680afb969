package io.tallystick.cards.settlement.statement;

import io.tallystick.base.Checks;
import io.tallystick.program.file.CamtWriter;
import io.tallystick.program.file.CamtWriter.Booked;
import io.tallystick.program.file.CamtWriter.Head;
import io.tallystick.program.file.CamtWriter.Version;
import io.tallystick.program.file.IsoText;
import io.tallystick.program.file.XmlTree;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import javax.xml.stream.XMLStreamException;

/**
 * Writes a statement as camt.053.001.08 (ISO 20022, bank to customer statement). Its times are
 * those of the window, not the time of writing.
 */
public final class Camt053 {
  private static final String ISSUER = "TALLYSTICK";

  private final XmlTree xml;
  private final CamtWriter camt;
  private final StatementHead head;

  private Camt053(XmlTree xml, StatementHead head) {
    this.xml = xml;
    this.camt = new CamtWriter(xml, Version.V08, head.currency(), head::amount);
    this.head = head;
  }

  /** Writes a whole document in UTF-8. The stream stays open. */
  public static void write(OutputStream out, StatementHead head, List<Entry> entries) {
    long moved = entries.stream().mapToLong(Entry::amount).sum();
    Checks.equal(head.opening() + moved, head.closing(), "closing balance of " + head.id());
    XmlTree.write(out, "statement", xml -> new Camt053(xml, head).document(entries));
  }

  private void document(List<Entry> entries) throws XMLStreamException {
    String created = head.period().to().toString();
    camt.report(
        new Head(/* isStatement= */ true, head.id(), created, head.period().window(), 1, 1),
        () -> {
          xml.text("CreDtTm", created);
          xml.element("FrToDt", this::period);
          camt.account(head.account(), () -> xml.element("Ownr", this::owner));
          camt.balance("OPBD", head.opening(), head.day(head.period().to()));
          camt.balance("CLBD", head.closing(), head.day(head.period().to()));
          xml.element("TxsSummry/TtlNtries", () -> totals(entries));
          for (Entry entry : entries) {
            Booked booked =
                new Booked(
                    entry.amount(), entry.reversal(), Optional.of(entry.booked()), entry.value());
            camt.entry(booked, () -> details(entry));
          }
        });
  }

  private void period() throws XMLStreamException {
    xml.text("FrDtTm", head.period().from().toString());
    xml.text("ToDtTm", head.period().to().toString());
  }

  private void owner() throws XMLStreamException {
    String name = head.owner().name().isEmpty() ? head.member() : head.owner().name();
    xml.text("Nm", IsoText.of(name, IsoText.NAME_MAX));
    xml.optional("Id/OrgId/AnyBIC", head.owner().bic());
  }

  private void totals(List<Entry> entries) throws XMLStreamException {
    long net = entries.stream().mapToLong(Entry::amount).sum();
    long sum = entries.stream().mapToLong(entry -> Math.abs(entry.amount())).sum();
    xml.text("NbOfNtries", Integer.toString(entries.size()));
    xml.text("Sum", head.amount(sum));
    xml.element(
        "TtlNetNtry",
        () -> {
          xml.text("Amt", head.amount(net));
          camt.side(net);
        });
  }

  private void details(Entry entry) throws XMLStreamException {
    xml.element(
        "BkTxCd/Prtry",
        () -> {
          xml.text("Cd", entry.kind());
          xml.text("Issr", ISSUER);
        });
    xml.element(
        "NtryDtls/Btch",
        () -> {
          xml.text("NbOfTxs", Long.toString(entry.count()));
          camt.amount("TtlAmt", entry.amount());
          camt.side(entry.amount());
        });
    if (!entry.counterparty().isEmpty()) {
      xml.text("AddtlNtryInf", "counterparty " + entry.counterparty());
    }
  }
}
