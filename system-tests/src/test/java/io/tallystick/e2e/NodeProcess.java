package io.tallystick.e2e;

import io.tallystick.node.CassandraChoice;
import io.tallystick.node.NodeOptions;
import io.tallystick.node.RunningNode;
import io.tallystick.node.launch.EmbeddedLauncher;
import java.io.OutputStream;
import java.nio.file.Path;

/** A ledger in its own process, which tests can kill. */
public final class NodeProcess {
  private NodeProcess() {}

  /**
   * Prints the node's address, then runs until it is killed or its starter has ended.
   *
   * @param arguments data folder and port
   */
  public static void main(String[] arguments) throws Exception {
    NodeOptions options =
        NodeOptions.single(
            Path.of(arguments[0]),
            "127.0.0.1",
            Integer.parseInt(arguments[1]),
            CassandraChoice.none(),
            /* clean= */ false);
    try (RunningNode node = new EmbeddedLauncher().start(options, step -> {})) {
      System.out.println(node.url());
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }
}
