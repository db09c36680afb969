package io.tallystick.persistence.entity;

import akka.actor.ActorRef;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.RecoveryCompleted;
import akka.persistence.SaveSnapshotFailure;
import akka.persistence.SaveSnapshotSuccess;
import akka.persistence.SnapshotOffer;
import io.tallystick.persistence.journal.JournalConfig;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The persistent actor of one entity. It makes no decisions and stops at any failure.
 *
 * <p>A snapshot covers only the events before the one that is written with it. A writer of an
 * earlier release is not fenced by {@link EntityWriter}, and may have written a different event
 * with the same number, which a snapshot including that number would hide.
 */
final class EntityPersister extends AbstractPersistentActor {
  /** Messages to this actor, sent only within this JVM. */
  sealed interface Command {}

  /**
   * Writes an event; one at a time.
   *
   * @param snapshot state after all events before this one; empty for none
   * @param done completed with whether the snapshot was stored
   */
  record Append(byte[] event, Optional<byte[]> snapshot, CompletableFuture<Boolean> done)
      implements Command {}

  record Close() implements Command {}

  /**
   * The announcement of the append in progress has ended; {@code problem} is null if it succeeded.
   */
  private record Announcement(Boolean accepted, Throwable problem) implements Command {}

  /**
   * The right to append.
   *
   * @param earlier the newest announcement of earlier writers
   */
  record Lease(EntityWriter writer, Optional<EntityWriter.Announced> earlier) {}

  /** Another writer has opened the entity; the event was not stored. */
  static final class Superseded extends RuntimeException {
    Superseded() {
      super("another node has taken over the account");
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(EntityPersister.class);

  private final String id;
  private final CompletableFuture<EntityState> recovered;
  private final Consumer<Throwable> failed;
  private final Optional<Lease> lease;
  private EntityState found = new EntityState(null);

  /** The last event that was recovered; null before the first. */
  private EntityWriter.Announced replayed;

  /**
   * The append in progress, written once its snapshot has been stored or has failed; null if none.
   */
  private Append next;

  private boolean closed;

  /**
   * @param lease empty for a reader
   * @param failed receives the reason if this actor stops without being closed
   */
  EntityPersister(
      String persistenceId,
      Optional<Lease> lease,
      CompletableFuture<EntityState> recovered,
      Consumer<Throwable> failed) {
    this.id = persistenceId;
    this.lease = lease;
    this.recovered = recovered;
    this.failed = failed;
  }

  @Override
  public String persistenceId() {
    return id;
  }

  @Override
  public String journalPluginId() {
    return JournalConfig.ENTITY_JOURNAL + ".journal";
  }

  @Override
  public String snapshotPluginId() {
    return JournalConfig.ENTITY_JOURNAL + ".snapshot";
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder()
        .match(SnapshotOffer.class, offer -> found = (EntityState) offer.snapshot())
        .match(EntityEvent.class, event -> replay(event.bytes()))
        .match(RecoveryCompleted.class, completed -> storeAnnounced())
        .build();
  }

  /** An event is stored twice if its paused writer resumes after the successor has stored it. */
  private void replay(byte[] event) {
    if (replayed == null
        || replayed.sequenceNr() != lastSequenceNr()
        || !Arrays.equals(replayed.event(), event)) {
      found.add(event);
    }
    replayed = new EntityWriter.Announced(lastSequenceNr(), event);
  }

  private void storeAnnounced() {
    lease
        .flatMap(Lease::earlier)
        .filter(announced -> announced.sequenceNr() == lastSequenceNr() + 1)
        .ifPresentOrElse(
            missing ->
                persist(
                    new EntityEvent(missing.event()),
                    stored -> {
                      found.add(stored.bytes());
                      endRecovery();
                    }),
            this::endRecovery);
  }

  private void endRecovery() {
    recovered.complete(found);
    found = null;
    replayed = null;
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Append.class, this::announce)
        .match(Announcement.class, this::announced)
        .match(SaveSnapshotSuccess.class, kept -> write(next, true))
        .match(
            SaveSnapshotFailure.class,
            lost -> {
              LOG.warn("no snapshot of {} is stored: {}", id, lost.cause().toString());
              write(next, false);
            })
        .match(
            Close.class,
            close -> {
              closed = true;
              stopIfClosed();
            })
        .build();
  }

  private void announce(Append append) {
    next = append;
    ActorRef self = getSelf();
    lease
        .orElseThrow()
        .writer()
        .announce(lastSequenceNr() + 1, append.event)
        .whenComplete((accepted, problem) -> self.tell(new Announcement(accepted, problem), self));
  }

  private void announced(Announcement announcement) {
    if (announcement.problem != null || !announcement.accepted) {
      failed.accept(announcement.problem != null ? announcement.problem : new Superseded());
      getContext().stop(getSelf());
    } else if (next.snapshot.isPresent()) {
      saveSnapshot(new EntityState(next.snapshot.get()));
    } else {
      write(next, false);
    }
  }

  private void write(Append append, boolean kept) {
    persist(
        new EntityEvent(append.event),
        written -> {
          next = null;
          append.done.complete(kept);
          stopIfClosed();
        });
  }

  /** Stops a closed actor once the append in progress has completed. */
  private void stopIfClosed() {
    if (closed && next == null) {
      getContext().stop(getSelf());
    }
  }

  // After a failure, Akka stops this actor. It logs nothing itself, since the waiting caller is
  // notified.

  @Override
  public void onRecoveryFailure(Throwable cause, scala.Option<Object> event) {
    failed.accept(cause);
  }

  @Override
  public void onPersistFailure(Throwable cause, Object event, long sequenceNr) {
    failed.accept(cause);
  }

  @Override
  public void onPersistRejected(Throwable cause, Object event, long sequenceNr) {
    failed.accept(cause);
    getContext().stop(getSelf());
  }
}
