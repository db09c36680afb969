package io.tallystick.node.cluster;

import akka.actor.ActorSystem;
import akka.remote.artery.tcp.SSLEngineProvider;
import com.typesafe.config.Config;
import io.tallystick.cluster.internals.PeerNames;
import io.tallystick.config.NodeAddress;
import io.tallystick.config.tls.CertificateExpiry;
import io.tallystick.config.tls.MutualTls;
import io.tallystick.config.tls.RenewedContext;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.security.cert.CertificateExpiredException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import scala.Option;

/**
 * TLS for remoting: each node presents a certificate issued by one of the CAs, and both
 * certificates must share a name. Akka's own {@code RotatingKeysSSLEngineProvider} has the same
 * rule but two shortcomings. It trusts only one CA, which prevents replacing the CA node by node.
 * And it loads a renewed certificate before its key has been written, which locks out all other
 * nodes until the next reload.
 */
public final class RemotingTls implements SSLEngineProvider {
  private static final String SETTINGS = "akka.remote.artery.ssl.rotating-keys-engine";

  /** How long to wait for a server to refuse this node's certificate, ms. */
  private static final int REFUSAL_MS = 300;

  private final Config settings;
  private final LongSupplier nanoTime;
  private RenewedContext<MutualTls> files;
  private CertificateExpiry expiry;

  /** Called by Akka, which finds this class by its name in {@code tallystick-tls.conf}. */
  public RemotingTls(ActorSystem system) {
    this(system, System::nanoTime);
  }

  RemotingTls(ActorSystem system, LongSupplier nanoTime) {
    this(system.settings().config(), nanoTime);
  }

  private RemotingTls(Config system, LongSupplier nanoTime) {
    this.settings = system.getConfig(SETTINGS);
    this.nanoTime = nanoTime;
  }

  /** Empty unless this class provides the TLS of an actor system with these settings. */
  static Optional<RemotingTls> of(Config system) {
    Config artery = system.getConfig("akka.remote.artery");
    return artery.getString("transport").equals("tls-tcp")
            && artery.getString("ssl.ssl-engine-provider").equals(RemotingTls.class.getName())
        ? Optional.of(new RemotingTls(system, System::nanoTime))
        : Optional.empty();
  }

  /** The expiry of a node's certificate for remoting; empty unless this class provides its TLS. */
  public static Optional<CertificateExpiry> expiry(Config system) {
    return of(system).map(RemotingTls::ownExpiry);
  }

  private synchronized CertificateExpiry ownExpiry() {
    if (expiry == null) {
      expiry =
          new CertificateExpiry(
              path("cert-file"), path("key-file"), Optional.of(path("ca-cert-file")), nanoTime);
    }
    return expiry;
  }

  /**
   * Makes a handshake as remoting does, and closes the socket.
   *
   * @param connected has a read timeout
   * @return why the two nodes cannot connect; empty if TLS is not the cause
   */
  Optional<String> obstacle(Socket connected, NodeAddress at) {
    return ownExpiry().problem(Instant.now()).or(() -> handshake(connected, at));
  }

  private Optional<String> handshake(Socket connected, NodeAddress at) {
    try (SSLSocket socket =
        (SSLSocket)
            current()
                .context()
                .getSocketFactory()
                .createSocket(connected, at.host(), at.port(), true)) {
      socket.startHandshake();
      if (verifyServerSession(at.host(), socket.getSession()).isDefined()) {
        return Optional.of(
            "its certificate shares no name with this node's; all nodes require one shared name");
      }
      // In TLS 1.3 a server refuses the client's certificate only after the client's handshake.
      socket.setSoTimeout(REFUSAL_MS);
      socket.getInputStream().read();
      return Optional.empty();
    } catch (SocketTimeoutException quiet) {
      return Optional.empty();
    } catch (IOException failed) {
      for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
        if (cause instanceof CertificateExpiredException) {
          return Optional.of("its certificate has expired (" + cause.getMessage() + ')');
        }
      }
      return Optional.of(
          "the TLS handshake fails (%s): the process is stopping, has no TLS, or one of the two nodes lacks the other's CA in ca.crt"
              .formatted(failed.getMessage()));
    }
  }

  /** The current files, or the last usable ones. */
  synchronized MutualTls current() {
    if (files == null) {
      Path certificate = path("cert-file");
      Path key = path("key-file");
      Path authorities = path("ca-cert-file");
      files =
          new RenewedContext<>(
              List.of(certificate, key, authorities),
              () -> MutualTls.of(certificate, key, authorities),
              nanoTime);
    }
    return files.current();
  }

  private Path path(String setting) {
    return Path.of(settings.getString(setting));
  }

  private SSLEngine engine(String hostname, int port, boolean client) {
    ownExpiry().logIfExpired(Instant.now());
    SSLEngine engine = current().context().createSSLEngine(hostname, port);
    engine.setUseClientMode(client);
    engine.setEnabledProtocols(new String[] {settings.getString("protocol")});
    engine.setEnabledCipherSuites(
        settings.getStringList("enabled-algorithms").toArray(String[]::new));
    engine.setNeedClientAuth(!client);
    return engine;
  }

  @Override
  public SSLEngine createServerSSLEngine(String hostname, int port) {
    return engine(hostname, port, false);
  }

  @Override
  public SSLEngine createClientSSLEngine(String hostname, int port) {
    return engine(hostname, port, true);
  }

  @Override
  public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
    return PeerNames.check(current().certificate(), hostname, session);
  }

  @Override
  public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
    return PeerNames.check(current().certificate(), hostname, session);
  }
}
