package io.tallystick.nostro.money;

import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Posting;
import java.util.Collection;
import java.util.List;

/** How a program treats a debit beyond a member's balance. */
public interface DebtRules {
  /** The member's account goes negative, so no separate debt arises. */
  DebtRules NONE = new DebtRules() {};

  /** The debts of these members in all their currencies, by one request. */
  default List<Debts.Debt> of(Collection<String> members) {
    return List.of();
  }

  /** Clears the cache of debtors. */
  default void readAgain() {}

  /**
   * Rows that follow a credit of a member's account and repay its debt from it; empty without one.
   *
   * @param key identifies the credit
   */
  default List<Posting> repayment(String member, Nostro nostro, long amount, String key) {
    return List.of();
  }

  /** Rows that precede a debit of a member's account: what it lacks now becomes its debt. */
  default List<Posting> cover(String member, Nostro nostro, long amount, String key) {
    return List.of();
  }

  /**
   * Rows that precede a debit which may wait for approval, and so cannot depend on the balance: all
   * of it becomes a debt, for {@link #collect}.
   */
  default List<Posting> charge(String member, Nostro nostro, long amount, String key) {
    return List.of();
  }

  /**
   * Repays debts from what the members have, such as the proceeds of a settlement.
   *
   * @return the debts that remain
   */
  default List<Debts.Debt> collect(Collection<String> members) {
    return List.of();
  }
}
