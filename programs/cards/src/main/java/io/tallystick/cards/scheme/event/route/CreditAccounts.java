package io.tallystick.cards.scheme.event.route;

import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Movement;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The accounts of the holds that reserve original credits. Such a hold is never posted. */
public final class CreditAccounts {
  /**
   * How long a hold outlasts its credit's term: 30 years, so only a step ends it. The term can
   * still be read from the hold's timeout.
   */
  public static final int OVERDUE_SECONDS = 30 * 365 * 86_400;

  private static final String PREFIX = CardholderAccounts.routed("credits:");

  private CreditAccounts() {}

  /** Debited by an acquirer's reservations. */
  public static String of(String acquirer, String currency) {
    return PREFIX + acquirer + ':' + currency;
  }

  /** Credited by the reservations of all acquirers. */
  public static String all(String currency) {
    return PREFIX + currency;
  }

  public static Movement reservation(String acquirer, String currency, long amount) {
    return new Movement(of(acquirer, currency), all(currency), amount, currency);
  }

  static boolean isReservation(Movement moved) {
    return moved.debit().startsWith(PREFIX) && moved.credit().equals(all(moved.ledger()));
  }

  public static List<AccountDraft> drafts(String acquirer, String currency) {
    return Stream.of(of(acquirer, currency), all(currency))
        .map(name -> new AccountDraft(name, currency, CardholderAccounts.CODE, Set.of()))
        .toList();
  }
}
