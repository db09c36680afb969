package io.tallystick.account.chain;

import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A body that consists of a single chain of linked transfers, which takes effect as a whole or not
 * at all.
 */
public final class Chain {
  /**
   * Maximum length of a chain for which grants are collected. Longer ones are submitted without
   * grants, and the ledger refuses their debits of guarded accounts.
   */
  public static final int ROWS_MAX = 256;

  private static final int RESOLVES =
      TransferFlags.POST_PENDING_TRANSFER | TransferFlags.VOID_PENDING_TRANSFER;

  private Chain() {}

  /**
   * Whether a body is a single chain of 2 to {@link #ROWS_MAX} transfers, in which every row except
   * the last is linked. Bodies with several chains, or a chain and other rows, do not count.
   */
  public static boolean isOne(Body body) {
    return body.kind() == BodyKind.TRANSFERS && isOne(body.records(), body.rows());
  }

  /** The same check for request records. */
  public static boolean isOne(byte[] records, int rows) {
    if (rows < 2 || rows > ROWS_MAX) {
      return false;
    }
    int last = rows - 1;
    for (int row = 0; row <= last; row++) {
      int flags = TransferRequest.flags(records, row * Body.RECORD_BYTES);
      if ((flags & TransferFlags.LINKED) != 0 == (row == last)) {
        return false;
      }
    }
    return true;
  }

  /** Whether the transfer at {@code at} is a post or void, which requires no grant. */
  public static boolean resolves(byte[] records, int at) {
    return (TransferRequest.flags(records, at) & RESOLVES) != 0;
  }

  /** The debit account of the transfer at {@code at}. */
  public static Id debtor(byte[] records, int at) {
    return new Id(
        TransferRequest.debitAccountIdHigh(records, at),
        TransferRequest.debitAccountIdLow(records, at));
  }

  /** The credit account of the transfer at {@code at}. */
  public static Id creditor(byte[] records, int at) {
    return new Id(
        TransferRequest.creditAccountIdHigh(records, at),
        TransferRequest.creditAccountIdLow(records, at));
  }

  /** The request records of a chain that debit an account, in order, without posts and voids. */
  public static byte[] debitsOf(byte[] records, Id account) {
    ByteArrayOutputStream debits = new ByteArrayOutputStream();
    for (int at = 0; at < records.length; at += Body.RECORD_BYTES) {
      if (!resolves(records, at) && debtor(records, at).equals(account)) {
        debits.write(records, at, Body.RECORD_BYTES);
      }
    }
    return debits.toByteArray();
  }

  /** The accounts that a chain debits, without posts and voids. */
  public static Set<Id> debtors(Body chain) {
    return debits(chain).keySet();
  }

  /** The rows of a body that debit each account, in order, without posts and voids. */
  static Map<Id, List<Integer>> debits(Body body) {
    Map<Id, List<Integer>> debits = new LinkedHashMap<>();
    for (int row = 0; row < body.rows(); row++) {
      int at = row * Body.RECORD_BYTES;
      if (!resolves(body.records(), at)) {
        debits.computeIfAbsent(debtor(body.records(), at), any -> new ArrayList<>()).add(row);
      }
    }
    return debits;
  }
}
