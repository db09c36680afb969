package io.tallystick.nostro.simulator;

import io.tallystick.nostro.message.ReportKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The files that a simulated bank has sent by its habits, until they arrive. Not thread-safe. */
public final class BankPost {
  private static final int PAGE_ENTRIES = 2;

  private final SimulatedBank bank;
  private final int scale;
  private final Random random;
  private final List<Letter> underWay = new ArrayList<>();
  private int notices;
  private int statements;

  /** The first entry that no intraday report has had. */
  private int unreported;

  /** Where the next statement and the previous one begin. */
  private Start next;

  private Start previous;

  /** A file, and what it reports or answers. */
  public record Letter(
      byte[] bytes, boolean isIso, List<BankReport> reports, List<BankAnswer> answers) {}

  private record Start(int entry, LocalDate day, long balance) {}

  /** The post of a bank whose currency has {@code scale} decimal places. */
  public BankPost(SimulatedBank bank, int scale, Random random) {
    this.bank = bank;
    this.scale = scale;
    this.random = random;
    this.next = new Start(0, bank.nostro().from(), bank.opening(bank.nostro().from()));
    this.previous = next;
  }

  /** Sends the notices of an entry, or of each payment in a batch. */
  public void announce(BankBooking booking) {
    for (BankBooking payment : booking.payments()) {
      for (Habit format : List.of(Habit.MT_NOTICES, Habit.ISO_NOTICES)) {
        if (bank.has(format) && !sometimes(Habit.LOST_NOTICES)) {
          send(
              letter(BankReport.notices(++notices, List.of(payment)), format == Habit.ISO_NOTICES));
        }
      }
    }
  }

  /** Sends answers to orders in one file. */
  public void answer(List<BankAnswer> answers) {
    send(
        new Letter(
            PacsFile.bytes(bank, answers), /* isIso= */ true, List.of(), List.copyOf(answers)));
  }

  /** Sends a statement of the entries since the last one. A day may have several. */
  public void state(LocalDate day) {
    boolean isIso = bank.has(Habit.ISO_STATEMENTS);
    List<BankReport> pages =
        pages(ReportKind.STATEMENT, ++statements, sometimes(Habit.OVERLAPS) ? previous : next, day);
    sendPages(pages, isIso);
    if (isIso && bank.has(Habit.BOTH_STATEMENTS)) {
      sendPages(pages, /* isIso= */ false);
    }
    previous = next;
    next = new Start(bank.bookings().size(), day, pages.get(pages.size() - 1).closing());
  }

  /**
   * Sends an intraday report: a camt.052 or an MT942.
   *
   * @param isCumulative whether it begins at the last statement, or else at the last such report
   */
  public void report(LocalDate day, boolean isIso, boolean isCumulative) {
    int first = isCumulative ? next.entry() : Math.max(unreported, next.entry());
    unreported = bank.bookings().size();
    sendPages(pages(ReportKind.INTRADAY, ++notices, new Start(first, day, 0), day), isIso);
  }

  /** An unnumbered statement of one whole day, which the bank sends on request. */
  public Letter wholeDay(LocalDate day) {
    return letter(BankReport.statement(bank, 0, day), bank.has(Habit.ISO_STATEMENTS));
  }

  private List<BankReport> pages(ReportKind kind, int number, Start start, LocalDate day) {
    List<BankBooking> all = bank.bookings();
    int entries = all.size() - start.entry();
    int size = bank.has(Habit.PAGES) ? PAGE_ENTRIES : Math.max(1, entries);
    int count = Math.max(1, (entries + size - 1) / size);
    List<BankReport> pages = new ArrayList<>();
    long opening = start.balance();
    for (int page = 1; page <= count; page++) {
      int first = start.entry() + (page - 1) * size;
      List<BankBooking> bookings = all.subList(first, Math.min(all.size(), first + size));
      LocalDate from = page == 1 ? start.day() : day;
      pages.add(new BankReport(kind, number, page, count, from, day, opening, bookings));
      opening = pages.get(page - 1).closing();
    }
    return pages;
  }

  private void sendPages(List<BankReport> pages, boolean isIso) {
    List<Letter> letters = pages.stream().map(page -> letter(page, isIso)).toList();
    if (sometimes(Habit.ZIP_ARCHIVES)) {
      send(new Letter(archive(letters), isIso, pages, List.of()));
    } else {
      letters.forEach(this::send);
    }
  }

  private Letter letter(BankReport report, boolean isIso) {
    byte[] bytes =
        isIso
            ? CamtFile.bytes(bank, report, scale, /* hasReferences= */ true)
            : MtFile.bytes(bank, report, scale);
    boolean isCamt052 = isIso && report.kind() == ReportKind.INTRADAY;
    return new Letter(isCamt052 ? camt052(bytes) : bytes, isIso, List.of(report), List.of());
  }

  /** A camt.052 without balances differs from a camt.054 only in these names. */
  private static byte[] camt052(byte[] camt054) {
    return new String(camt054, StandardCharsets.UTF_8)
        .replace("camt.054", "camt.052")
        .replace("BkToCstmrDbtCdtNtfctn", "BkToCstmrAcctRpt")
        .replace("Ntfctn>", "Rpt>")
        .replace("StmtPgntn>", "RptPgntn>")
        .getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] archive(List<Letter> letters) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Letter letter : letters) {
        zip.putNextEntry(new ZipEntry("page-" + letter.reports.get(0).page()));
        zip.write(letter.bytes);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private void send(Letter letter) {
    underWay.add(letter);
    if (sometimes(Habit.REPEATS)) {
      underWay.add(letter);
    }
  }

  private boolean sometimes(Habit habit) {
    return bank.has(habit) && random.nextInt(3) == 0;
  }

  public boolean isEmpty() {
    return underWay.isEmpty();
  }

  /** The next file to arrive: the oldest one, or any. */
  public Letter deliver(boolean isInOrder) {
    return underWay.remove(isInOrder ? 0 : random.nextInt(underWay.size()));
  }
}
