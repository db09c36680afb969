package io.tallystick.cli.command.node;

import io.tallystick.config.NodeOptions;
import io.tallystick.node.NodeLauncher;
import io.tallystick.node.RunningNode;
import io.tallystick.node.error.NodeError;
import io.tallystick.options.Console;
import io.tallystick.toolkit.format.Quantities;
import java.util.function.Consumer;

/** A node that runs in this process until Ctrl-C. */
final class NodeRun implements AutoCloseable {
  private final RunningNode node;
  private final Thread onExit;

  private NodeRun(RunningNode node, Thread onExit) {
    this.node = node;
    this.onExit = onExit;
  }

  /** Starts a node; reports each step on standard error. */
  static NodeRun start(NodeLauncher launcher, NodeOptions options, Console console) {
    return start(launcher, options, console, Runtime.getRuntime()::addShutdownHook);
  }

  /**
   * @param atExit registers a thread to run at process exit; an {@code IllegalStateException} means
   *     that the process is already ending
   */
  static NodeRun start(
      NodeLauncher launcher, NodeOptions options, Console console, Consumer<Thread> atExit) {
    RunningNode node = launcher.start(options, new ConsoleProgress(console::tell));
    Thread onExit = new Thread(() -> stop(node, console), "stop-node");
    try {
      atExit.accept(onExit);
    } catch (IllegalStateException ending) {
      // A signal arrived before the node had started.
      stop(node, console);
      throw NodeError.STOPPED_AT_START.error("The node was stopped during its start.", ending);
    }
    return new NodeRun(node, onExit);
  }

  /** Stops a node after a signal. The log line distinguishes this from a killed node. */
  private static void stop(RunningNode node, Console console) {
    long start = System.nanoTime();
    console.tell("  stopping");
    node.close();
    console.tell("  stopped in " + Quantities.duration(System.nanoTime() - start));
  }

  RunningNode node() {
    return node;
  }

  /** Serves until stopped; returns the process's exit code. */
  int serve() {
    try {
      return node.awaitStop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 0;
    }
  }

  @Override
  public void close() {
    node.close();
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
    } catch (IllegalStateException e) {
      // The process is already ending, and the hook closes the node.
      return;
    }
  }
}
