package io.tallystick.pipeline;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.participant.Submitter;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Decides whether the ledger can grow further in this node's heap, which contains accounts and open
 * pending transfers. Accounts are never removed, so too many of them would crash every node, again
 * after each restart. The leader stops creating accounts when the heap is nearly full, and slightly
 * later limits open pending transfers to their previous peak; everything else continues. No
 * participant can fill the heap alone: each can add more only while it has fewer than still fit.
 */
final class LedgerRoom {
  private static final long RETRY_AFTER_MS = 60_000;
  private static final long MIB = 1L << 20;

  /** Heap used by an account without a name, including its entry in the map. */
  private static final int ACCOUNT_BYTES = 145;

  /** The fraction of places, as its reciprocal, above which participants must share them. */
  private static final int SHARED_FROM = 4;

  private final long accountsUntilBytes;
  private final long pendingsUntilBytes;
  private final int pendingsMax;
  private final Supplier<LedgerGauge> gauge;
  private final ToIntFunction<Submitter> accountsOf;

  /**
   * @param heapBytes maximum heap of this process
   * @param pendingsMax this node's limit on open pending transfers
   * @param accountsOf number of accounts of a submitter's participant; 0 for an operator
   */
  LedgerRoom(
      long heapBytes,
      int pendingsMax,
      Supplier<LedgerGauge> gauge,
      ToIntFunction<Submitter> accountsOf) {
    this.accountsUntilBytes = share(heapBytes, 70, 512 * MIB);
    this.pendingsUntilBytes = share(heapBytes, 75, 384 * MIB);
    this.pendingsMax = pendingsMax;
    this.gauge = gauge;
    this.accountsOf = accountsOf;
  }

  /**
   * A percentage of the heap, minus the memory for rings, waiting bodies and recent log entries;
   * the garbage collector requires the rest. Ten million accounts, 1,383 MiB, fit into 2 GiB.
   */
  private static long share(long heapBytes, int percent, long others) {
    return Math.max(heapBytes / 4, Math.min(heapBytes / 100 * percent, heapBytes - others));
  }

  /** The limit on open pending transfers for the next batch, on all replicas. */
  int pendingsMax() {
    LedgerGauge now = gauge.get();
    return now.bytes() < pendingsUntilBytes
        ? pendingsMax
        : Math.max(1, Math.min(pendingsMax, now.pendingPlaces()));
  }

  /**
   * Whether participants must share the places for open pending transfers in the next batch. Only
   * set when it can matter, since earlier releases accept only batches without it.
   *
   * @param most {@link #pendingsMax()}
   * @param rows maximum number opened by that batch and those in flight
   */
  boolean sharesPendings(int most, int rows) {
    return (gauge.get().openPendings() + (long) rows) * SHARED_FROM > most;
  }

  /**
   * Whether a participant has used up its share of accounts, by the rule of {@link #sharesPendings}
   * and the heap of this node.
   */
  boolean hasItsShare(Body body) {
    int own = body.kind() == BodyKind.ACCOUNTS ? accountsOf.applyAsInt(body.submitter()) : 0;
    LedgerGauge now = gauge.get();
    long free =
        Math.min(
            LedgerLimits.ACCOUNTS_MAX_DEFAULT - now.accounts(),
            (accountsUntilBytes - now.bytes()) / ACCOUNT_BYTES);
    return own > 0 && own >= free;
  }

  /** Why bodies of this type are refused now; null if they are not. */
  TallystickException refusal(BodyKind kind) {
    long bytes = kind == BodyKind.ACCOUNTS ? gauge.get().bytes() : 0;
    if (bytes < accountsUntilBytes) {
      return null;
    }
    return TallystickException.retry(
        ErrorKind.UNAVAILABLE,
        "ledger_heap_full",
        "the ledger uses "
            + bytes / MIB
            + " MiB of this node's heap, and accounts can only be created below "
            + accountsUntilBytes / MIB
            + " MiB; give all ledger nodes a larger heap (-Xmx)",
        RETRY_AFTER_MS);
  }
}
