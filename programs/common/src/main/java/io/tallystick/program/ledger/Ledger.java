package io.tallystick.program.ledger;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.client.RowResult;
import io.tallystick.protocol.Id;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The ledger's interface for programs. Every method can be retried after any failure: ids prevent
 * duplicates.
 *
 * <p>Any participant can write a transfer with a program's code and note. Searches, histories and
 * lookups therefore return only what the program's own participant submitted between the
 * {@linkplain AccountKind programs' accounts}. Everything else on these accounts is {@linkplain
 * #foreign foreign}.
 */
public interface Ledger {
  /** Maximum number of rows in a request. */
  int ROWS_MAX = 8_190;

  /** Stands for the current time. */
  long NOW = 0;

  /** How thoroughly {@link #foreign} searches. */
  enum Search {
    /** What shows in the balances. On accounts without foreign money it reads no history. */
    QUICK,
    /** Reads every transfer, and so also finds those of 0 and lists each hold. */
    COMPLETE
  }

  /** Increases whenever the ledger is restored or rebuilt, which may discard transfers. */
  long epoch();

  /** Where snapshots of what was read from this ledger belong; empty if none are kept. */
  Optional<Path> snapshotFolder();

  /** Reports a condition that stops nothing to the operator. */
  void warn(String message);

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

  /** Empty if the ledger never went back. */
  Optional<Restore> lastRestore();

  /**
   * The pay-outs and orders of all the participant's programs that recoveries have discarded, by
   * the epoch that each began. Only a node whose folder was recovered has a list.
   */
  SortedMap<Long, List<Settled>> discarded();

  /**
   * Whether the ledger was recovered, and no operator has confirmed that yet. A bank may then have
   * executed orders that the ledger has forgotten.
   */
  default boolean holdsPayOuts() {
    return lastRestore().filter(Restore::holdsPayOuts).isPresent();
  }

  /**
   * Whether {@link Ops#CONTROL} once had a policy. Ask only after it answered {@link
   * Ops#NO_POLICY}, which it does both before its first policy and after the loss of one. The
   * operator is warned of a loss.
   */
  boolean isPolicyLost();

  /** The current policy of {@link Ops#CONTROL}. */
  default ApprovalPolicy approvalPolicy() {
    return ApprovalPolicy.NO_APPROVERS;
  }

  /** Called before money is paid out or an order is written, also for a repeat. */
  default void requirePayOutsAllowed() {
    if (holdsPayOuts()) {
      throw TallystickException.of(
          ErrorKind.CONFLICT,
          "pay_outs_held",
          "the ledger was restored and may have forgotten payments that the bank has made, so"
              + " nothing is paid out until an operator runs ./tallystick pay-out resume: see"
              + " Resume pay-outs in docs/guides/recovery.md");
    }
  }

  /** The id under which the ledger stores a transfer of this program. */
  PublicId publicId(Id id);

  /**
   * Balances at one time, by account name, without foreign money. A foreign debit counts as a hold.
   * If foreign money was spent, even a limited account is negative. The ledger's limits do count
   * foreign money, so check this before paying anything.
   *
   * @param accounts names; accounts that do not exist have {@link Balances#ZERO}
   * @param atNs nanoseconds since 1970, or {@link #NOW}
   */
  Map<String, Balances> balances(Collection<String> accounts, long atNs);

  /**
   * The accounts of all programs that have foreign transfers or holds, or are {@linkplain
   * Turnover#isFull full}, by name.
   */
  List<ForeignActivity> foreign(Search search);

  /**
   * The time of the newest transfer, in nanoseconds since 1970. Later transfers have later times.
   */
  long newestNs();

  /**
   * A settled transfer by the id with which this program submitted it, unless it has one of the
   * {@link AcceptorCodes}.
   */
  Optional<Settled> find(Id id);

  /** The same with any code: for messages of card acceptors, and for snapshots' anchors. */
  Optional<Settled> findAnyCode(Id id);

  /** What became of each of these ids, in their order. On a server, thousands take one request. */
  default List<Lookup> findAll(List<Id> ids) {
    return ids.stream()
        .map(
            id ->
                find(id)
                    .map(Lookup::of)
                    .orElseGet(() -> isRefused(id) ? Lookup.REFUSED : Lookup.UNUSED))
        .toList();
  }

  /** The rows of all chains that wait for approval at {@link Ops#CONTROL}, oldest first. */
  List<WaitingRow> awaitingApproval();

  /** What became of exactly this chain, which has an {@link Ops#approval}. Requests nothing. */
  RequestState requestState(List<Posting> chain);

  /**
   * Refused transfers of a code, as far back as a bounded effort reaches. For charts only.
   *
   * @param fromNs in nanoseconds since 1970; some earlier ones may be included
   */
  RefusedTransfers refusedSince(int code, long fromNs);

  /** Whether a refusal has used up an id, so that it can never settle. */
  boolean isRefused(Id id);

  /** The amount that was requested under an id that a refusal has used up. */
  OptionalLong refusedAmount(Id id);

  /** The current balances of those {@link CardholderAccounts} that exist, by name. */
  Map<String, Balances> cardholderBalances(Collection<String> accounts);

  /**
   * Passes on the program's transfers of one account, newest first, and whatever ended its holds.
   *
   * @param fromNs not before, in nanoseconds since 1970
   * @param wantsMore returns false to end the reading
   */
  void history(String account, long fromNs, Predicate<Settled> wantsMore);

  /** {@link #history} of many accounts. On a server, thousands take a few requests. */
  default void histories(List<HistoryRead> reads) {
    reads.forEach(read -> history(read.account(), read.fromNs(), read.wantsMore()));
  }

  /** A settled transfer by the id under which the ledger stores it. */
  Optional<Settled> find(PublicId id);

  /**
   * Passes on all transfers of the program, oldest first, in constant memory.
   *
   * @param fromNs not before, in nanoseconds since 1970
   * @param toNs not after
   */
  void transfers(long fromNs, long toNs, Consumer<Settled> each);

  /**
   * Passes on the program's transfers of one account, oldest first, in constant memory and without
   * reading other accounts.
   *
   * @param fromNs not before, in nanoseconds since 1970
   * @param toNs not after
   */
  void transfersOf(String account, long fromNs, long toNs, Consumer<Settled> each);

  /**
   * {@link #find(PublicId)} of many ids, in their order. On a server, thousands take one request.
   */
  default List<Optional<Settled>> findAllStored(List<PublicId> ids) {
    return ids.stream().map(this::find).toList();
  }

  /** Empty if the server does not report it, as gateways and earlier releases do not. */
  Optional<HoldRoom> holdRoom();

  /**
   * Passes on every chain in the programs' ledgers, whoever submitted it: newest first, each with
   * its rows in order. A transfer without links is a chain of one.
   *
   * @param fromNs not before, in nanoseconds since 1970
   * @param toNs not after; a time up to which everything has settled
   */
  void chains(long fromNs, long toNs, Consumer<List<ChainRow>> each);

  /** Settled transfers, oldest first. */
  List<Settled> find(Query query);

  /** Passes on matching transfers, newest first, in constant memory. */
  void forEach(Query query, Consumer<Settled> each);

  /** The newest matching transfer. */
  Optional<Settled> latest(Query query);

  /** The newest matching transfers, newest first. On a server, older ones are not read. */
  default List<Settled> latest(Query query, int rowsMax) {
    List<Settled> rows = new ArrayList<>();
    forEach(query, rows::add);
    return rows.stream().limit(rowsMax).toList();
  }
}
