package io.tallystick.toolkit.receipt;

import io.tallystick.base.TallystickException;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.toolkit.error.ToolkitError;
import java.util.TreeMap;

/**
 * Adds up the history of an issue account, newest first, and checks that it is unbroken. It keeps
 * only the posts, voids and expiries whose holds are still to come.
 *
 * <p>Its methods throw {@link TallystickException}: {@code record_omitted}, {@code record_foreign}.
 */
final class IssueHistory {
  /**
   * A record, and the number of the record that follows it in the receipt.
   *
   * @param next {@link StoredRecord#NONE} after the last
   */
  private record Link(long number, byte[] record, long next) {}

  private final Id issueAccount;

  /** By the number of their hold, from which they may inherit their accounts. */
  private final TreeMap<Long, Link> resolutions = new TreeMap<>();

  /** The latest record that was added; it is checked once its successor is known. */
  private Link latest;

  private long supply;
  private long timestampNs;
  private long records;

  IssueHistory(Id issueAccount) {
    this.issueAccount = issueAccount;
  }

  void add(long number, byte[] record) {
    if (records > 0) {
      follow(number);
    } else if (fixesTime(record)) {
      timestampNs = StoredRecord.timestamp(record, 0);
    } else {
      throw untimed();
    }
    latest = new Link(number, record, StoredRecord.NONE);
    records++;
  }

  /** Checks that the records reach back to the account's first. */
  void end() {
    if (records == 0) {
      throw untimed();
    }
    follow(StoredRecord.NONE);
    if (!resolutions.isEmpty()) {
      throw omitted(resolutions.lastKey());
    }
  }

  /** Minor units, right after the newest record. */
  long supply() {
    return supply;
  }

  long timestampNs() {
    return timestampNs;
  }

  long records() {
    return records;
  }

  private void follow(long next) {
    if (next >= latest.number()) {
      throw foreign(next);
    }
    Link link = new Link(latest.number(), latest.record(), next);
    long hold = StoredRecord.related(link.record(), 0);
    if (hold == StoredRecord.NONE) {
      count(link, link.record());
    } else if (resolutions.put(hold, link) != null) {
      throw foreign(link.number());
    }
    Link resolution = resolutions.remove(link.number());
    if (resolution != null) {
      count(resolution, link.record());
    }
  }

  /**
   * @param accounts the record that names the link's accounts
   */
  private void count(Link link, byte[] accounts) {
    boolean issues = RecordIds.debit(accounts).equals(issueAccount);
    if (!issues && !RecordIds.credit(accounts).equals(issueAccount)) {
      throw foreign(link.number());
    }
    byte[] record = link.record();
    long previous =
        issues ? StoredRecord.debitPrevious(record, 0) : StoredRecord.creditPrevious(record, 0);
    if (previous != link.next()) {
      throw previous > link.next() ? omitted(previous) : foreign(link.next());
    }
    supply += issues ? posted(record) : -posted(record);
  }

  private static boolean fixesTime(byte[] record) {
    return StoredRecord.type(record, 0) == RecordType.TRANSFER_CREATED
        && TransferRequest.flags(record, 0) == 0
        && StoredRecord.actualAmount(record, 0) == 0;
  }

  private static long posted(byte[] record) {
    boolean moves =
        StoredRecord.type(record, 0) == RecordType.TRANSFER_CREATED
            && (TransferRequest.flags(record, 0)
                    & (TransferFlags.PENDING | TransferFlags.VOID_PENDING_TRANSFER))
                == 0;
    return moves ? StoredRecord.actualAmount(record, 0) : 0;
  }

  private static TallystickException untimed() {
    return CheckedReceipt.refused(
        ToolkitError.RECORD_OMITTED,
        "it does not begin with the transfer of 0 that fixes its time");
  }

  private static TallystickException omitted(long number) {
    return CheckedReceipt.refused(
        ToolkitError.RECORD_OMITTED, "record " + number + " of the issue account is missing");
  }

  private static TallystickException foreign(long number) {
    return CheckedReceipt.refused(
        ToolkitError.RECORD_FOREIGN, "record " + number + " is not in the issue account's history");
  }
}
