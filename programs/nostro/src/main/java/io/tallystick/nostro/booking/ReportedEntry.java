package io.tallystick.nostro.booking;

import io.tallystick.nostro.match.Hashes;
import io.tallystick.nostro.match.Payer;
import io.tallystick.nostro.match.PayerRule;
import io.tallystick.nostro.match.ReferenceSet;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.Source;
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

  /**
   * An entry with its reports.
   *
   * @param position within the file, from 0
   * @param origin identifies a notice's message and its place in it; 0 for a statement's line
   * @param members finds the member that an entry names
   */
  public static ReportedEntry of(
      int position,
      BankEntry entry,
      Source source,
      long origin,
      LocalDate reported,
      PayerRule members) {
    List<Report> details = new ArrayList<>();
    for (BankEntry detail : entry.details()) {
      long place = origin == 0 ? 0 : Hashes.of(origin, details.size() + 1);
      details.add(report(detail, source, place, reported, members));
    }
    return new ReportedEntry(
        (long) position << DETAIL_BITS,
        entry,
        report(entry, source, origin, reported, members),
        List.copyOf(details),
        reported);
  }

  private static Report report(
      BankEntry entry, Source source, long origin, LocalDate reported, PayerRule members) {
    long amount = entry.signed();
    Payer payer =
        entry.details().isEmpty()
            ? Payer.of(entry.counterparty(), members.payer(entry).orElse(""))
            : Payer.SEVERAL;
    ReferenceSet references =
        new ReferenceSet(
            Hashes.of(entry.bankReference()),
            Hashes.of(entry.uetr()),
            entry.identifiers().stream().mapToLong(Hashes::of));
    boolean isUndatedLine =
        source == Source.STATEMENT && entry.bookingDate().isEmpty() && entry.valueDate().isEmpty();
    int bookingDay = Report.day(entry.bookingDate());
    int valueDay = Report.day(isUndatedLine ? Optional.of(reported) : entry.valueDate());
    long fingerprint =
        origin == 0
            ? 0
            : LongStream.concat(
                        LongStream.of(
                            amount,
                            bookingDay,
                            valueDay,
                            payer.account(),
                            payer.bank(),
                            Hashes.of(payer.name()),
                            Hashes.of(entry.text())),
                        references.all())
                    .reduce(origin, Hashes::of)
                | 1;
    return new Report(
        source,
        amount,
        bookingDay,
        valueDay,
        Report.day(Optional.of(reported)),
        references,
        payer,
        entry.isReversal(),
        fingerprint);
  }

  /** A payment of this batch, from 0. */
  ReportedEntry detail(int at) {
    return new ReportedEntry(
        number + at + 1, entry.details().get(at), details.get(at), List.of(), reported);
  }
}
