package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.OrderReference;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import io.tallystick.fx.trades.bank.FxMoney;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.MemberEntry;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.event.PayInReported;
import io.tallystick.program.event.PayInTakenBack;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Set;

/** Books the entries of nostro accounts to counterparties, and the bank's own funding. */
public final class CounterpartyMoney extends FxMoney {
  private static final Ids IDS = new Ids();

  public CounterpartyMoney(Ledger ledger, BankBooks books, DeskTables tables) {
    super(ledger, books, tables);
  }

  @Override
  public String account(String member, String currency) {
    return BilateralAccounts.of(member, currency);
  }

  @Override
  public List<Posting> payIn(
      String member, long amount, Nostro nostro, String reference, String text) {
    Id id = payInId(member, nostro.currency(), reference);
    return List.of(
        new PayInReported(Code.PAY_IN, text)
            .posting(id, received(member, nostro.currency(), amount)));
  }

  @Override
  public Id payInId(String member, String currency, String reference) {
    return IDS.of("bilateral/in/" + member + '/' + currency + '/' + reference);
  }

  @Override
  public List<Posting> takeBack(
      String member, long amount, Nostro nostro, String reference, String text) {
    Id id = IDS.of("bilateral/taken-back/" + member + '/' + nostro.currency() + '/' + reference);
    return List.of(
        new PayInTakenBack(Code.PAY_OUT, text)
            .posting(id, received(member, nostro.currency(), amount).back()));
  }

  private Movement received(String member, String currency, long amount) {
    return new Movement(
        Accounts.bank(member, currency), account(member, currency), amount, currency);
  }

  @Override
  public List<Posting> recordsOf(MemberEntry entry, String key) {
    if (entry.member().equals(tables().ownBank().orElseThrow().member())) {
      return List.of();
    }
    Amount amount = amount(entry.currency(), entry.amount());
    ReceiptEvent event =
        entry.isUndone()
            ? new ReceiptEvent.Undone(entry.member(), entry.name(), amount)
            : new ReceiptEvent.Booked(entry.member(), entry.name(), amount, entry.text());
    return List.of(event.posting(key));
  }

  private Amount amount(String currency, long minorUnits) {
    return new Amount(currency, minorUnits, ledger().scales(Set.of(currency)).get(currency));
  }

  @Override
  public List<Posting> recordsOfRefund(PaymentOrder order, long change, String key) {
    OrderReference reference =
        OrderReference.parse(order.payee().member(), order.reference()).orElseThrow();
    Amount refund = new Amount(order.payee().currency(), change, order.scale());
    return List.of(
        new PaymentEvent.Refunded(reference.fixing(), reference.attempt(), refund).posting(key));
  }

  @Override
  public List<String> accounts(Nostro nostro) {
    return BilateralAccounts.all(tables().members().keySet(), nostro.currency());
  }
}
