package io.tallystick.nostro.simulator;

import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.message.ReportKind;
import io.tallystick.nostro.simulator.BankBooking.Kind;
import io.tallystick.nostro.simulator.BankBooking.Names;
import io.tallystick.nostro.simulator.SentFile.Format;
import io.tallystick.nostro.table.Nostro;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A bank that sweeps an account to zero up to three times a day. NORTH and SOUTH pay in a few
 * amounts, so neither balances nor entries identify a statement. The first and the last day have no
 * mishap. Not thread-safe.
 *
 * <p>No program can know of these events, so they are left out:
 *
 * <ul>
 *   <li>the loss of a correction
 *   <li>the loss of a statement that skips neither a number nor a business day
 *   <li>two statements that differ in nothing but their entries' identity: see {@link
 *       #hasSentTwins}
 * </ul>
 */
public final class SweptBank {
  /** The most days by which a value date follows the booking. */
  public static final int FORWARD_DAYS_MAX = 2;

  private static final int DAYS = 7;
  private static final int NEW_FORMAT_DAY = 3;
  private static final int PAGE_ENTRIES = 2;

  private final Set<Trait> traits;
  private final Random random;
  private final SimulatedBank bank;
  private final List<LocalDate> days;
  private final boolean cutsAnywhere;
  private final boolean opensOnPreviousDay;
  private final Map<Format, Integer> numbers =
      new EnumMap<>(Map.of(Format.MT940, 40, Format.MT950, 140, Format.CAMT053, 300));

  /** The position in the book of each day's first entry. */
  private final List<Integer> starts = new ArrayList<>();

  private final List<SentFile> lost = new ArrayList<>();
  private final Map<String, List<Integer>> contents = new HashMap<>();
  private boolean hasSentTwins;
  private int references;

  /** Positions in the book; {@code to} is exclusive. */
  private record Span(int from, int to) {}

  public SweptBank(Nostro nostro, Set<Trait> traits, Random random) {
    this.traits = traits;
    this.random = random;
    this.bank =
        new SimulatedBank(
            nostro, has(Trait.NO_BOOKING_DATES) ? Set.of(Habit.BLANK_ENTRY_DATES) : Set.of());
    this.days =
        nostro
            .from()
            .datesUntil(nostro.from().plusMonths(1))
            .filter(this::isOpen)
            .limit(DAYS)
            .toList();
    this.cutsAnywhere =
        has(Trait.CUT_ANYWHERE) || (random.nextInt(3) == 0 && !has(Trait.NO_RESEND));
    this.opensOnPreviousDay = random.nextBoolean();
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  private boolean isOpen(LocalDate day) {
    return !has(Trait.WEEKENDS) || day.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0;
  }

  public List<LocalDate> days() {
    return days;
  }

  /** The files that did not arrive, oldest first. */
  public List<SentFile> lost() {
    return List.copyOf(lost);
  }

  public List<BankBooking> on(LocalDate day) {
    return bank.on(day);
  }

  /** The balance before a day's first entry, in minor units. */
  public long opening(LocalDate day) {
    return bank.opening(day);
  }

  public String text(SentFile file) {
    return file.text(bank);
  }

  /** A member's credits that are available on a day, by the bank's own book, in minor units. */
  public long credits(String member, LocalDate day) {
    return bank.bookings().stream()
        .flatMap(entry -> entry.payments().stream())
        .filter(one -> one.party().name().equals(member) && !one.valueDay().isAfter(day))
        .mapToLong(BankBooking::amount)
        .sum();
  }

  /** An unnumbered camt.053 of a whole day, which the bank sends on request. */
  public SentFile wholeDay(LocalDate day) {
    BankReport report =
        new BankReport(
            ReportKind.STATEMENT,
            0,
            1,
            1,
            day,
            day,
            bank.opening(day),
            shown(Format.CAMT053, on(day)));
    return new SentFile(Format.CAMT053, report, /* isWrong= */ false);
  }

  /** Books the next of its {@link #days}, and returns that day's files in the order of arrival. */
  public List<SentFile> nextDay() {
    starts.add(bank.bookings().size());
    if (today().getDayOfYear() == 1) {
      numbers.clear();
    }
    List<Integer> cuts = bookCycles();
    List<SentFile> files = new ArrayList<>(has(Trait.NOTICES) ? notices(cuts) : List.of());
    for (Format format : formats()) {
      for (Span span : spans(format, cuts)) {
        boolean hasChanged =
            has(Trait.NEW_FORMAT)
                && starts.size() > NEW_FORMAT_DAY
                && span.from() > starts.get(NEW_FORMAT_DAY);
        files.addAll(send(hasChanged ? Format.CAMT053 : format, span));
      }
    }
    files.addAll(files.stream().filter(file -> random.nextInt(10) == 0).toList());
    if (has(Trait.SHUFFLED)) {
      Collections.shuffle(files, random);
    }
    return files;
  }

  private LocalDate today() {
    return days.get(starts.size() - 1);
  }

  private boolean isInnerDay() {
    return starts.size() > 1 && starts.size() < DAYS;
  }

  /** Returns the positions at which today's statements begin or end. */
  private List<Integer> bookCycles() {
    int start = bank.bookings().size();
    Set<Integer> cuts = new TreeSet<>(Set.of(start));
    for (int cycles = isInnerDay() ? 1 + random.nextInt(3) : 1; cycles > 0; cycles--) {
      bookCredit();
      if (random.nextInt(3) == 0) {
        bookCredit();
      }
      long sweep =
          has(Trait.FUNDED) ? 100L * (1 + random.nextInt(49)) : bank.opening(today().plusDays(1));
      bank.book(
          bank.draft(today(), -sweep, Kind.PAYMENT, Names.NONE, Counterparty.UNKNOWN, "sweep"));
      cuts.add(bank.bookings().size());
    }
    if (cutsAnywhere && isInnerDay()) {
      int end = bank.bookings().size();
      cuts.retainAll(Set.of(start, end));
      random.ints(3, start, end).forEach(cuts::add);
    }
    return List.copyOf(cuts);
  }

  private void bookCredit() {
    LocalDate valueDay = valueDay();
    if (has(Trait.BATCHES) && random.nextInt(3) == 0) {
      bank.batch(
          today(), List.of(payment("NORTH", 30_00, valueDay), payment("SOUTH", 45_00, valueDay)));
      return;
    }
    boolean isSouth = random.nextInt(3) == 0;
    // Operators must recognise the payer of an MT950's line by its amount.
    long unit = isSouth && has(Trait.ALSO_MT950) ? 60_00 : 50_00;
    bank.book(
        payment(isSouth ? "SOUTH" : "NORTH", random.nextInt(3) == 0 ? 2 * unit : unit, valueDay));
  }

  private LocalDate valueDay() {
    if (has(Trait.BACK_VALUES) && starts.size() > 1 && random.nextInt(3) == 0) {
      return days.get(starts.size() - 2);
    }
    return today().plusDays(has(Trait.VALUE_DATES) ? random.nextInt(FORWARD_DAYS_MAX + 1) : 0);
  }

  private BankBooking payment(String member, long amount, LocalDate valueDay) {
    String uetr = has(Trait.UETRS) ? "00000000-0000-4000-8000-%012d".formatted(++references) : "";
    return bank.draft(
            today(), amount, Kind.PAYMENT, new Names("", "", uetr), party(member), "funding")
        .valuedOn(valueDay);
  }

  private static Counterparty party(String member) {
    return new Counterparty("AT-" + member, "", member);
  }

  private List<SentFile> notices(List<Integer> cuts) {
    List<SentFile> files = new ArrayList<>();
    for (BankBooking entry : on(today())) {
      if (entry.signed() > 0 && random.nextInt(5) > 0) {
        BankBooking notice = copy(entry, "N" + entry.number(), entry.party(), List.of());
        files.add(
            new SentFile(
                Format.MT910, BankReport.notices(0, List.of(notice)), /* isWrong= */ false));
      }
    }
    for (int cut = 1; cut < cuts.size(); cut++) {
      List<BankBooking> entries =
          shown(Format.MT942, bank.bookings().subList(cuts.get(0), cuts.get(cut)));
      BankReport report =
          new BankReport(ReportKind.INTRADAY, cut, 1, 1, today(), today(), 0, entries);
      files.add(new SentFile(Format.MT942, report, /* isWrong= */ false));
    }
    return files;
  }

  private List<Format> formats() {
    List<Format> formats = new ArrayList<>();
    if (!has(Trait.ONLY_CAMT)) {
      formats.add(Format.MT940);
    }
    if (has(Trait.ONLY_CAMT) || has(Trait.ALSO_CAMT)) {
      formats.add(Format.CAMT053);
    }
    if (has(Trait.ALSO_MT950)) {
      formats.add(Format.MT950);
    }
    return formats;
  }

  private List<Span> spans(Format format, List<Integer> cuts) {
    Span day = new Span(cuts.get(0), cuts.get(cuts.size() - 1));
    if (format == Format.CAMT053 && has(Trait.DAILY_CAMT)) {
      return List.of(day);
    }
    if (has(Trait.WINDOWS)) {
      return List.of(new Span(starts.get(Math.max(0, starts.size() - 3)), day.to()));
    }
    List<Span> spans = new ArrayList<>();
    for (int cut = 1; cut < cuts.size(); cut++) {
      if (has(Trait.CYCLES)) {
        spans.add(new Span(cuts.get(cut - 1), cuts.get(cut)));
      } else if (has(Trait.SLIDING)) {
        spans.add(new Span(cuts.get(Math.max(0, cut - 2)), cuts.get(cut)));
      } else if (has(Trait.CUMULATIVE)) {
        spans.add(new Span(day.from(), cuts.get(cut)));
      }
    }
    return spans.isEmpty() ? List.of(day) : spans;
  }

  private List<SentFile> send(Format format, Span span) {
    List<SentFile> files = new ArrayList<>();
    List<BankBooking> entries = bank.bookings().subList(span.from(), span.to());
    BankBooking first = entries.get(0);
    numbers.merge(format, 1, Integer::sum);
    boolean mayErr = isInnerDay() && entries.size() > 1 && !first.party().name().isEmpty();
    boolean errs =
        has(Trait.CORRECTED) && format != Format.MT950 && mayErr && random.nextInt(5) == 0;
    if (errs) {
      Counterparty other = party(first.party().name().equals("NORTH") ? "SOUTH" : "NORTH");
      List<BankBooking> wrong = new ArrayList<>(entries);
      wrong.set(0, copy(first, "", other, List.of()));
      for (BankReport page : pages(format, span, wrong)) {
        boolean isWrong = page.bookings().stream().anyMatch(one -> one.number() == first.number());
        files.add(new SentFile(format, page, isWrong));
      }
      numbers.merge(format, has(Trait.RENUMBERED) ? 1 : 0, Integer::sum);
    }
    for (BankReport page : pages(format, span, entries)) {
      boolean isLost = has(Trait.LOST) && isInnerDay() && random.nextInt(6) == 0;
      SentFile file = new SentFile(format, page, /* isWrong= */ false);
      (isLost && !errs && showsLoss() ? lost : files).add(file);
      List<Integer> own = page.bookings().stream().map(BankBooking::number).sorted().toList();
      hasSentTwins |= !own.equals(contents.computeIfAbsent(file.content(), any -> own));
    }
    return files;
  }

  /**
   * No number reveals the loss of December's last statement, and no calendar that of a Saturday's.
   */
  private boolean showsLoss() {
    boolean isNumbered = !has(Trait.NO_NUMBERS) && today().plusDays(1).getDayOfYear() > 1;
    return isNumbered
        || (has(Trait.WEEKENDS)
            && Stream.of(Trait.CYCLES, Trait.SLIDING, Trait.PAGES, Trait.CUMULATIVE)
                .noneMatch(this::has));
  }

  /** Whether a statement or page with other entries looks exactly like a copy of an earlier one. */
  public boolean hasSentTwins() {
    return hasSentTwins;
  }

  private List<BankReport> pages(Format format, Span span, List<BankBooking> entries) {
    List<BankBooking> lines = shown(format, entries);
    int size = has(Trait.PAGES) && format != Format.CAMT053 ? PAGE_ENTRIES : lines.size();
    int count = (lines.size() + size - 1) / size;
    int number = has(Trait.NO_NUMBERS) ? 0 : numbers.get(format);
    int startedDay = starts.indexOf(span.from());
    long opening =
        bank.nostro().openingBalance()
            + bank.bookings().stream().limit(span.from()).mapToLong(BankBooking::signed).sum();
    List<BankReport> pages = new ArrayList<>();
    for (int page = 1; page <= count; page++) {
      List<BankBooking> own = lines.subList((page - 1) * size, Math.min(lines.size(), page * size));
      LocalDate from =
          opensOnPreviousDay && page == 1 && startedDay > 0
              ? days.get(startedDay - 1)
              : own.get(0).day();
      LocalDate to = own.get(own.size() - 1).day();
      pages.add(new BankReport(ReportKind.STATEMENT, number, page, count, from, to, opening, own));
      opening = pages.get(page - 1).closing();
    }
    return pages;
  }

  /** Entries in the order and with the references that a file gives them. */
  private List<BankBooking> shown(Format format, List<BankBooking> entries) {
    List<BankBooking> lines = new ArrayList<>(entries);
    if (has(Trait.SORTED)) {
      lines.sort(Comparator.comparing(BankBooking::day).thenComparingLong(BankBooking::signed));
    }
    for (int at = 0; at < lines.size(); at++) {
      BankBooking line = lines.get(at);
      lines.set(
          at, copy(line, reference(format, line, at), line.party(), shown(format, line.details())));
    }
    return lines;
  }

  private String reference(Format format, BankBooking entry, int position) {
    if (has(Trait.NO_REFERENCES)) {
      return "";
    }
    if (has(Trait.POSITIONS)) {
      return Integer.toString(position + 1);
    }
    if (has(Trait.NEW_REFERENCES)) {
      return "X" + ++references;
    }
    return (format == Format.CAMT053 ? "B" : "A") + entry.number();
  }

  private static BankBooking copy(
      BankBooking entry, String reference, Counterparty party, List<BankBooking> details) {
    return new BankBooking(
        entry.number(),
        entry.day(),
        entry.valueDay(),
        entry.side(),
        entry.amount(),
        entry.kind(),
        reference,
        entry.names(),
        party,
        entry.text(),
        details);
  }
}
