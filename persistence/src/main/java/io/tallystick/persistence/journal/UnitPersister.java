package io.tallystick.persistence.journal;

import akka.actor.typed.BackoffSupervisorStrategy;
import akka.actor.typed.SupervisorStrategy;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import akka.persistence.typed.javadsl.SignalHandler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The persistent actor of one epoch's journal. Its state is the immutable {@link JournalPosition}.
 * It makes no decisions and stops at any failure, so that nothing is retried blindly: its creator
 * checks the table and starts a new actor.
 */
final class UnitPersister
    extends EventSourcedBehavior<UnitPersister.Write, UnitEvent, JournalPosition> {
  private static final int SNAPSHOTS_KEPT = 2;

  /**
   * Allows no restarts, so the actor stops at once. The library's own stop strategy would log a
   * stack trace for every attempt while Cassandra is away; the writer reports the problem once.
   */
  private static final BackoffSupervisorStrategy STOP_SILENTLY =
      SupervisorStrategy.restartWithBackoff(Duration.ofMillis(1), Duration.ofMillis(1), 0)
          .withMaxRestarts(0)
          .withLoggingEnabled(false);

  private final JournalPosition start;
  private final int snapshotEveryUnits;
  private final CompletableFuture<JournalPosition> recovered;

  UnitPersister(
      HistoryRow history, int snapshotEveryUnits, CompletableFuture<JournalPosition> recovered) {
    super(PersistenceId.ofUniqueId(history.persistenceId()), STOP_SILENTLY);
    this.start = history.start();
    this.snapshotEveryUnits = snapshotEveryUnits;
    this.recovered = recovered;
  }

  /** Writes units in one atomic write; sent only within this JVM. */
  record Write(List<EncodedUnit> units, CompletableFuture<JournalPosition> done) {}

  @Override
  public String journalPluginId() {
    return JournalConfig.SETTLEMENT_JOURNAL + ".journal";
  }

  @Override
  public String snapshotPluginId() {
    return JournalConfig.SETTLEMENT_JOURNAL + ".snapshot";
  }

  @Override
  public JournalPosition emptyState() {
    return start;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(snapshotEveryUnits, SNAPSHOTS_KEPT);
  }

  @Override
  public CommandHandler<Write, UnitEvent, JournalPosition> commandHandler() {
    return (position, write) ->
        Effect()
            .persist(List.<UnitEvent>copyOf(write.units()))
            .thenRun(reached -> write.done().complete(reached));
  }

  @Override
  public EventHandler<JournalPosition, UnitEvent> eventHandler() {
    return JournalPosition::advance;
  }

  @Override
  public SignalHandler<JournalPosition> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), recovered::complete)
        .build();
  }
}
