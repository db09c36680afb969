package io.tallystick.traffic.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.tallystick.base.DaemonThreads;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** Opens connections that share one thread. Closing it closes them all. */
public final class Connector implements AutoCloseable {
  private final EventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(1, new DaemonThreads("traffic"), NioIoHandler.newFactory());

  /** The thread on which responses arrive. */
  public ScheduledExecutorService thread() {
    return thread;
  }

  /**
   * Connects, and checks that the server's certificate names its host.
   *
   * @param codec handlers between the socket and the connection
   * @throws LinkException if there is no connection
   */
  public void connect(
      InetSocketAddress server,
      Optional<SSLContext> tls,
      Connection<?> connection,
      ChannelHandler... codec) {
    ChannelFuture connected =
        new Bootstrap()
            .group(thread)
            .channel(NioSocketChannel.class)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Connection.TIMEOUT_MS)
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    tls.ifPresent(
                        context ->
                            channel.pipeline().addLast(new SslHandler(engine(context, server))));
                    channel.pipeline().addLast(codec).addLast(connection);
                  }
                })
            .connect(server)
            .awaitUninterruptibly();
    if (!connected.isSuccess()) {
      throw new LinkException(String.valueOf(connected.cause().getMessage()));
    }
  }

  private static SSLEngine engine(SSLContext context, InetSocketAddress server) {
    SSLEngine engine = context.createSSLEngine(server.getHostString(), server.getPort());
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return engine;
  }

  @Override
  public void close() {
    thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
