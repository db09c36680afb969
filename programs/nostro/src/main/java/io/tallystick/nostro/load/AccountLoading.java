package io.tallystick.nostro.load;

import io.tallystick.nostro.booking.FormerNames;
import io.tallystick.nostro.booking.NostroLoad;
import io.tallystick.nostro.booking.PackedEntry;
import io.tallystick.nostro.booking.ReadStatement;
import io.tallystick.nostro.booking.ReportedEntry;
import io.tallystick.nostro.booking.ReportedEntry.Message;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.match.Dispute;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.Payers;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.Source;
import io.tallystick.nostro.match.Statement;
import io.tallystick.nostro.match.StatementHead;
import io.tallystick.nostro.match.StatementLine;
import io.tallystick.nostro.match.StatementSequence;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.ReportHead;
import io.tallystick.nostro.message.StatementBalances;
import io.tallystick.nostro.message.StatementBalances.Balance;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.currency.MinorUnits;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Loads the statements and notices that one file has for one nostro account. */
final class AccountLoading {
  /** A statement further ahead has a wrong date, and would stand after all true ones. */
  private static final int DAYS_AHEAD_MAX = 31;

  private final NostroLoad load;
  private final Nostro nostro;
  private final BankTables tables;
  private final Payers members;
  private final OrderBook orders;
  private final LocalDate today;
  private final LoadedFile result;

  /** Formats minor units. */
  private final LongFunction<String> amounts;

  /** Entries of the file that were numbered so far. */
  private int position;

  AccountLoading(
      NostroAccount account, BankTables tables, LocalDate today, int scale, LoadedFile result) {
    this.load =
        new NostroLoad(account, tables, today, purpose -> result.booked(account.nostro(), purpose));
    this.nostro = account.nostro();
    this.members = account.money().payers(nostro, tables);
    this.orders = OrderBook.of(account.money());
    this.today = today;
    this.tables = tables;
    this.amounts = amount -> MinorUnits.format(amount, scale) + ' ' + nostro.currency();
    this.result = result;
  }

  Nostro nostro() {
    return nostro;
  }

  /**
   * Refuses the file unless each statement adds up, and is neither misdated nor booked under a
   * former name of the account.
   *
   * @return the pages, joined, for {@link #book}
   */
  Pagination check(List<Page> statements, FormerNames names) {
    Map<String, Page> kept = new LinkedHashMap<>();
    if (statements.stream().anyMatch(Page::isPaged)) {
      load.waitingPages().forEach((key, text) -> kept.put(key, Page.read(nostro, text)));
    }
    Pagination pages = new Pagination(statements, kept);
    for (Pagination.Joined joined : pages.statements()) {
      Page statement = joined.statement();
      statement.checkSum(amounts);
      checkDate(statement);
      names.refuseBooked(nostro, statement.balances(), statement::amounts, load::hasStatementOf);
    }
    return pages;
  }

  private void checkDate(Page statement) {
    LocalDate day = statement.closed();
    if (day.isAfter(today.plusDays(DAYS_AHEAD_MAX))) {
      throw BankError.STATEMENT_DATE_WRONG.error(
          "%s closes on %s, but today is %s: ask the bank for a corrected statement"
              .formatted(statement.name(), day, today));
    }
  }

  /** Books the notices, then the statements that were checked, in the order of their days. */
  void book(List<Page> notices, Pagination pages) {
    if (!notices.isEmpty()) {
      notices(notices);
    }
    List<Pagination.Joined> statements = new ArrayList<>(pages.statements());
    statements.sort(Comparator.comparing(one -> one.statement().closed()));
    statements(statements);
    for (Pagination.Joined joined : statements) {
      if (!joined.pages().isEmpty()) {
        load.used(joined.pages());
      }
    }
    pages.waiting().forEach(this::keep);
    result.addAlarms(
        nostro,
        load.alarms().stream()
            .map(
                alarm ->
                    "%s %s%s: %s"
                        .formatted(
                            nostro.name(),
                            alarm.name(),
                            alarm.amount() == 0 ? "" : ' ' + amounts.apply(alarm.amount()),
                            alarm.what()))
            .toList());
  }

  private void keep(String key, Page page) {
    if (load.hasUsed(key)) {
      result.addRepeated(page.entries().size());
      return;
    }
    String what =
        "page " + page.head().page() + " of " + page.name() + " waits for its other pages";
    LocalDate day = page.balances().closing().map(Balance::date).orElse(today);
    load.keep(new Dispute(key, ItemKind.INCOMPLETE, day, page.sum(), what, List.of()), page.text());
  }

  private void statements(List<Pagination.Joined> statements) {
    List<Supplier<ReadStatement>> current = new ArrayList<>();
    for (Pagination.Joined joined : statements) {
      Page page = joined.statement();
      page.entries().stream()
          .map(PackedEntry::unpack)
          .filter(entry -> isEarly(entry, page))
          .forEach(entry -> result.addEarly());
      if (!page.closed().isBefore(nostro.from())) {
        current.add(() -> read(page, joined.lastPage()));
      }
    }
    int before = result.bookedCount();
    List<Statement> counted = load.statements(current);
    counted.forEach(statement -> result.addStatement());
    result.addRepeated(
        counted.stream().mapToInt(Statement::reports).sum() - (result.bookedCount() - before));
  }

  /** The value date may lie before the booking, and says nothing about the balance. */
  private boolean isEarly(BankEntry line, Page statement) {
    return statement.closed().isBefore(nostro.from())
        || line.bookingDate().filter(nostro.from()::isAfter).isPresent();
  }

  private record Line(StatementLine stated, byte[] entry) {}

  private ReadStatement read(Page page, int lastPage) {
    Message statement = new Message(Source.STATEMENT, page.closed(), members);
    List<Line> lines = new ArrayList<>();
    long early = 0;
    for (byte[] packed : page.entries()) {
      BankEntry entry = unpack(packed);
      if (isEarly(entry, page)) {
        early += entry.signed();
      } else {
        ReportedEntry line = statement.entry(0, entry, 0);
        lines.add(new Line(new StatementLine(line.report(), line.details(), List.of()), packed));
      }
    }
    if (lines.stream().allMatch(one -> one.stated.report().bookingDay() != Report.UNDATED)) {
      lines.sort(Comparator.comparingInt(one -> one.stated.report().bookingDay()));
    }
    List<StatementLine> stated = lines.stream().map(Line::stated).toList();
    StatementHead head = head(page, early, stated);
    return new ReadStatement(
        head,
        sequence(page, lastPage, head, stated),
        stated,
        lines.stream().map(Line::entry).toList());
  }

  private StatementSequence sequence(
      Page page, int lastPage, StatementHead head, List<StatementLine> lines) {
    // An opening balance is dated on the statement's first day, or on the previous statement's
    // last.
    LocalDate first =
        earlier(
            head.opened().plusDays(1),
            bookingDays(lines).min().orElse((int) head.closed().toEpochDay()));
    LocalDate previous =
        Stream.iterate(first.minusDays(1), day -> day.minusDays(1))
            .filter(day -> day.isBefore(nostro.from()) || tables.isBusinessDay(nostro, day))
            .findFirst()
            .orElseThrow();
    ReportHead stated = page.head();
    return new StatementSequence(
        stated.format(),
        StatementSequence.number(stated.number()),
        stated.page(),
        lastPage,
        stated.isIso() ? stated.page() > 1 : page.balances().isOpeningIntermediate(),
        stated.isIso() ? stated.hasMorePages() : page.balances().isClosingIntermediate(),
        previous);
  }

  private static IntStream bookingDays(List<StatementLine> lines) {
    return lines.stream()
        .mapToInt(line -> line.report().bookingDay())
        .filter(day -> day != Report.UNDATED);
  }

  /**
   * A download of several days dates all balances between its pages on its last day, so the lines'
   * booking days date them instead.
   *
   * @param early minor units of the entries before the account's first day
   */
  private static StatementHead head(Page page, long early, List<StatementLine> lines) {
    StatementBalances balances = page.balances();
    Balance opening = balances.opening().orElseThrow();
    Balance closing = balances.closing().orElseThrow();
    LocalDate opened = opening.date();
    LocalDate closed = closing.date();
    if (!lines.isEmpty() && bookingDays(lines).count() == lines.size()) {
      if (balances.isOpeningIntermediate()) {
        opened = earlier(opened, bookingDays(lines).min().orElseThrow());
      }
      if (balances.isClosingIntermediate()) {
        closed =
            earlier(closed, Math.max(bookingDays(lines).max().orElseThrow(), opened.toEpochDay()));
      }
    }
    boolean isPart = balances.isOpeningIntermediate() || balances.isClosingIntermediate();
    return StatementHead.of(
        page.name(),
        isPart ? Math.max(1, page.head().page()) : 0,
        new Balance(opening.amount() + early, opening.currency(), opened),
        new Balance(closing.amount(), closing.currency(), closed),
        lines);
  }

  private static LocalDate earlier(LocalDate date, long epochDay) {
    return LocalDate.ofEpochDay(Math.min(date.toEpochDay(), epochDay));
  }

  private void notices(List<Page> notices) {
    Set<Long> all = new HashSet<>();
    List<Supplier<Stream<ReportedEntry>>> messages = new ArrayList<>();
    int payments = 0;
    for (NoticeMessage notice : NoticeMessage.of(notices)) {
      int first = position;
      position += notice.packed().size();
      Supplier<Stream<ReportedEntry>> entries = notice.entries(first, this::unpack, today, members);
      messages.add(() -> entries.get().filter(one -> !isEarly(one.entry())));
      for (byte[] packed : notice.packed()) {
        BankEntry entry = unpack(packed);
        if (isEarly(entry)) {
          result.addEarly();
        } else {
          all.add(entry.signed());
          entry.details().forEach(detail -> all.add(detail.signed()));
          payments += 1 + entry.details().size();
        }
      }
    }
    int before = result.bookedCount();
    load.notices(all, messages);
    result.addRepeated(payments - (result.bookedCount() - before));
  }

  private BankEntry unpack(byte[] packed) {
    return orders.withUetr(nostro, PackedEntry.unpack(packed));
  }

  private boolean isEarly(BankEntry notice) {
    return notice.bookingDate().or(notice::valueDate).orElse(today).isBefore(nostro.from());
  }
}
