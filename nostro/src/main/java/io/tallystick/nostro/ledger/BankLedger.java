package io.tallystick.nostro.ledger;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.nostro.ledger.EntryNote.Purpose;
import io.tallystick.nostro.ledger.MemberMoney.Typed;
import io.tallystick.nostro.ledger.OrderBook.Placed;
import io.tallystick.nostro.ledger.StatementBook.Statement;
import io.tallystick.nostro.message.ReportKind;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The ledger's view of one nostro account at a past time, for reconciliation. */
public final class BankLedger {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /** Older entries are either attributed, or open items found through suspense. */
  private static final long LOOKED_BACK_NS = 90L * 86_400 * NANOS_PER_SECOND;

  private final Ledger ledger;
  private final MemberMoney money;
  private final Nostro nostro;
  private final BankIds ids;
  private final BankAccounts accounts;
  private final OrderBook orders;
  private final OpenItems items;
  private final Collection<String> members;

  /**
   * A booked entry.
   *
   * @param name used in commands
   * @param amount minor units, negative for a debit
   * @param bookedNs when it was booked in the ledger
   */
  public record Booking(String name, ReportKind kind, EntryNote note, long amount, long bookedNs) {}

  public BankLedger(Ledger ledger, MemberMoney money, Nostro nostro, Collection<String> members) {
    this.ledger = ledger;
    this.money = money;
    this.nostro = nostro;
    this.ids = new BankIds(money.program());
    this.accounts = new BankAccounts(money.program());
    this.orders = new OrderBook(ledger, money);
    this.items = new OpenItems(ledger, money);
    this.members = members;
  }

  public Nostro nostro() {
    return nostro;
  }

  public List<Statement> statements() {
    return new StatementBook(ledger, money.program(), nostro).all();
  }

  /** Older entries still open, then all entries of the latest weeks, as booked by then. */
  public List<Booking> entries(long atNs) {
    long fromNs = Math.max(firstNs(), atNs - LOOKED_BACK_NS);
    List<Booking> entries = new ArrayList<>();
    if (fromNs > firstNs()) {
      items.list(nostro, atNs).stream()
          .map(OpenItems.Item::entry)
          .filter(entry -> entry.timestampNs() < fromNs)
          .forEach(entry -> entries.add(booking(entry)));
    }
    ledger.transfersOf(
        accounts.bank(nostro),
        fromNs,
        atNs,
        row -> {
          if (row.code() == Codes.BANK_ENTRY) {
            entries.add(booking(row));
          }
        });
    // The payments of a batch stand beside it.
    entries.removeIf(entry -> entry.note().purpose() == Purpose.BATCH);
    return entries;
  }

  /** A recent credit of this amount that was booked for the member. */
  Optional<Booking> reportedPayIn(String member, long amount) {
    long nowNs = ledger.newestNs();
    return entries(nowNs).stream()
        .filter(entry -> entry.note().purpose() == Purpose.PAY_IN)
        .filter(entry -> entry.note().subject().equals(member) && entry.amount() == amount)
        .filter(entry -> entry.bookedNs() > nowNs - TypedPayIns.DAYS * TypedPayIns.DAY_NS)
        .findFirst();
  }

  /**
   * Records that an operator enters a pay-in: an equal credit from the bank then waits for a
   * decision, even before the pay-in is approved. Refuses one that the bank has already reported,
   * since it would count twice.
   */
  public void announcePayIn(String member, long amount, String reference) {
    reportedPayIn(member, amount).ifPresent(BankLedger::refuse);
    ledger.open(accounts.of(nostro));
    Posting request =
        new PayInRequest(member, amount, reference)
            .row(ids, accounts, nostro, ledger.newestNs() / TypedPayIns.DAY_NS);
    Checks.that(
        ledger.submit(List.of(request)).join().get(0).isSettled(), "a request is recorded once");
  }

  private static void refuse(Booking reported) {
    throw TallystickException.of(
        ErrorKind.CONFLICT,
        "reported_by_bank",
        "the bank reported this amount on "
            + reported.note().reported()
            + " (entry "
            + reported.name()
            + "), and it is booked. If more has come, load the bank's next statement");
  }

  private Booking booking(Settled entry) {
    EntryNote note = EntryNote.read(entry.note());
    boolean isCredit = entry.movement().credit().equals(accounts.bank(nostro));
    long amount = entry.movement().amount();
    return new Booking(
        OpenItems.name(ids.entry(note.key())),
        BookedEntries.kindOf(entry),
        note,
        isCredit ? amount : -amount,
        entry.timestampNs());
  }

  /** Date of the statement with an entry; empty until it is on one. */
  public Optional<LocalDate> statementDay(Booking entry, long atNs) {
    return entry.kind() == ReportKind.STATEMENT
        ? Optional.of(entry.note().reported())
        : settled(ids.explained(entry.note().key()), atNs)
            .map(pair -> LocalDate.ofEpochDay(pair.data().data64()));
  }

  /** Whether it had been attributed by then. */
  public boolean isAssigned(Booking entry, long atNs) {
    return settled(ids.assigned(entry.note().key()), atNs).isPresent();
  }

  private Optional<Settled> settled(Id id, long atNs) {
    return ledger.find(id).filter(settled -> settled.timestampNs() <= atNs);
  }

  /** Orders from this account whose money had moved by then. */
  public List<Placed> orders(long atNs) {
    return orders.placed(nostro, Math.max(firstNs(), atNs - LOOKED_BACK_NS), atNs);
  }

  /** An order's state at that time. */
  public OrderState stateAt(Placed order, long atNs) {
    return order.progressAt(atNs).state();
  }

  /** Typed pay-ins since the account's first day that no entry had been matched with by then. */
  public List<Typed> typedPayIns(long atNs) {
    return items.unmatched(nostro, money.typedPayIns(nostro, firstNs(), atNs), atNs);
  }

  /** Draws of collateral since then that the bank had not followed by a transfer. */
  public List<Typed> draws(long atNs) {
    return items.unmatched(nostro, money.draws(nostro, firstNs(), atNs), atNs);
  }

  /** Change of members' money in this account since its first day. */
  public long membersMoneySinceFirstDay(long atNs) {
    return membersMoney(atNs) - membersMoney(firstNs());
  }

  private long membersMoney(long atNs) {
    List<String> all = new ArrayList<>(money.accounts(nostro));
    if (nostro.use() != Use.COLLATERAL) {
      members.forEach(member -> all.add(accounts.owes(member, nostro.currency())));
    }
    Map<String, Balances> balances = ledger.balances(all, atNs);
    return balances.values().stream().mapToLong(Balances::net).sum();
  }

  private long firstNs() {
    return nostro.from().atStartOfDay(nostro.zone()).toEpochSecond() * NANOS_PER_SECOND;
  }
}
