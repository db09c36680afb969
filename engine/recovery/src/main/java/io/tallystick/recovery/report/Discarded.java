package io.tallystick.recovery.report;

import java.util.List;

/**
 * What the sources have after the kept height.
 *
 * @param transfers transfers that had settled; their ids are free again
 * @param revocations keys that had ended and participants that had been suspended
 * @param changes policies, freezes, blocks and restrictions of accounts
 * @param payOuts pay-outs and payment orders of the programs
 * @param unlisted number of further items, beyond the limit of the lists
 * @param isComplete false if later batches are missing or damaged
 */
public record Discarded(
    long batches,
    long transfers,
    List<Revocation> revocations,
    List<AccountChange> changes,
    List<PayOut> payOuts,
    long unlisted,
    boolean isComplete) {

  /**
   * @param what such as {@code key 9100… revoked}
   */
  public record Revocation(long timeNs, String participant, String what) {}

  /**
   * @param what such as {@code policy version 3}
   */
  public record AccountChange(long timeNs, String account, String what) {}

  /**
   * @param account the debited one
   * @param amount decimal, followed by the ledger's code; empty for the record of an order
   * @param note holds the reference
   */
  public record PayOut(long timeNs, int code, String account, String amount, String note) {}
}
