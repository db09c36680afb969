package io.tallystick.fx.trades.ledger;

import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.SharedAccounts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Names of the desk's accounts. */
public final class Accounts {
  /** Debit account of transfers of 0. */
  public static final String TURN = "turn";

  /** Credit account of transfers of 0 and of approvals. */
  public static final String TURNED = "turned";

  /** Debit account of copies of the desk's snapshot, apart from the history that they spare. */
  public static final String SNAPSHOTS = "snapshots";

  private static final String BALANCE = "fx:";
  private static final String LIMITED = "debits_must_not_exceed_credits";
  private static final String HISTORY = "history";

  private Accounts() {}

  /** A member's balance, including the short limit granted from {@link #line}. */
  public static String balance(String member, String currency) {
    return BALANCE + member + ':' + currency;
  }

  /** Whether an account is a member's balance. */
  public static boolean isBalance(String account) {
    return account.startsWith(BALANCE);
  }

  /** The member whose {@link #balance} it is. */
  public static String memberOf(String balance) {
    return balance.substring(BALANCE.length(), balance.lastIndexOf(':'));
  }

  /** Grants a member's short limit: its negative balance is the limit. */
  public static String line(String member, String currency) {
    return "line:" + member + ':' + currency;
  }

  /** Negative by what a member has spent of money that was then taken back. Keeps no history. */
  public static String debt(String member, String currency) {
    return debtDraft(member, currency).name();
  }

  /** Opened with the first debt. */
  public static AccountDraft debtDraft(String member, String currency) {
    return SharedAccounts.debt("fx", member, currency);
  }

  /** Negative by a member's loss shares that are not collected yet. */
  public static String lossShare(String member, String currency) {
    return "fx-share:" + member + ':' + currency;
  }

  /** Opened with the first share. */
  public static AccountDraft lossShareDraft(String member, String currency) {
    return new AccountDraft(
        lossShare(member, currency), currency, AccountKind.DESK_BANKS.code(), Set.of(HISTORY));
  }

  /** The accounts whose total is what a member has brought to the nostro account. */
  public static List<String> money(String member, String currency) {
    return List.of(
        balance(member, currency),
        line(member, currency),
        debt(member, currency),
        lossShare(member, currency));
  }

  /** A member's external account, debited by pay-ins. */
  public static String bank(String member, String currency) {
    return SharedAccounts.outside(member, currency).name();
  }

  /** At a bank's own desk: what the bank owes a counterparty, less what it is owed. */
  public static String counterparty(String member, String currency) {
    return "fx-counterparty:" + member + ':' + currency;
  }

  /** Funds received on the nostro account. */
  public static String nostro(String currency) {
    return "nostro:" + currency;
  }

  /** Negative by what has left beyond {@link #nostro}, which cannot fall below 0. */
  public static AccountDraft overdraft(String currency) {
    return new AccountDraft(
        "fx-overdraft:" + currency, currency, AccountKind.DESK_BANKS.code(), Set.of());
  }

  /** Counterpart of {@link #nostro}. */
  public static String outside(String currency) {
    return "outside:" + currency;
  }

  /** A member's pay-in; a pay-out moves it {@linkplain Movement#back back}. */
  public static Movement paidIn(String member, String currency, long amount) {
    return new Movement(bank(member, currency), balance(member, currency), amount, currency);
  }

  /** The same money in the desk's record of its nostro account. */
  public static Movement received(String currency, long amount) {
    return new Movement(outside(currency), nostro(currency), amount, currency);
  }

  /** A transfer of 0 that carries a note. */
  public static Movement none() {
    return Ops.none(TURN, TURNED);
  }

  /** All accounts that the members need in the currencies. */
  public static List<AccountDraft> drafts(
      Collection<String> members, Collection<String> currencies) {
    List<AccountDraft> drafts = new ArrayList<>();
    drafts.add(new AccountDraft(TURN, Ops.LEDGER, Code.TURN, Set.of()));
    drafts.add(new AccountDraft(TURNED, Ops.LEDGER, Code.TURN, Set.of()));
    drafts.add(new AccountDraft(SNAPSHOTS, Ops.LEDGER, Code.SNAPSHOT, Set.of()));
    drafts.add(SharedAccounts.control());
    for (String currency : currencies) {
      drafts.add(new AccountDraft(nostro(currency), currency, Code.PAY_IN, Set.of(LIMITED)));
      drafts.add(new AccountDraft(outside(currency), currency, Code.PAY_IN, Set.of()));
      for (String member : members) {
        drafts.add(
            new AccountDraft(
                balance(member, currency), currency, Code.LEG, Set.of(LIMITED, HISTORY)));
        drafts.add(new AccountDraft(line(member, currency), currency, Code.LIMIT, Set.of(HISTORY)));
        drafts.add(SharedAccounts.outside(member, currency));
      }
    }
    return drafts;
  }
}
