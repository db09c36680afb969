package io.tallystick.node.launch;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.node.NodeExit;
import io.tallystick.node.RunningNode;
import io.tallystick.storage.lifecycle.StartProgress;
import java.net.URI;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica of a cluster in this process. If it lacks entries that are no longer in the leader's
 * log, everything except the process and its ports is restarted, and the start fetches the history.
 * So fresh, wiped and late replicas all use the same path. It also restarts if the other nodes
 * considered it lost, since only a new actor system can join them again.
 */
final class ReplicaNode implements RunningNode {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaNode.class);

  /** The node was restarted; not an exit code. */
  private static final int RUNS = -2;

  private final Again again;
  private final Runnable closePorts;
  private final Interruption interruption = new Interruption();
  private volatile RunningNode node;

  /** Starts the node with its existing data. */
  interface Again {
    /**
     * Must soon fail if its thread is interrupted.
     *
     * @param behind whether the node was told that the leader's log no longer covers its position
     */
    RunningNode start(boolean behind);
  }

  ReplicaNode(RunningNode node, Again again, Runnable closePorts) {
    this.closePorts = closePorts;
    this.node = node;
    this.again = again;
  }

  /**
   * @param wallNanos clock for timestamps, nanoseconds since 1970
   */
  static ReplicaNode start(
      NodeOptions options,
      NodeConfiguration configuration,
      LongSupplier wallNanos,
      StartProgress progress,
      MeterBinder warmUp) {
    Restarts restarts = new Restarts(new NodeHttp(options, configuration.settings()));
    ProcessParts process = restarts.process().with(warmUp);
    LocalNode first;
    try {
      first =
          LocalNode.start(
              options,
              configuration,
              wallNanos,
              progress,
              LocalNode.Cause.PROCESS_STARTED,
              process);
    } catch (RuntimeException | Error problem) {
      restarts.close();
      throw problem;
    }
    NodeOptions samePlace = options.restartedAt(first.url().getPort());
    Again again =
        behind -> {
          restarts.count();
          return LocalNode.start(
              samePlace,
              configuration,
              wallNanos,
              step -> LOG.info("restarting: {}", step),
              behind ? LocalNode.Cause.BEHIND : LocalNode.Cause.DOWNED,
              process);
        };
    return new ReplicaNode(first, again, restarts::close);
  }

  /** Lets a stop of the node interrupt a start that might take for ever. */
  private static final class Interruption {
    private Thread starting;
    private boolean closed;

    /** Returns false if the node must stop. */
    synchronized boolean begin() {
      starting = closed ? null : Thread.currentThread();
      return !closed;
    }

    /** Returns true if the node must stop; clears the thread's interrupted status. */
    synchronized boolean end() {
      starting = null;
      if (closed) {
        Thread.interrupted();
      }
      return closed;
    }

    synchronized void close() {
      closed = true;
      if (starting != null) {
        starting.interrupt();
      }
    }
  }

  @Override
  public URI url() {
    return node.url();
  }

  @Override
  public int awaitStop() throws InterruptedException {
    int code = node.awaitStop();
    while (code == NodeEnd.CATCH_UP || code == NodeExit.DOWNED) {
      int ended = startAgain(code);
      if (ended != RUNS) {
        return ended;
      }
      code = node.awaitStop();
    }
    return code;
  }

  /** Returns {@link #RUNS}, or the exit code if the node cannot be restarted. */
  private synchronized int startAgain(int code) {
    node.close();
    if (!interruption.begin()) {
      return NodeExit.STOPPED;
    }
    boolean behind = code == NodeEnd.CATCH_UP;
    try {
      node = again.start(behind);
      interruption.end();
      return RUNS;
    } catch (RuntimeException problem) {
      if (interruption.end()) {
        LOG.info("the node was stopped during its restart: {}", problem.getMessage());
        return NodeExit.STOPPED;
      }
      LOG.error("the node cannot be restarted within its process", problem);
      return behind ? NodeExit.of(problem) : NodeExit.ofRefusedStart(problem, NodeExit.DOWNED);
    }
  }

  /** Interrupts a start in progress first. */
  @Override
  public void close() {
    interruption.close();
    synchronized (this) {
      node.close();
      closePorts.run();
    }
  }
}
