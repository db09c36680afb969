package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A line of a stored statement. Several lines may report one payment, but only one books it. */
public final class StoredLine {
  private final Statement statement;
  private final int position;
  private final long balance;
  private Report report;
  private List<Report> details = List.of();
  private Optional<BankPayment> payment = Optional.empty();
  private int earliestDay;
  private int latestDay;

  /**
   * @param balance before the line, in minor units
   */
  StoredLine(Statement statement, int position, long balance, Report report) {
    this.statement = statement;
    this.position = position;
    this.balance = balance;
    this.report = report;
    int opened = (int) statement.head().opened().toEpochDay();
    int closed = (int) statement.head().closed().toEpochDay();
    if (report.bookingDay() == Report.UNDATED) {
      earliestDay =
          report.valueDay() == Report.UNDATED ? opened : Math.min(opened, report.valueDay());
      latestDay = closed;
    } else {
      // Before the opening balance's date, either the line is backdated or the balance is misdated.
      earliestDay = Math.min(report.bookingDay(), closed);
      latestDay = Math.max(earliestDay, opened);
    }
  }

  public Statement statement() {
    return statement;
  }

  /** Within its statement, from 0. */
  public int position() {
    return position;
  }

  public Report report() {
    return report;
  }

  public long amount() {
    return report.amount();
  }

  /** Equal for lines with one amount and value date. */
  long amountAndValueDay() {
    return Hashes.of(amount(), report.valueDay());
  }

  long balance() {
    return balance;
  }

  /** The payments of a batch; empty for a single payment. */
  public List<Report> details() {
    return statement.isFormer() && report.payer().equals(Payer.SEVERAL)
        ? payment.stream()
            .filter(one -> one.unsplit() == 0)
            .flatMap(one -> one.parts().stream())
            .map(BankPayment::first)
            .toList()
        : details;
  }

  /** The details as lines of their own, as another format may list them. */
  List<StoredLine> split() {
    return details().stream()
        .map(one -> new StoredLine(statement, position, balance, one))
        .toList();
  }

  void addDetail(Report detail) {
    if (details.isEmpty()) {
      details = new ArrayList<>();
    }
    details.add(detail);
  }

  /** The payment that this line has booked or confirmed. */
  public Optional<BankPayment> payment() {
    return payment;
  }

  /**
   * @param recorded the payment's copy of this line's report, which is shared to save memory
   */
  public void link(BankPayment booked, Report recorded) {
    payment = Optional.of(booked);
    report = recorded;
    booked.stateIn(statement);
  }

  void unlink() {
    payment.ifPresent(one -> one.removeFrom(statement));
    payment = Optional.empty();
  }

  /** The first possible booking day, in days since 1970. */
  int earliestDay() {
    return earliestDay;
  }

  int latestDay() {
    return latestDay;
  }

  /** Keeps a booking day whose evidence is about to be dropped from memory. */
  void pinTo(LocalDate day) {
    earliestDay = (int) day.toEpochDay();
    latestDay = earliestDay;
  }

  long bankReference() {
    return report.references().bank();
  }

  /** Whether an equal line with its reference of the bank is the same payment. */
  boolean hasUniqueReference() {
    return bankReference() != 0 && !statement.reusesReferences(amount());
  }

  boolean sharesUniqueReference(StoredLine other) {
    return hasUniqueReference()
        && other.hasUniqueReference()
        && bankReference() == other.bankReference();
  }

  /** Each format may have references of its own. */
  boolean differsInReference(StoredLine other) {
    return statement.format() == other.statement.format()
        && report.references().differsInBankReference(other.report.references());
  }

  boolean differsInValueDate(StoredLine other) {
    return statement.format() == other.statement.format()
        && !statement.isFormer()
        && report.valueDay() != other.report.valueDay();
  }
}
