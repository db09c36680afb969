package io.tallystick.program.ledger;

import io.tallystick.client.RowResult;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Opens accounts and books transfers. */
public interface LedgerWrites {
  /** Maximum number of rows in a request. */
  int ROWS_MAX = 8_190;

  /** Decimal places of ledgers, by code. Creates missing ledgers. */
  Map<String, Integer> scales(Set<String> ledgers);

  /** Opens accounts that no other participant can credit. Existing ones keep their balances. */
  void open(List<AccountDraft> accounts);

  /**
   * Submits rows in one request and returns one result per row, in order. Retries until the outcome
   * is known. Results have timestamps, and the amounts that posts and balancing rows moved.
   *
   * <p>Several lists can be in flight, and the ledger applies them in any order. If too many are,
   * the call blocks.
   */
  CompletableFuture<List<RowResult>> submit(List<Posting> rows);
}
