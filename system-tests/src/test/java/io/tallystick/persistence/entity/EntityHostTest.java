package io.tallystick.persistence.entity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.childprocess.CassandraChild;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.journal.JournalSettings;
import io.tallystick.system.FreePorts;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TcpProxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Events of entities in Cassandra can be read again, even by another host. */
@Tag("recovery")
class EntityHostTest {
  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
  }

  private static JournalSettings settings() {
    return JournalSettings.at(SharedCassandra.contactPoint(), CassandraChild.DATACENTER);
  }

  @Test
  void eventsOfAnEntityAreReadInOrderByWhoeverOpensItNext() throws Exception {
    String id = "main|" + UUID.randomUUID() + "|account-0x07";
    try (EntityHost first = new EntityHost(() -> settings())) {
      EntityHost.Handle entity = get(first.open(id));
      assertThat(entity.events()).isEmpty();
      for (byte i = 1; i <= 5; i++) {
        get(entity.append(new byte[] {i, i}, Optional.empty()));
      }
      entity.close();
      assertThat(get(first.open(id)).events()).hasSize(5);
    }
    try (EntityHost second = new EntityHost(() -> settings())) {
      EntityHost.Handle entity = get(second.open(id));
      assertThat(entity.events())
          .containsExactlyElementsOf(
              List.of(
                  new byte[] {1, 1},
                  new byte[] {2, 2},
                  new byte[] {3, 3},
                  new byte[] {4, 4},
                  new byte[] {5, 5}));
      get(entity.append(new byte[] {6}, Optional.empty()));
      assertThat(get(second.open(id + "b")).events()).isEmpty();
    }
  }

  @Test
  void whoAsksIsToldOfAnyFailure() {
    try (EntityHost host =
        new EntityHost(
            () -> {
              throw new OutOfMemoryError("Cannot reserve direct buffer memory");
            })) {
      assertThatThrownBy(() -> get(host.open("main|a")))
          .hasMessageContaining("Cannot reserve direct buffer memory");
      assertThatThrownBy(() -> get(host.waiting("main")))
          .hasMessageContaining("Cannot reserve direct buffer memory");
    }
  }

  @Test
  void onlyWhatFollowsTheNewestSnapshotIsRead() throws Exception {
    String id = "main|" + UUID.randomUUID() + "|account-0x08";
    try (EntityHost first = new EntityHost(() -> settings())) {
      EntityHost.Handle entity = get(first.open(id));
      assertThat(entity.snapshot()).isEmpty();
      get(entity.append(new byte[] {1}, Optional.empty()));
      assertThat(entity.sinceSnapshot()).isEqualTo(1);
      get(entity.append(new byte[] {2}, Optional.of(new byte[] {0, 1})));
      assertThat(entity.sinceSnapshot()).isEqualTo(1);
      get(entity.append(new byte[] {3}, Optional.empty()));
      entity.close();
      entity = get(first.open(id));
      assertThat(entity.snapshot()).contains(new byte[] {0, 1});
      assertThat(entity.events()).containsExactly(new byte[] {2}, new byte[] {3});
      assertThat(entity.sinceSnapshot()).isEqualTo(2);
      get(entity.append(new byte[] {4}, Optional.of(new byte[] {1, 2, 3})));
      entity.close();
    }
    try (EntityHost second = new EntityHost(() -> settings())) {
      EntityHost.Handle entity = get(second.open(id));
      assertThat(entity.snapshot()).contains(new byte[] {1, 2, 3});
      assertThat(entity.events()).containsExactly(new byte[] {4});
    }
  }

  @Test
  void aFormerOwnerCannotWriteButAReaderReplacesNobody() throws Exception {
    String id = "main|" + UUID.randomUUID() + "|account-0x09";
    try (EntityHost first = new EntityHost(() -> settings());
        EntityHost second = new EntityHost(() -> settings())) {
      EntityHost.Handle bystander = get(first.open(id + "b"));
      EntityHost.Handle former = get(first.open(id));
      get(former.append(new byte[] {1}, Optional.empty()));
      EntityHost.Handle next = get(second.open(id));
      assertThatThrownBy(() -> get(former.append(new byte[] {9}, Optional.of(new byte[] {0, 1}))))
          .hasMessageContaining("another node has taken over");
      assertThat(get(first.read(id)).events()).containsExactly(new byte[] {1});
      get(next.append(new byte[] {2}, Optional.empty()));
      get(bystander.append(new byte[] {7}, Optional.empty()));

      EntityHost.Handle after = get(first.open(id));
      assertThat(after.snapshot()).isEmpty();
      assertThat(after.events()).containsExactly(new byte[] {1}, new byte[] {2});
    }
  }

  @Test
  void anOwnerPausedWithinAWriteAddsOnlyWhatItsSuccessorKnows() throws Exception {
    String id = "main|" + UUID.randomUUID() + "|account-0x0a";
    try (TcpProxy link = new TcpProxy(SharedCassandra.contactPoint());
        EntityHost first =
            new EntityHost(() -> JournalSettings.at(link.address(), CassandraChild.DATACENTER));
        EntityHost second = new EntityHost(() -> settings())) {
      link.listen();
      // Connected in advance, so that the held write does not time out.
      get(second.read(id));
      EntityHost.Handle paused = get(first.open(id));
      get(paused.append(new byte[] {1}, Optional.empty()));
      // The announcement passes; the next request with the event is the write itself.
      byte[] policy = "the second policy".getBytes(StandardCharsets.US_ASCII);
      CountDownLatch resume = new CountDownLatch(1);
      CompletableFuture<Void> held = link.holdRequestWith(policy, 2, resume);
      CompletionStage<Void> late = paused.append(policy, Optional.empty());
      get(held);

      EntityHost.Handle next = get(second.open(id));
      assertThat(next.events()).containsExactly(new byte[] {1}, policy);
      get(next.append(new byte[] {3}, Optional.empty()));
      resume.countDown();
      get(late);

      assertThat(get(second.read(id)).events())
          .containsExactly(new byte[] {1}, policy, new byte[] {3});
      assertThatThrownBy(() -> get(paused.append(new byte[] {9}, Optional.empty())))
          .hasMessageContaining("another node has taken over");
    }
  }

  @Test
  void anEntityOpenedBeforeAnOutageRefusesToAppendUntilItIsOpenedAgain() throws Exception {
    String group = "main|" + UUID.randomUUID();
    String id = group + "|account-0x0b";
    try (TcpProxy before = new TcpProxy(SharedCassandra.contactPoint());
        TcpProxy after = new TcpProxy(SharedCassandra.contactPoint())) {
      AtomicReference<TcpProxy> link = new AtomicReference<>(before);
      try (EntityHost host =
          new EntityHost(
              () -> JournalSettings.at(link.get().address(), CassandraChild.DATACENTER))) {
        before.listen();
        EntityHost.Handle entity = get(host.open(id));
        get(entity.append(new byte[] {1}, Optional.empty()));

        before.close();
        assertUnavailable(host.waiting(group));
        after.listen();
        link.set(after);
        assertThat(get(host.waiting(group))).isEmpty();

        assertUnavailable(entity.append(new byte[] {9}, Optional.empty()));
        get(get(host.open(id)).append(new byte[] {2}, Optional.empty()));
        assertThat(get(host.read(id)).events()).containsExactly(new byte[] {1}, new byte[] {2});
      }
    }
  }

  @Test
  void operationsInProgressFailWhenAnotherFailureReplacesTheConnection() throws Exception {
    String group = "main|" + UUID.randomUUID();
    AtomicBoolean addressKnown = new AtomicBoolean(true);
    CountDownLatch resume = new CountDownLatch(1);
    try (TcpProxy link = new TcpProxy(SharedCassandra.contactPoint());
        EntityHost host =
            new EntityHost(
                () -> {
                  if (!addressKnown.get()) {
                    throw PersistenceError.CASSANDRA_UNREACHABLE.error("its address is unknown");
                  }
                  return JournalSettings.at(link.address(), CassandraChild.DATACENTER);
                })) {
      link.listen();
      EntityHost.Handle entity = get(host.open(group + "|account-0x0c"));
      byte[] policy = "a held policy".getBytes(StandardCharsets.US_ASCII);
      CompletableFuture<Void> held = link.holdRequestWith(policy, 1, resume);
      CompletionStage<Void> append = entity.append(policy, Optional.empty());
      get(held);
      CompletionStage<EntityHost.Handle> read = host.read(group + "|account-0x0d");

      addressKnown.set(false);
      assertUnavailable(host.waiting(group));

      assertUnavailable(append);
      assertUnavailable(read);
    } finally {
      resume.countDown();
    }
  }

  @Test
  void whereSomethingWaitsIsKnownUntilItsTimeIsOver() throws Exception {
    String group = "main|" + UUID.randomUUID();
    long now = System.currentTimeMillis();
    try (EntityHost first = new EntityHost(() -> settings())) {
      assertThat(get(first.waiting(group))).isEmpty();
      long until = now + TimeUnit.DAYS.toMillis(30);
      assertThat(get(first.noteWaiting(group, "a", until))).isGreaterThanOrEqualTo(until);
      get(first.noteWaiting(group, "a", now + TimeUnit.DAYS.toMillis(1)));
      get(first.noteWaiting(group, "b", now + TimeUnit.DAYS.toMillis(1)));
      get(first.noteWaiting(group, "over", now - TimeUnit.DAYS.toMillis(1)));
      get(first.noteWaiting(group + "x", "of another group", until));
    }
    try (EntityHost second = new EntityHost(() -> settings())) {
      assertThat(get(second.waiting(group))).containsExactlyInAnyOrder("a", "b");
    }
  }

  @Test
  void withoutCassandraAnEntityIsUnavailable() {
    try (EntityHost host =
        new EntityHost(
            () ->
                JournalSettings.at(List.of("127.0.0.1:" + FreePorts.next()))
                    .withPositionFile(null))) {
      for (CompletionStage<?> asked : List.of(host.open("a"), host.waiting("main"))) {
        assertUnavailable(asked);
      }
    }
  }

  private static void assertUnavailable(CompletionStage<?> asked) {
    assertThatThrownBy(() -> get(asked))
        .isInstanceOf(ExecutionException.class)
        .cause()
        .isInstanceOfSatisfying(
            TallystickException.class,
            problem -> assertThat(problem.code()).isEqualTo("policy_unavailable"));
  }
}
