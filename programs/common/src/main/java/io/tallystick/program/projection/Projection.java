package io.tallystick.program.projection;

import io.tallystick.base.Checks;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.SnapshotFile.Restored;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * State derived from settled transfers. The ledger stays the only book. Not thread-safe; a process
 * has one instance of each projection, and passes it on.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>The state is the result of applying every transfer of the feed up to the cursor, once and
 *       in order, and nothing else, less what it has {@linkplain State#shorten dropped}.
 *   <li>A snapshot is used only if its digest, which covers its cursor, is on the ledger. So one
 *       that was edited, belongs to another ledger or is ahead of a restored one is ignored. So is
 *       one of another {@linkplain SnapshotFormat#version version}.
 *   <li>A snapshot can be deleted at any time, and failing to write one only costs time.
 * </ol>
 */
public final class Projection<S extends Projection.State> {
  /** Replaying fewer transfers is cheaper than a snapshot. */
  private static final int SAVED_AFTER = 200;

  private final Ledger ledger;
  private final Definition<S> definition;
  private final SnapshotFile<S> snapshots;

  /** Empty before the first read. */
  private Optional<S> state = Optional.empty();

  private long cursorNs;
  private long unsaved;

  /** The part that differs between projections. */
  public interface State {
    /** Applies the next transfer. It must depend on nothing but the state and the transfer. */
    void apply(Settled transfer);

    /** Drops what is old at a time, in nanoseconds since 1970. Called before each snapshot. */
    default void shorten(long cursorNs) {}

    /** Whether a snapshot pays, given the number of transfers that were read since the last. */
    default boolean isSnapshotDue(long unsaved) {
      return unsaved >= SAVED_AFTER;
    }

    /**
     * Whether a transfer has concerned something that was dropped. The state is then discarded, and
     * the feed is read again from its beginning.
     */
    default boolean needsReplay() {
      return false;
    }
  }

  /** A kind of projection, with the parameters that select its transfers. */
  public interface Definition<S> {
    /**
     * Identifies the feed, such as {@code orders-1/cards}. Change its number whenever the feed
     * changes, or the meaning of a transfer or of a field of the state does.
     */
    String name();

    Feed feed();

    S empty();

    SnapshotFormat<S> format();

    /** The state from which a process starts. Override it if the file is not the only source. */
    default Optional<Restored<S>> restore(SnapshotFile<S> file) {
      return file.read();
    }

    /** A definition from its parts. */
    static <S> Definition<S> of(
        String name, Feed feed, Supplier<S> empty, SnapshotFormat<S> format) {
      return new Parts<>(name, feed, empty, format);
    }
  }

  private record Parts<S>(String name, Feed feed, Supplier<S> create, SnapshotFormat<S> format)
      implements Definition<S> {
    @Override
    public S empty() {
      return create.get();
    }
  }

  private record Listener(Consumer<Settled> each) implements State {
    @Override
    public void apply(Settled transfer) {
      each.accept(transfer);
    }
  }

  /**
   * A projection without a snapshot, whose state the caller keeps: {@link #catchUp} passes on each
   * transfer of the feed once, oldest first.
   */
  public static Projection<?> following(Ledger ledger, Feed feed, Consumer<Settled> each) {
    Listener state = new Listener(each);
    Definition<Listener> definition =
        Definition.of("", feed, () -> state, KryoFormat.ofTransfers(any -> Stream.empty()));
    return new Projection<>(
        ledger, definition, new SnapshotFile<>(ledger, definition, Optional.empty()));
  }

  /** Reads nothing yet. */
  public Projection(Ledger ledger, Definition<S> definition) {
    this(ledger, definition, SnapshotFile.inFolderOf(ledger, definition));
  }

  /** The same with a snapshot outside the ledger's {@linkplain Ledger#snapshotFolder folder}. */
  public Projection(Ledger ledger, Definition<S> definition, Path snapshot) {
    this(ledger, definition, new SnapshotFile<>(ledger, definition, Optional.of(snapshot)));
  }

  private Projection(Ledger ledger, Definition<S> definition, SnapshotFile<S> snapshots) {
    this.ledger = ledger;
    this.definition = definition;
    this.snapshots = snapshots;
  }

  /** Applies everything that has settled. The first call also renews an outdated snapshot. */
  public S catchUp() {
    return catchUp(Long.MAX_VALUE);
  }

  /**
   * The same up to a time, in nanoseconds since 1970. The state never goes back, so it includes
   * later transfers if an earlier call has read them.
   */
  public S catchUp(long toNs) {
    boolean isFirst = state.isEmpty();
    state = state.or(() -> Optional.of(restore(toNs)));
    read(toNs);
    if (state.orElseThrow().needsReplay()) {
      long readNs = Math.max(toNs, cursorNs);
      state = Optional.of(definition.empty());
      cursorNs = 0;
      read(readNs);
      save();
    } else if (isFirst) {
      saveIfDue();
    }
    return state.orElseThrow();
  }

  /**
   * Applies the transfers that one request of this process has created, without reading them back.
   * Nothing settles between the rows of a request, so only the time before the first one is read.
   */
  public void append(List<Settled> created) {
    if (!created.isEmpty()) {
      catchUp(created.get(0).timestampNs() - 1);
      created.forEach(this::apply);
    }
  }

  private void read(long toNs) {
    if (toNs > cursorNs) {
      Feed.Progress progress = definition.feed().read(ledger, cursorNs + 1, toNs, this::apply);
      cursorNs = Math.max(cursorNs, progress.completeNs());
      unsaved += progress.skipped();
    }
  }

  /** The state as last read, without a request unless nothing was read yet. */
  public S state() {
    return state.orElseGet(this::catchUp);
  }

  /** Time up to which the state is complete, in nanoseconds since 1970. */
  public long cursorNs() {
    return cursorNs;
  }

  /**
   * Shortens the state and writes a snapshot if enough was read since the last one. Its cost grows
   * with the state, so a server calls it every few minutes, not after every read.
   */
  public void saveIfDue() {
    if (state.filter(current -> current.isSnapshotDue(unsaved)).isPresent()) {
      save();
    }
  }

  /** Shortens the state, and returns whether its snapshot was written. */
  public boolean save() {
    unsaved = 0;
    S current = state.orElseThrow();
    current.shorten(cursorNs);
    return snapshots.write(cursorNs, current);
  }

  private S restore(long toNs) {
    Optional<Restored<S>> snapshot =
        definition.restore(snapshots).filter(found -> found.cursorNs() <= toNs);
    snapshot.ifPresent(found -> cursorNs = found.cursorNs());
    return snapshot.map(Restored::state).orElseGet(definition::empty);
  }

  private void apply(Settled transfer) {
    Checks.that(transfer.timestampNs() > cursorNs, "a feed passes on each transfer once, in order");
    state.orElseThrow().apply(transfer);
    cursorNs = transfer.timestampNs();
    unsaved++;
  }
}
