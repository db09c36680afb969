package io.tallystick.queue.settle.chain;

import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.SharedAccounts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Accounts of the queue. */
public final class QueueAccounts {
  /** Debit account of transfers of 0. */
  static final String QUEUE = "queue";

  private static final String QUEUED = "queued";

  private static final String LIMITED = "debits_must_not_exceed_credits";
  private static final String OWING = "credits_must_not_exceed_debits";
  private static final String HISTORY = "history";

  private static final int PAYING = 860;
  private static final int ADVANCING = 861;
  private static final int OPERATIONS = 862;

  private QueueAccounts() {}

  /** A bank's balance in the queue, never negative. */
  public static String paying(String bank, String currency) {
    return "pay:" + bank + ':' + currency;
  }

  /** The bank's external account. */
  public static String outside(String bank, String currency) {
    return SharedAccounts.outside(bank, currency).name();
  }

  /** Negative by the foreign money that a bank spent before it was quarantined. */
  public static String debt(String bank, String currency) {
    return SharedAccounts.debt("queue", bank, currency).name();
  }

  /** Advances funds within a chain. It never holds a balance of its own. */
  public static String advancing(String currency) {
    return "lsm:" + currency;
  }

  /** Always empty and limited, so that a probe of it fails unless the amount is 0. */
  public static String empty(String currency) {
    return "lsm-empty:" + currency;
  }

  /** A transfer of 0 that carries a note. */
  public static Movement none() {
    return Ops.none(QUEUE, QUEUED);
  }

  /** The debit of {@code control}. */
  public static Movement approval() {
    return Ops.approval(QUEUED);
  }

  /** All accounts required for payments between some banks in a currency. */
  public static List<AccountDraft> of(Collection<String> banks, String currency) {
    List<AccountDraft> accounts = new ArrayList<>();
    accounts.add(new AccountDraft(QUEUE, Ops.LEDGER, OPERATIONS, Set.of()));
    accounts.add(new AccountDraft(QUEUED, Ops.LEDGER, OPERATIONS, Set.of()));
    accounts.add(SharedAccounts.control());
    accounts.add(new AccountDraft(advancing(currency), currency, ADVANCING, Set.of(OWING)));
    accounts.add(new AccountDraft(empty(currency), currency, ADVANCING, Set.of(LIMITED)));
    for (String bank : banks) {
      accounts.add(
          new AccountDraft(paying(bank, currency), currency, PAYING, Set.of(LIMITED, HISTORY)));
      accounts.add(SharedAccounts.outside(bank, currency));
    }
    return accounts;
  }
}
