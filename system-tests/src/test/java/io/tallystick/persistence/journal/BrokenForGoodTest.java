package io.tallystick.persistence.journal;

import static io.tallystick.persistence.journal.TestJournal.group;
import static io.tallystick.persistence.journal.TestJournal.journalled;
import static io.tallystick.persistence.journal.TestJournal.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.cql.Row;
import io.tallystick.persistence.childprocess.CassandraChild;
import io.tallystick.persistence.entity.EntityHost;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TcpProxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Libraries that never recover from a failure are restarted. Tables have the same id whichever node
 * creates them.
 */
@Tag("recovery")
class BrokenForGoodTest {
  /** The plugin prepares its statements once, and keeps a failure until its actor system ends. */
  @Test
  void theJournalGoesOnAfterTheFirstWriteCouldNotBePrepared() throws Exception {
    HistoryRow history = group("unprepared-write");
    MadeHistory local = new MadeHistory(history, 200, 0);
    try (TestJournal journal = new TestJournal()) {
      JournalSettings own =
          journal.settings.withKeyspaces("tallystick_prepared", "tallystick_prepared_entities");
      JournalSchema.createSettlement(journal.session, own);
      dropWrittenColumn(journal, own.keyspace());
      JournalWriter writer = journal.writer(own, history, local);
      patiently().until(() -> writer.status().state() == JournalStatus.State.UP);
      assertThat(JournalSchema.existing(journal.session, own.entityKeyspace()))
          .as("the first policy need not wait for its tables")
          .contains("messages", "waiting");
      local.closeUnits(5);
      writer.poke();
      patiently()
          .until(
              () ->
                  journal.statuses.stream()
                      .anyMatch(one -> one.state() == JournalStatus.State.UNREACHABLE));
      addWrittenColumn(journal, own.keyspace());
      patiently().until(journalled(writer, 5));
    }
  }

  @Test
  void anEntityIsWrittenAgainAfterItsFirstWriteCouldNotBePrepared() throws Exception {
    try (TestJournal journal = new TestJournal()) {
      JournalSettings own =
          journal.settings.withKeyspaces("tallystick_broken", "tallystick_broken_entities");
      JournalSchema.createEntities(journal.session, own);
      dropWrittenColumn(journal, own.entityKeyspace());
      try (EntityHost host = new EntityHost(() -> own)) {
        EntityHost.Handle entity = get(host.open("main|a"));
        assertThatThrownBy(() -> get(entity.append(new byte[] {1}, Optional.empty())))
            .isInstanceOf(Exception.class);
        addWrittenColumn(journal, own.entityKeyspace());
        patiently().ignoreExceptions().until(() -> appends(get(host.open("main|a"))));
      }
    }
  }

  /** Only the plugin's writes use this column, so reads continue to work. */
  private static void dropWrittenColumn(TestJournal journal, String keyspace) {
    journal.session.execute("ALTER TABLE " + keyspace + ".messages DROP tags");
  }

  private static void addWrittenColumn(TestJournal journal, String keyspace) {
    journal.session.execute("ALTER TABLE " + keyspace + ".messages ADD tags set<text>");
  }

  private static boolean appends(EntityHost.Handle entity) throws Exception {
    get(entity.append(new byte[] {2}, Optional.empty()));
    return true;
  }

  /** In Kubernetes, a rollout gives every Cassandra node a new address. */
  @Test
  void theJournalFollowsACassandraWhoseAddressesAllChanged() throws Exception {
    HistoryRow history = group("moved-addresses");
    MadeHistory local = new MadeHistory(history, 200, 5);
    try (TestJournal journal = new TestJournal();
        TcpProxy before = new TcpProxy(SharedCassandra.contactPoint());
        TcpProxy after = new TcpProxy(SharedCassandra.contactPoint())) {
      before.listen();
      AtomicReference<TcpProxy> now = new AtomicReference<>(before);
      JournalWriter writer =
          JournalWriter.start(
              () ->
                  JournalSettings.at(now.get().address(), CassandraChild.DATACENTER)
                      .withKeyspaces(journal.settings.keyspace(), journal.settings.entityKeyspace())
                      .withOverrides(journal.settings.overrides()),
              Optional.empty(),
              history,
              local,
              new WriterPlace("test", false),
              status -> {});
      try (writer) {
        patiently().until(journalled(writer, 5));
        now.set(after);
        after.listen();
        before.close();
        local.closeUnits(9);
        writer.poke();
        patiently().until(journalled(writer, 9));
      }
    }
  }

  @Test
  void aTableHasTheSameIdWhicheverNodeCreatesIt() throws Exception {
    try (TestJournal journal = new TestJournal()) {
      JournalSettings own =
          journal.settings.withKeyspaces("tallystick_ids", "tallystick_ids_entities");
      JournalSchema.createSettlement(journal.session, own);
      JournalSchema.createEntities(journal.session, own);
      List<String> tables = new ArrayList<>();
      for (String keyspace : List.of(own.keyspace(), own.entityKeyspace())) {
        for (Row row :
            journal.session.execute(
                "SELECT table_name, id FROM system_schema.tables WHERE keyspace_name = '"
                    + keyspace
                    + "'")) {
          String table = keyspace + "." + row.getString(0);
          assertThat(row.getUuid(1)).as(table).isEqualTo(JournalSchema.id(table));
          tables.add(table);
        }
      }
      assertThat(tables).hasSize(13);
    }
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
  }
}
