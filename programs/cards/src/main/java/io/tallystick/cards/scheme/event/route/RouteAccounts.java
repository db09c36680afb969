package io.tallystick.cards.scheme.event.route;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The accounts of routed authorisations. Their number does not depend on that of the cards. */
public final class RouteAccounts {
  /** Debited with 0 by each step of an authorisation. */
  public static final String STEPS = CardholderAccounts.routed("steps");

  /** Debited with 0 when a message becomes owed, and when it ends. */
  public static final String OWED = CardholderAccounts.routed("owed");

  private static final String MARKED = CardholderAccounts.routed("marked");

  private RouteAccounts() {}

  /** Debited by the holds that reserve a part of an issuer's limit. */
  public static String reserved(String issuer, String currency) {
    return CardholderAccounts.routed(issuer + ':' + currency);
  }

  /** It credits the same account as a hold on a kept card, so one balance has the total. */
  public static Movement reservation(String issuer, String currency, long amount) {
    return new Movement(
        reserved(issuer, currency), CardholderAccounts.issuer(issuer, currency), amount, currency);
  }

  public static boolean isReservation(Movement moved) {
    return CardholderAccounts.isIssuer(moved.credit())
        ? moved.debit().equals(reserved(Accounts.memberOf(moved.credit()), moved.ledger()))
        : CreditAccounts.isReservation(moved);
  }

  /** All that routing to an issuer requires. The others exist wherever {@link #reserved} does. */
  public static List<AccountDraft> drafts(String issuer, Collection<String> currencies) {
    List<AccountDraft> drafts = new ArrayList<>();
    List.of(MARKED, OWED, STEPS).forEach(name -> drafts.add(draft(name, Ops.LEDGER)));
    for (String currency : currencies) {
      drafts.add(draft(CardholderAccounts.issuer(issuer, currency), currency));
      drafts.add(draft(reserved(issuer, currency), currency));
    }
    return drafts;
  }

  private static AccountDraft draft(String name, String ledger) {
    return new AccountDraft(name, ledger, CardholderAccounts.CODE, Set.of());
  }

  static Posting mark(String account, Id id, UserData data, Event event) {
    return new Posting(id, event.code(), Ops.none(account, MARKED), false, data, event.note());
  }
}
