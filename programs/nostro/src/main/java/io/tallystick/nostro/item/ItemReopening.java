package io.tallystick.nostro.item;

import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.entry.ItemDecided;
import io.tallystick.nostro.event.entry.ItemDecided.Kind;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Findings;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.reconcile.OverduePayIn;
import io.tallystick.nostro.reconcile.Standing;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.PaymentOutcome;
import java.util.List;
import java.util.Optional;

/** Requests what {@code bank item reopen} means for an entry or a manual pay-in. */
final class ItemReopening {
  private final OpenItems items;
  private final BankLedger bank;
  private final ItemRequests requests;

  ItemReopening(OpenItems items, ItemRequests requests) {
    this.items = items;
    this.bank = items.bank();
    this.requests = requests;
  }

  /**
   * Puts a pay-in, an assigned or a matched entry back into suspense, or cancels a manual pay-in.
   */
  PaymentOutcome takeBack(String name) {
    Standing standing = items.standingWith(List.of(name));
    Optional<BankPayment> named = items.payment(standing, name);
    if (named.isEmpty()) {
      return takeBack(typedPayIn(standing, name));
    }
    BankPayment payment = named.get();
    if (!payment.place().isAttributed() || payment.place() == Place.CLOSED) {
      throw BankError.ENTRY_NOT_ATTRIBUTED.error(
          name + " cannot be taken back: " + Findings.describe(payment));
    }
    String was = Findings.describe(payment.placement(), payment.amount() > 0);
    return requests.submit(
        new ItemDecided(Kind.TAKE_BACK, bank.name(payment), "", requests.who()),
        Evidence.NONE,
        rows -> {
          rows.move(payment, Placement.SUSPENSE.because("taken back: " + was));
          rows.release(payment, standing.today());
        });
  }

  private Typed typedPayIn(Standing standing, String name) {
    List<Typed> all =
        standing.typed().stream()
            .filter(one -> one.kind().equals(Typed.PAY_IN) && isCalled(one, name))
            .toList();
    if (all.size() > 1) {
      throw BankError.PAY_IN_AMBIGUOUS.error(
          "several pay-ins have the reference " + name + ": write MEMBER/" + name);
    }
    return all.stream().findFirst().orElseThrow(() -> OpenItems.notFound(name));
  }

  private boolean isCalled(Typed payIn, String name) {
    return OpenItems.isCalled(payIn, name)
        || OverduePayIn.name(bank.account().ids(), payIn).equalsIgnoreCase(name);
  }

  private PaymentOutcome takeBack(Typed typed) {
    return requests.submit(
        new ItemDecided(
            Kind.CANCEL_PAY_IN, "", typed.member() + '/' + typed.reference(), requests.who()),
        Evidence.NONE,
        rows -> {
          rows.use(typed, bank);
          rows.money(
              typed.reference(),
              typed.amount(),
              Placement.of(Place.PAID_IN, typed.member()),
              Placement.VOID);
        });
  }
}
