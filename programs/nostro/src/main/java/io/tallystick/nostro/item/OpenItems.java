package io.tallystick.nostro.item;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.event.entry.EntryEvents;
import io.tallystick.nostro.event.entry.EntryNote.Wording;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.BookingDay;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.reconcile.Standing;
import io.tallystick.nostro.register.Registers;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The open items of one nostro account. Every call reads what is new in the ledger. Not
 * thread-safe.
 */
public final class OpenItems {
  /** The reference of an automatic pay-out, in capitals; it ends with the member. */
  private static final Pattern AUTOMATIC =
      Pattern.compile("\\b(?:OUT-\\d+(?:-\\d+)?|(?:DAY|REST)\\d*-\\d{4}-\\d\\d-\\d\\d)-([\\w-]+)");

  private final BankLedger bank;

  public OpenItems(MemberMoney money, BankTables tables, Nostro nostro) {
    this(money, tables, nostro, new Registers(money));
  }

  /** Shares its registers with the items of other accounts. */
  public OpenItems(MemberMoney money, BankTables tables, Nostro nostro, Registers registers) {
    this.bank = new BankLedger(money, nostro, tables, registers);
  }

  /**
   * The account that has an open item, a payment or a manual pay-in of this name.
   *
   * @throws TallystickException {@code open_item_not_found}
   */
  public static OpenItems holding(MemberMoney money, BankTables tables, String name) {
    for (Nostro nostro : tables.nostros()) {
      OpenItems items = new OpenItems(money, tables, nostro);
      if (items.has(items.bank.standing(), name)) {
        return items;
      }
    }
    for (Nostro nostro : BankIds.isItemName(name) ? tables.nostros() : List.<Nostro>of()) {
      OpenItems items = new OpenItems(money, tables, nostro);
      if (items.has(items.standingWith(List.of(name)), name)) {
        return items;
      }
    }
    throw notFound(name);
  }

  private boolean has(Standing standing, String name) {
    return finding(standing, name).isPresent()
        || day(standing, name).isPresent()
        || payment(standing, name).isPresent()
        || standing.typed().stream().anyMatch(typed -> isCalled(typed, name));
  }

  /** The account now, with the old payments if one of the names may mean one. */
  Standing standingWith(List<String> names) {
    Standing recent = bank.standing();
    boolean mayLack =
        recent.books().isShortened()
            && names.stream().anyMatch(name -> BankIds.isItemName(name) && !has(recent, name));
    return mayLack ? bank.recalled() : recent;
  }

  static TallystickException notFound(String name) {
    return BankError.OPEN_ITEM_NOT_FOUND.error(
        "no open item is named " + name + ": bank item list lists them");
  }

  /**
   * Whether operators mean a manual pay-in or draw by its reference, or by {@code
   * MEMBER/REFERENCE}.
   */
  static boolean isCalled(Typed typed, String name) {
    return typed.reference().equals(name) || name.equals(typed.member() + '/' + typed.reference());
  }

  public Nostro nostro() {
    return bank.nostro();
  }

  public BankLedger bank() {
    return bank;
  }

  /** Faults of statements first, then payments in the order of booking. */
  public List<OpenItem> list() {
    List<Finding> findings = bank.standing().findings();
    List<OpenItem> items = new ArrayList<>();
    for (int from = 0; from < findings.size(); from += Ledger.ROWS_MAX) {
      items.addAll(
          worded(findings.subList(from, Math.min(findings.size(), from + Ledger.ROWS_MAX))));
    }
    return items;
  }

  public Optional<OpenItem> find(String name) {
    return finding(bank.standing(), name).map(this::worded);
  }

  OpenItem worded(Finding finding) {
    return worded(List.of(finding)).get(0);
  }

  static Optional<Finding> finding(Standing standing, String name) {
    return standing.findings().stream()
        .filter(one -> one.item().name().equalsIgnoreCase(name))
        .findFirst();
  }

  /** A booking day by the name of its item, open or not. */
  Optional<BookingDay> day(Standing standing, String name) {
    return standing.books().days().all().stream()
        .filter(
            day ->
                bank.account()
                    .ids()
                    .itemName(standing.books().dayKey(day.date()))
                    .equalsIgnoreCase(name))
        .findFirst();
  }

  /** A payment by its name, open or not. */
  Optional<BankPayment> payment(Standing standing, String name) {
    return standing.books().payments().stream()
        .filter(one -> bank.name(one).equalsIgnoreCase(name))
        .findFirst();
  }

  /** The items with the parties and texts of their entries, which the books do not hold. */
  private List<OpenItem> worded(List<Finding> findings) {
    NostroAccount account = bank.account();
    List<Id> ids =
        findings.stream()
            .flatMap(one -> one.payment().stream())
            .map(payment -> account.ids().entry(payment.key()))
            .toList();
    Iterator<Lookup> entries = account.ledger().findAll(ids).iterator();
    List<OpenItem> items = new ArrayList<>();
    for (Finding finding : findings) {
      Optional<Settled> entry = finding.payment().flatMap(payment -> entries.next().transfer());
      items.add(entry.map(row -> worded(finding.item(), row)).orElse(finding.item()));
    }
    return items;
  }

  private OpenItem worded(OpenItem item, Settled entry) {
    Wording wording = EntryEvents.wording(entry);
    OpenItem worded = item.with(wording.party(), wording.text());
    if (item.amount() > 0 || item.kind() != ItemKind.UNIDENTIFIED || !item.member().isEmpty()) {
      return worded;
    }
    List<String> named =
        AUTOMATIC
            .matcher(wording.text().toUpperCase(Locale.ROOT))
            .results()
            .map(reference -> reference.group(1))
            .filter(bank.tables().members()::contains)
            .distinct()
            .toList();
    return named.size() == 1 ? worded.naming(named.get(0)) : worded;
  }

  /**
   * Rows that take an item's money out of suspense for good. They fail if the item has ended or
   * moved since.
   *
   * @throws TallystickException {@code open_item_not_found} unless its money is in suspense, {@code
   *     credit_not_available} before its value date
   */
  public List<Posting> ending(String name, String why) {
    BankPayment payment =
        finding(bank.standing(), name)
            .filter(one -> one.item().kind() == ItemKind.UNIDENTIFIED)
            .flatMap(Finding::payment)
            .orElseThrow(() -> notFound(name));
    ItemRows rows =
        new ItemRows(
            bank.register(), payment.key() + "/closed/" + payment.moves(), why, Evidence.NONE);
    rows.requireAvailable(payment);
    rows.move(payment, Placement.closed(why));
    return rows.all();
  }
}
