package io.tallystick.nostro.item;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.entry.CreditRequest;
import io.tallystick.nostro.event.entry.EntryNote;
import io.tallystick.nostro.event.entry.EntryNote.Wording;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.DayDecision;
import io.tallystick.nostro.match.Dispute;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.match.Payer;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.Source;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.register.EntryRows;
import io.tallystick.nostro.register.ManualPayIn;
import io.tallystick.nostro.register.MoneyRows;
import io.tallystick.nostro.register.Register;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Collects the rows of one decision of operators. They fail if what they concern has changed. */
final class ItemRows {
  private final NostroAccount account;
  private final Register register;
  private final EntryRows records;
  private final MoneyRows moneyRows;
  private final String key;
  private final String why;
  private final List<Posting> rows = new ArrayList<>();
  private final List<CreditRequest> credits = new ArrayList<>();
  private Predicate<ManualPayIn> isSame = any -> true;
  private Evidence evidence;

  /**
   * An empty decision.
   *
   * @param key from which the ids of its money derive
   * @param why the decision and who made it, for the notes
   */
  ItemRows(Register register, String key, String why, Evidence evidence) {
    this.evidence = evidence;
    this.account = register.account();
    this.register = register;
    this.records = new EntryRows(account);
    this.moneyRows = new MoneyRows(account, account.money().debts(), this::credit);
    this.key = key;
    this.why = EntryNote.line(why, 140);
  }

  List<Posting> all() {
    return rows;
  }

  private List<Posting> credit(String member, long amount, Id row) {
    credits.add(CreditRequest.ofDecision(member, amount, row));
    return List.of();
  }

  /** The payments that it credits to members. */
  List<CreditRequest> credits() {
    return credits;
  }

  /** Narrows the equal manual pay-ins that are the same money as its credit; by default all are. */
  void sameAs(Predicate<ManualPayIn> payIns) {
    isSame = payIns;
  }

  boolean isSameAs(ManualPayIn payIn) {
    return isSame.test(payIn);
  }

  /** Adds to what the approver reads. */
  void show(String sentence) {
    evidence = evidence.and(sentence);
  }

  /** Shows the approver a member that differs from the one which the item names. */
  void showMember(String member, OpenItem item) {
    evidence = evidence.typed("Member", member, ItemDecisions.ENTRY, item.member());
  }

  Evidence evidence() {
    return evidence;
  }

  /** The payment of an item. For a gap it is recorded first, as held. */
  BankPayment payment(Finding finding) {
    if (finding.payment().isPresent()) {
      return finding.payment().get();
    }
    OpenItem gap = finding.item();
    rows.add(records.change(register, gap.day(), why));
    Report report =
        Report.of(
            Source.GAP, gap.amount(), gap.day(), new Payer(0, 0, "gap between statements", ""));
    Wording wording = new Wording("", new Counterparty("", "", report.payer().name()), gap.what());
    int statement = finding.statement().orElseThrow();
    rows.add(
        records.entry(
            new EntryNote(
                finding.key(), Placement.HELD, report, gap.day(), statement, 0, "", wording)));
    return new BankPayment(finding.key(), report, Placement.HELD, gap.day(), 0);
  }

  /** Moves a payment with its money. Returns the number of the move. */
  int move(BankPayment payment, Placement to) {
    Placement dated = to.from(forwardTo(payment));
    int number = record(payment, dated);
    money(payment.key(), payment.amount(), payment.placement(), dated);
    return number;
  }

  /** The value date that a payment's money has to wait for, wherever it goes. */
  Optional<LocalDate> forwardTo(BankPayment payment) {
    return payment.forwardTo(account.nostro().dayAt(register.atNs()));
  }

  /** Makes a forward-dated credit available before its value date. */
  void advance(BankPayment payment) {
    Placement to = payment.placement().atOnce();
    record(payment, to);
    money(payment.key(), payment.amount(), payment.placement(), to);
  }

  /**
   * Refuses what cannot wait for a value date.
   *
   * @throws TallystickException {@code credit_not_available}
   */
  void requireAvailable(BankPayment payment) {
    Optional<LocalDate> valueDate = forwardTo(payment);
    if (valueDate.isPresent()) {
      throw BankError.CREDIT_NOT_AVAILABLE.error(
          "%s has the value date %s: repeat the command on that day"
              .formatted(account.ids().itemName(payment.key()), valueDate.get()));
    }
  }

  /** Gives a payment another place without moving its money. */
  int record(BankPayment payment, Placement to) {
    int number = register.nextMove(payment);
    rows.add(records.move(payment, number, to, why));
    return number;
  }

  void money(String payment, long amount, Placement from, Placement to) {
    rows.addAll(moneyRows.move(payment, amount, from, to, key + '/' + rows.size(), why));
  }

  /** Books an amount that is no entry of the bank. */
  void internal(String entry, long amount, Placement to, LocalDate day) {
    Wording wording = new Wording("", Counterparty.UNKNOWN, why);
    rows.add(records.entry(EntryNote.internal(entry, amount, to, day, wording)));
    money(entry, amount, Placement.HELD, to);
  }

  /**
   * Requires that no statement has a notice, and states that it is a part of a line unless that is
   * empty.
   */
  void unconfirmed(BankPayment notice, String line) {
    rows.add(records.unconfirmed(notice, line));
  }

  void end(String dispute, Dispute.End end) {
    rows.add(records.end(dispute, end, dispute + '/' + register.uses(dispute), why));
  }

  void decide(DayDecision decision) {
    rows.addAll(records.decision(register, decision, why));
  }

  /** Ends a manual pay-in or draw. */
  void use(Typed typed, BankLedger bank) {
    String id = typed.id().toString();
    rows.add(records.use(id, bank.uses(id), id, why));
  }

  /** Ends the unexplained difference. */
  void useDifference(BankLedger bank) {
    rows.add(records.use("difference", bank.uses("difference"), "", why));
  }

  void add(List<Posting> orderRows) {
    rows.addAll(orderRows);
  }

  /**
   * Frees whatever a payment was matched with: other payments go back into suspense, an order back
   * in flight.
   */
  void release(BankPayment payment, LocalDate today) {
    Placement from = payment.placement();
    if (from.place() == Place.OFFSET) {
      register.books().payments().stream()
          .filter(other -> other != payment && other.place() == Place.OFFSET)
          .filter(other -> other.placement().subject().equals(from.subject()))
          .forEach(other -> move(other, Placement.SUSPENSE));
    } else if (from.place() == Place.ORDER && !from.isForward()) {
      add(
          OrderBook.of(account.money())
              .undo(from.subject(), payment.amount(), payment.key())
              .rows());
      String rest = BankPayment.restKey(payment.key(), payment.moves());
      register.books().payment(rest).ifPresent(difference -> cancelRest(difference, today));
    }
  }

  private void cancelRest(BankPayment rest, LocalDate today) {
    String undone = rest.key() + "/undone";
    if (Set.of(Place.SUSPENSE, Place.NETWORK, Place.ASSIGNED).contains(rest.place())) {
      Placement closed = Placement.closed("charges taken back");
      move(rest, closed);
      rows.add(
          records.entry(EntryNote.internal(undone, -rest.amount(), closed, today, Wording.NONE)));
    } else {
      Placement open =
          Placement.SUSPENSE.because("difference to an order whose entry was taken back");
      internal(undone, -rest.amount(), open, today);
    }
  }
}
