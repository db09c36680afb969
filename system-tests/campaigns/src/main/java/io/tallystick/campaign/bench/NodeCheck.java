package io.tallystick.campaign.bench;

import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.LogEnd;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.history.Findings;
import io.tallystick.campaign.history.NodeClients;
import io.tallystick.cli.cluster.NodeView;
import io.tallystick.client.LedgerClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Checks of a whole node. Each failure is a finding. */
public final class NodeCheck {
  private static final long CATCH_UP_MS_MAX = 300_000;
  private static final long VERIFY_MS_MAX = 600_000;
  private static final long POLL_MS = 50;
  private static final int MESSAGE_CHARS_MAX = 300;

  private final Findings findings;

  public NodeCheck(Findings findings) {
    this.findings = findings;
  }

  /** The node must stop on SIGTERM. */
  public void stop(NodeProcess node) {
    if (node.stop().isEmpty()) {
      findings.add(
          "process %s did not stop within %s ms of SIGTERM", node.pid(), NodeProcess.STOP_MS_MAX);
    }
  }

  /**
   * An idle node must seal everything that it has settled, and journal it if it has a journal.
   *
   * @return the time taken, in ms
   */
  public long awaitCaughtUp(String when, URI node, boolean journal) throws IOException {
    long start = System.nanoTime();
    try (LedgerClient client = NodeClients.of(node)) {
      while (true) {
        NodeView view =
            new NodeView(1, node, 0, StatusDocument.of(client.api().get("/v1/status")), "");
        long passedMs = Waiting.msSince(start);
        if (view.sealed() == view.settled() && (!journal || view.journalled() == view.settled())) {
          return passedMs;
        }
        if (passedMs > CATCH_UP_MS_MAX) {
          findings.add(
              when + ": not sealed and journalled after " + passedMs + " ms: " + view.status());
          return passedMs;
        }
        Waiting.pause(POLL_MS);
      }
    }
  }

  /**
   * The folder of a stopped node must pass {@code verify}.
   *
   * @param more further arguments of the command
   * @return its output, which is also kept next to the folder
   */
  public String verify(Launcher launcher, Path data, List<String> more) {
    List<String> arguments = new ArrayList<>(List.of("verify", "--data", data.toString()));
    arguments.addAll(more);
    Path log = data.resolveSibling("verify-" + data.getFileName() + ".log");
    OptionalInt exit = launcher.run(log, arguments, VERIFY_MS_MAX);
    String output = LogEnd.from(log, 0).strip();
    if (exit.isEmpty()) {
      findings.add(
          "verify of " + data.getFileName() + " did not end within " + VERIFY_MS_MAX + " ms");
    } else if (exit.getAsInt() != 0) {
      findings.add(
          "verify of " + data.getFileName() + " exited with " + exit.getAsInt() + ": " + output);
    }
    return output;
  }

  /** The last line of a node's output, shortened for a report. */
  public static String message(NodeProcess node) {
    String last = node.lastLine();
    return last.substring(0, Math.min(MESSAGE_CHARS_MAX, last.length()));
  }
}
