package io.tallystick.account;

import io.tallystick.base.LittleEndian;
import io.tallystick.batch.BatchStamps;
import io.tallystick.batch.SideNames;
import io.tallystick.batch.SideReader;
import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ledger.Ledger;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.MemoryLog;
import io.tallystick.ledger.TransferLookup;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Annotations;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The real state machine with its history in memory and one batch per body. It decides nothing
 * itself. Not thread-safe.
 */
public final class MemoryLedger {
  private final MemoryLog log = new MemoryLog();
  private final Ledger ledger = new Ledger(LedgerLimits.defaults(), log);
  private final ApplyOutput out = new ApplyOutput();
  private final MemberDirectory members = new MemberDirectory();

  /**
   * Applies a body as its own batch.
   *
   * @param height reported in the outcome
   * @param nowNanos the batch's timestamp, unless the previous batch requires a later one
   */
  public Outcome apply(Body body, long height, long nowNanos) {
    long stamp =
        Math.max(nowNanos, BatchStamps.stampMinAfter(reads().lastTimestamp(), body.rows()));
    ledger.beginBatch(stamp, body.rows(), reads().nextNumber(), out);
    applyRows(body);
    ledger.endBatch();
    log.seal(stamp, out);
    if (out.membersChanged()) {
      members.takeAll(reads().members());
    }
    return outcome(body, height);
  }

  private void applyRows(Body body) {
    byte[] b = body.records();
    int rows = body.rows();
    int key = body.submitter().key();
    SideNames side = new SideNames();
    side.take(SideReader.ofChecked(Annotations.of(body).bytes()), 0, rows);
    switch (body.kind()) {
      case TRANSFERS ->
          ledger.applyTransfers(b, 0, rows, body.balances(), row -> grant(body, row), side, key);
      case ACCOUNTS -> ledger.applyAccounts(b, 0, rows, side, key, /* full= */ false);
      case RESTRICTIONS -> ledger.applyRestrictions(b, 0, rows, key);
      case LEDGERS -> ledger.applyLedgers(b, 0, rows, key);
      case PARTICIPANTS -> ledger.applyParticipants(b, 0, rows, side, key);
      case KEYS -> ledger.applyKeys(b, 0, rows, side, key);
      case CLAIMS -> ledger.applyClaims(b, 0, rows, key);
    }
  }

  private static long grant(Body body, int row) {
    return body.values().stream()
        .filter(value -> value.row() == row && value.kind() == SideKind.GRANT)
        .mapToLong(value -> LittleEndian.getLong(value.bytes(), 0))
        .findFirst()
        .orElse(0);
  }

  private Outcome outcome(Body body, long height) {
    int rows = body.rows();
    boolean anyFailedBefore = Arrays.stream(out.firstResults(), 0, rows).anyMatch(one -> one != 0);
    return new Outcome(
        height,
        Arrays.copyOf(out.results(), rows),
        Arrays.copyOf(out.timestamps(), rows),
        anyFailedBefore ? Arrays.copyOf(out.firstResults(), rows) : null,
        anyFailedBefore ? Arrays.copyOf(out.firstTimestamps(), rows) : null,
        out.anyAmount() ? Arrays.copyOf(out.amounts(), rows) : null,
        body.balances()
            ? Arrays.copyOf(out.balances(), rows * ApplyOutput.BALANCES_PER_EVENT)
            : null);
  }

  public LedgerReads reads() {
    return ledger.reads();
  }

  /** The participants and keys after the last batch. */
  public MemberDirectory members() {
    return members;
  }

  /** The stored records from a number on, oldest first. */
  public List<byte[]> records(long from) {
    return IntStream.range((int) from, log.size()).mapToObj(log::record).toList();
  }

  /** The record of a created or refused transfer. */
  public Optional<byte[]> transfer(Id id) {
    long number = log.find(TransferLookup.TRANSFER, id.high(), id.low());
    return number == TransferLookup.NONE ? Optional.empty() : Optional.of(log.record(number));
  }
}
