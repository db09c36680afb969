package io.tallystick.program.ledger;

import io.tallystick.client.Balances;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads balances, and what others have booked to the programs' accounts. */
public interface LedgerBalances {
  /** Stands for the current time. */
  long NOW = 0;

  /** How thoroughly {@link #foreign} searches. */
  enum Search {
    /** What shows in the balances. On accounts without foreign money it reads no history. */
    QUICK,
    /** Reads every transfer, and so also finds those of 0 and lists each hold. */
    COMPLETE
  }

  /**
   * Balances at one time, by account name, without foreign money. A foreign debit counts as a hold.
   * If foreign money was spent, even a limited account is negative. The ledger's limits do count
   * foreign money, so check this before paying anything.
   *
   * @param accounts names; accounts that do not exist have {@link Balances#ZERO}
   * @param atNs nanoseconds since 1970, or {@link #NOW}
   */
  Map<String, Balances> balances(Collection<String> accounts, long atNs);

  /** The current {@link #balances} of one account. */
  default Balances balance(String account) {
    return balances(List.of(account), NOW).get(account);
  }

  /** The current balances of those {@link CardholderAccounts} that exist, by name. */
  default Map<String, Balances> cardholderBalances(Collection<String> accounts) {
    return cardholderBalances(accounts, NOW);
  }

  /** The same as of a time, in nanoseconds since 1970. */
  Map<String, Balances> cardholderBalances(Collection<String> accounts, long atNs);

  /**
   * The accounts of all programs that have foreign transfers or holds, or are {@linkplain
   * Turnover#isFull full}, by name.
   */
  List<ForeignActivity> foreign(Search search);

  /** Empty if the server does not report it, as gateways do not. */
  Optional<HoldRoom> holdRoom();
}
