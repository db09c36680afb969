package io.tallystick.cli.cluster;

import io.tallystick.base.process.Waiting;
import io.tallystick.cli.error.CommandError;
import io.tallystick.persistence.childprocess.CassandraChild;
import io.tallystick.persistence.childprocess.CassandraChildSettings;
import io.tallystick.persistence.childprocess.StartProgress;
import java.util.EnumSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Runs a cluster's Cassandra. Restarts it if it exits, and stops it when this process ends for any
 * reason or when no node has run for some time.
 */
public final class CassandraSupervisor {
  /** How long Cassandra keeps running without any node. */
  public static final long WITHOUT_NODES_MS_MAX = 120_000;

  private static final long LOOK_MS = 1_000;

  private final ClusterFolder folder;
  private final Consumer<String> told;

  public CassandraSupervisor(ClusterFolder folder, Consumer<String> told) {
    this.folder = folder;
    this.told = told;
  }

  /** Runs until this process is stopped or no node is left. */
  public void run() {
    ClusterStore store = new ClusterStore(folder);
    ClusterFile.Cassandra cassandra = store.load().cassandra();
    if (!cassandra.isOwn()) {
      throw CommandError.CASSANDRA_NOT_OWN.error(
          "The cluster in " + folder.root() + " has no Cassandra of its own.");
    }
    CassandraChildSettings settings =
        CassandraChildSettings.in(folder.cassandra())
            .withPorts(cassandra.cqlPort(), cassandra.storagePort());
    EnumSet<StartProgress.Phase> seen = EnumSet.noneOf(StartProgress.Phase.class);
    CassandraChild child =
        CassandraChild.start(
            settings,
            (phase, elapsedMs) -> {
              if (seen.add(phase)) {
                told.accept(phase + " " + elapsedMs);
              }
            });
    Thread onExit = new Thread(child::close, "stop-cassandra");
    Runtime.getRuntime().addShutdownHook(onExit);
    told.accept("answers on port " + cassandra.cqlPort());
    awaitNoNodes(() -> store.load().anyNodeRuns(), System::nanoTime, () -> Waiting.pause(LOOK_MS));
    told.accept("no node has run for " + WITHOUT_NODES_MS_MAX / 1_000 + " s; stopping");
    child.close();
  }

  /** Returns once no node has run for {@link #WITHOUT_NODES_MS_MAX}. */
  static void awaitNoNodes(BooleanSupplier anyRuns, LongSupplier nanoTime, Runnable pause) {
    long lastNanos = nanoTime.getAsLong();
    while (nanoTime.getAsLong() - lastNanos < Waiting.nanos(WITHOUT_NODES_MS_MAX)) {
      if (anyRuns.getAsBoolean()) {
        lastNanos = nanoTime.getAsLong();
      }
      pause.run();
    }
  }
}
