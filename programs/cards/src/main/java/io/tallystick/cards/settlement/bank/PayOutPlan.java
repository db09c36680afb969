package io.tallystick.cards.settlement.bank;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CollateralReturns;
import io.tallystick.cards.settlement.payment.DuePayOuts;
import io.tallystick.cards.settlement.payment.PayOutGate;
import io.tallystick.cards.settlement.payment.WithheldNets;
import io.tallystick.client.Balances;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.reconcile.NostroFunds;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.projection.Projection;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Works out how much of the withheld nets can be paid out now. The members that pass the gate share
 * the cash at the bank, in proportion to what they can take. It only reads. Not thread-safe.
 */
public final class PayOutPlan {

  private final Ledger ledger;
  private final CardBank bank;
  private final DuePayOuts payOuts;
  private final Catalogue catalogue;
  private final PayOutGate gate;
  private final Projection<UnpaidNets> unpaid;

  /**
   * What becomes of one member's withheld nets, in minor units.
   *
   * @param owes its net debits in closed windows of this currency
   * @param spent no longer on its settlement account, since a window or a debt has taken it
   * @param payable what it would get if the bank had enough cash
   * @param share what it gets now
   * @param reason why the rest waits
   */
  public record Line(
      WithheldNets.Account account,
      long owes,
      long spent,
      long payable,
      long share,
      String reason) {
    /** The amount that stays withheld, in minor units. */
    public long rest() {
      return account.amount() - spent - share;
    }
  }

  /**
   * The plan of one currency.
   *
   * @param missing minor units that the bank lacks for all that is payable
   */
  public record Plan(String currency, List<Line> lines, long missing) {}

  public PayOutPlan(Ledger ledger, CardBank bank, DuePayOuts payOuts) {
    this.ledger = ledger;
    this.bank = bank;
    this.payOuts = payOuts;
    this.catalogue = new Catalogue(ledger);
    this.unpaid = UnpaidNets.of(ledger);
    this.gate = new PayOutGate(ledger);
  }

  /** The returns of collateral that are approved, and whose money has not moved. */
  public List<CardPayments.Payment> returns() {
    CardPayments payments = new CardPayments(ledger);
    return payOuts.due().stream()
        .filter(new CollateralReturns(ledger)::isApproved)
        .filter(one -> !payments.isPaidOut(one))
        .toList();
  }

  /** The plans of those of some currencies in which something is withheld. */
  public List<Plan> read(Set<String> currencies) {
    Map<String, List<WithheldNets.Account>> withheld =
        new WithheldNets(ledger)
            .of(catalogue.members()).stream()
                .filter(account -> currencies.contains(account.currency()))
                .collect(
                    Collectors.groupingBy(
                        WithheldNets.Account::currency, TreeMap::new, Collectors.toList()));
    return withheld.entrySet().stream().map(one -> read(one.getKey(), one.getValue())).toList();
  }

  private Plan read(String currency, List<WithheldNets.Account> accounts) {
    BankTables tables = bank.tables(ledger);
    Map<String, PayOutGate.Standing> standings = gate.read(tables.members());
    Optional<Nostro> nostro = tables.payingFrom(currency, Use.SETTLEMENT);
    long cash = nostro.map(one -> cash(one, tables)).orElseGet(() -> recorded(currency));
    // After the balances: a pay-out that is made in between must not count twice, or its amount
    // would pass for spent. If it does not count at all, the new pay-out is refused and returned.
    Map<String, Long> promised = promised(currency);
    cash -= promised.values().stream().mapToLong(Long::longValue).sum();
    Map<String, Long> refunds = nostro.map(this::refunds).orElse(Map.of());
    Map<String, Long> free = new HashMap<>();
    refunds.forEach(
        (member, amount) -> free.put(member, standings.get(member).in(currency).funds().net()));
    Map<String, Long> unpaidNets = promised.isEmpty() ? Map.of() : unpaidNets();
    List<Line> lines = new ArrayList<>();
    for (WithheldNets.Account account : accounts) {
      lines.add(
          line(
              account,
              standings.get(account.member()),
              promised.getOrDefault(account.member(), 0L),
              unpaidNets.getOrDefault(Accounts.settlement(account.member(), currency), 0L)));
      free.computeIfPresent(account.member(), (member, funds) -> funds - account.amount());
    }
    for (Map.Entry<String, Long> refund : refunds.entrySet()) {
      long funds = free.get(refund.getKey()) - promised.getOrDefault(refund.getKey(), 0L);
      cash -= Math.max(0, Math.min(refund.getValue(), funds));
    }
    return share(currency, lines, cash);
  }

  /** By member, the pay-outs of nets that a server may still book. */
  private Map<String, Long> promised(String currency) {
    List<CardPayments.Payment> unbooked = payOuts.unbooked(currency);
    Set<PayOut> ended = unbooked.isEmpty() ? Set.of() : notApproved();
    return unbooked.stream()
        .map(CardPayments.Payment::asPayOut)
        .filter(one -> !ended.contains(one))
        .collect(Collectors.groupingBy(PayOut::member, Collectors.summingLong(PayOut::amount)));
  }

  /** The pay-outs whose request was declined or has expired. */
  Set<PayOut> notApproved() {
    return new OrderRequests(bank.money(ledger)).notApproved();
  }

  /** The pay-outs of nets that are due, but not booked. */
  public List<CardPayments.Payment> unbooked(String currency) {
    return payOuts.unbooked(currency);
  }

  /** See {@link UnpaidNets}. */
  public Map<String, Long> unpaidNets() {
    Map<String, Long> amounts = unpaid.catchUp().byAccount();
    unpaid.saveIfDue();
    return amounts;
  }

  /**
   * @param unpaid below {@code promised} if a manual pay-out has taken the money of an order that
   *     still waits. That order may yet be withdrawn, so it spends no later net
   */
  private static Line line(
      WithheldNets.Account account, PayOutGate.Standing standing, long promised, long unpaid) {
    String member = account.member();
    String currency = account.currency();
    if (member.equals(MemberName.NETWORK)) {
      // Releases up to 0.8 withheld its nets too. The money stays on its settlement account.
      return new Line(account, 0, account.amount(), 0, 0, "");
    }
    Balances funds = standing.in(currency).funds();
    long left = Math.max(0, Math.min(account.amount(), funds.net() - Math.min(promised, unpaid)));
    long spent = account.amount() - left;
    long owes = standing.in(currency).windows().debits();
    Optional<TallystickException> refusal = standing.refusal();
    if (refusal.isPresent()) {
      return new Line(account, owes, spent, 0, 0, refusal.get().getMessage());
    }
    long has = funds.available() - promised;
    long payable = Math.max(0, Math.min(left, has - owes));
    String reason =
        "%s has %s and owes %s in unsettled windows"
            .formatted(member, Money.format(has, currency), Money.format(owes, currency));
    return new Line(account, owes, spent, payable, payable, reason);
  }

  /** Each share is taken from what the earlier ones have left, so rounding leaves no cash over. */
  private static Plan share(String currency, List<Line> lines, long cash) {
    long wanted = lines.stream().mapToLong(Line::payable).sum();
    if (wanted == 0 || wanted <= cash) {
      return new Plan(currency, lines, 0);
    }
    long missing = wanted - cash;
    String reason = "the bank lacks " + Money.format(missing, currency) + ' ' + currency;
    long left = Math.max(0, cash);
    List<Line> shared = new ArrayList<>();
    for (Line line : lines) {
      if (line.payable() == 0) {
        shared.add(line);
        continue;
      }
      long share =
          BigInteger.valueOf(left)
              .multiply(BigInteger.valueOf(line.payable()))
              .divide(BigInteger.valueOf(wanted))
              .longValueExact();
      shared.add(
          new Line(line.account(), line.owes(), line.spent(), line.payable(), share, reason));
      left -= share;
      wanted -= line.payable();
    }
    return new Plan(currency, shared, missing);
  }

  private long cash(Nostro nostro, BankTables tables) {
    return new NostroFunds(bank.money(ledger)).cash(nostro, tables);
  }

  /** Without a nostro account: the recorded pay-ins less the pay-outs. */
  private long recorded(String currency) {
    List<String> accounts = new ArrayList<>(bank.money(ledger).accounts(Nostro.unlisted(currency)));
    catalogue.members().forEach(member -> accounts.add(Accounts.debt(member.code(), currency)));
    return ledger.balances(accounts, Ledger.NOW).values().stream().mapToLong(Balances::net).sum();
  }

  /**
   * By member, the pay-outs that the bank has rejected or returned and that no operator has made
   * again. Their cash stays reserved.
   */
  private Map<String, Long> refunds(Nostro nostro) {
    Map<String, Long> refunds = new HashMap<>();
    for (OrderBook.Placed placed :
        OrderBook.of(bank.money(ledger)).placed(nostro, 0, Long.MAX_VALUE)) {
      PaymentOrder order = placed.order();
      if (!order.isToPayer() && !order.payee().member().equals(MemberName.NETWORK)) {
        String member = order.payee().member();
        long repeated = DuePayOuts.isAutomatic(order.reference()) ? 0 : order.amount();
        long earlier = Math.max(0, refunds.getOrDefault(member, 0L) - repeated);
        refunds.put(member, earlier + placed.progress().refunded());
      }
    }
    return refunds;
  }
}
