package io.tallystick.nostro.money;

import io.tallystick.base.TallystickException;
import io.tallystick.client.Attempts;
import io.tallystick.client.Balances;
import io.tallystick.nostro.event.DebtRepaid;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Debts of members who had spent money that was then taken back. A debt is the negative balance of
 * an account that cannot rise above 0. All money that reaches a member repays it first. Not
 * thread-safe.
 */
public final class Debts implements DebtRules {

  private final Ledger ledger;
  private final PrefundedMoney money;

  /** Whether an account shows a debt, since the last {@link #readAgain}. */
  private final Map<String, Boolean> owing = new HashMap<>();

  /**
   * A member's debt.
   *
   * @param amount minor units, above 0
   */
  public record Debt(String member, String currency, long amount) {}

  public Debts(PrefundedMoney money) {
    this.ledger = money.ledger();
    this.money = money;
  }

  /**
   * Whether a debt's transfer is of this class, and so concerns cash at the bank. The reversal of
   * an unauthorised credit also passes through the debt, under its own note, but no cash backs it.
   */
  public static boolean followsCash(Settled row) {
    return DebtRepaid.isRepaymentOrCharge(row);
  }

  /** The account that is negative by a member's debt. */
  private String account(String member, String currency) {
    return SharedAccounts.debt(money.program(), member, currency).name();
  }

  @Override
  public List<Debt> of(Collection<String> members) {
    List<String> names = new ArrayList<>();
    for (String member : members) {
      money.currencies(member).forEach(currency -> names.add(account(member, currency)));
    }
    Map<String, Balances> balances = ledger.balances(names, Ledger.NOW);
    List<Debt> debts = new ArrayList<>();
    for (String member : members) {
      for (String currency : money.currencies(member)) {
        long amount = -balances.get(account(member, currency)).net();
        if (amount > 0) {
          debts.add(new Debt(member, currency, amount));
        }
      }
    }
    return debts;
  }

  @Override
  public void readAgain() {
    owing.clear();
  }

  @Override
  public List<Posting> repayment(String member, Nostro nostro, long amount, String key) {
    return repayment(member, nostro.currency(), money.account(member, nostro), amount, key);
  }

  /** Like {@link #repayment}, for a manual pay-in to this account. */
  public List<Posting> repaymentOfTyped(
      String member, String currency, String account, long amount, String reference) {
    return repayment(member, currency, account, amount, "typed " + account + '/' + reference);
  }

  private List<Posting> repayment(
      String member, String currency, String account, long amount, String key) {
    String owes = account(member, currency);
    if (!owing.computeIfAbsent(owes, name -> ledger.balance(name).net() < 0)) {
      return List.of();
    }
    return List.of(
        repay(money.ids().of("repaid/" + key), new Movement(account, owes, amount, currency)));
  }

  /** The ledger moves at most the debt. */
  private static Posting repay(Id id, Movement movement) {
    return new DebtRepaid().posting(id, movement).asProbe();
  }

  @Override
  public List<Posting> cover(String member, Nostro nostro, long amount, String key) {
    long own = own(member, nostro.currency(), money.account(member, nostro));
    return own >= amount ? List.of() : charge(member, nostro, amount - own, key);
  }

  @Override
  public List<Posting> charge(String member, Nostro nostro, long amount, String key) {
    String currency = nostro.currency();
    AccountDraft debt = SharedAccounts.debt(money.program(), member, currency);
    ledger.open(List.of(debt));
    owing.put(debt.name(), true);
    Movement movement = new Movement(debt.name(), money.account(member, nostro), amount, currency);
    return List.of(Posting.of(money.ids().of("owed/" + key), Codes.BANK_DEBT, movement));
  }

  @Override
  public List<Debt> collect(Collection<String> members) {
    List<Debt> debts = of(members);
    debts.forEach(this::collect);
    return debts.isEmpty() ? debts : of(members);
  }

  private void collect(Debt debt) {
    String account = money.account(debt.member(), debt.currency());
    String owes = account(debt.member(), debt.currency());
    // Two programs that read the same debt use the same id, so that only one of them collects.
    Balances owed = ledger.balance(owes);
    String key = "collected/" + owes + '/' + owed.creditsPosted() + '/';
    long amount = Math.min(-owed.net(), own(debt.member(), debt.currency(), account));
    if (amount == 0) {
      return;
    }
    int attempt = Attempts.firstUsable(number -> ledger.isRefused(money.ids().of(key + number)));
    // If the ledger refuses, the debt remains for the next call.
    Movement movement = new Movement(account, owes, amount, debt.currency());
    ledger.submit(List.of(repay(money.ids().of(key + attempt), movement))).join();
  }

  /**
   * Collects a member's debts, and refuses a pay-out while one remains in any currency.
   *
   * @throws TallystickException {@code member_owes}
   */
  public void requireNone(String member) {
    List<Debt> debts = collect(List.of(member));
    if (!debts.isEmpty()) {
      Debt debt = debts.get(0);

      throw ProgramError.MEMBER_OWES.error(
          "%s owes %s: nothing is paid out until it has paid that in"
              .formatted(member, money.text(debt.amount(), debt.currency())));
    }
  }

  /** The member's own money in an account, 0 or more: neither on hold nor its credit line. */
  private long own(String member, String currency, String account) {
    return Math.max(0, ledger.balance(account).available() - money.creditLine(member, currency));
  }
}
