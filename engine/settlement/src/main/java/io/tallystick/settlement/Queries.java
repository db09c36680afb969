package io.tallystick.settlement;

import io.tallystick.ledger.HoldFilter;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Views.AccountRow;
import io.tallystick.settlement.Views.AccountsAt;
import io.tallystick.settlement.Views.BalanceRow;
import io.tallystick.settlement.Views.BatchRow;
import io.tallystick.settlement.Views.DebitRecords;
import io.tallystick.settlement.Views.LedgerRow;
import io.tallystick.settlement.Views.ListedMember;
import io.tallystick.settlement.Views.MemberRow;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.ProofRow;
import io.tallystick.settlement.Views.RefusalPage;
import io.tallystick.settlement.Views.SealedRecord;
import io.tallystick.settlement.Views.TransferAndEnd;
import io.tallystick.settlement.Views.TransferRow;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Queries to the engine. Unless stated otherwise, each is linearizable, that is, read after a read
 * barrier. None blocks the caller. Failures are {@code TallystickException}: {@code
 * history_not_kept} (UNPROCESSABLE), {@code cursor_invalid} (INVALID), UNAVAILABLE.
 */
public interface Queries extends Lookups {
  /**
   * The point of the order for all reads of a request. Waits for a read barrier, if required, only
   * once.
   */
  CompletionStage<ReadPoint> at(Consistency consistency);

  /** The random id of the group's history, from memory. It stays the same in later epochs. */
  UUID groupId();

  /** All declared ledgers with totals, by number. */
  CompletionStage<List<LedgerRow>> ledgers();

  /** The same without the private ledgers in which an owner is neither registrar nor holder. */
  CompletionStage<List<LedgerRow>> ledgersOf(int owner);

  /** Open holds. */
  CompletionStage<Page<TransferRow>> holds(HoldFilter filter);

  /**
   * Transfers in the order of their ids, each with the end of its hold, all after the same batch.
   */
  CompletionStage<List<Optional<TransferAndEnd>>> transfersById(List<Id> ids);

  /** Accounts in the order of their ids, all after the same batch. */
  CompletionStage<List<Optional<AccountRow>>> accountsById(List<Id> ids);

  /**
   * The first page of each account's history, in the order of the ids; empty for an account that
   * does not exist or is hidden. The list ends early, after at least one account, once the pages
   * have {@code rowsMax} rows.
   */
  CompletionStage<List<Optional<Page<TransferRow>>>> latestTransfers(
      List<Id> accounts, Predicate<AccountRow> visible, HistoryFilter filter, int rowsMax);

  /** A participant with all its keys; empty if there is none with this code. */
  CompletionStage<Optional<MemberRow>> participant(String code);

  /** All participants in order of creation. */
  CompletionStage<Page<ListedMember>> participants(String cursor, int limit);

  /** Participants and keys, from memory; complete after a read barrier. */
  MemberDirectory members();

  /**
   * The account at {@code timestamp}, after all records with that timestamp or an earlier one: its
   * balances, whether it was closed, and the height of the last batch that changed it.
   */
  CompletionStage<Optional<AccountRow>> accountAt(long idHigh, long idLow, long timestamp);

  /**
   * Several accounts at a single point in time, in the order of the ids. For an earlier time only
   * the balances are historical, not the flags and height.
   *
   * @param timestamp as in {@link #accountAt}; null for now
   */
  CompletionStage<AccountsAt> accountsAt(List<Id> ids, Long timestamp);

  CompletionStage<Page<AccountRow>> accounts(AccountFilter filter);

  /** Empty if the account does not exist. */
  CompletionStage<Optional<Page<TransferRow>>> accountTransfers(
      long idHigh, long idLow, HistoryFilter filter);

  /**
   * An account's debits since a time: up to {@code limit} records, as far as one scan of the
   * records that touched it reaches. Empty if the account does not exist.
   */
  CompletionStage<Optional<DebitRecords>> accountDebits(
      long idHigh, long idLow, long fromTimestamp, int limit);

  /** Empty if the account does not exist; only accounts with the {@code history} flag have them. */
  CompletionStage<Optional<Page<BalanceRow>>> accountBalances(
      long idHigh, long idLow, HistoryFilter filter);

  CompletionStage<Page<TransferRow>> transfers(TransferFilter filter);

  /** Transfers whose refusal used up their id. A page may be empty and still have a cursor. */
  CompletionStage<RefusalPage> refusals(RefusalFilter filter);

  /**
   * Sums of posted transfers, by ledger and group. With a cursor they are partial: the following
   * pages cover only older transfers, so all pages add up to the sums at the first page's height.
   * Fails with {@code groups_too_many} (UNPROCESSABLE).
   */
  CompletionStage<Page<SumRow>> sums(SumFilter filter);

  /** The record that posted, voided or expired a pending transfer; empty while it is open. */
  CompletionStage<Optional<TransferRow>> resolution(long idHigh, long idLow);

  /**
   * The transfers of a chain, in their order; only the transfer itself if it was not linked. Empty
   * if it does not exist.
   *
   * @param visible what the caller may see; pages and cursors reveal nothing else
   */
  CompletionStage<Optional<Page<TransferRow>>> chain(
      long idHigh, long idLow, String cursor, int limit, Predicate<TransferRow> visible);

  default CompletionStage<Optional<ProofRow>> proof(long idHigh, long idLow) {
    return proof(idHigh, idLow, NEWEST_TREE);
  }

  /** The newest tree, instead of a size. */
  long NEWEST_TREE = 0;

  /**
   * A proof for an earlier tree; empty also if that tree does not contain the transfer yet.
   *
   * @param treeSize number of records at the end of a batch, or {@link #NEWEST_TREE}
   */
  CompletionStage<Optional<ProofRow>> proof(long idHigh, long idLow, long treeSize);

  /** The same for the post, void or expiry of a pending transfer; empty while it is open. */
  CompletionStage<Optional<ProofRow>> resolutionProof(long idHigh, long idLow, long treeSize);

  /** The same for the record that declared a ledger, with its code and scale. */
  CompletionStage<Optional<ProofRow>> ledgerProof(int ledger, long treeSize);

  /** Sealed batches above {@code afterHeight} on this node, oldest first; at most {@code limit}. */
  CompletionStage<List<BatchRow>> batches(long afterHeight, int limit);

  CompletionStage<Optional<BatchRow>> batch(long height);

  /**
   * A batch on this node. Before it reports a batch as missing, it checks again after a read
   * barrier.
   */
  CompletionStage<Optional<BatchRow>> settledBatch(long height);

  /** The bytes of one batch (docs/reference/record-layouts.md#sealed-batch). */
  CompletionStage<Optional<byte[]>> sealedBatch(long height);

  /**
   * Consecutive batches above a height, each behind its length as a little-endian u32; nothing if
   * there is none yet.
   *
   * @param limit most batches
   * @param bytesMax where the answer ends; one batch is in it at any rate
   */
  CompletionStage<byte[]> sealedBatches(long afterHeight, int limit, int bytesMax);

  /** The stored records of one batch, newest last. */
  CompletionStage<List<TransferRow>> batchRecords(long height, int limit);

  /** Up to {@code limit} consecutive stored records, oldest first; none beyond the newest. */
  CompletionStage<List<SealedRecord>> recordsFrom(long firstNumber, int limit);

  /**
   * Calls the consumer for each batch sealed from now on, on a thread that it must not block. Close
   * the result to stop.
   */
  AutoCloseable subscribe(Consumer<BatchRow> consumer);
}
