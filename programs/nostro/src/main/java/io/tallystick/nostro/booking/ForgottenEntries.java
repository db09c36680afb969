package io.tallystick.nostro.booking;

import io.tallystick.base.Lazy;
import io.tallystick.nostro.booking.EntryClassifier.Decision;
import io.tallystick.nostro.event.entry.EntryNote.Purpose;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.Side;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.event.BankTrace;
import io.tallystick.program.event.PayOutTerms;
import io.tallystick.program.file.CreditTransfer;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Restore;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares the entries around a recovery with the orders that it has discarded, and leaves a trace
 * of every debit that no order explains: the list of discarded orders may be incomplete.
 */
final class ForgottenEntries {
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}_-]+");

  /** These keep a trace within the limit of a note. */
  private static final int NAMES_MAX = 4;

  private static final int REFERENCES_MAX = 6;

  private final MemberMoney money;
  private final BankTables tables;
  private final Nostro nostro;
  private final OrderBook orders;
  private final ForgottenPayOuts payOuts;

  /** The last recovery; not requested until an entry is new. */
  private final Lazy<Optional<Restore>> restore = new Lazy<>(this::update);

  private boolean isRead;

  ForgottenEntries(NostroAccount account, BankTables tables) {
    this.money = account.money();
    this.tables = tables;
    this.nostro = account.nostro();
    this.orders = OrderBook.of(money);
    this.payOuts = orders.forgotten().payOuts();
  }

  /** Called once earlier entries have settled. */
  void readAgain() {
    isRead = false;
  }

  /** Whether the entry must settle by itself, since it and its neighbours may share an order. */
  boolean concerns(ReportedEntry entry) {
    return trace(entry, "").filter(this::mayShareOrder).isPresent();
  }

  private boolean mayShareOrder(BankTrace trace) {
    boolean isNamed = !known(trace).isEmpty() || !trace.names().isEmpty();
    return isNamed || !trace.isDebit() || tables.members().stream().anyMatch(trace::mayPay);
  }

  /** Where an entry goes; empty if the usual rules apply. */
  Optional<Decision> decide(ReportedEntry entry, String key) {
    return trace(entry, key).flatMap(trace -> decide(entry.entry(), trace));
  }

  private Optional<Decision> decide(BankEntry entry, BankTrace trace) {
    List<PayOutTerms> known = known(trace);
    if (!trace.isDebit()) {
      String which = known.size() == 1 ? ": " + known.get(0).key() : "";
      return open("return of a forgotten order" + which);
    }
    if (known.isEmpty()) {
      // Its name outweighs a reference that an order on the ledger has, too.
      return !trace.names().isEmpty() && orders.concerns(nostro, entry)
          ? open("may be the debit of a forgotten order")
          : Optional.empty();
    }
    PayOutTerms terms = known.get(0);
    if (trace.payOut().isEmpty()) {
      return open("may be the debit of a forgotten order: " + terms.key());
    }
    boolean canDebit =
        money.has(terms.member(), nostro.currency()) && nostro.use() != Nostro.Use.COLLATERAL;
    if (!payOuts.traces().awaits(terms, trace) || !canDebit || isContradicted(terms, entry)) {
      return open("debit for a forgotten order: " + terms.key());
    }
    Placement assigned =
        Placement.of(Place.ASSIGNED, terms.member()).because("forgotten order " + terms.key());
    return Optional.of(Decision.of(Purpose.ORDER_EXECUTED, assigned));
  }

  private static Optional<Decision> open(String remark) {
    return Optional.of(Decision.alarm("", remark));
  }

  /**
   * The row to link with a report of a payment that has its place.
   *
   * @param rowKey gives a key for the row's id
   */
  Optional<Posting> row(ReportedEntry entry, BankPayment payment, Supplier<String> rowKey) {
    return payment.place() == Place.ORDER || payment.place() == Place.BATCH
        ? Optional.empty()
        : trace(entry, payment.key()).map(trace -> payOuts.traces().row(rowKey.get(), trace));
  }

  /** Empty for an entry that cannot concern a forgotten order. */
  private Optional<BankTrace> trace(ReportedEntry reported, String key) {
    BankEntry entry = reported.entry();
    boolean isDebit = entry.side() == Side.DEBIT;
    boolean isOnePayment =
        entry.amount() != 0 && entry.details().isEmpty() && !(isDebit && entry.isReversal());
    LocalDate day = entry.bookingDate().orElse(reported.reported());
    if (!isOnePayment || !isRecent(day) || orders.isNamed(nostro, entry)) {
      return Optional.empty();
    }
    if (!isRead) {
      payOuts.read();
      isRead = true;
    }
    BankTrace trace =
        new BankTrace(
            key,
            nostro.name(),
            nostro.currency(),
            entry.signed(),
            "",
            names(entry),
            references(entry));
    List<PayOutTerms> known = known(trace);
    if (known.size() == 1 && isCertain(entry, trace, known.get(0))) {
      return Optional.of(trace.of(known.get(0)));
    }
    boolean isTrace =
        isDebit
            ? !trace.names().isEmpty() || !trace.references().isEmpty()
            : !known.isEmpty() || payOuts.traces().reverts(trace);
    return isTrace ? Optional.of(trace) : Optional.empty();
  }

  private Optional<Restore> update() {
    Optional<Restore> last = payOuts.update();
    isRead = true;
    return last;
  }

  private boolean isRecent(LocalDate day) {

    return restore.get().filter(last -> last.isRecentAt(nostro.startNs(day))).isPresent();
  }

  /** An order that was released and placed again is the order book's. */
  private List<PayOutTerms> known(BankTrace trace) {
    return payOuts.traces().payOutsOf(trace).stream()
        .filter(terms -> orders.find(terms.key()).isEmpty())
        .toList();
  }

  private boolean isCertain(BankEntry entry, BankTrace trace, PayOutTerms terms) {
    return trace.names(terms)
        || (trace.isDebit()
            && trace.names().isEmpty()
            && !orders.concerns(nostro, entry)
            && !isContradicted(terms, entry));
  }

  private boolean isContradicted(PayOutTerms terms, BankEntry entry) {
    return tables.findInstruction(terms.member(), terms.currency()).stream()
        .map(payee -> new PaymentOrder(terms.amount(), 0, terms.reference(), payee, nostro))
        .anyMatch(order -> order.isContradictedBy(entry.counterparty()));
  }

  private static Stream<String> stated(BankEntry entry) {
    return Stream.of(List.of(entry.endToEndId()), entry.references()).flatMap(List::stream);
  }

  private static List<String> names(BankEntry entry) {
    return Stream.of(
            Stream.of(entry.uetr()),
            stated(entry),
            entry.identifiers().stream(),
            BETWEEN_WORDS.splitAsStream(entry.text()))
        .flatMap(texts -> texts)
        .map(text -> text.toUpperCase(Locale.ROOT))
        .filter(OrderName::isPossible)
        .distinct()
        .limit(NAMES_MAX)
        .toList();
  }

  private List<String> references(BankEntry entry) {
    Stream<String> inText =
        BETWEEN_WORDS
            .splitAsStream(entry.text().toUpperCase(Locale.ROOT))
            .filter(word -> word.indexOf('-') > 0)
            .filter(word -> tables.members().stream().anyMatch(one -> word.endsWith('-' + one)));
    return Stream.concat(inText, stated(entry))
        .map(PayOutTerms::plain)
        .filter(text -> !text.isEmpty() && text.length() <= CreditTransfer.REFERENCE_MAX)
        .distinct()
        .limit(REFERENCES_MAX)
        .toList();
  }
}
