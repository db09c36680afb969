package io.tallystick.nostro.payout;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.desk.MemberPayment;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.payout.PayOuts.Paid;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.register.ManualPayIn;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Returns an unidentified credit to its payer. The order is approved, placed and followed like a
 * pay-out; its money comes from suspense. Its reference is {@code ITEM-N}, where N counts on after
 * a withdrawal.
 */
public final class Returns {

  private final BankProgram program;
  private final BankTables tables;
  private final MemberMoney money;
  private final PayOuts payOuts;

  public Returns(
      Ledger ledger, BankProgram program, BankTables tables, PayOutFolders folders, Booker booker) {
    this.program = program;
    this.tables = tables;
    this.money = program.money(ledger);
    this.payOuts = new PayOuts(ledger, program, tables, folders, booker);
  }

  /**
   * Orders the return of an open item. A repeat moves nothing.
   *
   * @param typed replaces what the statement has of the payer; {@code agent} is the payer's bank
   */
  public Paid giveBack(String item, Counterparty typed, String who) throws IOException {
    String name = item.toLowerCase(Locale.ROOT);
    String reference = reference(name);
    Optional<Placed> placed =
        OrderBook.of(money).called(reference).filter(one -> one.order().isToPayer());
    if (placed.isPresent()) {
      Paid repeated = payOuts.repeat(PayOut.of(placed.get().order())).orElseThrow();
      repeated.refuseFailed("The money becomes a new open item: return that one");
      return repeated;
    }
    OpenItems items = OpenItems.holding(money, tables, name);
    OpenItem credit = credit(items, name);
    String currency = items.nostro().currency();
    ReturnPayee payee = ReturnPayee.of(credit.party(), typed, currency);
    int scale = program.scale(money.ledger(), currency);
    PaymentOrder order =
        new PaymentOrder(credit.amount(), scale, reference, payee.instruction(), items.nostro());
    return pay(order.to(payee.creditor(), items.nostro()), who);
  }

  /**
   * Refuses to return what may be the money of a manual pay-in, which its member would keep.
   *
   * @throws TallystickException {@code possible_duplicate}, unless the return is requested already
   */
  public void requireNoEqualPayIn(String item) {
    String name = item.toLowerCase(Locale.ROOT);
    String reference = reference(name);
    if (OrderBook.of(money).catchUp().called(reference).isPresent()
        || new OrderRequests(money)
            .standing().stream()
                .anyMatch(one -> one.isLive() && one.order().reference().equals(reference))) {
      return;
    }
    OpenItems items = OpenItems.holding(money, tables, name);
    List<ManualPayIn> equal = items.bank().manualPayIns(credit(items, name).amount());
    if (!equal.isEmpty()) {
      throw ProgramError.POSSIBLE_DUPLICATE.error(
          ("this credit may be the money of the manual pay-in %s. If it is, match the two. If it is"
                  + " another payment, repeat the command with --further")
              .formatted(equal.get(0).name()));
    }
  }

  private String reference(String item) {
    int number = 1;
    while (isWithdrawn(item + '-' + number)) {
      number++;
    }
    return item + '-' + number;
  }

  private boolean isWithdrawn(String reference) {
    return tables.nostros().stream()
        .map(nostro -> PaymentOrder.payOut(PaymentOrder.PAYER, nostro.currency(), reference))
        .anyMatch(new OrderRequests(money)::isWithdrawn);
  }

  /** Places an order that {@link #giveBack} has requested, once it is approved. */
  Paid pay(PaymentOrder requested, String who) throws IOException {
    String name = requested.reference().substring(0, requested.reference().lastIndexOf('-'));
    OpenItems items = OpenItems.holding(money, tables, name);
    PaymentOrder order = requested.to(requested.creditor(), items.nostro());
    ReturnPayee.requireName(order);
    return payOuts.placeReturn(order, new Suspense(items, name, order, who));
  }

  private static OpenItem credit(OpenItems items, String name) {
    return items
        .find(name)
        .filter(item -> item.kind() == ItemKind.UNIDENTIFIED && item.amount() > 0)
        .orElseThrow(
            () ->
                BankError.ITEM_NOT_RETURNABLE
                    .as(ErrorKind.UNPROCESSABLE)
                    .error(name + " is not a credit in suspense: bank item list lists those"));
  }

  /** The item's money, which leaves suspense with the order's first step. */
  private record Suspense(OpenItems items, String name, PaymentOrder order, String who)
      implements MemberPayment {

    @Override
    public Evidence evidence() {
      Evidence payee = ReturnPayee.evidence(order, credit(items, name).party());
      return items.bank().warnIfBooked(payee, order.amount(), PaymentOrder.PAYER);
    }

    @Override
    public void refuseUnfunded() {
      if (credit(items, name).amount() != order.amount()) {
        throw changed();
      }
      BankLedger bank = items.bank();
      if (bank.register().disputed().credits().keySet().stream()
          .anyMatch(one -> bank.name(one).equals(name))) {
        throw BankError.CREDIT_DISPUTED.error(
            "the bank disputes the credit " + name + ": decide that first, see bank item list");
      }
    }

    @Override
    public void move(List<Posting> placing) {
      List<Posting> chain = new ArrayList<>(placing);
      chain.addAll(items.ending(name, "returned to its payer by " + who));
      if (!items.bank().account().ledger().submit(Ops.chain(chain)).join().get(0).isSettled()) {
        throw changed();
      }
    }

    private TallystickException changed() {
      return BankError.ITEM_NOT_RETURNABLE.error(
          "the open item " + name + " has changed: see bank item list");
    }
  }
}
