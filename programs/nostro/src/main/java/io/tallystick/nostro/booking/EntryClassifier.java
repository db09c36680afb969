package io.tallystick.nostro.booking;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.entry.EntryNote.Purpose;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.ReversalRule;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.register.DuplicateCredits;
import io.tallystick.nostro.register.ManualPayIn;
import io.tallystick.nostro.register.Register;
import io.tallystick.nostro.table.Nostro;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides where the money of a new payment goes: to an order, against the payment that it reverses,
 * to the sweep account, to the member that paid it, or into suspense.
 */
public final class EntryClassifier {
  private final MemberMoney money;
  private final Nostro nostro;
  private final OrderBook orders;
  private final DuplicateCredits duplicates;
  private final ReversalRule reversals;
  private final Sweeps sweeps;

  /**
   * Where a payment goes.
   *
   * @param order what it means for the order that it names
   * @param opposite the payment with which it cancels out
   */
  record Decision(
      Purpose purpose,
      Placement placement,
      Optional<OrderBook.OrderEntry> order,
      Optional<BankPayment> opposite) {
    static final Decision BATCH = of(Purpose.BATCH, Placement.BATCH);

    static Decision of(Purpose purpose, Placement placement) {
      return new Decision(purpose, placement, Optional.empty(), Optional.empty());
    }

    /**
     * Defers the decision to a value date, if there is one. An order's return is recorded only
     * then, since that refunds the member.
     */
    Decision from(Optional<LocalDate> valueDate) {
      Placement dated = placement.from(valueDate);
      if (!dated.isForward()) {
        return this;
      }
      return of(dated.place().isOpen() ? purpose : Purpose.FORWARD_DATED, dated);
    }

    /** Suspense for money that the ledger refused to book in its place. */
    static Decision refused(String result) {
      return alarm("", "the ledger refused to book it: " + result);
    }

    static Decision open(String remark) {
      return of(Purpose.OPEN, Placement.SUSPENSE.because(remark));
    }

    static Decision alarm(String member, String remark) {
      return of(Purpose.OPEN, Placement.alarm(member, remark));
    }
  }

  EntryClassifier(Register register, DuplicateCredits duplicates, ReversalRule reversals) {
    NostroAccount account = register.account();
    this.sweeps = new Sweeps(register);
    this.money = account.money();
    this.nostro = account.nostro();
    this.orders = OrderBook.of(money);
    this.duplicates = duplicates;
    this.reversals = reversals;
  }

  /**
   * Whether the decision depends on orders or balances, so that earlier entries must be settled.
   */
  boolean readsLedger(BankEntry entry) {
    return concernsOther(entry) || sweeps.concerns(entry);
  }

  private boolean concernsOther(BankEntry entry) {
    return entry.isReversal() || orders.concerns(nostro, entry);
  }

  Decision decide(BankEntry entry, Report report, String key) {
    if (entry.amount() == 0) {
      return Decision.open("");
    }
    if (entry.isReversal()
        && reversals.reversedBy(report).filter(one -> one.placement().isForward()).isPresent()) {
      // It may name an order, which knows nothing of a forward-dated return.
      return reversal(report, key);
    }
    Optional<OrderBook.OrderEntry> order =
        orders.entry(nostro, entry, entry.isReversal() || entry.isReturn(), key);
    if (order.isPresent()) {
      return order(order.get(), report);
    }
    if (entry.isReversal()) {
      return reversal(report, key);
    }
    Optional<BankPayment> reversal = reversals.reversalOf(report);
    if (reversal.isPresent() && typedBy(report.payer().member(), report).isEmpty()) {
      return offset(Purpose.REVERSAL, key, "reversed by the bank", reversal.get());
    }
    if (!entry.isReturn() && mayBeFunding(report)) {
      return Decision.open("");
    }
    Optional<Decision> sweep = sweeps.decide(entry, report);
    if (sweep.isPresent()) {
      return sweep.get();
    }
    if (report.amount() < 0) {
      return Decision.open("");
    }
    return entry.isReturn()
        ? Decision.open("return of an unknown payment")
        : payIn(report.payer().member(), report);
  }

  /** The member whose pay-in an entry is if it is a payment of its own; empty for none. */
  Optional<String> payer(BankEntry entry, Report report) {
    boolean isPlain =
        report.amount() > 0
            && entry.details().isEmpty()
            && !entry.isReturn()
            && !concernsOther(entry);
    return Optional.of(report.payer().member()).filter(member -> isPlain && !member.isEmpty());
  }

  /** A credit of a member, or an unidentified one if the member is empty. */
  Decision payIn(String member, Report report) {
    if (member.isEmpty() || mayBeFunding(report)) {
      return Decision.open("");
    }
    if (!money.has(member, nostro.currency())) {
      return Decision.open("credit for " + member + ", which has no " + nostro.currency());
    }
    return typedBy(member, report).isEmpty()
        ? Decision.of(Purpose.PAY_IN, Placement.of(Place.PAID_IN, member))
        : Decision.of(Purpose.PERHAPS_TYPED, Placement.of(Place.SUSPENSE, member));
  }

  /**
   * Recorded funding may come from any payer, and is cash already. An equal credit stays in
   * suspense until the program has told it from a counterparty's payment.
   */
  private boolean mayBeFunding(Report report) {
    return report.amount() > 0
        && money.ownBank().filter(own -> !typedBy(own, report).isEmpty()).isPresent();
  }

  /**
   * The members with a manual pay-in that a credit may repeat.
   *
   * @param payer empty if the credit names no member
   */
  private List<String> typedBy(String payer, Report credit) {
    return duplicates
        .manualPayIns(member -> payer.isEmpty() || payer.equals(member), credit.amount())
        .stream()
        .map(ManualPayIn::member)
        .toList();
  }

  /** Where a forward-dated credit goes once it is available. */
  Decision available(BankPayment credit) {
    Placement to = credit.placement().atOnce();
    if (to.place() == Place.ORDER) {
      try {
        OrderBook.Placed order = orders.find(to.subject()).orElseThrow();
        return order(orders.match(order, credit.amount(), credit.key()), credit.first());
      } catch (TallystickException e) {
        if (!e.is(BankError.ORDER_DOES_NOT_FIT)) {
          throw e;
        }
        return Decision.alarm("", "second credit for the order: " + to.subject());
      }
    }
    if (to.place().isOfMember() && !money.has(to.subject(), nostro.currency())) {
      return payIn(to.subject(), credit.first());
    }
    return Decision.of(Purpose.PAY_IN, to);
  }

  private static Decision order(OrderBook.OrderEntry order, Report report) {
    Purpose placed = report.amount() < 0 ? Purpose.ORDER_EXECUTED : Purpose.ORDER_RETURNED;
    return new Decision(
        order.isPlaced() ? placed : Purpose.OPEN,
        order.isPlaced()
            ? Placement.of(Place.ORDER, order.payOut())
            : new Placement(Place.SUSPENSE, "", order.remark(), order.isAlarm()),
        Optional.of(order),
        Optional.empty());
  }

  private Decision reversal(Report report, String key) {
    Optional<BankPayment> reversed =
        reversals
            .reversedBy(report)
            .filter(one -> ReversalRule.holders(one).stream().noneMatch(EntryClassifier::isDraw));
    if (reversed.isEmpty()) {
      return Decision.alarm("", "reversal of an unknown entry");
    }
    List<String> typed =
        ReversalRule.holders(reversed.get()).stream()
            .filter(credit -> credit.place() == Place.SUSPENSE)
            .flatMap(credit -> typedBy(credit.placement().subject(), credit.first()).stream())
            .distinct()
            .toList();
    if (!typed.isEmpty()) {
      // If the two entries cancelled out, the manual pay-in would stand without its money.
      String remark =
          "reversal of a credit that may be a manual pay-in of " + String.join(" or ", typed);
      return Decision.alarm(typed.size() == 1 ? typed.get(0) : "", remark);
    }
    String member =
        ReversalRule.holders(reversed.get()).stream()
            .flatMap(holder -> member(holder).stream())
            .distinct()
            .collect(Collectors.joining(", "));
    return member.isEmpty() || report.amount() > 0
        ? offset(Purpose.REVERSAL, key, "reversal", reversed.get())
        : offset(Purpose.PAY_IN_TAKEN_BACK, key, "pay-in reversed: " + member, reversed.get());
  }

  private static boolean isDraw(BankPayment payment) {
    return payment.place() == Place.TYPED && member(payment).isEmpty();
  }

  /** The member that has a payment's money; empty for none. */
  static Optional<String> member(BankPayment payment) {
    if (payment.place() == Place.TYPED) {
      return Optional.of(ManualPayIn.member(payment.placement())).filter(name -> !name.isEmpty());
    }
    return payment.place().isOfMember()
        ? Optional.of(payment.placement().subject())
        : Optional.empty();
  }

  private static Decision offset(Purpose purpose, String key, String remark, BankPayment opposite) {
    Placement offset = Placement.of(Place.OFFSET, key).because(remark);
    return new Decision(purpose, offset, Optional.empty(), Optional.of(opposite));
  }
}
