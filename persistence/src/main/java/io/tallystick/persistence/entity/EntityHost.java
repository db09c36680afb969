package io.tallystick.persistence.entity;

import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.alpakka.cassandra.javadsl.CassandraSession;
import akka.stream.alpakka.cassandra.javadsl.CassandraSessionRegistry;
import com.datastax.oss.driver.api.core.CqlSession;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.journal.JournalConfig;
import io.tallystick.persistence.journal.JournalSchema;
import io.tallystick.persistence.journal.JournalSessions;
import io.tallystick.persistence.journal.JournalSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Entities in Cassandra, accessed through the {@code entity-journal} plugin. It runs in its own
 * actor system, which is replaced after a failed read or write: a plugin may stay broken until its
 * system ends, and its session cannot find a Cassandra whose addresses have all changed. All
 * handles and queries of a system fail when it is stopped; their entities must be opened again.
 */
public final class EntityHost implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EntityHost.class);
  private static final int WAITING_MAX = 1_024;
  private static final long TERMINATE_S = 10;
  private static final long RETRY_AFTER_MS = 1_000;

  private final Supplier<JournalSettings> where;
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(WAITING_MAX),
          new DaemonThreads("entity-journal"));
  private volatile ActorSystem<Open> system;

  // What depends on the current system. Added only on the thread, so never to a stopped system.
  private final Set<Handle> handles = ConcurrentHashMap.newKeySet();
  private final List<CompletableFuture<?>> queries = new ArrayList<>();

  /**
   * Connects when the first entity is opened.
   *
   * @param where fails with UNAVAILABLE while Cassandra's address is not known
   */
  public EntityHost(Supplier<JournalSettings> where) {
    this.where = where;
  }

  private record Open(String id, Optional<EntityPersister.Lease> lease, Handle handle) {}

  public static final class Handle {
    private final CompletableFuture<EntityState> recovered = new CompletableFuture<>();
    private final CompletableFuture<ActorRef<EntityPersister.Command>> actor =
        new CompletableFuture<>();
    private volatile CompletableFuture<Boolean> writing = CompletableFuture.completedFuture(true);
    private final EntityHost host;
    private volatile ActorSystem<Open> home;
    private volatile int since;
    private volatile Throwable ended;

    private Handle(EntityHost host) {
      this.host = host;
    }

    /** The newest snapshot at the time of opening. */
    public Optional<byte[]> snapshot() {
      return recovered.join().snapshot();
    }

    /** Events after the snapshot at the time of opening, oldest first. */
    public List<byte[]> events() {
      return recovered.join().events();
    }

    /** Number of events after the newest snapshot known to be durable. */
    public int sinceSnapshot() {
      return since;
    }

    /**
     * Adds an event; one at a time. If it fails with UNAVAILABLE, the event may or may not be
     * stored.
     *
     * @param snapshot state after all events before this one; a failure to store it is ignored
     */
    public CompletionStage<Void> append(byte[] event, Optional<byte[]> snapshot) {
      CompletableFuture<Boolean> done = new CompletableFuture<>();
      writing = done;
      actor.thenAccept(ref -> ref.tell(new EntityPersister.Append(event, snapshot, done)));
      if (ended != null) {
        done.completeExceptionally(unavailable(ended));
      }
      return done.whenComplete(
              (kept, problem) -> {
                if (problem != null && !(ended instanceof EntityPersister.Superseded)) {
                  host.replace(home);
                }
              })
          .thenAccept(kept -> since = kept ? 1 : since + 1);
    }

    public void close() {
      actor.thenAccept(ref -> ref.tell(new EntityPersister.Close()));
    }

    private void end(Throwable cause) {
      host.handles.remove(this);
      ended = ended == null ? cause : ended;
      recovered.completeExceptionally(unavailable(cause));
      writing.completeExceptionally(unavailable(cause));
    }
  }

  /**
   * Reads an entity and becomes its only writer: appends of earlier handles fail from now on. Fails
   * with {@code policy_unavailable} (UNAVAILABLE).
   */
  public CompletionStage<Handle> open(String id) {
    return start(handle -> takeOver(id, handle));
  }

  /** The same beside the writer; the handle cannot append. */
  public CompletionStage<Handle> read(String id) {
    return start(handle -> handle.home.tell(new Open(id, Optional.empty(), handle)));
  }

  private CompletionStage<Handle> start(Consumer<Handle> opening) {
    Handle handle = new Handle(this);
    onThread(
        handle,
        () -> {
          handle.home = running();
          handles.add(handle);
          opening.accept(handle);
        });
    return handle.recovered.handle(
        (state, problem) -> {
          if (problem != null) {
            replace(handle.home);
            throw unavailable(problem);
          }
          handle.since = state.events().size();
          return handle;
        });
  }

  private void takeOver(String id, Handle handle) {
    EntityWriter writer = new EntityWriter(session(handle.home), where.get().entityKeyspace(), id);
    writer
        .takeOver()
        .thenApply(
            earlier ->
                new Open(id, Optional.of(new EntityPersister.Lease(writer, earlier)), handle))
        .thenAccept(handle.home::tell)
        .exceptionally(
            problem -> {
              handle.end(causeOf(problem));
              return null;
            });
  }

  /** Runs a step of opening an entity; any failure ends the handle. */
  private void onThread(Handle handle, Runnable step) {
    try {
      thread.execute(
          () -> {
            try {
              step.run();
            } catch (RuntimeException problem) {
              handle.end(problem);
            } catch (Error fatal) {
              handle.end(fatal);
              throw fatal;
            }
          });
    } catch (RejectedExecutionException full) {
      handle.end(full);
    }
  }

  private static CassandraSession session(ActorSystem<Open> system) {
    return CassandraSessionRegistry.get(system).sessionFor(JournalConfig.ENTITY_JOURNAL);
  }

  private ActorSystem<Open> running() {
    if (system == null) {
      JournalSettings settings = where.get();
      try (CqlSession session = JournalSessions.open(settings)) {
        JournalSchema.createEntities(session, settings);
      }
      system = ActorSystem.create(guardian(), "entities", JournalConfig.ownSystem(settings));
    }
    return system;
  }

  /**
   * Records that something in an entity is waiting, so that {@link #waiting} includes it until
   * then.
   *
   * @param group the entity's group
   * @param untilMs since 1970; at most 31 days ahead
   * @return end of the record's validity, not before {@code untilMs}; fails with {@code
   *     policy_unavailable} (UNAVAILABLE)
   */
  public CompletionStage<Long> noteWaiting(String group, String id, long untilMs) {
    return withNotes(notes -> notes.note(group, id, untilMs));
  }

  /**
   * A group's entities in which something may be waiting; fails with {@code policy_unavailable}
   * (UNAVAILABLE).
   */
  public CompletionStage<Set<String>> waiting(String group) {
    return withNotes(notes -> notes.of(group, System.currentTimeMillis()));
  }

  private <T> CompletionStage<T> withNotes(Function<WaitingEntities, CompletionStage<T>> work) {
    CompletableFuture<CompletionStage<T>> begun = new CompletableFuture<>();
    CompletableFuture<T> query = begun.thenCompose(stage -> stage);
    AtomicReference<ActorSystem<Open>> asked = new AtomicReference<>();
    try {
      thread.execute(
          () -> {
            try {
              asked.set(running());
              queries.removeIf(CompletableFuture::isDone);
              queries.add(query);
              begun.complete(
                  work.apply(
                      new WaitingEntities(session(asked.get()), where.get().entityKeyspace())));
            } catch (RuntimeException problem) {
              begun.completeExceptionally(problem);
            } catch (Error fatal) {
              begun.completeExceptionally(fatal);
              throw fatal;
            }
          });
    } catch (RejectedExecutionException full) {
      begun.completeExceptionally(full);
    }
    return query.exceptionallyCompose(
        problem -> {
          replace(asked.get());
          return CompletableFuture.failedStage(unavailable(causeOf(problem)));
        });
  }

  /** Stops a failed system, unless it has already been replaced. */
  private void replace(ActorSystem<Open> failed) {
    try {
      thread.execute(
          () -> {
            if (failed != null && system == failed) {
              stop();
            }
          });
    } catch (RejectedExecutionException full) {
      LOG.debug("the entity journal is busy or stopped", full);
    }
  }

  private void stop() {
    ActorSystem<Open> old = system;
    system = null;
    if (old == null) {
      return;
    }
    // A terminating system drops messages, and its guardian is not notified of its children's end.
    Throwable closed = new IllegalStateException("its connection was closed");
    handles.forEach(handle -> handle.end(closed));
    queries.forEach(query -> query.completeExceptionally(closed));
    old.terminate();
    try {
      old.getWhenTerminated().toCompletableFuture().get(TERMINATE_S, TimeUnit.SECONDS);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (java.util.concurrent.ExecutionException
        | java.util.concurrent.TimeoutException problem) {
      LOG.warn("the entity journal's actor system does not terminate: {}", problem.toString());
    }
  }

  private static Behavior<Open> guardian() {
    return Behaviors.setup(
        context -> {
          Map<ActorRef<Void>, Handle> open = new HashMap<>();
          return Behaviors.receive(Open.class)
              .onMessage(
                  Open.class,
                  command -> {
                    Handle handle = command.handle;
                    ActorRef<EntityPersister.Command> actor =
                        Adapter.toTyped(
                            Adapter.actorOf(
                                context,
                                Props.create(
                                    EntityPersister.class,
                                    () ->
                                        new EntityPersister(
                                            command.id,
                                            command.lease,
                                            handle.recovered,
                                            handle::end))));
                    context.watch(actor);
                    open.put(actor.unsafeUpcast(), handle);
                    command.handle.actor.complete(actor);
                    return Behaviors.same();
                  })
              .onSignal(ChildFailed.class, failed -> ended(failed, failed.cause(), open))
              .onSignal(
                  Terminated.class,
                  ended -> ended(ended, new IllegalStateException("it was closed"), open))
              .build();
        });
  }

  private static Behavior<Open> ended(
      Terminated signal, Throwable cause, Map<ActorRef<Void>, Handle> open) {
    Handle handle = open.remove(signal.getRef());
    if (handle != null) {
      handle.end(cause);
    }
    return Behaviors.same();
  }

  private static Throwable causeOf(Throwable problem) {
    return problem instanceof CompletionException && problem.getCause() != null
        ? problem.getCause()
        : problem;
  }

  private static TallystickException unavailable(Throwable cause) {
    return cause instanceof TallystickException known
            && known.is(PersistenceError.POLICY_UNAVAILABLE)
        ? known
        : PersistenceError.POLICY_UNAVAILABLE.retry(
            "the journal of policies is not reachable: " + cause.getMessage(), RETRY_AFTER_MS);
  }

  @Override
  public void close() {
    thread.execute(this::stop);
    thread.shutdown();
    try {
      if (!thread.awaitTermination(TERMINATE_S, TimeUnit.SECONDS)) {
        thread.shutdownNow();
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
