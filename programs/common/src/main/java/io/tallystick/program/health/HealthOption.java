package io.tallystick.program.health;

import io.tallystick.program.cli.ListenAddress;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.ledger.Ledger;
import java.io.Closeable;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code --health-port} and {@code --health-host}. */
public final class HealthOption {

  private static final Duration REQUEST_DEADLINE = Duration.ofSeconds(10);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--health-port",
      paramLabel = "PORT",
      description =
          "Serve /health/live, /health/ready, /health/active and /metrics on this port, without credentials.")
  private Integer port;

  @Option(
      names = "--health-host",
      paramLabel = "HOST",
      description = "Interface of --health-port (default: " + ListenAddress.LOOPBACK + ").")
  private String host;

  /** Opens the port and logs it, if the option is set. */
  public Closeable open(ProgramHealth health, Ledger ledger, ServerLog log) {
    ListenAddress options = new ListenAddress(command, "--health-port", "--health-host");
    if (port == null) {
      if (host != null) {
        throw options.usage("--health-host requires --health-port");
      }
      return () -> {};
    }
    String name = Objects.requireNonNullElse(host, ListenAddress.LOOPBACK);
    InetSocketAddress address = options.of(name, port);
    // That request also fails after a restore, which requires a restart of the program.
    HealthPort opened = new HealthPort(address, health, ledger::holdsPayOuts, REQUEST_DEADLINE);
    log.log(
        "health and metrics on " + name + ":" + opened.port(),
        log.event("health").put("host", name).put("port", opened.port()));
    return opened::close;
  }
}
