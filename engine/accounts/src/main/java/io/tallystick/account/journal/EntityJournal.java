package io.tallystick.account.journal;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Stores the events of many entities, each in order. Events are opaque bytes. */
public interface EntityJournal {
  /**
   * Reads an entity's newest snapshot and the events after it, and prepares for new events. In a
   * shared journal, appends of its earlier owners fail from then on.
   *
   * @param id 1 … 200 printable ASCII characters
   * @return fails with {@code policy_unavailable} (UNAVAILABLE) if the journal cannot be read
   */
  CompletionStage<Opened> open(String id);

  /** The same for a reader beside the entity's owner: writes nothing, not even a migration. */
  default CompletionStage<Opened> read(String id) {
    return open(id);
  }

  /**
   * Announces that a request will wait at an entity, so that {@link #waiting} includes the entity
   * until then.
   *
   * @param untilMs since 1970; at most 31 days ahead
   * @return the time until which the announcement is valid, at least {@code untilMs}; fails as
   *     {@link #open}
   */
  CompletionStage<Long> noteWaiting(String id, long untilMs);

  /** All entities that may have waiting requests; may include others. Fails as {@link #open}. */
  CompletionStage<Set<String>> waiting();

  /**
   * The events of one entity. A snapshot avoids reading earlier events, which are still kept: they
   * are the history, and the proof of who approved what.
   */
  interface Opened {
    Optional<byte[]> snapshot();

    /** Events after the snapshot, oldest first. */
    List<byte[]> events();

    /** Number of events after the newest snapshot known to be durable. */
    int sinceSnapshot();

    /**
     * Adds an event durably; one at a time. After a failure the entity must be opened again.
     *
     * @param snapshot the result of all events before this one; empty for none. It does not cover
     *     this event, so it cannot hide one that another writer adds at the same time. Failing to
     *     store it is no error, but visible in {@link #sinceSnapshot}
     */
    CompletionStage<Void> append(byte[] event, Optional<byte[]> snapshot);

    void close();
  }
}
