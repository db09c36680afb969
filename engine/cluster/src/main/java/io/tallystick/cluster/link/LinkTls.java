package io.tallystick.cluster.link;

import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.remote.artery.tcp.SSLEngineProvider;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import scala.Option;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;
import scala.reflect.ClassTag$;

/** The TLS of Akka's remoting on a link: the same certificates, names and renewal. */
final class LinkTls {
  private final SSLEngineProvider provider;
  private final Executor handshakes;

  private LinkTls(SSLEngineProvider provider, Executor handshakes) {
    this.provider = provider;
    this.handshakes = handshakes;
  }

  /**
   * Creates the provider as Artery does; empty if remoting has no TLS.
   *
   * @param handshakes computes them, so that they do not delay the other links
   */
  static Optional<LinkTls> of(ExtendedActorSystem system, Executor handshakes) {
    var artery = system.settings().config().getConfig("akka.remote.artery");
    if (!artery.getString("transport").equals("tls-tcp")) {
      return Optional.empty();
    }
    List<Tuple2<Class<?>, Object>> arguments = List.of(new Tuple2<>(ActorSystem.class, system));
    SSLEngineProvider provider =
        system
            .dynamicAccess()
            .<SSLEngineProvider>createInstanceFor(
                artery.getString("ssl.ssl-engine-provider"),
                CollectionConverters.asScala(arguments).toList(),
                ClassTag$.MODULE$.apply(SSLEngineProvider.class))
            .get();
    return Optional.of(new LinkTls(provider, handshakes));
  }

  ChannelHandler dialling(InetSocketAddress peer) {
    return new SslHandler(
        provider.createClientSSLEngine(peer.getHostString(), peer.getPort()), handshakes);
  }

  ChannelHandler accepting(InetSocketAddress own) {
    return new SslHandler(
        provider.createServerSSLEngine(own.getHostString(), own.getPort()), handshakes);
  }

  /** Checks the names in the peer's certificate, which the handshake does not. */
  void verify(Channel channel) throws SSLPeerUnverifiedException {
    var engine = channel.pipeline().get(SslHandler.class).engine();
    SSLSession session = engine.getSession();
    Option<Throwable> refusal =
        engine.getUseClientMode()
            ? provider.verifyClientSession(engine.getPeerHost(), session)
            : provider.verifyServerSession(engine.getPeerHost(), session);
    if (refusal.isDefined()) {
      throw new SSLPeerUnverifiedException(refusal.get().getMessage());
    }
  }
}
