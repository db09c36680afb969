package io.tallystick.nostro.booking;

import io.tallystick.base.Lazy;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.entry.EntryNote.Purpose;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Dispute;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.NoticeRule;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.Statement;
import io.tallystick.nostro.match.Verdict;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.register.Registers;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Books the reports of one file for one nostro account. Each step reads the books, decides and
 * writes under the account's next turn. If another program was faster, or an operator's decision
 * intervened, it reads and decides again. Not thread-safe.
 */
public final class NostroLoad {
  /** A program that reads while another books a long statement loses many turns in a row. */
  private static final int ATTEMPTS_MAX = 200;

  /** The first refusal of an entry may come from a balance that changed after it was read. */
  private static final int REFUSALS_MAX = 3;

  private final NostroAccount account;
  private final BankTables tables;
  private final StoredTexts texts;
  private final LocalDate today;
  private final Consumer<Purpose> results;
  private final Map<Long, Integer> refusals = new HashMap<>();
  private final Map<Long, String> suspended = new HashMap<>();

  /**
   * One reading of the books with the rows that follow from it. A refusal invalidates all of it.
   */
  private Lazy<StatementBook> pass = new Lazy<>(this::read);

  private boolean isOpened;
  private boolean isRecalled;

  /**
   * A load that passes the purpose of each new entry to {@code results}.
   *
   * @param today in the account's time zone
   */
  public NostroLoad(
      NostroAccount account, BankTables tables, LocalDate today, Consumer<Purpose> results) {
    this.account = account;
    this.tables = tables;
    this.texts = new StoredTexts(account);
    this.today = today;
    this.results = results;
  }

  private StatementBook read() {
    EntryBatch batch = new EntryBatch(Registers.detached(account, isRecalled), results);
    OrderBook.of(account.money()).catchUp();
    return new StatementBook(batch, new EntryBook(batch, tables, suspended, today), texts);
  }

  private void readAgain() {
    pass = new Lazy<>(this::read);
  }

  private EntryBatch batch() {
    return pass.get().batch();
  }

  private EntryBook entries() {
    return pass.get().entries();
  }

  /** Reads the whole books if the recent ones do not suffice. */
  private void recallIf(Predicate<NostroBooks> mayLack) {
    if (batch().books().isShortened() && mayLack.test(batch().books())) {
      isRecalled = true;
      readAgain();
    }
  }

  /**
   * Stores statements, and books what is due on all booking days.
   *
   * @param statements each is read only while it is stored, to save memory
   * @return those that count: a statement that books nothing on a day in question does not
   */
  public List<Statement> statements(List<Supplier<ReadStatement>> statements) {
    List<Integer> numbers = new ArrayList<>();
    for (Supplier<ReadStatement> statement : statements) {
      attempt(() -> store(statement.get())).ifPresent(numbers::add);
    }
    return attempt(
        () -> {
          recallIf(
              books ->
                  !numbers.stream().allMatch(books::hasStatement)
                      || books.days().due().stream()
                          .flatMap(due -> due.lines().stream())
                          .anyMatch(line -> mayLack(books, line.report(), line.details())));
          List<Statement> stored = numbers.stream().map(batch().books()::statement).toList();
          pass.get().bookDue(Set.copyOf(stored));
          return stored.stream().filter(one -> !batch().books().days().isInQuestion(one)).toList();
        });
  }

  private Optional<Integer> store(ReadStatement read) {
    recallIf(
        books ->
            books.mayLack(read.head().opened())
                || read.lines().stream()
                    .anyMatch(line -> mayLack(books, line.report(), line.details())));
    return pass.get().store(read).map(Statement::number);
  }

  private static boolean mayLack(NostroBooks books, Report report, List<Report> details) {
    return books.mayLack(report) || details.stream().anyMatch(books::mayLack);
  }

  /**
   * Books notices and intraday reports.
   *
   * @param amounts of all their entries and details
   * @param messages each gives the entries of one notice
   */
  public void notices(Set<Long> amounts, List<Supplier<Stream<ReportedEntry>>> messages) {
    book(() -> addNotices(amounts, messages));
  }

  private void addNotices(Set<Long> amounts, List<Supplier<Stream<ReportedEntry>>> messages) {
    recallIf(
        books ->
            messages.stream()
                .flatMap(Supplier::get)
                .anyMatch(entry -> mayLack(books, entry.report(), entry.details())));
    NoticeRule rule = new NoticeRule(batch().books(), amounts);
    entries().listen(rule::add);
    for (Supplier<Stream<ReportedEntry>> message : messages) {
      rule.beginMessage();
      Set<Long> done = addIdentified(rule, message.get(), one -> one.place() != Place.HELD);
      done.addAll(
          addIdentified(
              rule, message.get().filter(one -> !done.contains(one.number())), any -> true));
      message.get().filter(one -> !done.contains(one.number())).forEach(one -> notice(rule, one));
    }
    entries().listen((payment, report) -> {});
  }

  /**
   * Takes the entries of an intraday report that certainly repeat a payment, so that a new entry
   * which resembles that payment cannot take their place. Held payments come last, since the others
   * may release them. Returns their numbers.
   */
  private Set<Long> addIdentified(
      NoticeRule rule, Stream<ReportedEntry> message, Predicate<BankPayment> isDue) {
    Set<Long> done = new HashSet<>();
    message
        .takeWhile(entry -> entry.report().source().isIntraday())
        .forEach(
            entry -> {
              if (rule.identified(entry.report()).filter(isDue).isPresent()) {
                notice(rule, entry);
                done.add(entry.number());
              }
            });
    return done;
  }

  private void notice(NoticeRule rule, ReportedEntry entry) {
    Verdict verdict = decide(rule, entry);
    IntFunction<Verdict> details = at -> decide(rule, entry.detail(at));
    Optional<BankPayment> same =
        verdict.payment().filter(one -> NoticeRule.isRecorded(one, entry.report()));
    if (same.isPresent() && verdict.kind() == Verdict.Kind.REPEAT) {
      rule.add(same.get(), entry.report());
      same.get().parts().forEach(rule::exclude);
      entries().split(same.get(), entry, details);
    } else {
      entries().book(entry, verdict, EntryBook.Position.NONE, details);
    }
    batch().flushIfFull();
  }

  private Verdict decide(NoticeRule rule, ReportedEntry notice) {
    OrderBook orders = OrderBook.of(account.money());
    return rule.decide(notice.report(), () -> orders.debitedBy(account.nostro(), notice.entry()));
  }

  /** Books the forward-dated credits whose value date has begun, and returns them. */
  List<BankPayment> releaseDue() {
    return attempt(() -> entries().valueDates().releaseDue());
  }

  /** The texts of the pages that wait for the rest of their statement, by key. */
  public Map<String, String> waitingPages() {
    Map<String, String> pages = new LinkedHashMap<>();
    for (Dispute page : batch().books().openDisputes()) {
      if (page.kind() == ItemKind.INCOMPLETE) {
        pages.put(page.key(), texts.read(page.key()));
      }
    }
    return pages;
  }

  /** Whether a loaded statement closes on a day, or goes on after it. */
  public boolean hasStatementOf(LocalDate day) {
    recallIf(books -> books.mayLack(day));
    return batch().books().statements().stream()
        .map(Statement::head)
        .anyMatch(one -> one.covers(day));
  }

  /** Whether a page is part of a statement that was loaded. */
  public boolean hasUsed(String page) {
    return batch().books().endOf(page).equals(Optional.of(Dispute.End.BOOKED));
  }

  /** Keeps the text of a page, as an open item, until the rest of its statement arrives. */
  public void keep(Dispute page, String text) {
    account.open();
    texts.write(page.key(), text);
    book(() -> pass.get().dispute(page));
  }

  /** Records that pages are part of a statement that is loaded. */
  public void used(List<String> pages) {
    book(() -> pages.stream().filter(page -> !hasUsed(page)).forEach(this::use));
  }

  private void use(String page) {
    batch()
        .record(
            key -> batch().records().end(page, Dispute.End.BOOKED, key, "all pages have arrived"));
    batch().flushIfFull();
  }

  /** The open items that are alarms, without their payers and texts. */
  public List<OpenItem> alarms() {
    return batch().register().findings().stream()
        .map(Finding::item)
        .filter(OpenItem::isAlarm)
        .toList();
  }

  /** Sends an entry into suspense from now on, or gives up if the ledger refuses that too. */
  private void suspend(EntryBatch.Refused refused) {
    suspended.put(refused.entry, refused.result);
    if (refusals.get(refused.entry) >= 2 * REFUSALS_MAX) {
      throw BankError.ENTRY_REFUSED.error(
          "the ledger refuses an entry of %s even for suspense (%s): check the program's accounts, then load the file again"
              .formatted(account.nostro().name(), refused.result));
    }
  }

  /** Runs a step that adds rows, and submits them. */
  private void book(Runnable step) {
    attempt(
        () -> {
          step.run();
          batch().flush();
          return this;
        });
  }

  private <T> T attempt(Supplier<T> step) {
    if (!isOpened) {
      account.open();
      isOpened = true;
    }
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      try {
        return step.get();
      } catch (EntryBatch.Refused refused) {
        if (refused.entry != EntryBatch.NO_ENTRY
            && refusals.merge(refused.entry, 1, Integer::sum) >= REFUSALS_MAX) {
          suspend(refused);
        }
        readAgain();
      }
    }
    throw BankError.ENTRY_NOT_BOOKED.error(
        "the books of %s kept changing while the file was booked: load it again"
            .formatted(account.nostro().name()));
  }
}
