package io.tallystick.program.console;

import io.tallystick.config.NodeSettings;
import io.tallystick.config.tls.ServerTls;
import io.tallystick.program.cli.ConnectionOptions;
import io.tallystick.program.cli.ListenAddress;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.console.action.ActionRuns;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code --console}: pages of a program that runs as a server. */
public final class ConsoleOption {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--console",
      paramLabel = "PORT",
      description =
          "Serve web pages on this port. If requests are signed, readers need a key of the same participant.")
  private Integer port;

  @Option(
      names = "--console-host",
      paramLabel = "HOST",
      description =
          "Interface of --console (default: 127.0.0.1). Any other than loopback requires --console-tls and signed requests.")
  private String host;

  @Option(
      names = "--console-tls",
      paramLabel = "DIR",
      description = "Serve the pages over https, with tls.crt and tls.key from this folder.")
  private Path tls;

  private Optional<ServerTls> serverTls = Optional.empty();

  /**
   * Starts the pages and logs their address, if the option is set.
   *
   * @param connection the program's connection to the ledger
   */
  public Closeable start(ProgramConsole program, ConnectionOptions connection, ServerLog log)
      throws IOException {
    ListenAddress options = new ListenAddress(command, "--console", "--console-host");
    if (port == null) {
      if (host != null || tls != null) {
        throw options.usage("--console-host and --console-tls require --console");
      }
      return () -> {};
    }
    serverTls = Optional.ofNullable(tls).map(ConsoleOption::engines);
    ConsoleAddress address =
        new ConsoleAddress(
            options.of(Objects.requireNonNullElse(host, ListenAddress.LOOPBACK), port),
            serverTls.map(engines -> engines));
    ConsoleServer server =
        ConsoleServer.start(address, program, connection.client(), ended -> log(ended, log));
    log.log("console: " + server.url(), log.event("console").put("url", server.url().toString()));
    return server;
  }

  /** When the started pages' certificate expires; empty without https. */
  public Optional<Supplier<Instant>> certificateExpiry() {
    return serverTls.map(started -> started::expiry);
  }

  private static ServerTls engines(Path folder) {
    return new ServerTls(
        new NodeSettings.Tls(
            folder.resolve("tls.crt"), folder.resolve("tls.key"), Optional.empty()));
  }

  private static void log(ActionRuns.Ended ended, ServerLog log) {
    String line = String.join(" ", ended.words());
    log.log(
        ended.who() + " ran " + line + ": exit code " + ended.exitCode(),
        log.event("action")
            .put("by", ended.who())
            .put("command", line)
            .put("exit_code", ended.exitCode()));
  }
}
