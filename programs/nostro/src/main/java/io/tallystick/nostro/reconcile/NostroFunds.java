package io.tallystick.nostro.reconcile;

import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.InFlight;
import io.tallystick.nostro.register.Register;
import io.tallystick.nostro.register.Registers;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.ledger.Ledger;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * The cash at a settlement bank: the one figure that members' shares and all orders use. It is the
 * bank's balance and the manual pay-ins that the bank has yet to report, less credits in suspense,
 * credits of later value dates, disputed credits and orders under way.
 */
public final class NostroFunds {
  /**
   * @param held minor units, including {@code suspense}
   * @param suspense credits that may be a stranger's; unidentified debits do not offset them
   * @param forward credits of later value dates, which {@code held} excludes
   * @param typed the manual pay-ins in {@code held} that are matched with no credit
   * @param disputed what corrections would take, which {@code held} excludes
   */
  private record Funds(long held, long suspense, long forward, long typed, long disputed) {
    /** What {@code held} may count twice: as a manual pay-in, and as another credit in suspense. */
    long doubtfulBeside(long credit) {
      return Math.min(typed, Math.max(0, suspense - credit));
    }
  }

  private final MemberMoney money;

  public NostroFunds(MemberMoney money) {
    this.money = money;
  }

  /** Minor units that pay-outs can draw on now; negative if the account is overdrawn. */
  public long cash(Nostro nostro, BankTables tables) {
    Funds funds = read(nostro, tables);
    return funds.held - funds.suspense;
  }

  /**
   * Minor units of the own bank's funding that become {@link #cash} on later days, by value date.
   */
  public SortedMap<LocalDate, Long> announced(Nostro nostro, BankTables tables) {
    return Registers.query(
        money,
        registers -> {
          Register register = registers.catchUp(nostro);
          BankLedger bank = new BankLedger(money, nostro, tables, registers);
          LocalDate today = bank.fundingDates().today();
          SortedMap<LocalDate, Long> byDate = new TreeMap<>();
          for (Typed recorded : bank.unreportedPayIns()) {
            recorded
                .valueDate()
                .filter(today::isBefore)
                .ifPresent(day -> byDate.merge(day, recorded.amount(), Long::sum));
          }
          for (BankPayment credit : register.books().payments()) {
            credit
                .placement()
                .valueDate()
                .filter(
                    any ->
                        credit.place() == Place.TYPED
                            || (credit.place().isOfMember()
                                && money
                                    .ownBank()
                                    .equals(Optional.of(credit.placement().subject()))))
                .ifPresent(day -> byDate.merge(day, credit.amount(), Long::sum));
          }
          return byDate;
        });
  }

  /** Minor units that the {@link #cash} lacks until the bank's corrections are decided. */
  public long disputed(Nostro nostro, BankTables tables) {
    return read(nostro, tables).disputed;
  }

  /** Minor units of a member's credits that the bank's corrections would take. */
  public long disputed(Nostro nostro, String member) {
    return Registers.query(
        money,
        registers -> registers.catchUp(nostro).disputed().byMember().getOrDefault(member, 0L));
  }

  /**
   * Refuses an order above the {@link #cash} and the account's credit line. Only the return of a
   * credit may draw on suspense.
   *
   * @param order with the account's current row
   * @param freeCash the part of the cash that the program leaves to this order
   * @throws TallystickException {@code nostro_short}
   */
  public void require(PaymentOrder order, BankTables tables, LongUnaryOperator freeCash) {
    Optional<String> shortage = shortage(order, order.nostro(), tables, freeCash);
    if (shortage.isPresent()) {
      throw BankError.NOSTRO_SHORT.error(shortage.get());
    }
  }

  /** Why {@link #require} would refuse an order from an account; empty if the cash suffices. */
  public Optional<String> shortage(
      PaymentOrder order, Nostro nostro, BankTables tables, LongUnaryOperator freeCash) {
    Funds funds = read(nostro, tables);
    long suspense = order.isToPayer() ? funds.doubtfulBeside(order.amount()) : funds.suspense;
    long free = freeCash.applyAsLong(funds.held - suspense);
    if (free < order.amount() - nostro.creditLine()) {
      return Optional.of(
          "the nostro account %s holds only %s %s after the orders under way%s%s%s: fund it, or load the"
                  .formatted(
                      nostro.name(),
                      MinorUnits.format(free, order.scale()),
                      nostro.currency(),
                      suspense == 0 ? "" : " and without credits in suspense",
                      funds.forward == 0 ? "" : " and without credits of a later value date",
                      funds.disputed == 0
                          ? ""
                          : " and without the disputed "
                              + money.text(funds.disputed, nostro.currency()))
              + " bank's latest statement"
              + swept(nostro));
    }
    return Optional.empty();
  }

  private String swept(Nostro nostro) {
    long swept = new NostroAccount(money, nostro).sweptAt(Ledger.NOW);
    return swept > 0
        ? ". " + money.text(swept, nostro.currency()) + " is in its sweep account"
        : "";
  }

  private Funds read(Nostro nostro, BankTables tables) {
    return Registers.query(money, registers -> read(nostro, tables, registers));
  }

  private Funds read(Nostro nostro, BankTables tables, Registers registers) {
    // Read as of one time, or a debit that is booked meanwhile would count twice or never.
    Register register = registers.catchUp(nostro);
    long atNs = register.atNs();
    NostroAccount account = register.account();
    Map<String, Balances> balances =
        money.ledger().balances(List.of(account.bank(), account.forward()), atNs);
    long forward = balances.get(account.forward()).net();
    List<Long> underWay =
        OrderBook.of(money)
            .activeSince(nostro, atNs)
            .map(order -> new InFlight(order, order.progressAt(atNs)))
            .filter(order -> order.progress().awaitsDebit())
            .map(InFlight::amount)
            .toList();
    BankLedger bank = new BankLedger(money, nostro, tables, registers);
    long typed =
        bank.typedPayIns(atNs).stream()
            .filter(bank.fundingDates()::isCash)
            .mapToLong(Typed::amount)
            .sum();
    long suspense =
        register.books().payments().stream()
            .filter(one -> one.place() == Place.SUSPENSE && !one.placement().isForward())
            .mapToLong(BankPayment::amount)
            .filter(amount -> amount > 0)
            .sum();
    long disputed = register.disputed().cash(underWay);
    long held =
        nostro.openingBalance()
            + balances.get(account.bank()).net()
            + underWay.stream().mapToLong(Long::longValue).sum()
            - forward
            - disputed;
    return new Funds(held + typed, suspense, forward, typed, disputed);
  }
}
