package io.tallystick.cards.app.cli;

import io.tallystick.config.NodeSettings;
import io.tallystick.config.tls.ClientTls;
import io.tallystick.config.tls.ServerTls;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Where ISO 8583 links end, for the acceptor and the driver. */
final class LinkOptions {
  static final int PORT_MAX = 65_535;
  static final String TLS_RULE = "card numbers leave loopback only over TLS: add --link-tls DIR";

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      defaultValue = "127.0.0.1",
      description =
          "The acceptor's address (default: ${DEFAULT-VALUE}). Beyond loopback it requires --link-tls.")
  String host;

  @Option(
      names = "--port",
      paramLabel = "N",
      defaultValue = "8583",
      description = "The acceptor's port (default: ${DEFAULT-VALUE}).")
  int port;

  @Option(
      names = "--link-tls",
      paramLabel = "DIR",
      description =
          "Mutual TLS on the links: tls.crt and tls.key of this side, and ca.crt for the other.")
  Path tls;

  @Spec(Spec.Target.MIXEE)
  CommandSpec spec;

  InetSocketAddress address() {
    if (port < 0 || port > PORT_MAX) {
      throw new ParameterException(spec.commandLine(), "--port takes 0 to " + PORT_MAX);
    }
    InetSocketAddress address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new ParameterException(spec.commandLine(), "--host is not a known address");
    }
    if (tls == null && !address.getAddress().isLoopbackAddress()) {
      throw new ParameterException(spec.commandLine(), TLS_RULE);
    }
    return address;
  }

  Optional<ServerTls> serverTls() {
    return Optional.ofNullable(tls)
        .map(
            folder ->
                new ServerTls(
                    new NodeSettings.Tls(
                        folder.resolve("tls.crt"),
                        folder.resolve("tls.key"),
                        Optional.of(folder.resolve("ca.crt")))));
  }

  Optional<SSLContext> clientTls() {
    return Optional.ofNullable(tls).map(ClientTls::of);
  }
}
