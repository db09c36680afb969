package io.tallystick.nostro.load;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.ledger.BankTables;
import io.tallystick.nostro.ledger.Debts;
import io.tallystick.nostro.ledger.EntryBatch;
import io.tallystick.nostro.ledger.EntryBook;
import io.tallystick.nostro.ledger.EntryBook.Report;
import io.tallystick.nostro.ledger.EntryNote.Purpose;
import io.tallystick.nostro.ledger.MemberMoney;
import io.tallystick.nostro.ledger.OrderBook;
import io.tallystick.nostro.ledger.StatementBook;
import io.tallystick.nostro.match.StatementSum;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.BankFile;
import io.tallystick.nostro.message.BankMessages;
import io.tallystick.nostro.message.OrderReturn;
import io.tallystick.nostro.message.OrderStatus;
import io.tallystick.nostro.message.ReportHead;
import io.tallystick.nostro.message.ReportKind;
import io.tallystick.nostro.message.StatementBalances;
import io.tallystick.nostro.message.StatementBalances.Balance;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Loads a bank's file in two passes: the first checks accounts and totals, so that an incorrect
 * statement is refused as a whole; the second books. Loading a file again changes nothing.
 */
public final class BankFileLoading {
  private final Ledger ledger;
  private final MemberMoney money;
  private final BankTables tables;
  private final ToIntFunction<String> scales;
  private final InstantSource clock;

  /**
   * A loader.
   *
   * @param scales decimal places of a currency
   */
  public BankFileLoading(
      Ledger ledger,
      MemberMoney money,
      BankTables tables,
      ToIntFunction<String> scales,
      InstantSource clock) {
    this.ledger = ledger;
    this.money = money;
    this.tables = tables;
    this.scales = scales;
    this.clock = clock;
  }

  /** Loads one file. */
  public LoadedFile load(java.nio.file.Path file) throws IOException {
    LocalDate today = clock.instant().atZone(ZoneOffset.UTC).toLocalDate();
    BankFile messages = new BankFile(file, scales, Year.from(today));
    Check check = new Check();
    messages.read(check);
    check.statements.forEach(
        (name, sum) -> sum.check(name.text(), amount -> amounts(amount, name.nostro().currency())));
    Booking booking = new Booking(check.statements, today);
    messages.read(booking);
    if (booking.refusal.isPresent()) {
      throw booking.refusal.get();
    }
    if (booking.result.entries().containsKey(Purpose.PAY_IN_TAKEN_BACK)) {
      booking.result.owe(new Debts(ledger, money).of(tables));
    }
    return booking.result;
  }

  private String amounts(long minorUnits, String currency) {
    return java.math.BigDecimal.valueOf(minorUnits, scales.applyAsInt(currency)).toPlainString()
        + ' '
        + currency;
  }

  /**
   * A statement, including all its pages.
   *
   * @param text name for messages, and prefix of its entries' keys
   */
  private record StatementName(Nostro nostro, String text) {
    /** Statements are identified by the bank's number, since the id may differ in each copy. */
    static StatementName of(Nostro nostro, ReportHead head) {
      String number = head.number().replaceFirst("^0+(?=.)", "");
      return new StatementName(nostro, "statement " + (number.isEmpty() ? head.id() : number));
    }
  }

  private Nostro nostro(ReportHead head) {
    return tables.ofAccount(head.account(), head.currency());
  }

  /** The first pass. */
  private final class Check implements BankMessages {
    private final Map<StatementName, StatementSum> statements = new LinkedHashMap<>();
    private StatementSum sum;

    @Override
    public void begin(ReportHead head) {
      Nostro nostro = nostro(head);
      sum =
          head.kind() == ReportKind.STATEMENT
              ? statements.computeIfAbsent(
                  StatementName.of(nostro, head), name -> new StatementSum())
              : new StatementSum();
    }

    @Override
    public void entry(BankEntry entry) {
      sum.add(entry);
    }

    @Override
    public void end(StatementBalances balances) {
      sum.endPage(balances);
    }
  }

  /** The second pass. */
  private final class Booking implements BankMessages {
    private final Map<StatementName, StatementSum> statements;
    private final LocalDate today;
    private final Map<Nostro, EntryBatch> batches = new HashMap<>();
    private final Map<StatementName, Integer> positions = new HashMap<>();

    /** The first page of each statement in this file: a bank may send each page as a file. */
    private final Map<StatementName, Integer> firstPages = new HashMap<>();

    /** Sums of entries that the opening balance in the table already includes. */
    private final Map<StatementName, Long> early = new HashMap<>();

    private final OrderBook orders = new OrderBook(ledger, money);
    private final LoadedFile result = new LoadedFile();
    private Optional<TallystickException> refusal = Optional.empty();
    private ReportHead head;
    private Nostro nostro;
    private StatementName name;
    private LocalDate day;

    private Booking(Map<StatementName, StatementSum> statements, LocalDate today) {
      this.statements = statements;
      this.today = today;
    }

    @Override
    public void begin(ReportHead report) {
      head = report;
      nostro = nostro(report);
      boolean isStatement = report.kind() == ReportKind.STATEMENT;
      name = isStatement ? StatementName.of(nostro, report) : noticeName();
      day = isStatement ? statements.get(name).closing().date() : today;
      firstPages.putIfAbsent(name, report.page());
    }

    private StatementName noticeName() {
      return new StatementName(nostro, "notice " + head.id());
    }

    @Override
    public void entry(BankEntry entry) {
      int position = positions.merge(name, 1, Integer::sum);
      if (!entry.isBooked()) {
        return;
      }
      if (bookingDay(entry).isBefore(nostro.from())) {
        early.merge(name, entry.side().signed(entry.amount()), Long::sum);
        result.addEarly();
        return;
      }
      Report report = new Report(head.kind(), place() + '/' + position, day);
      batches.computeIfAbsent(nostro, this::batch).add(entry, report);
    }

    /** The value date may lie before the booking, and says nothing about the balance. */
    private LocalDate bookingDay(BankEntry entry) {
      return entry
          .bookingDate()
          .orElse(head.kind() == ReportKind.STATEMENT ? day : entry.valueDate().orElse(day));
    }

    /** Includes the year, since some banks restart the numbers each year. */
    private String place() {
      int page = firstPages.get(name);
      return name.text() + (page > 1 ? " page " + page : "") + ' ' + day.getYear();
    }

    private EntryBatch batch(Nostro account) {
      return new EntryBatch(ledger, new EntryBook(ledger, money, tables, account), result);
    }

    @Override
    public void end(StatementBalances balances) {
      if (batches.containsKey(nostro)) {
        batches.get(nostro).flush();
      }
      boolean isLastPage = balances.closing().isPresent();
      if (head.kind() == ReportKind.STATEMENT && isLastPage) {
        StatementSum sum = statements.get(name);
        if (balances.closing().get().equals(sum.closing()) && !day.isBefore(nostro.from())) {
          Balance opening = sum.opening();
          long before = early.getOrDefault(name, 0L);
          new StatementBook(ledger, money.program(), nostro)
              .record(
                  place(),
                  new Balance(opening.amount() + before, opening.currency(), opening.date()),
                  sum.closing());
          result.addStatement();
        }
      }
    }

    @Override
    public void status(OrderStatus status) {
      result.addAnswer(orders.answer(status).order());
    }

    @Override
    public void returned(OrderReturn money) {
      try {
        result.addAnswer(orders.answer(money).order());
      } catch (TallystickException e) {
        // The file's other returns are booked first.
        refusal = refusal.or(() -> Optional.of(e));
      }
    }
  }
}
