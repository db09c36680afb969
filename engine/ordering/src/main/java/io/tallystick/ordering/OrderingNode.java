package io.tallystick.ordering;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.tallystick.base.Checks;
import io.tallystick.base.DaemonThreads;
import io.tallystick.ordering.log.DiskLogFiles;
import io.tallystick.ordering.log.LogFiles;
import io.tallystick.ordering.log.LogStore;
import io.tallystick.ordering.log.SettledElsewhere;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Starts a node's replica. */
public final class OrderingNode {
  private OrderingNode() {}

  /**
   * Starts a single-member group whose log is in the given folder, which is created if missing. The
   * log is opened in the background; see {@link Ordering#ready}.
   *
   * @throws io.tallystick.base.TallystickException INVALID, with all invalid settings
   */
  public static Ordering start(ActorSystem<?> system, OrderingSettings settings, Path folder) {
    return start(system, settings, folder, SettledElsewhere.NOTHING);
  }

  /**
   * The same, but does not treat the end of the log as torn if it contains entries known to be
   * settled.
   *
   * @param settled called while the log is opened, on a separate thread
   */
  public static Ordering start(
      ActorSystem<?> system, OrderingSettings settings, Path folder, SettledElsewhere settled) {
    Checks.equal(settings.initialMembers().all().size(), 1, "members of a group without transport");
    return start(system, settings, () -> DiskLogFiles.open(folder), new LocalTransport(), settled);
  }

  /**
   * Starts a replica of a group of any size, whose log is in the given folder, which is created if
   * missing.
   *
   * @param transport closed with the replica
   * @param settled called while the log is opened, on a separate thread
   * @throws io.tallystick.base.TallystickException INVALID, with all invalid settings
   */
  public static Ordering start(
      ActorSystem<?> system,
      OrderingSettings settings,
      Path folder,
      RaftTransport transport,
      SettledElsewhere settled) {
    return start(system, settings, () -> DiskLogFiles.open(folder), transport, settled);
  }

  /** The same without other knowledge of settled entries. */
  public static Ordering start(
      ActorSystem<?> system, OrderingSettings settings, Path folder, RaftTransport transport) {
    return start(system, settings, folder, transport, SettledElsewhere.NOTHING);
  }

  /** The same for any implementation of files and any group. */
  static Ordering start(
      ActorSystem<?> system,
      OrderingSettings settings,
      Supplier<LogFiles> files,
      RaftTransport transport) {
    return start(system, settings, files, transport, SettledElsewhere.NOTHING);
  }

  private static Ordering start(
      ActorSystem<?> system,
      OrderingSettings settings,
      Supplier<LogFiles> files,
      RaftTransport transport,
      SettledElsewhere settled) {
    settings.check(transport);
    OrderingState state = new OrderingState(settings.initialMembers());
    ExecutorService background = Executors.newSingleThreadExecutor(new DaemonThreads("raft-files"));
    ActorRef<OrderingCommand> actor =
        system.systemActorOf(
            OrderingActor.create(settings, state, transport, background),
            // A unique name each time, since the previous actor may still be refusing late calls.
            "ordering-" + settings.owner().group() + "-" + UUID.randomUUID(),
            DispatcherSelector.fromConfig(OrderingSettings.DISPATCHER));
    background.execute(
        () -> {
          try {
            actor.tell(
                new OrderingCommand.Opened(open(settings, files.get(), settled, background)));
          } catch (IOException | RuntimeException | Error e) {
            actor.tell(new OrderingCommand.Failed(e));
          }
        });
    return new LocalReplica(settings, state, actor, transport, background);
  }

  private static LogStore open(
      OrderingSettings settings, LogFiles files, SettledElsewhere settled, Executor background)
      throws IOException {
    try {
      return LogStore.open(
          files, settings.log(), settings.owner(), settings.initialMembers(), settled, background);
    } catch (RuntimeException | Error e) {
      files.close();
      throw e;
    }
  }
}
