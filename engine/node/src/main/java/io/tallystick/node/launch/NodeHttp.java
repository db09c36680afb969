package io.tallystick.node.launch;

import akka.actor.typed.ActorSystem;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.util.NetUtil;
import io.tallystick.api.HealthServer;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.PortBinder;
import io.tallystick.config.NodeAddress;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.config.tls.CertificateExpiry;
import io.tallystick.config.tls.ServerTls;
import io.tallystick.node.cluster.RemotingTls;
import io.tallystick.settlement.NodeState;
import io.tallystick.storage.lifecycle.NodeFutures;
import io.tallystick.storage.lifecycle.Teardown;
import java.net.URI;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Configures a node's HTTP server from its options and settings. */
final class NodeHttp {
  /** Timeout for opening or closing a port, s. */
  static final long HTTP_S_MAX = 30;

  private final NodeOptions options;
  private final NodeSettings.Http http;
  private final ApiSettings.Console console;

  NodeHttp(NodeOptions options, NodeSettings settings) {
    this.options = options;
    this.http = settings.http();
    this.console =
        new ApiSettings.Console(
            http.isLoopback() || settings.security().signed(),
            settings.console().title(),
            settings.console().colour());
  }

  ApiSettings settings() {
    ApiSettings development = ApiSettings.development(options.port());
    return development
        .withConsole(console)
        .withBinding(
            ApiSettings.Binding.at(
                http.host(), options.port(), allowedHosts(), http.tls().map(ServerTls::new)))
        .withTimeouts(
            development
                .timeouts()
                .withRequestTimeoutMs(http.requestTimeoutMs())
                .withIdleTimeoutMs(http.idleTimeoutMs()));
  }

  /** The configured names, and the host of {@link #url}. An empty list accepts every name. */
  private Set<String> allowedHosts() {
    Set<String> names = new HashSet<>(http.allowedHosts());
    if (!names.isEmpty()) {
      String own = advertisedHost();
      names.add(own);
      if (NetUtil.isValidIpV6Address(own)) {
        // Browsers and curl shorten an IPv6 address as in RFC 5952.
        names.add(NetUtil.bytesToIpAddress(NetUtil.createByteArrayFromIpAddressString(own)));
      }
    }
    return names;
  }

  /** The URL at which other nodes reach this one. */
  URI url(int port) {
    String scheme = http.tls().isPresent() ? "https://" : "http://";
    return URI.create(scheme + new NodeAddress(advertisedHost(), port));
  }

  /** The host name for other nodes: that of remoting if HTTP listens on all interfaces. */
  private String advertisedHost() {
    String host = http.host();
    boolean everywhere = host.equals("0.0.0.0") || host.equals("::");
    return everywhere && options.place().address() != null
        ? options.place().address().host()
        : host;
  }

  private void bindCertificates(ActorSystem<?> system, MeterRegistry registry) {
    http.tls()
        .map(
            tls ->
                new CertificateExpiry(
                    tls.certificate(), tls.key(), tls.clientCa(), System::nanoTime))
        .ifPresent(expiry -> NodeMeters.bind(registry, "http", expiry));
    if (!options.place().isAlone() && !options.place().peers().isEmpty()) {
      RemotingTls.expiry(system.settings().config())
          .ifPresent(expiry -> NodeMeters.bind(registry, "remoting", expiry));
    }
  }

  /**
   * Adds the certificates to the meters, and opens the port for health and metrics, if configured.
   */
  void serveHealth(
      ActorSystem<?> system,
      PortBinder port,
      NodeState node,
      PrometheusMeterRegistry registry,
      Teardown teardown) {
    bindCertificates(system, registry);
    if (http.healthPort() == 0) {
      return;
    }
    HealthServer health =
        opened(
            HealthServer.start(
                port, http.healthHost(), http.healthPort(), node::notReadyBecause, registry),
            "the health port");
    teardown.add("health", () -> closed(system, health.stop(), "the health port to close"));
  }

  static <T> T opened(CompletionStage<T> opening, String what) {
    return NodeFutures.await(opening, HTTP_S_MAX, what);
  }

  /**
   * Waits until a port is closed. If its actor system has ended, it is closed already and no
   * confirmation would arrive.
   */
  static void closed(ActorSystem<?> system, CompletionStage<?> closing, String what) {
    NodeFutures.await(
        CompletableFuture.anyOf(
            closing.toCompletableFuture(), system.getWhenTerminated().toCompletableFuture()),
        HTTP_S_MAX,
        what);
  }
}
