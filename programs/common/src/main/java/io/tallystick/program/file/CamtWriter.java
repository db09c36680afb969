package io.tallystick.program.file;

import io.tallystick.program.file.XmlTree.Children;
import java.time.LocalDate;
import java.util.Optional;
import java.util.function.LongFunction;
import javax.xml.stream.XMLStreamException;

/**
 * Writes statements (camt.053) and notifications (camt.054) of one account. Call {@link #report},
 * and within it {@link #account}, {@link #balance} and {@link #entry}, in this order.
 */
public final class CamtWriter {
  private final XmlTree xml;
  private final Version version;
  private final String currency;
  private final LongFunction<String> decimal;

  /** The versions that banks use. */
  public enum Version {
    V02,
    V08
  }

  /**
   * The identification of a report.
   *
   * @param id of both the message and the report
   * @param created an ISO 8601 date and time
   * @param page from 1; stated only if there are several pages
   */
  public record Head(
      boolean isStatement, String id, String created, int sequence, int page, int pages) {}

  /**
   * A booked entry.
   *
   * @param amount minor units, negative for a debit
   */
  public record Booked(
      long amount, boolean isReversal, Optional<LocalDate> bookingDay, LocalDate valueDay) {}

  /**
   * Creates a writer for an account's currency.
   *
   * @param decimal formats minor units without their sign
   */
  public CamtWriter(XmlTree xml, Version version, String currency, LongFunction<String> decimal) {
    this.xml = xml;
    this.version = version;
    this.currency = currency;
    this.decimal = decimal;
  }

  /**
   * Writes the {@code Document}.
   *
   * @param body writes all that follows the report's sequence number
   */
  public void report(Head head, Children body) throws XMLStreamException {
    String message = head.isStatement() ? "camt.053" : "camt.054";
    xml.message(
        message + (version == Version.V02 ? ".001.02" : ".001.08"),
        head.isStatement() ? "BkToCstmrStmt" : "BkToCstmrDbtCdtNtfctn",
        () -> {
          xml.element("GrpHdr", () -> groupHeader(head));
          xml.element(head.isStatement() ? "Stmt" : "Ntfctn", () -> content(head, body));
        });
  }

  private void groupHeader(Head head) throws XMLStreamException {
    xml.text("MsgId", head.id());
    xml.text("CreDtTm", head.created());
    if (version == Version.V02) {
      pagination("MsgPgntn", head);
    }
  }

  private void content(Head head, Children body) throws XMLStreamException {
    xml.text("Id", head.id());
    if (version == Version.V08) {
      pagination("StmtPgntn", head);
    }
    xml.text("ElctrncSeqNb", Integer.toString(head.sequence()));
    body.write();
  }

  private void pagination(String element, Head head) throws XMLStreamException {
    if (head.pages() > 1) {
      xml.element(
          element,
          () -> {
            xml.text("PgNb", Integer.toString(head.page()));
            xml.text("LastPgInd", Boolean.toString(head.page() == head.pages()));
          });
    }
  }

  /** Writes the account, with further elements such as its owner. */
  public void account(String id, Children further) throws XMLStreamException {
    xml.element(
        "Acct",
        () -> {
          xml.text("Id/Othr/Id", id);
          xml.text("Ccy", currency);
          further.write();
        });
  }

  /** Writes a balance of a type such as {@code OPBD}, in signed minor units. */
  public void balance(String type, long signed, LocalDate day) throws XMLStreamException {
    xml.element(
        "Bal",
        () -> {
          xml.text("Tp/CdOrPrtry/Cd", type);
          amount("Amt", signed);
          side(signed);
          xml.text("Dt/Dt", day.toString());
        });
  }

  /** Writes an entry, with the details that follow its value date. */
  public void entry(Booked entry, Children details) throws XMLStreamException {
    xml.element(
        "Ntry",
        () -> {
          amount("Amt", entry.amount());
          side(entry.amount());
          xml.optional("RvslInd", entry.isReversal() ? "true" : "");
          xml.text(version == Version.V02 ? "Sts" : "Sts/Cd", "BOOK");
          xml.optional("BookgDt/Dt", entry.bookingDay().map(LocalDate::toString).orElse(""));
          xml.text("ValDt/Dt", entry.valueDay().toString());
          details.write();
        });
  }

  /** Writes minor units without their sign. */
  public void amount(String path, long minorUnits) throws XMLStreamException {
    xml.amount(path, currency, decimal.apply(minorUnits));
  }

  /** Writes the sign of an amount. Zero is a credit. */
  public void side(long signed) throws XMLStreamException {
    xml.text("CdtDbtInd", signed < 0 ? "DBIT" : "CRDT");
  }
}
