package io.tallystick.settlement;

import io.tallystick.ledger.member.KeyView;
import io.tallystick.ledger.member.ParticipantView;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Results of queries. All numbers are as stored: minor units, nanoseconds since 1970, unsigned
 * where the record is.
 */
public final class Views {
  private Views() {}

  /** A declared ledger with its totals, which are 128-bit decimal digits. */
  public record LedgerRow(
      int number,
      String code,
      int scale,
      long timestamp,
      long accounts,
      String debitsPending,
      String debitsPosted,
      String creditsPending,
      String creditsPosted) {}

  /**
   * An account as of {@code height}. {@code name} is null if it was created by number; {@code
   * owner} is the number of the owning participant, 0 for the operator.
   */
  public record AccountRow(
      long height,
      int owner,
      long idHigh,
      long idLow,
      String name,
      int ledger,
      int code,
      int flags,
      long userData128High,
      long userData128Low,
      long userData64,
      int userData32,
      long debitsPending,
      long debitsPosted,
      long creditsPending,
      long creditsPosted,
      long timestamp) {}

  /**
   * Accounts at a single point in time.
   *
   * @param timestamp that time, in nanoseconds since 1970
   * @param rows one per id; null if the account does not exist
   */
  public record AccountsAt(long timestamp, List<AccountRow> rows) {}

  /**
   * A transfer that settled, or was refused and used up its id.
   *
   * @param record the 176 stored bytes (docs/batch-format.md), including the fields that a post or
   *     void inherits
   * @param number its number in the log, from 0
   * @param height its batch
   * @param debitAccountName name of the debit account (in an {@code account_created} record, of the
   *     account itself), or null
   * @param creditAccountName name of the credit account, or null
   * @param debitOwner owner's number of the debit account (or the account itself), or {@link
   *     #NO_OWNER}
   * @param creditOwner owner's number of the credit account, or {@link #NO_OWNER}
   * @param name the transfer's id as the sender wrote it, or null
   * @param note the sender's note, or null
   * @param key number of the submitting key; 0 if there was none or it was not stored
   */
  public record TransferRow(
      byte[] record,
      long number,
      long height,
      String debitAccountName,
      String creditAccountName,
      int debitOwner,
      int creditOwner,
      String name,
      String note,
      int key) {
    /** The account does not exist. */
    public static final int NO_OWNER = -1;

    /** Without name, note and key. */
    public TransferRow(
        byte[] record,
        long number,
        long height,
        String debitAccountName,
        String creditAccountName,
        int debitOwner,
        int creditOwner) {
      this(
          record,
          number,
          height,
          debitAccountName,
          creditAccountName,
          debitOwner,
          creditOwner,
          null,
          null,
          0);
    }

    /** A copy with a name and a note, both of which may be null, and the submitting key. */
    public TransferRow with(String itsName, String itsNote, int itsKey) {
      return new TransferRow(
          record,
          number,
          height,
          debitAccountName,
          creditAccountName,
          debitOwner,
          creditOwner,
          itsName,
          itsNote,
          itsKey);
    }
  }

  /**
   * Stored records that debit an account, newest first.
   *
   * @param readFrom start of the period for which they are complete, ns since 1970
   */
  public record DebitRecords(List<byte[]> newestFirst, long readFrom) {}

  /** A participant with all of its keys, newest first. */
  public record MemberRow(ParticipantView participant, List<KeyView> keys) {}

  /** The four balances of an account right after a transfer. */
  public record BalanceRow(
      long number,
      long timestamp,
      long debitsPending,
      long debitsPosted,
      long creditsPending,
      long creditsPosted) {}

  /** One page, newest first; {@code cursor} is null on the last. */
  public record Page<T>(List<T> rows, String cursor) {}

  /** A batch's header fields; hashes and digests are 32 bytes. */
  public record BatchRow(
      long height,
      long term,
      long epoch,
      int rulesVersion,
      long firstNumber,
      int count,
      long timestamp,
      boolean closesUnit,
      byte[] hash,
      byte[] previousHash,
      byte[] merkleRoot,
      byte[] refusedDigest,
      byte[] sideDigest,
      byte[] headerBytes) {}

  /** A stored record, with the ledger group and the hash of the batch that contains it. */
  public record SealedRecord(TransferRow row, UUID group, byte[] batchHash) {}

  /**
   * An RFC 6962 inclusion proof of record {@code number} in the log of {@code treeSize} records
   * under the batch's root.
   */
  public record ProofRow(
      byte[] record, long number, long treeSize, List<byte[]> path, BatchRow batch) {}

  /**
   * A node's status. Heights are 0 before the first batch.
   *
   * @param upgradeWaitsFor numbers of the nodes that keep the group from using the newest format
   * @param commits of a cluster's members by node; an empty text if unknown
   */
  public record StatusRow(
      String node,
      String role,
      long term,
      String group,
      long epoch,
      long settledHeight,
      long appliedHeight,
      long sealedHeight,
      String sealedHash,
      long journalledHeight,
      String journal,
      long journalLagBytes,
      long journalLagBatches,
      long records,
      long accounts,
      long openPendings,
      long lastTimestamp,
      long clockBehindNanos,
      long heapUsedBytes,
      long indexOffHeapBytes,
      long diskFreeBytes,
      String version,
      List<Integer> upgradeWaitsFor,
      Map<Integer, String> commits) {}
}
