package io.tallystick.nostro.item;

import static io.tallystick.nostro.match.ItemKind.CONFLICT;
import static io.tallystick.nostro.match.ItemKind.DIFFERENCE;
import static io.tallystick.nostro.match.ItemKind.GAP;
import static io.tallystick.nostro.match.ItemKind.HELD_LINE;
import static io.tallystick.nostro.match.ItemKind.HELD_NOTICE;
import static io.tallystick.nostro.match.ItemKind.INCOMPLETE;
import static io.tallystick.nostro.match.ItemKind.UNCONFIRMED;
import static io.tallystick.nostro.match.ItemKind.UNIDENTIFIED;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.entry.ItemDecided;
import io.tallystick.nostro.event.entry.ItemDecided.Kind;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Dispute;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.SplitKeys;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.reconcile.Standing;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.PaymentOutcome;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Ends open items, each time with the approval of a second person. */
public final class ItemDecisions {
  /** Where the originals of a decision's evidence come from. */
  static final String ENTRY = "the bank's entry";

  private static final String NETWORK = "NETWORK";

  /** Stands for the sweep account where a command expects a member. */
  public static final String SWEEP = "SWEEP";

  private final OpenItems items;
  private final BankLedger bank;
  private final MemberMoney money;
  private final ItemRequests requests;
  private final boolean isFurther;

  /** Decisions of the operator {@code who}. */
  public ItemDecisions(OpenItems items, String who) {
    this(items, new ItemRequests(items.bank(), who), /* isFurther= */ false);
  }

  private ItemDecisions(OpenItems items, ItemRequests requests, boolean isFurther) {
    this.items = items;
    this.bank = items.bank();
    this.money = bank.account().money();
    this.requests = requests;
    this.isFurther = isFurther;
  }

  /** Returns a copy that assigns an item although the member may have its money already. */
  public ItemDecisions further() {
    return new ItemDecisions(items, requests, /* isFurther= */ true);
  }

  /** Books a credit or a debit to a member, to {@code NETWORK}, or as a {@code SWEEP}. */
  public PaymentOutcome assign(String name, String member) {
    Finding finding =
        item(bank.standing(), name, UNIDENTIFIED, HELD_LINE, HELD_NOTICE, GAP, DIFFERENCE);
    if (finding.item().amount() == 0) {
      throw BankError.ITEM_ENDS_OTHERWISE.error(
          "the gap %s nets to zero: assign each missing credit with --amount, then dismiss the item"
              .formatted(name));
    }
    Placement to = owner(member.toUpperCase(Locale.ROOT), finding.item().amount());
    return requests.submit(
        decided(Kind.ASSIGN, finding.item().name(), member.toUpperCase(Locale.ROOT)),
        assignment(finding, member, finding.item().amount()),
        rows -> {
          rows.sameAs(payIn -> !isFurther);
          if (finding.item().kind() == DIFFERENCE) {
            rows.useDifference(bank);
            rows.money(finding.key(), finding.item().amount(), Placement.HELD, to);
          } else {
            rows.move(rows.payment(finding), to);
          }
        });
  }

  /**
   * Books a part of a statement's line or of a gap, such as one member's share of a total. The rest
   * becomes a new item.
   *
   * @param part minor units, above 0
   */
  public PaymentOutcome assign(String name, String member, long part) {
    Finding finding = item(bank.standing(), name, UNIDENTIFIED, HELD_LINE, GAP);
    OpenItem item = finding.item();
    if (part == Math.abs(item.amount())) {
      return assign(name, member);
    }
    // A gap is the net of missing credits and debits.
    if (part > Math.abs(item.amount()) && (item.kind() != GAP || item.amount() < 0)) {
      throw BankError.AMOUNT_ABOVE_ITEM.error("the amount is more than that of " + name);
    }
    if (finding.payment().filter(payment -> !payment.isStated()).isPresent()) {
      throw BankError.ITEM_NOT_ON_STATEMENT.error(name + " can be split once a statement has it");
    }
    long signed = item.amount() < 0 ? -part : part;
    Placement to = owner(member.toUpperCase(Locale.ROOT), signed);
    return requests.submit(
        decided(Kind.ASSIGN_PART, item.name(), member.toUpperCase(Locale.ROOT)),
        assignment(finding, member, signed).typed("Amount", text(part), ENTRY, text(item.amount())),
        rows -> {
          rows.sameAs(payIn -> !isFurther);
          rows.move(rows.payment(finding), Placement.closed("split"));
          Placement rest = Placement.SUSPENSE.because("rest of " + item.name());
          SplitKeys keys = SplitKeys.of(bank.nostro().name(), item.name());
          Optional<LocalDate> valueDate = finding.payment().flatMap(rows::forwardTo);
          rows.internal(keys.part(), signed, to.from(valueDate), item.day());
          rows.internal(keys.rest(), item.amount() - signed, rest.from(valueDate), item.day());
        });
  }

  private ItemDecided decided(Kind kind, String item, String argument) {
    return new ItemDecided(kind, item, argument, requests.who());
  }

  private Evidence assignment(Finding finding, String member, long amount) {
    OpenItem item = items.worded(finding);
    String owner = member.toUpperCase(Locale.ROOT);
    if (!isFurther) {
      new BookedAlready(bank).refuse(item, owner, amount);
    }
    return bank.warnIfBooked(
        (item.kind() == GAP ? gap(finding, owner) : original(item))
            .typed("Member", owner, ENTRY, item.member()),
        amount,
        owner);
  }

  /** The notices of a lost statement have credited their members already. */
  private Evidence gap(Finding gap, String member) {
    Evidence evidence = gap.item().amount() == 0 ? statement(gap) : original(gap.item());
    long noticed = new BookedAlready(bank).noticed(gap.item(), member);
    return noticed == 0
        ? evidence
        : evidence.and(
            "Warning: notices that no statement confirms have credited %s to %s. If they belong to this gap, match them with it, or dismiss them first."
                .formatted(text(noticed), member));
  }

  /** What the bank has reported, since the rows of a decision name an item only by its key. */
  private Evidence original(OpenItem item) {
    Counterparty party = item.party();
    String details =
        Stream.of(party.name(), party.bic(), party.account(), item.text())
            .filter(one -> !one.isEmpty())
            .map(one -> ", \"" + one + '"')
            .collect(Collectors.joining());
    String side = item.amount() < 0 ? "debit" : "credit";
    return Evidence.NONE.and(
        "Item %s: a %s of %s on %s%s."
            .formatted(item.name(), side, text(item.amount()), item.day(), details));
  }

  private String text(long amount) {
    return money.text(Math.abs(amount), bank.nostro().currency());
  }

  private Placement owner(String name, long amount) {
    boolean isSweep = name.equals(SWEEP) && !bank.tables().members().contains(SWEEP);
    return isSweep ? SweepAssignment.place(bank.register(), amount) : owner(name);
  }

  private Placement owner(String member) {
    boolean hasAccount =
        bank.tables().members().contains(member) && money.has(member, bank.nostro().currency());
    // The network has no collateral, and the currency desk need not list it as a member.
    if (member.equals(NETWORK) && (!hasAccount || bank.nostro().use() == Use.COLLATERAL)) {
      money.ledger().open(List.of(bank.account().network()));
      return Placement.of(Place.NETWORK, "");
    }
    if (!bank.tables().members().contains(member)) {
      throw ProgramError.MEMBER_UNKNOWN.error(member + " is not in the table members");
    }
    if (!hasAccount) {
      throw ProgramError.CURRENCY_UNKNOWN.error(
          "%s has no account in %s: add the currency in the table members, or return the money"
              .formatted(member, bank.nostro().currency()));
    }
    return Placement.of(Place.ASSIGNED, member);
  }

  /** States that an item is the same money as other items, a manual pay-in, a draw or an order. */
  public PaymentOutcome match(String name, List<String> others) {
    Standing standing = items.standingWith(others);
    Finding item = item(standing, name, UNIDENTIFIED, HELD_LINE, HELD_NOTICE, UNCONFIRMED, GAP);
    ItemMatch match = new ItemMatch(items, standing, item, () -> owner(NETWORK));
    Consumer<ItemRows> decision = match.with(others);
    Evidence original = original(items.worded(item));
    return requests.submit(
        decided(Kind.MATCH, item.item().name(), String.join(" ", others)),
        match.title(others).map(title -> original.below(List.of(title))).orElse(original),
        decision);
  }

  /**
   * States that the bank did not book what an item says, or that it is booked already.
   *
   * @param isCorrected whether operators have corrected the member's account manually, so that no
   *     money is taken back
   */
  public PaymentOutcome dismiss(String name, boolean isCorrected) {
    Standing standing = bank.standing();
    Finding finding =
        item(standing, name, UNCONFIRMED, HELD_NOTICE, HELD_LINE, CONFLICT, INCOMPLETE, GAP);
    if (finding.statement().isPresent()) {
      return dismissDay(finding);
    }
    ItemDecided why =
        decided(isCorrected ? Kind.DISMISS_AS_CORRECTED : Kind.DISMISS, finding.item().name(), "");
    if (finding.payment().isEmpty()) {
      return end(finding, why, statement(finding), Dispute.End.DISMISSED);
    }
    boolean isLine = finding.item().kind() == HELD_LINE;
    if (isLine && !isCorrected) {
      throw BankError.ITEM_ON_STATEMENT.error(
          "a statement has %s, so the bank has booked it: match, accept or assign it. If the member was credited manually, add --corrected"
              .formatted(name));
    }
    Evidence evidence = original(items.worded(finding));
    if (isCorrected) {
      evidence =
          evidence.and(
              "The requester states that the member's account was corrected manually, so it stays as it is.");
    }
    BankPayment payment = finding.payment().get();
    return isLine
        ? requests.submit(
            why, evidence, rows -> rows.move(payment, Placement.closed("corrected manually")))
        : requests.submit(
            why, evidence, rows -> dismiss(rows, payment, isCorrected, standing.today()));
  }

  /** Leaves a booking day as it is booked. */
  private PaymentOutcome dismissDay(Finding finding) {
    OpenItem item = finding.item();
    if (item.kind() != GAP) {
      return new DayDecisions(bank, item.day()).dismiss(requests);
    }
    if (item.amount() != 0) {
      throw endsOtherwise(item);
    }
    return requests.submit(
        decided(Kind.CONFIRM_COMPLETE, item.name(), ""),
        statement(finding),
        rows -> rows.move(rows.payment(finding), Placement.VOID));
  }

  /**
   * States which statements make up a booking day, by their labels. Without any, the newcomer is
   * right.
   */
  public PaymentOutcome accept(String name, List<String> statements) {
    DayDecisions day =
        day(name)
            .orElseThrow(
                () ->
                    BankError.ITEM_ENDS_OTHERWISE.error(
                        name
                            + " is not the item of a booking day, which bank statement list shows. If release 0.7 or earlier has opened it, accept it without statements"));
    return day.request(requests, day.accepting(statements));
  }

  /** What accepting a booking day's statements would change; empty for other items. */
  public List<String> difference(String name, List<String> statements) {
    return day(name).map(day -> day.describe(day.accepting(statements))).orElse(List.of());
  }

  private Optional<DayDecisions> day(String name) {
    return items
        .day(items.standingWith(List.of(name)), name)
        .map(day -> new DayDecisions(bank, day.date()));
  }

  private PaymentOutcome end(Finding dispute, ItemDecided why, Evidence evidence, Dispute.End end) {
    return requests.submit(why, evidence, rows -> rows.end(dispute.key(), end));
  }

  private Evidence statement(Finding dispute) {
    OpenItem item = dispute.item();
    return Evidence.NONE.and(
        "Item %s of %s, on %s: %s."
            .formatted(item.name(), bank.nostro().name(), item.day(), item.what()));
  }

  private static void dismiss(
      ItemRows rows, BankPayment payment, boolean isCorrected, LocalDate today) {

    rows.unconfirmed(payment, "");
    rows.release(payment, today);
    if (isCorrected && payment.place().isOfMember() && !payment.placement().isForward()) {
      rows.record(payment, Placement.VOID);
    } else {
      rows.move(payment, Placement.VOID);
    }
  }

  /**
   * States that a held report is a payment of its own, that a conflicting statement is right, or
   * that a forward-dated credit is available already.
   */
  public PaymentOutcome accept(String name) {
    Standing standing = bank.standing();
    if (items.day(standing, name).isPresent()) {
      return accept(name, List.of());
    }
    Optional<BankPayment> forward =
        items.payment(standing, name).filter(one -> one.placement().isForward());
    if (forward.isPresent()) {
      return advance(forward.get());
    }
    Finding finding = item(standing, name, HELD_LINE, HELD_NOTICE, CONFLICT);
    ItemDecided why = decided(Kind.ACCEPT, finding.item().name(), "");
    if (finding.payment().isEmpty()) {
      String effect =
          standing.books().dispute(finding.key()).orElseThrow().rivals().isEmpty()
              ? "It replaces nothing: its entries are booked as further payments."
              : "It replaces the statement that it contradicts.";
      return end(finding, why, statement(finding).and(effect), Dispute.End.ACCEPTED);
    }
    Placement to = accepted(finding.item());
    return requests.submit(
        why, original(items.worded(finding)), rows -> rows.move(finding.payment().get(), to));
  }

  /** Being no repeat of another report, it may still be a manual pay-in. */
  private Placement accepted(OpenItem item) {
    String member = item.member();
    if (member.isEmpty() || !money.has(member, bank.nostro().currency())) {
      return Placement.SUSPENSE;
    }
    boolean isTyped =
        bank.manualPayIns(item.amount()).stream().anyMatch(one -> one.member().equals(member));
    return Placement.of(isTyped ? Place.SUSPENSE : Place.PAID_IN, member);
  }

  private PaymentOutcome advance(BankPayment credit) {
    String name = bank.name(credit);
    if (credit.place() == Place.ORDER) {
      throw BankError.ENTRY_OF_ORDER.error(
          name + " returns an order: take it back, accept it, then match it with the order");
    }
    LocalDate valueDate = credit.placement().valueDate().orElseThrow();
    return requests.submit(
        decided(Kind.ADVANCE, name, valueDate.toString()),
        Evidence.NONE.typed("Value date", "at once", ENTRY, valueDate.toString()),
        rows -> rows.advance(credit));
  }

  /** Makes an entry an open item again, or cancels a manual pay-in. */
  public PaymentOutcome takeBack(String name) {
    return new ItemReopening(items, requests).takeBack(name);
  }

  private static Finding item(Standing standing, String name, ItemKind... kinds) {
    Finding finding = OpenItems.finding(standing, name).orElseThrow(() -> OpenItems.notFound(name));
    OpenItem item = finding.item();
    if (!List.of(kinds).contains(item.kind())) {
      throw endsOtherwise(item);
    }
    return finding;
  }

  private static TallystickException endsOtherwise(OpenItem item) {
    return BankError.ITEM_ENDS_OTHERWISE.error(
        item.name() + " (" + item.what() + ") ends with the command " + item.commands());
  }
}
