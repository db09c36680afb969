package io.tallystick.cards.scheme.ledger;

import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.SharedAccounts;

/** Names of accounts. A ledger is named by its currency, or {@link Ops#LEDGER}. */
public final class Accounts {
  /** The account debited by transfers of 0. */
  public static final String MARK = "mark";

  /** The account credited by transfers of 0. */
  public static final String MARKED = "marked";

  /** Credited by 1 for each open arbitration, so that a search for them knows when to stop. */
  public static final String ARBITRATIONS = "arbitrations";

  private static final String COVERED = "cards-covered:";

  private Accounts() {}

  /** A transfer of 0, which marks a point in time or stores a text. */
  public static Movement none() {
    return Ops.none(MARK, MARKED);
  }

  /** A member's position: the payer's is debited, the payee's credited. */
  public static String position(String member, String currency) {
    return "pos:" + member + ':' + currency;
  }

  /** The member that owns a position or other account. */
  public static String memberOf(String account) {
    int from = account.indexOf(':') + 1;
    return account.substring(from, account.indexOf(':', from));
  }

  /** Money that a member has paid in. */
  public static String settlement(String member, String currency) {
    return "set:" + member + ':' + currency;
  }

  /** A member's collateral. */
  public static String collateral(String member, String currency) {
    return "col:" + member + ':' + currency;
  }

  /** In {@link Ops#LEDGER}: 1 while a member is suspended. It exists from the first request on. */
  public static String suspended(String member) {
    return "suspended:" + member;
  }

  /** In {@link Ops#LEDGER}: the minor units of settled nets that wait for a pay-out. */
  public static String withheld(String member, String currency) {
    return "withheld:" + member + ':' + currency;
  }

  /** The network's claim on a member that it has covered. It exists only once there was one. */
  public static String covered(String member, String currency) {
    return COVERED + member + ':' + currency;
  }

  public static boolean isCovered(String account) {
    return account.startsWith(COVERED);
  }

  /** A member's external bank. */
  public static String outside(String member, String currency) {
    return SharedAccounts.outside(member, currency).name();
  }

  /** Negative by what a member owes outside the windows. It exists only once there was a debt. */
  public static String debt(String member, String currency) {
    return SharedAccounts.debt("cards", member, currency).name();
  }
}
