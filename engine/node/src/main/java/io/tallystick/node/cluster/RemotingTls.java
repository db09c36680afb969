package io.tallystick.node.cluster;

import akka.actor.ActorSystem;
import akka.remote.artery.tcp.SSLEngineProvider;
import akka.remote.artery.tcp.ssl.PeerSubjectVerifier;
import com.typesafe.config.Config;
import io.tallystick.config.tls.CertificateExpiry;
import io.tallystick.config.tls.MutualTls;
import io.tallystick.config.tls.RenewedContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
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

  private final Config settings;
  private final LongSupplier nanoTime;
  private RenewedContext<MutualTls> files;

  /** Called by Akka, which finds this class by its name in {@code tallystick-tls.conf}. */
  public RemotingTls(ActorSystem system) {
    this(system, System::nanoTime);
  }

  RemotingTls(ActorSystem system, LongSupplier nanoTime) {
    this.settings = system.settings().config().getConfig(SETTINGS);
    this.nanoTime = nanoTime;
  }

  /** The expiry of a node's certificate for remoting; empty unless this class provides its TLS. */
  public static Optional<CertificateExpiry> expiry(Config system) {
    Config artery = system.getConfig("akka.remote.artery");
    if (!artery.getString("transport").equals("tls-tcp")
        || !artery.getString("ssl.ssl-engine-provider").equals(RemotingTls.class.getName())) {
      return Optional.empty();
    }
    Config files = system.getConfig(SETTINGS);
    return Optional.of(
        new CertificateExpiry(
            Path.of(files.getString("cert-file")),
            Path.of(files.getString("key-file")),
            Optional.of(Path.of(files.getString("ca-cert-file"))),
            System::nanoTime));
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
    return names().verifyClientSession(hostname, session);
  }

  @Override
  public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
    return names().verifyServerSession(hostname, session);
  }

  private PeerSubjectVerifier names() {
    return new PeerSubjectVerifier(current().certificate());
  }
}
