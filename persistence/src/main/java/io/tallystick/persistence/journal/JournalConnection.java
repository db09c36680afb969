package io.tallystick.persistence.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import io.tallystick.persistence.error.PersistenceError;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writer's connection to Cassandra: a CQL session for its checks and a plugin for its writes.
 * Blocking; used only by the writer's thread. After a failure, call {@link #failed} and then {@link
 * #recover} again.
 */
final class JournalConnection implements AutoCloseable {
  /** Maximum number of batches to announce in advance. */
  private static final long AHEAD_MAX = 1_024;

  /** Recovery only reads the units since the last snapshot. */
  private static final long RECOVERY_MS_MAX = 180_000;

  /** Longer than the circuit breaker's limit for one write. */
  private static final long WRITE_MS_MAX = 60_000;

  private static final Logger LOG = LoggerFactory.getLogger(JournalConnection.class);

  private final Supplier<JournalSettings> where;
  private JournalSettings settings;
  private final HistoryRow history;
  private final UnitSource source;
  private final WriterPlace place;
  private CqlSession session;
  private HistoryTable historyTable;
  private MessagesTable table;
  private WriterLease lease;
  private PluginHost host;
  private PluginHost.Persister persister;

  /**
   * @param where called for each new connection; fails with UNAVAILABLE while the address is not
   *     known
   * @param place this node's machine and data folder
   */
  JournalConnection(
      Supplier<JournalSettings> where, HistoryRow history, UnitSource source, WriterPlace place) {
    this.where = where;
    this.history = history;
    this.source = source;
    this.place = place;
  }

  /** Interval of the writer's heartbeat, in ms. */
  long beatMs() {
    return settings == null ? JournalSettings.BEAT_MS : settings.beatMs();
  }

  /**
   * Connects if necessary, checks the history table, takes over the journal, rewrites missing or
   * marked units, recovers the persistent actor and compares the result with the local history.
   *
   * @param progress receives texts for the status while earlier epochs are written
   * @return the journal's last position
   */
  JournalPosition recover(Consumer<String> progress) throws InterruptedException {
    if (session == null) {
      settings = where.get();
      session = JournalSessions.open(settings);
    }
    if (table == null) {
      JournalSchema.createSettlement(session, settings);
      createEntities();
      historyTable = new HistoryTable(session, settings.keyspace());
      lease =
          new WriterLease(
              new WriterTable(session, settings.keyspace()), history, place, settings.beatMs());
      table = new MessagesTable(session, settings.keyspace());
    }
    checkHistory();
    lease.take(source);
    mend();
    new EarlierEpochs(session, settings.keyspace(), source, lease, progress).complete(history);
    JournalRepair repair = new JournalRepair(table, source, history);
    JournalRepair.Outcome outcome = repair.run();
    JournalPosition position = recoverActor();
    repair.fillUpTo(outcome.highestUnit(), position);
    compare(position);
    return position;
  }

  /**
   * Creating these tables takes seconds, which would otherwise delay the first policy of a guarded
   * account. The journal of units does not need them and continues if this fails.
   */
  private void createEntities() {
    try {
      JournalSchema.createEntities(session, settings);
    } catch (DriverException later) {
      LOG.info(
          "the tables for policies will be created with the first policy: {}", later.toString());
    }
  }

  /** Earlier epochs are repaired too, since they are part of the history. */
  private void mend() {
    RepairTable marks = new RepairTable(session, settings.keyspace());
    for (HistoryRow epoch : historyTable.rows(history.groupName())) {
      JournalRepair repair = new JournalRepair(table, source, epoch);
      for (long unit : marks.marked(epoch)) {
        if (repair.replace(unit)) {
          marks.unmark(epoch, unit);
        }
      }
    }
  }

  private JournalPosition recoverActor() throws InterruptedException {
    if (host == null) {
      host = new PluginHost(settings);
    }
    persister = host.open(history, settings.snapshotEveryUnits());
    return await(persister.recovered(), RECOVERY_MS_MAX);
  }

  /** Comparing the last hash compares all batches up to the position. */
  private void compare(JournalPosition position) {
    if (position.height() == 0) {
      return;
    }
    Optional<byte[]> local = source.hashAt(position.height());
    if (local.isEmpty()) {
      WriterLease.requireUnsettled(source, position);
      throw PersistenceError.JOURNAL_AHEAD.error(
          "The journal in Cassandra reaches "
              + position
              + ", beyond this node's history: the data folder lost its latest batches or is an old"
              + " copy; rebuild it");
    }
    if (!Arrays.equals(local.get(), position.hash())) {
      throw PersistenceError.JOURNAL_DIFFERS.error(
          "The journal in Cassandra differs from this node's history at or before " + position);
    }
  }

  /** Fails with {@code history_…} if another history has replaced this one. */
  void checkHistory() {
    historyTable.claim(history);
  }

  /** Renews the lease. After a failure, call {@link #recover}. */
  void beat() {
    lease.beat();
  }

  /** Writes units; returns the new position. After a failure, call {@link #recover}. */
  JournalPosition write(List<EncodedUnit> units) throws InterruptedException {
    EncodedUnit last = units.get(units.size() - 1);
    if (!lease.covers(last.lastHeight())) {
      lease.announce(furthest(last));
    }
    return await(persister.write(units), WRITE_MS_MAX);
  }

  /**
   * Position to announce with a unit. A writer that lags behind announces several units in advance,
   * since each announcement costs several fsyncs in Cassandra.
   */
  private JournalPosition furthest(EncodedUnit unit) {
    for (long more = AHEAD_MAX; more > 0; more /= 2) {
      long height = unit.lastHeight() + more;
      Optional<byte[]> hash = source.hashAt(height);
      if (hash.isPresent()) {
        return new JournalPosition(unit.number(), height, hash.get());
      }
    }
    return new JournalPosition(unit.number(), unit.lastHeight(), unit.lastHash());
  }

  private JournalPosition await(CompletableFuture<JournalPosition> future, long timeoutMs)
      throws InterruptedException {
    try {
      return future.get(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    } catch (TimeoutException e) {
      throw PersistenceError.CASSANDRA_UNREACHABLE.error(
          "The journal plugin did not respond within " + timeoutMs + " ms", e);
    }
  }

  /**
   * Closes whatever a failure may have broken permanently. The plugin keeps failed statement
   * preparations until its actor system ends. The driver's session only knows the addresses that
   * Cassandra had when it was opened, and cannot reconnect once all of them have changed.
   */
  void failed(Throwable failure) {
    closeHost();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof DriverException) {
        closeSession();
        return;
      }
    }
  }

  private void closeHost() {
    if (host != null) {
      host.close();
      host = null;
    }
  }

  private void closeSession() {
    if (session != null) {
      session.close();
      session = null;
      table = null;
    }
  }

  @Override
  public void close() {
    closeHost();
    closeSession();
  }
}
