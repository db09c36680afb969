package io.tallystick.cards.app.cli;

import io.tallystick.config.tls.ClientTls;
import io.tallystick.options.HelpOption;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ProgramCommand;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.cli.ServerTasks;
import io.tallystick.traffic.card.HostQueue;
import io.tallystick.traffic.card.IssuerLink;
import io.tallystick.traffic.card.SimulatedIssuer;
import io.tallystick.traffic.link.Connector;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code issuer simulate}. */
@Command(
    description = {
      "Play the issuer of a routed range, until Ctrl-C. It signs on to each acceptor, and reconnects. For test networks only: it approves every card.",
      "The amounts 900.01 to 900.99 get their last two digits as the response code. 900.10 is a partial approval, and 900.68 gets no response."
    },
    footer = {
      "",
      "Examples:",
      "  ./${COMMAND-FULL-NAME} 411111",
      "  ./${COMMAND-FULL-NAME} 411111 --link-tls tls/issuer \\",
      "      --acceptor switch-1:8583 --acceptor switch-2:8583"
    })
final class SimulatedIssuerCommand extends ProgramCommand {
  private static final Duration CHECK_EVERY = Duration.ofSeconds(1);
  private static final Pattern ADDRESS = Pattern.compile("(.+):([1-9][0-9]{0,4})");

  @Mixin final HelpOption help = new HelpOption();
  @Mixin final DialectOption dialect = new DialectOption();

  @Parameters(paramLabel = "BIN", description = "One of the issuer's BINs.")
  String bin;

  @Option(
      names = "--acceptor",
      paramLabel = "HOST:PORT",
      defaultValue = "127.0.0.1:8583",
      description =
          "Repeat it for each acceptor (default: ${DEFAULT-VALUE}). Beyond loopback it requires --link-tls.")
  List<String> acceptors;

  @Option(
      names = "--link-tls",
      paramLabel = "DIR",
      description =
          "Mutual TLS on the links: the issuer's tls.crt and tls.key, and ca.crt for the acceptors.")
  Path tls;

  @Option(
      names = "--capacity",
      paramLabel = "N",
      description = "Messages a second that it works off, in order (default: ${DEFAULT-VALUE}).")
  int capacity = HostQueue.USUAL_CAPACITY;

  @Option(names = "--quiet", description = "Do not log each message, as for a load test.")
  boolean isQuiet;

  @Override
  public Integer call() throws InterruptedException {
    require(bin.matches("[0-9]{6,8}"), "a BIN has 6 to 8 digits");
    require(capacity > 0, "--capacity is at least 1");
    List<InetSocketAddress> addresses = acceptors.stream().map(this::address).toList();
    ServerLog log = new ServerLog(context, "cards", /* json= */ false);
    SimulatedIssuer issuer = new SimulatedIssuer(card -> false, message -> log(message, log));
    HostQueue queue = new HostQueue(capacity, System::nanoTime);
    IssuerLink.Host host =
        new IssuerLink.Host(
            bin,
            Optional.ofNullable(tls).map(ClientTls::of),
            dialect.dialect(),
            issuer::answer,
            queue);
    // A thread for each acceptor, so that an unreachable one delays no other.
    try (Connector connector = new Connector();
        queue;
        ServerTasks tasks = new ServerTasks(addresses.size(), log::failure)) {
      for (InetSocketAddress address : addresses) {
        IssuerLink link = new IssuerLink(connector, address, host);
        tasks.every(CHECK_EVERY, Attempts.of(() -> signOn(link, address, log), log));
      }
      return tasks.await();
    }
  }

  private InetSocketAddress address(String text) {
    Matcher parts = ADDRESS.matcher(text);
    require(
        parts.matches() && Integer.parseInt(parts.group(2)) <= LinkOptions.PORT_MAX,
        "--acceptor takes HOST:PORT, such as 127.0.0.1:8583");
    InetSocketAddress address =
        new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2)));
    require(!address.isUnresolved(), "--acceptor " + text + " is not a known address");
    require(tls != null || address.getAddress().isLoopbackAddress(), LinkOptions.TLS_RULE);
    return address;
  }

  private void signOn(IssuerLink link, InetSocketAddress acceptor, ServerLog log) {
    if (link.signOn(context.clock().instant())) {
      log.log(
          "signed on to " + acceptor.getHostString() + ':' + acceptor.getPort(), log.event("link"));
    }
  }

  private void log(SimulatedIssuer.Handled message, ServerLog log) {
    if (!isQuiet) {
      log.log(
          "%04d network id %s, amount %d: %s, holds %d"
              .formatted(
                  message.type(),
                  message.networkId(),
                  message.amount(),
                  message.code().orElse("no response"),
                  message.held()),
          log.event("message"));
    }
  }
}
