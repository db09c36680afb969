package io.tallystick.nostro.message;

import java.util.Optional;

/**
 * Header of a statement, a notice or an intraday report.
 *
 * @param id the bank's, such as {@code Stmt/Id} or field 20
 * @param account as written by the bank, without blanks
 * @param currency three letters; empty where only the amounts state it
 * @param page from 1; all pages of a statement have the same {@code number}
 * @param number of the statement; empty if the bank does not count them.
 * @param hasMorePages whether the header announces another page; in MT only the closing balance
 *     does
 */
public record ReportHead(
    ReportKind kind,
    String id,
    String account,
    String currency,
    int page,
    String number,
    boolean hasMorePages,
    ReportFormat format) {
  public boolean isIso() {
    return format == ReportFormat.ISO;
  }

  /** A report without a usable page number is the first page. */
  static int pageNumber(Optional<String> stated) {
    return stated.filter(text -> text.matches("[0-9]{1,5}")).map(Integer::parseInt).orElse(1);
  }
}
