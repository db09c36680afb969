package io.tallystick.nostro.simulator;

import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.message.ReportKind;
import io.tallystick.program.file.WholeFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import javax.xml.stream.XMLStreamException;

/** Writes bookings as camt.053 or camt.054, in version .08 or .02. */
public final class CamtFile {
  private final IsoDocument xml;
  private final SimulatedBank bank;
  private final BankReport report;
  private final int scale;
  private final boolean hasReferences;
  private final boolean isOld;

  private CamtFile(
      IsoDocument xml, SimulatedBank bank, BankReport report, int scale, boolean hasReferences) {
    this.xml = xml;
    this.bank = bank;
    this.report = report;
    this.scale = scale;
    this.hasReferences = hasReferences;
    this.isOld = bank.has(Habit.VERSION_2);
  }

  /** Writes the statement of a day. */
  public static void statement(Path file, SimulatedBank bank, int number, LocalDate day, int scale)
      throws IOException {
    byte[] bytes =
        bytes(bank, BankReport.statement(bank, number, day), scale, /* hasReferences= */ true);
    WholeFile.write(file, out -> out.write(bytes));
  }

  /**
   * Writes notices.
   *
   * @param hasReferences whether they state the bank's own references: many banks include them only
   *     in the statement
   */
  public static void notices(
      Path file,
      SimulatedBank bank,
      int number,
      List<BankBooking> bookings,
      int scale,
      boolean hasReferences)
      throws IOException {
    byte[] bytes = bytes(bank, BankReport.notices(number, bookings), scale, hasReferences);
    WholeFile.write(file, out -> out.write(bytes));
  }

  static byte[] bytes(SimulatedBank bank, BankReport report, int scale, boolean hasReferences) {
    return IsoDocument.bytes(
        xml -> new CamtFile(xml, bank, report, scale, hasReferences).document());
  }

  private void document() throws XMLStreamException {
    boolean isStatement = report.isStatement();
    String id = bank.nostro().name() + '-' + report.number();
    boolean isConstant = isStatement && bank.has(Habit.CONSTANT_NUMBER);
    xml.message(
        (isStatement ? "camt.053" : "camt.054") + (isOld ? ".001.02" : ".001.08"),
        isStatement ? "BkToCstmrStmt" : "BkToCstmrDbtCdtNtfctn");
    xml.open("GrpHdr");
    xml.text("MsgId", id);
    xml.text("CreDtTm", report.day() + "T18:00:00+00:00");
    if (isOld) {
      page("MsgPgntn");
    }
    xml.close(1);
    xml.open(isStatement ? "Stmt" : "Ntfctn");
    xml.text("Id", id);
    if (!isOld) {
      page("StmtPgntn");
    }
    xml.text("ElctrncSeqNb", isConstant ? "0" : Integer.toString(report.number()));
    xml.open("Acct");
    xml.text("Id/Othr/Id", bank.nostro().account());
    xml.text("Ccy", bank.nostro().currency());
    xml.close(1);
    if (isStatement) {
      balance(report.page() == 1 ? "OPBD" : "ITBD", report.opening(), report.from());
      balance(report.page() == report.pages() ? "CLBD" : "ITBD", report.closing(), report.day());
    }
    for (BankBooking booking : report.bookings()) {
      entry(booking);
    }
    xml.close(3);
  }

  private void page(String element) throws XMLStreamException {
    if (report.pages() > 1) {
      xml.open(element);
      xml.text("PgNb", Integer.toString(report.page()));
      xml.text("LastPgInd", Boolean.toString(report.page() == report.pages()));
      xml.close(1);
    }
  }

  private void balance(String code, long amount, LocalDate day) throws XMLStreamException {
    if (code.equals("ITBD") && bank.has(Habit.NO_INTERMEDIATE_BALANCES)) {
      return;
    }
    xml.open("Bal");
    xml.text("Tp/CdOrPrtry/Cd", code);
    amount(amount);
    side(amount);
    xml.text("Dt/Dt", day.toString());
    xml.close(1);
  }

  private void amount(long minorUnits) throws XMLStreamException {
    xml.amount("Amt", bank.nostro().currency(), bank.amount(minorUnits, scale));
  }

  private void side(long signed) throws XMLStreamException {
    xml.text("CdtDbtInd", signed < 0 ? "DBIT" : "CRDT");
  }

  private void entry(BankBooking booking) throws XMLStreamException {
    xml.open("Ntry");
    amount(booking.amount());
    side(booking.signed());
    xml.text("RvslInd", booking.isReversal() ? "true" : "");
    xml.text(isOld ? "Sts" : "Sts/Cd", "BOOK");
    xml.text("BookgDt/Dt", bank.has(Habit.BLANK_ENTRY_DATES) ? "" : booking.day().toString());
    xml.text("ValDt/Dt", booking.day().toString());
    xml.text("AcctSvcrRef", hasReferences ? bank.reference(booking, report.kind()) : "");
    xml.open("NtryDtls");
    List<BankBooking> payments = booking.payments();
    xml.text("Btch/NbOfTxs", payments.size() > 1 ? Integer.toString(payments.size()) : "");
    for (BankBooking payment :
        bank.has(Habit.INCOMPLETE_BATCHES) ? payments.subList(0, 1) : payments) {
      detail(payment, /* isOfBatch= */ payments.size() > 1);
    }
    xml.close(2);
  }

  private void detail(BankBooking payment, boolean isOfBatch) throws XMLStreamException {
    boolean quotesNotice = report.isStatement() && bank.has(Habit.NOTICE_REFERENCES);
    String own =
        quotesNotice || isOfBatch
            ? bank.reference(payment, quotesNotice ? ReportKind.NOTICE : report.kind())
            : "";
    xml.open("TxDtls");
    if (!own.isEmpty() || !payment.names().equals(BankBooking.Names.NONE)) {
      xml.open("Refs");
      xml.text("AcctSvcrRef", own);
      xml.text("InstrId", payment.names().instruction());
      xml.text("EndToEndId", payment.names().endToEndId());
      xml.text("UETR", isOld ? "" : payment.names().uetr());
      xml.close(1);
    }
    int opened = isOld ? xml.open("AmtDtls/TxAmt") : 0;
    amount(payment.amount());
    xml.close(opened);
    if (!isOld) {
      side(payment.signed());
    }
    party(payment.party(), payment.isPartyDebtor() ? "Dbtr" : "Cdtr");
    xml.text("RmtInf/Ustrd", payment.text());
    xml.text("RtrInf/Rsn/Cd", payment.kind() == BankBooking.Kind.RETURN ? "AC04" : "");
    xml.close(1);
  }

  private void party(Counterparty party, String role) throws XMLStreamException {
    if (party.equals(Counterparty.UNKNOWN)) {
      return;
    }
    xml.open("RltdPties");
    if (party.bic().isEmpty()) {
      xml.text(role + (isOld ? "/Nm" : "/Pty/Nm"), party.name());
    } else {
      xml.text(role + (isOld ? "/Id/OrgId/BICOrBEI" : "/Agt/FinInstnId/BICFI"), party.bic());
    }
    xml.text(role + "Acct/Id/Othr/Id", party.account());
    xml.close(1);
    xml.text("RltdAgts/" + role + "Agt/FinInstnId/" + (isOld ? "BIC" : "BICFI"), party.agent());
  }
}
