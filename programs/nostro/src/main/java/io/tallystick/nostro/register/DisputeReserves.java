package io.tallystick.nostro.register;

import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.entry.MoneyMoved;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.money.PrefundedMoney;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Reserves;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps members' {@link Reserves} equal to the {@link DisputedCredits}, so that settlement and
 * limits read a balance instead of the bank's books. No program runs when a dispute is dismissed,
 * so its reserve lasts until the next {@link #update}.
 */
public final class DisputeReserves {
  private static final int ATTEMPTS_MAX = 20;

  private final PrefundedMoney money;
  private final BankTables tables;
  private final Ledger ledger;
  private final Reserves reserves;

  public DisputeReserves(PrefundedMoney money, BankTables tables) {
    this.money = money;
    this.tables = tables;
    this.ledger = money.ledger();
    this.reserves = new Reserves(money.program());
  }

  /** {@link #update()} for any program. A bank's own desk keeps no funds to reserve. */
  public static void update(MemberMoney money, BankTables tables) {
    if (money instanceof PrefundedMoney prefunded) {
      new DisputeReserves(prefunded, tables).update();
    }
  }

  /** Any number of programs may update at once. */
  public void update() {
    if (tables.nostros().isEmpty()) {
      return;
    }
    Map<String, Nostro> accounts = new LinkedHashMap<>();
    tables.members().forEach(member -> accounts.putAll(accounts(member)));
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      if (adjust(accounts)) {
        return;
      }
    }
    throw BankError.ENTRY_NOT_BOOKED.error(
        "the reserves for disputed credits kept changing: run bank import again");
  }

  /** Returns whether the reserves were right. */
  private boolean adjust(Map<String, Nostro> accounts) {
    // Read before the books. An id follows from these balances, so no older view undoes a newer
    // one.
    Map<String, Balances> balances =
        ledger.balances(accounts.keySet().stream().map(reserves::account).toList(), Ledger.NOW);
    Map<String, Long> disputed = Registers.query(money, this::disputed);
    boolean wereRight = true;
    for (Map.Entry<String, Nostro> funds : accounts.entrySet()) {
      String reserve = reserves.account(funds.getKey());
      long change = disputed.getOrDefault(funds.getKey(), 0L) - balances.get(reserve).net();
      if (change != 0) {
        move(new NostroAccount(money, funds.getValue()), reserve, balances.get(reserve), change);
        wereRight = false;
      }
    }
    return wereRight;
  }

  /** By member's account. */
  private Map<String, Long> disputed(Registers registers) {
    Map<String, Long> all = new HashMap<>();
    for (Nostro nostro : tables.nostros()) {
      registers
          .catchUp(nostro)
          .disputed()
          .byMember()
          .forEach((member, lost) -> all.merge(money.account(member, nostro), lost, Long::sum));
    }
    return all;
  }

  private void move(NostroAccount account, String reserve, Balances before, long change) {
    String total = reserves.total(account.nostro().currency());
    ledger.open(List.of(account.withHistory(total), account.withHistory(reserve)));
    Movement movement = account.between(total, reserve, change);
    String key = reserve + '/' + before.debitsPosted() + '/' + before.creditsPosted();
    String detail = change > 0 ? "disputed, and so reserved" : "no longer reserved";
    List<RowResult> results =
        ledger.submit(List.of(new MoneyMoved(detail).posting(money.ids(), key, movement))).join();
    RowResult result = ChainResult.of(results).result();
    if (!result.isSettled() && !result.isTakenOtherwise()) {
      throw BankError.ENTRY_REFUSED.error(
          "the ledger refused to change " + reserve + ": " + result.result());
    }
  }

  /** A member's accounts, each with a nostro account that funds it. */
  private Map<String, Nostro> accounts(String member) {
    Map<String, Nostro> accounts = new LinkedHashMap<>();
    tables.nostros().stream()
        .filter(nostro -> money.has(member, nostro.currency()))
        .forEach(nostro -> accounts.putIfAbsent(money.account(member, nostro), nostro));
    return accounts;
  }

  /**
   * Refuses a pay-out, in any currency, to a member that has spent disputed money.
   *
   * @throws TallystickException {@code credit_disputed}
   */
  public void requireUnspent(String member) {
    Map<String, Nostro> accounts = accounts(member);
    List<String> names = reserves.with(accounts.keySet());
    Map<String, Balances> balances =
        names.isEmpty() ? Map.of() : ledger.balances(names, Ledger.NOW);
    accounts.forEach(
        (funds, nostro) -> {
          String currency = nostro.currency();
          long spent =
              reserves.amount(balances, funds) == 0
                  ? 0
                  : reserves.spent(balances, funds, money.creditLine(member, currency));
          if (spent > 0) {
            throw hasSpent(member, money.text(spent, currency));
          }
        });
  }

  /**
   * @param amount with its currency
   */
  public static TallystickException hasSpent(String member, String amount) {
    return BankError.CREDIT_DISPUTED.error(
        "%s has spent %s of a credit that the bank disputes: nothing is paid out until it has paid that in, or the item in bank item list is decided"
            .formatted(member, amount));
  }
}
