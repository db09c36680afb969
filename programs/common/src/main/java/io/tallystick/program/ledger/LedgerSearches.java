package io.tallystick.program.ledger;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Finds the program's transfers by code, account and time. */
public interface LedgerSearches {
  /**
   * The time of the newest transfer, in nanoseconds since 1970. Later transfers have later times.
   */
  long newestNs();

  /** Settled transfers, oldest first. */
  List<Settled> find(Query query);

  /** Passes on matching transfers, newest first, in constant memory. */
  void forEach(Query query, Consumer<Settled> each);

  /** The newest matching transfers, newest first. On a server, older ones are not read. */
  List<Settled> latest(Query query, int rowsMax);

  /** The newest matching transfer. */
  default Optional<Settled> latest(Query query) {
    return latest(query, 1).stream().findFirst();
  }

  /**
   * Passes on the program's transfers of one account, newest first, and whatever ended its holds.
   *
   * @param fromNs not before, in nanoseconds since 1970
   * @param wantsMore returns false to end the reading
   */
  void history(String account, long fromNs, Predicate<Settled> wantsMore);

  /** {@link #history} of many accounts. On a server, thousands take a few requests. */
  void histories(List<HistoryRead> reads);

  /**
   * Passes on the program's transfers in some ledgers, oldest first. On a server, each batch that
   * has any costs one request.
   *
   * @param ledgers their codes
   * @param fromNs not before, in nanoseconds since 1970
   * @param toNs not after
   */
  void transfersIn(Set<String> ledgers, long fromNs, long toNs, Consumer<Settled> each);

  /**
   * Passes on the program's transfers of one account, oldest first, in constant memory and without
   * reading other accounts.
   *
   * @param fromNs not before, in nanoseconds since 1970
   * @param toNs not after
   */
  void transfersOf(String account, long fromNs, long toNs, Consumer<Settled> each);

  /**
   * Passes on every chain in the programs' ledgers, whoever submitted it: newest first, each with
   * its rows in order. A transfer without links is a chain of one.
   *
   * @param fromNs not before, in nanoseconds since 1970
   * @param toNs not after; a time up to which everything has settled
   */
  void chains(long fromNs, long toNs, Consumer<List<ChainRow>> each);

  /**
   * Refused transfers of a code, as far back as a bounded effort reaches. For charts only.
   *
   * @param fromNs in nanoseconds since 1970; some earlier ones may be included
   */
  RefusedTransfers refusedSince(int code, long fromNs);
}
