package io.tallystick.account.actor;

import io.tallystick.account.AccountEngine;
import io.tallystick.account.Debtor;
import io.tallystick.account.policy.WindowUse;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.Submitter;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.Views.DebitRecords;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Provides a node's engine to account actors. */
public final class RingAccountEngine implements AccountEngine {
  /** Number of debits read individually for a claim; older ones are covered by daily sums. */
  private static final int RECENT_MAX = 1_000;

  private final int node;
  private final Intake intake;
  private final GroupFormat format;
  private final Pipelines pipelines;
  private final Queries queries;

  /**
   * @param node number of this node
   * @param intake accepts bodies on any node
   * @param format the format that all nodes of the group can read
   */
  public RingAccountEngine(
      int node, Intake intake, GroupFormat format, Pipelines pipelines, Queries queries) {
    this.node = node;
    this.intake = intake;
    this.format = format;
    this.pipelines = pipelines;
    this.queries = queries;
  }

  @Override
  public CompletionStage<Outcome> submit(Body body, long deadlineNanos) {
    return intake.submit(body, deadlineNanos);
  }

  @Override
  public boolean allows(int version) {
    return format.allows(version);
  }

  @Override
  public CompletionStage<Optional<Debtor>> debtor(Id account) {
    return pipelines.read(() -> applied(account));
  }

  private Optional<Debtor> applied(Id account) {
    LedgerReads ledger = pipelines.ledgerReads();
    int slot = ledger.accountSlot(account.high(), account.low());
    return slot == LedgerReads.ABSENT
        ? Optional.empty()
        : Optional.of(Debtor.of(ledger.account(slot)));
  }

  @Override
  public CompletionStage<Set<Id>> guardedOf(Collection<Id> accounts, Submitter submitter) {
    return pipelines.read(
        () -> {
          Set<Id> guarded = new LinkedHashSet<>();
          for (Id account : accounts) {
            if (applied(account).filter(a -> a.guarded() && a.isDebitedBy(submitter)).isPresent()) {
              guarded.add(account);
            }
          }
          return guarded;
        });
  }

  @Override
  public CompletionStage<Optional<GuardView>> guard(Id account) {
    return pipelines
        .appliedBarrier()
        .thenCompose(
            reached ->
                pipelines.read(
                    () ->
                        Optional.ofNullable(
                            pipelines.ledgerReads().guard(account.high(), account.low()))));
  }

  @Override
  public CompletionStage<Recent> recent(Id account, long fromTimestamp) {
    return queries
        .accountDebits(account.high(), account.low(), fromTimestamp, RECENT_MAX)
        .handle(
            (found, problem) ->
                problem == null && found.isPresent()
                    ? recent(found.get())
                    // Debits that cannot be read are covered by the daily sums.
                    : new Recent(List.of(), Long.MAX_VALUE));
  }

  private static Recent recent(DebitRecords found) {
    List<WindowUse.Debits> debits = new ArrayList<>();
    for (byte[] record : found.newestFirst()) {
      boolean granted =
          StoredRecord.type(record, 0) == RecordType.TRANSFER_CREATED
              && StoredRecord.incarnation(record, 0) != 0;
      if (granted) {
        debits.add(
            new WindowUse.Debits(
                StoredRecord.timestamp(record, 0), StoredRecord.actualAmount(record, 0), 1));
      }
    }
    return new Recent(debits, found.readFrom());
  }

  @Override
  public CompletionStage<Boolean> areUsed(List<Id> ids) {
    return pipelines.read(() -> ids.stream().allMatch(id -> pipelines.isUsed(id.high(), id.low())));
  }

  @Override
  public CompletionStage<Optional<byte[]>> transfer(Id id) {
    return queries.transfer(id.high(), id.low()).thenApply(found -> found.map(TransferRow::record));
  }

  @Override
  public int node() {
    return node;
  }

  @Override
  public long appliedTimestamp() {
    return pipelines.gauge().lastTimestamp();
  }

  @Override
  public long now() {
    return pipelines.ledgerClock().now();
  }

  @Override
  public MemberDirectory members() {
    return pipelines.members();
  }
}
