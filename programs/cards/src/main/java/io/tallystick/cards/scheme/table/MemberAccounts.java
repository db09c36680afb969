package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.event.route.CreditAccounts;
import io.tallystick.cards.scheme.event.route.RouteAccounts;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.SharedAccounts;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The accounts that clearing needs: four of each member in each currency, and a few of its own. */
public final class MemberAccounts {
  private static final String HISTORY = "history";
  private static final String LIMITED = "debits_must_not_exceed_credits";

  private static final int POSITION = 610;
  private static final int SETTLEMENT = 620;
  private static final int COLLATERAL = 630;
  private static final int OPERATIONS = 700;

  private MemberAccounts() {}

  /** The account that shows whether a member is suspended. */
  public static AccountDraft suspended(String member) {
    return new AccountDraft(
        Accounts.suspended(member), Ops.LEDGER, OPERATIONS, Set.of(LIMITED, HISTORY));
  }

  /** The account of a member's nets that wait for a pay-out. */
  public static AccountDraft withheld(String member, String currency) {
    return new AccountDraft(
        Accounts.withheld(member, currency), Ops.LEDGER, OPERATIONS, Set.of(LIMITED, HISTORY));
  }

  /** The account of a member's debt. */
  public static AccountDraft debt(String member, String currency) {
    return SharedAccounts.debt("cards", member, currency);
  }

  /** The account of the network's claim on a member. */
  public static AccountDraft covered(String member, String currency) {
    return new AccountDraft(
        Accounts.covered(member, currency),
        currency,
        AccountKind.CARD_BANKS.code(),
        Set.of(LIMITED, HISTORY));
  }

  /** All accounts for these tables, including existing ones. */
  public static List<AccountDraft> of(Tables tables) {
    List<AccountDraft> accounts = new ArrayList<>();
    accounts.add(new AccountDraft(Accounts.MARK, Ops.LEDGER, OPERATIONS, Set.of()));
    accounts.add(new AccountDraft(Accounts.MARKED, Ops.LEDGER, OPERATIONS, Set.of()));
    accounts.add(SharedAccounts.control());
    if (tables.reasons().all().findAny().isPresent()) {
      accounts.add(
          new AccountDraft(Accounts.ARBITRATIONS, Ops.LEDGER, OPERATIONS, Set.of(HISTORY)));
    }
    for (Member member : tables.members().values()) {
      for (String currency : member.currencies()) {
        String code = member.code();
        Set<String> money = Set.of(LIMITED, HISTORY);
        accounts.add(
            new AccountDraft(
                Accounts.position(code, currency), currency, POSITION, Set.of(HISTORY)));
        accounts.add(
            new AccountDraft(Accounts.settlement(code, currency), currency, SETTLEMENT, money));
        accounts.add(
            new AccountDraft(Accounts.collateral(code, currency), currency, COLLATERAL, money));
        accounts.add(SharedAccounts.outside(code, currency));
      }
    }
    tables.bins().routedIssuers().stream()
        .flatMap(
            issuer ->
                RouteAccounts.drafts(issuer, tables.members().get(issuer).currencies()).stream())
        .distinct()
        .forEach(accounts::add);
    accounts.addAll(ofCredits(tables));
    return accounts;
  }

  /** The accounts that reserve original credits. Only routed cards receive those. */
  public static List<AccountDraft> ofCredits(Tables tables) {
    if (tables.bins().routedIssuers().isEmpty()) {
      return List.of();
    }
    Set<AccountDraft> accounts = new LinkedHashSet<>();
    for (Member member : tables.members().values()) {
      for (String currency : member.currencies()) {
        accounts.addAll(CreditAccounts.drafts(member.code(), currency));
      }
    }
    return List.copyOf(accounts);
  }
}
