package io.tallystick.nostro.orderbook;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.event.order.OrderApproved;
import io.tallystick.nostro.event.order.OrderNote;
import io.tallystick.nostro.event.order.OrderTurnTaken;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.register.Registers;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.BankTrace;
import io.tallystick.program.event.PayOutBooked;
import io.tallystick.program.event.PayOutTerms;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Connects the orders of a program with its {@link ForgottenPayOuts}. Thread-safe. */
public final class ForgottenOrders {

  private final MemberMoney money;
  private final ForgottenPayOuts payOuts;

  /** Keys of debits that were found assigned, so that the books are not read for each pay-out. */
  private final Set<String> assigned = ConcurrentHashMap.newKeySet();

  ForgottenOrders(MemberMoney money) {
    this.money = money;
    this.payOuts =
        new ForgottenPayOuts(
            money.ledger(),
            new ForgottenPayOuts.Program(
                money.program(), money.none(), money.program() + " bank reconcile", this::among));
  }

  public ForgottenPayOuts payOuts() {
    return payOuts;
  }

  /** An order with the names that its file has, or would have. */
  public PayOutTerms terms(PaymentOrder order) {
    return terms(order, OrderNote.digest(order));
  }

  private static PayOutTerms terms(PaymentOrder order, Id digest) {
    OrderName name = OrderName.of(digest);
    return new PayOutTerms(
        order.payee().member(),
        order.payee().currency(),
        order.reference(),
        order.amount(),
        List.of(name.instruction(), name.uetr()));
  }

  /** Whether the bank may have received the order before, in a history that a recovery has lost. */
  boolean mayRepeatLostOrder(PaymentOrder order) {
    payOuts.read();
    return payOuts.wasInDoubt(terms(order));
  }

  boolean isRecoveryRecent() {
    return payOuts.read().filter(last -> last.isRecentAt(money.ledger().newestNs())).isPresent();
  }

  private List<PayOutTerms> among(List<Settled> discarded) {
    Map<String, PayOutTerms> found = new LinkedHashMap<>();
    Map<Id, Settled> approved = new HashMap<>();
    Optional<String> reference = Optional.empty();
    for (Settled row : discarded) {
      boolean isRecord = row.movement().debit().equals(money.approval().credit());
      Id digest = row.data().data128();
      if (row.code() == Codes.BANK_ORDER && isRecord) {
        approved.put(digest, row);
      } else if (row.code() == Codes.BANK_ORDER_TURN && isRecord) {
        Optional.ofNullable(approved.get(digest))
            .or(
                () ->
                    money
                        .ledger()
                        .find(
                            OrderApproved.id(money.ids(), OrderTurnTaken.of(row).payOut(), digest)))
            .map(order -> terms(OrderApproved.of(order).order(), digest))
            .ifPresent(terms -> found.put(terms.key(), terms));
      } else {
        // The desk has the note on a transfer of 0, and the money on the next.
        Optional<String> named = PayOutBooked.read(row).map(PayOutBooked::reference);
        reference = named.isPresent() ? named : reference;
        if (row.movement().amount() > 0) {
          reference
              .flatMap(text -> ofMoney(row, text))
              .ifPresent(terms -> found.putIfAbsent(terms.key(), terms));
          reference = Optional.empty();
        }
      }
    }
    return List.copyOf(found.values());
  }

  private Optional<PayOutTerms> ofMoney(Settled row, String reference) {
    String[] parts = row.movement().debit().split(":", -1);
    String currency = row.movement().ledger();
    return parts.length > 1 && money.account(parts[1], currency).equals(row.movement().debit())
        ? Optional.of(
            new PayOutTerms(parts[1], currency, reference, row.movement().amount(), List.of()))
        : Optional.empty();
  }

  /**
   * Refuses a pay-out while an open item may be the debit of a forgotten order to its payee, whose
   * balance is then too high.
   *
   * @param quotes the references of the payee that its order may have had
   * @throws TallystickException {@code pay_out_undecided}
   */
  public void requireDebitsAssigned(PayOutTerms terms, List<String> quotes, BankTables tables) {
    Predicate<BankTrace> mayBeItsOwn =
        terms.member().equals(PaymentOrder.PAYER)
            ? debit -> -debit.amount() == terms.amount()
            : debit ->
                debit.mayPay(terms.member())
                    || debit.payOut().startsWith(terms.member() + '/')
                    || quotes.stream()
                        .map(PayOutTerms::plain)
                        .anyMatch(debit.references()::contains);
    for (Nostro nostro : tables.nostros()) {
      for (BankTrace debit : payOuts.traces().debitsIn(terms.currency())) {
        if (debit.nostro().equals(nostro.name())
            && mayBeItsOwn.test(debit)
            && !assigned.contains(debit.entry())) {
          requireAssigned(debit, nostro);
        }
      }
    }
  }

  /**
   * Whether a debit has found another owner, or ended so long ago that the books have dropped it.
   */
  public boolean isOfAnother(BankTrace debit, String member, BankTables tables) {
    return tables.nostros().stream()
        .filter(nostro -> nostro.name().equals(debit.nostro()))
        .flatMap(nostro -> placement(debit, nostro).stream())
        .noneMatch(
            at -> at.place().isOpen() || at.place() == Place.CLOSED || at.subject().equals(member));
  }

  private void requireAssigned(BankTrace debit, Nostro nostro) {
    if (placement(debit, nostro).filter(at -> at.place().isOpen()).isPresent()) {
      throw ProgramError.PAY_OUT_UNDECIDED.error(
          "the open item %s may be the debit of an order that a recovery has lost: end it first; see bank item list"
              .formatted(money.ids().itemName(debit.entry())));
    }
    assigned.add(debit.entry());
  }

  private Optional<Placement> placement(BankTrace debit, Nostro nostro) {
    return Registers.query(
        money,
        all -> all.catchUp(nostro).books().payment(debit.entry()).map(BankPayment::placement));
  }
}
