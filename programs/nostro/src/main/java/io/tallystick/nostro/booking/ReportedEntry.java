package io.tallystick.nostro.booking;

import io.tallystick.nostro.match.Hashes;
import io.tallystick.nostro.match.Payer;
import io.tallystick.nostro.match.Payers;
import io.tallystick.nostro.match.ReferenceSet;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.Source;
import io.tallystick.nostro.match.StoredLine;
import io.tallystick.nostro.message.BankEntry;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * An entry of a file that is being loaded.
 *
 * @param number identifies it within the load
 * @param report what pairing knows of it
 * @param details likewise for the payments of a batch
 * @param reported closing day of its statement, or the day on which its notice is read
 */
public record ReportedEntry(
    long number, BankEntry entry, Report report, List<Report> details, LocalDate reported) {
  private static final int DETAIL_BITS = 20;
  private static final int LINE_BITS = 22;

  /**
   * What the entries of one statement or notice have in common.
   *
   * @param members finds the member that an entry names
   */
  public record Message(Source source, LocalDate reported, Payers members) {
    /**
     * An entry with its reports.
     *
     * @param position within the file, from 0
     * @param origin identifies a notice's message and its place in it; 0 for a statement's line
     */
    public ReportedEntry entry(int position, BankEntry entry, long origin) {
      List<Report> details = new ArrayList<>();
      for (BankEntry detail : entry.details()) {
        details.add(report(detail, origin == 0 ? 0 : Hashes.of(origin, details.size() + 1)));
      }
      long number = (long) position << DETAIL_BITS;
      return new ReportedEntry(
          number, entry, report(entry, origin), List.copyOf(details), reported);
    }

    private Report report(BankEntry entry, long origin) {
      long amount = entry.signed();
      Payer payer =
          entry.details().isEmpty()
              ? Payer.of(entry.counterparty(), members.payer(entry).orElse(""))
              : Payer.SEVERAL;
      LongStream others = entry.identifiers().stream().mapToLong(Hashes::of);
      ReferenceSet references =
          new ReferenceSet(Hashes.of(entry.bankReference()), Hashes.of(entry.uetr()), others);
      boolean isUndatedLine =
          source == Source.STATEMENT
              && entry.bookingDate().isEmpty()
              && entry.valueDate().isEmpty();
      int reportedDay = Report.day(Optional.of(reported));
      int bookingDay = Report.day(entry.bookingDate());
      int valueDay = isUndatedLine ? reportedDay : Report.day(entry.valueDate());
      long fingerprint = 0;
      if (origin != 0) {
        long name = Hashes.of(payer.name());
        long text = Hashes.of(entry.text());
        LongStream content =
            LongStream.of(amount, bookingDay, valueDay, payer.account(), payer.bank(), name, text);
        fingerprint = LongStream.concat(content, references.all()).reduce(origin, Hashes::of) | 1;
      }
      return new Report(
          source,
          amount,
          bookingDay,
          valueDay,
          reportedDay,
          references,
          payer,
          entry.isReversal(),
          fingerprint);
    }
  }

  /** A payment of this batch, from 0. */
  ReportedEntry detail(int at) {
    return new ReportedEntry(
        number + at + 1, entry.details().get(at), details.get(at), List.of(), reported);
  }

  /** The entry of a stored line. Its number is above those of a file's notices. */
  static ReportedEntry of(StoredLine line, BankEntry entry) {
    long position = ((long) line.statement().number() << LINE_BITS) + line.position();
    return new ReportedEntry(
        position << DETAIL_BITS,
        entry,
        line.report(),
        line.details(),
        line.statement().head().closed());
  }
}
