package io.tallystick.program.console;

import io.tallystick.program.cli.ConnectionOptions;
import io.tallystick.program.cli.ServerLog;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Option;

/** {@code --console}: pages of a program that runs as a server. */
public final class ConsoleOption {
  @Option(
      names = "--console",
      paramLabel = "PORT",
      description =
          "Serve web pages on this port, on this machine only. If requests are signed, readers"
              + " need a key of the same participant.")
  private Integer port;

  /**
   * Starts the pages and logs their address, if the option is set.
   *
   * @param title the program's name
   * @param pages the first one is the home page
   * @param connection the program's connection to the ledger
   * @return null without {@code --console}
   */
  public ConsoleServer start(
      String title, List<ConsolePage> pages, ConnectionOptions connection, ServerLog log)
      throws IOException {
    if (port == null) {
      return null;
    }
    ConsoleServer server = ConsoleServer.start(port, title, pages, connection.client());
    log.log("console: " + server.url(), log.event("console").put("url", server.url().toString()));
    return server;
  }
}
