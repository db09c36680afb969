package io.tallystick.program.ledger;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Accounts that several programs use on one ledger. All programs open them with the same flags,
 * since the ledger refuses an existing account with different flags.
 */
public final class SharedAccounts {
  /** Debited by the transfers that vouch for snapshots, and by those of leases. */
  public static final String ANCHOR = "anchor";

  public static final String ANCHORED = "anchored";

  private static final int OUTSIDE = 640;
  private static final int OPERATIONS = 700;
  private static final int DEBT = 900;

  public static final String QUARANTINE_PREFIX = "quarantine:";

  private SharedAccounts() {}

  public static boolean isQuarantine(String account) {
    return account.startsWith(QUARANTINE_PREFIX);
  }

  /** The guarded account {@link Ops#CONTROL}. */
  public static AccountDraft control() {
    return new AccountDraft(Ops.CONTROL, Ops.LEDGER, OPERATIONS, Set.of("guarded"));
  }

  /** {@link #ANCHOR} and {@link #ANCHORED}. */
  public static List<AccountDraft> anchors() {
    return Stream.of(ANCHOR, ANCHORED)
        .map(name -> new AccountDraft(name, Ops.LEDGER, OPERATIONS, Set.of()))
        .toList();
  }

  /**
   * A member's debt to a program: negative by the amount owed.
   *
   * @param program {@code cards}, {@code fx} or {@code queue}
   */
  public static AccountDraft debt(String program, String member, String currency) {
    return new AccountDraft(
        program + "-owes:" + member + ':' + currency,
        currency,
        DEBT,
        Set.of("credits_must_not_exceed_debits"));
  }

  /** A member's account at an external bank, which pay-ins debit. */
  public static AccountDraft outside(String member, String currency) {
    return new AccountDraft("ext:" + member + ':' + currency, currency, OUTSIDE, Set.of("history"));
  }
}
