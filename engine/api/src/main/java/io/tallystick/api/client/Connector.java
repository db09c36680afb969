package io.tallystick.api.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.EventExecutor;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import javax.net.ssl.SSLEngine;

/** Opens connections to other nodes on the server's threads. */
final class Connector {
  private static final int CONNECT_MS_MAX = 1_000;

  private final EventLoopGroup threads;
  private final HostNames names;
  private final Optional<BiFunction<String, Integer, SSLEngine>> tls;

  /**
   * @param threads of the server whose requests are forwarded
   * @param waiting runs blocking tasks
   * @param tls client side of TLS for a host and port
   */
  Connector(
      EventLoopGroup threads,
      Executor waiting,
      Optional<BiFunction<String, Integer, SSLEngine>> tls) {
    this.threads = threads;
    this.names = new HostNames(waiting);
    this.tls = tls;
  }

  /** The current thread if it serves connections, otherwise any that does. */
  EventLoop thread() {
    for (EventExecutor one : threads) {
      if (one.inEventLoop()) {
        return (EventLoop) one;
      }
    }
    return threads.next();
  }

  /** Prepares connections to a node, such as {@code http://10.0.0.1:8080}. */
  Bootstrap to(URI node, EventLoop thread) {
    return new Bootstrap()
        .group(thread)
        .channel(NioSocketChannel.class)
        .resolver(names)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MS_MAX)
        .option(ChannelOption.TCP_NODELAY, true)
        .remoteAddress(InetSocketAddress.createUnresolved(node.getHost(), node.getPort()));
  }

  /** Adds HTTP/1.1 and, if the node's address requires it, TLS to a new connection. */
  void prepare(Channel connection, URI node) {
    if (node.getScheme().equals("https")) {
      SSLEngine engine = tls.orElseThrow().apply(node.getHost(), node.getPort());
      connection.pipeline().addLast(new SslHandler(engine));
    }
    connection.pipeline().addLast(new HttpClientCodec());
  }
}
