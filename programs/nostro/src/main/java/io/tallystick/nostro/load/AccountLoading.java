package io.tallystick.nostro.load;

import io.tallystick.nostro.booking.FormerNames;
import io.tallystick.nostro.booking.NostroLoad;
import io.tallystick.nostro.booking.ReportedEntry;
import io.tallystick.nostro.booking.ReportedEntry.Message;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.match.Dispute;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.match.PayerRule;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.Source;
import io.tallystick.nostro.match.StatementHead;
import io.tallystick.nostro.match.StatementLine;
import io.tallystick.nostro.match.StatementPlan;
import io.tallystick.nostro.message.BankEntry;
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
import java.util.stream.Stream;

/** Loads the statements and notices that one file has for one nostro account. */
final class AccountLoading {
  /** A statement further ahead has a wrong date, and would stand after all true ones. */
  private static final int DAYS_AHEAD_MAX = 31;

  private final NostroLoad load;
  private final Nostro nostro;
  private final PayerRule members;
  private final OrderBook orders;
  private final LocalDate today;
  private final LoadedFile result;

  /** Formats minor units. */
  private final LongFunction<String> amounts;

  /** Entries of the file that were numbered so far. */
  private int position;

  AccountLoading(
      NostroAccount account, BankTables tables, LocalDate today, int scale, LoadedFile result) {
    this.load = new NostroLoad(account, tables, today, result::booked);
    this.nostro = account.nostro();
    this.members = tables.payers(nostro.currency());
    this.orders = OrderBook.of(account.money());
    this.today = today;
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
    for (Pagination.Joined joined : statements) {
      statement(joined.statement());
      if (!joined.pages().isEmpty()) {
        load.used(joined.pages());
      }
    }
    pages.waiting().forEach(this::keep);
    for (OpenItem alarm : load.alarms()) {
      result.addAlarm(
          "%s %s %s: %s"
              .formatted(nostro.name(), alarm.name(), amounts.apply(alarm.amount()), alarm.what()));
    }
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

  /** A line with its entry, and the entry's position in the file. */
  private record Numbered(StatementLine line, byte[] entry, int position) {}

  private void statement(Page page) {
    LocalDate day = page.closed();
    Message statement = new Message(Source.STATEMENT, day, members);
    List<Numbered> lines = new ArrayList<>();
    long early = 0;
    int payments = 0;
    for (byte[] packed : page.entries()) {
      BankEntry entry = unpack(packed);
      // The value date may lie before the booking, and says nothing about the balance.
      if (day.isBefore(nostro.from()) || entry.bookingDate().orElse(day).isBefore(nostro.from())) {
        early += entry.signed();
        result.addEarly();
      } else {
        ReportedEntry line = statement.entry(position, entry, 0);
        StatementLine stated =
            new StatementLine(line.report(), line.details(), orders.debitedBy(nostro, entry));
        lines.add(new Numbered(stated, packed, position++));
        payments += 1 + line.details().size();
      }
    }
    if (day.isBefore(nostro.from())) {
      return;
    }
    if (lines.stream().allMatch(one -> one.line().report().bookingDay() != Report.UNDATED)) {
      lines.sort(Comparator.comparingInt(one -> one.line().report().bookingDay()));
    }
    List<StatementLine> reports = lines.stream().map(Numbered::line).toList();
    int before = result.bookedCount();
    StatementPlan.Kind kind =
        load.statement(
            head(page, early, reports),
            reports,
            at -> statement.entry(lines.get(at).position(), unpack(lines.get(at).entry()), 0));
    if (kind != StatementPlan.Kind.CONFLICT) {
      result.addStatement();
      result.addRepeated(payments - (result.bookedCount() - before));
    }
  }

  /**
   * A download of several days dates all balances between its pages on its last day, so the lines
   * date them instead. A value date may lie before its booking: only the latest one counts.
   *
   * @param early minor units of the entries before the account's first day
   */
  private static StatementHead head(Page page, long early, List<StatementLine> lines) {
    StatementBalances balances = page.balances();
    Balance opening = balances.opening().orElseThrow();
    Balance closing = balances.closing().orElseThrow();
    LocalDate opened = opening.date();
    LocalDate closed = closing.date();
    if (!lines.isEmpty()) {
      int last = lines.stream().mapToInt(line -> line.report().day()).max().orElseThrow();
      int first = lines.get(0).report().bookingDay();
      if (balances.isOpeningIntermediate()) {
        opened = earlier(opened, first == Report.UNDATED ? last : first);
      }
      if (balances.isClosingIntermediate()) {
        closed = earlier(closed, Math.max(last, opened.toEpochDay()));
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
      messages.add(
          () ->
              notice
                  .entries(first, this::unpack, today, members)
                  .filter(one -> !isEarly(one.entry())));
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
