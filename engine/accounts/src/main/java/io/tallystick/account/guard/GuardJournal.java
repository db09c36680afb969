package io.tallystick.account.guard;

import io.tallystick.account.journal.EntityJournal;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The journal of one guarded account, including the decision when to store a snapshot. Used by the
 * account's actor, with one operation at a time.
 */
final class GuardJournal {
  /**
   * Number of events after which a snapshot is stored with the next one, which limits what must be
   * read at the start.
   */
  static final int SNAPSHOT_EVERY = 100;

  /**
   * Maximum number of events after the newest snapshot. If snapshots cannot be written, further
   * events are refused.
   */
  static final int EVENTS_MAX = 1_000;

  private final EntityJournal journal;
  private final String id;

  /** Null until the journal has been read, and after every failure. */
  private EntityJournal.Opened opened;

  /** Whether the newest append includes a snapshot. */
  private boolean withSnapshot;

  /** Whether writing the newest snapshot failed. */
  private boolean snapshotFailed;

  /** Time until which lists over all accounts include this one, ms since 1970. */
  private long notedUntilMs;

  GuardJournal(EntityJournal journal, Id account) {
    this.journal = journal;
    this.id = JournalIds.of(account);
  }

  boolean isOpen() {
    return opened != null;
  }

  /** Reads the events; pass the result to {@link #opened}. Thread-safe. */
  CompletionStage<EntityJournal.Opened> read() {
    return journal.open(id);
  }

  void opened(EntityJournal.Opened found) {
    opened = found;
    snapshotFailed = false;
  }

  /** Whether no event may be added, because there are too many without a snapshot. */
  boolean isFull() {
    return opened.sinceSnapshot() >= EVENTS_MAX && snapshotFailed;
  }

  /**
   * Adds an event. After success, call {@link #appended}.
   *
   * @param snapshot supplies the state before the event, if it is due to be stored
   */
  CompletionStage<Void> append(GuardEvent event, Supplier<byte[]> snapshot) {
    withSnapshot = opened.sinceSnapshot() + 1 >= SNAPSHOT_EVERY;
    return opened.append(
        GuardEventBytes.write(event),
        withSnapshot ? Optional.of(snapshot.get()) : Optional.empty());
  }

  void appended() {
    snapshotFailed = withSnapshot && opened.sinceSnapshot() > 1;
  }

  /** Whether lists over all accounts include this one until then. */
  boolean isNoted(long untilMs) {
    return untilMs <= notedUntilMs;
  }

  /** Makes these lists include the account; pass the result to {@link #noted}. */
  CompletionStage<Long> noteWaiting(long untilMs) {
    return journal.noteWaiting(id, untilMs);
  }

  void noted(long untilMs) {
    notedUntilMs = untilMs;
  }

  /** Has no effect if the journal is not open. */
  void close() {
    if (opened != null) {
      opened.close();
      opened = null;
    }
  }
}
