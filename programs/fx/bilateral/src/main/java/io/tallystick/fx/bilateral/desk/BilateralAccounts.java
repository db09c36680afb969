package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.SharedAccounts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The accounts of a bank's own desk. Together they have what has reached its nostro accounts. */
public final class BilateralAccounts {
  private BilateralAccounts() {}

  /**
   * Payables and receipts credit it, and receivables and orders debit it.
   *
   * @param member a counterparty; for the own bank, the account has the funding of its nostros
   */
  public static String of(String member, String currency) {
    return Accounts.counterparty(member, currency);
  }

  /** The counterpart of payables and receivables. */
  static String traded(String currency) {
    return "fx-traded:" + currency;
  }

  static String writtenOff(String currency) {
    return "fx-written-off:" + currency;
  }

  public static List<String> all(Collection<String> members, String currency) {
    return Stream.concat(
            Stream.of(traded(currency), writtenOff(currency)),
            members.stream().map(member -> of(member, currency)))
        .toList();
  }

  /** The accounts that the members need in the currencies, beside those of every desk. */
  public static List<AccountDraft> drafts(
      Collection<String> members, Collection<String> currencies) {
    List<AccountDraft> drafts = new ArrayList<>(Accounts.drafts(List.of(), List.of()));
    for (String currency : currencies) {
      all(members, currency)
          .forEach(
              name ->
                  drafts.add(
                      new AccountDraft(
                          name, currency, AccountKind.DESK_BANKS.code(), Set.of("history"))));
      members.forEach(member -> drafts.add(SharedAccounts.outside(member, currency)));
    }
    return drafts;
  }
}
