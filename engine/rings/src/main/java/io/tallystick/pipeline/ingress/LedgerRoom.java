package io.tallystick.pipeline.ingress;

import io.tallystick.base.TallystickException;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.participant.Submitter;
import io.tallystick.pipeline.error.RingError;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Decides whether the ledger can grow further in the heap, which contains accounts and open pending
 * transfers. Accounts are never removed, so too many of them would crash every node, again after
 * each restart. The leader stops creating accounts when the smallest heap of the group is nearly
 * full, and slightly later limits open pending transfers to their previous peak; everything else
 * continues. No participant can fill the heap alone. Replicas follow the decisions in the leader's
 * entries, so their own heaps never affect a result. Thread-safe.
 */
public final class LedgerRoom {
  private static final long RETRY_AFTER_MS = 60_000;
  private static final long MIB = 1L << 20;

  /** Heap used by an account without a name, including its entry in the map. */
  private static final int ACCOUNT_BYTES = 145;

  /** Heap used by an open pending transfer, including its entry in the map and its expiry. */
  private static final int PENDING_BYTES = 160;

  /**
   * Percentage of the heap for pending transfers if no limit is set. Their memory is never
   * released, so the rest of the ledger's part stays free for accounts.
   */
  private static final int PENDINGS_PERCENT = 60;

  /** A single participant gets three quarters of a limit that follows the heap. */
  private static final int HEAP_WEIGHT = 3;

  private final long ownHeapBytes;
  private final OptionalInt pendingsMax;
  private final Supplier<LedgerGauge> gauge;
  private final ToIntFunction<Submitter> accountsOf;

  /** The smallest heap of the group. */
  private volatile long heapBytes;

  /**
   * @param heapBytes maximum heap of this process
   * @param pendingsMax this node's limit on open pending transfers; empty to follow the heap
   * @param accountsOf number of accounts of a submitter's participant; 0 for an operator
   */
  public LedgerRoom(
      long heapBytes,
      OptionalInt pendingsMax,
      Supplier<LedgerGauge> gauge,
      ToIntFunction<Submitter> accountsOf) {
    this.ownHeapBytes = heapBytes;
    this.heapBytes = heapBytes;
    this.pendingsMax = pendingsMax;
    this.gauge = gauge;
    this.accountsOf = accountsOf;
  }

  /** Maximum heap of this process. */
  public long ownHeapBytes() {
    return ownHeapBytes;
  }

  /** Sets the smallest heap of the other members; {@link Long#MAX_VALUE} if none is known. */
  public void othersHave(long smallestHeapBytes) {
    heapBytes = Math.min(ownHeapBytes, smallestHeapBytes);
  }

  /** The size at which a ledger stops growing in a heap. Ten million accounts fit into 2 GiB. */
  public static long ledgerBytesMax(long heapBytes) {
    return share(heapBytes, 75, 384 * MIB);
  }

  private long accountsUntilBytes() {
    return share(heapBytes, 70, 512 * MIB);
  }

  /**
   * A percentage of the heap, minus the memory for rings, waiting bodies and recent log entries;
   * the garbage collector requires the rest.
   */
  private static long share(long heapBytes, int percent, long others) {
    return Math.max(heapBytes / 4, Math.min(heapBytes / 100 * percent, heapBytes - others));
  }

  /** The limit on open pending transfers for the next batch, on all replicas. */
  public HoldLimit holdLimit() {
    LedgerGauge now = gauge.get();
    long heap = heapBytes;
    long freeBytes = Math.max(0, ledgerBytesMax(heap) - now.bytes());
    int peak = Math.max(1, now.pendingPlaces());
    if (pendingsMax.isPresent()) {
      int set = pendingsMax.getAsInt();
      return new HoldLimit(freeBytes > 0 ? set : Math.min(set, peak), 1);
    }
    long allotted =
        Math.max(LedgerLimits.PENDINGS_MAX_DEFAULT, heap / 100 * PENDINGS_PERCENT / PENDING_BYTES);
    long fitting = now.pendingPlaces() + freeBytes / PENDING_BYTES;
    long places = Math.min(Math.min(allotted, fitting), LedgerLimits.PENDINGS_MAX_MAX);
    return new HoldLimit(Math.max(peak, (int) places), HEAP_WEIGHT);
  }

  public int openPendings() {
    return gauge.get().openPendings();
  }

  /** Whether a participant has used up its share of accounts: it has as many as still fit. */
  boolean hasItsShare(Body body) {
    int own = body.kind() == BodyKind.ACCOUNTS ? accountsOf.applyAsInt(body.submitter()) : 0;
    LedgerGauge now = gauge.get();
    long free =
        Math.min(
            LedgerLimits.ACCOUNTS_MAX_DEFAULT - now.accounts(),
            (accountsUntilBytes() - now.bytes()) / ACCOUNT_BYTES);
    return own > 0 && own >= free;
  }

  /** Why bodies of this type are refused now; null if they are not. */
  TallystickException refusal(BodyKind kind) {
    long bytes = kind == BodyKind.ACCOUNTS ? gauge.get().bytes() : 0;
    long accountsUntilBytes = accountsUntilBytes();
    if (bytes < accountsUntilBytes) {
      return null;
    }
    return RingError.LEDGER_HEAP_FULL.retry(
        "the ledger uses "
            + bytes / MIB
            + " MiB of heap, and accounts can only be created below "
            + accountsUntilBytes / MIB
            + " MiB; give all ledger nodes a larger heap (-Xmx)",
        RETRY_AFTER_MS);
  }
}
