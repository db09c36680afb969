package io.tallystick.cluster.internals;

import akka.remote.artery.tcp.ssl.PeerSubjectVerifier;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLSession;
import scala.Option;

/** Akka's rule for TLS between nodes: the two certificates must share a name. */
public final class PeerNames {

  private PeerNames() {}

  /** Why the peer is refused, on either side of a connection; empty if it is accepted. */
  public static Option<Throwable> check(X509Certificate own, String hostname, SSLSession session) {
    return new PeerSubjectVerifier(own).verifyServerSession(hostname, session);
  }
}
