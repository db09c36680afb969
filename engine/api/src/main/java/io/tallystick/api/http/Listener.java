package io.tallystick.api.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/** A bound port and the threads that serve its connections. */
public final class Listener {
  /** Maximum number of bytes per read, so that a bulk body arrives in few parts. */
  static final int READ_BYTES_MAX = 256 << 10;

  private static final int BACKLOG = 1_024;

  private static final long THREADS_END_MS = 1_000;
  private static final long POLL_MS = 5;

  private final Channel channel;
  private final EventLoopGroup threads;

  private final PortDispatcher dispatcher;

  /** Returns a borrowed port to its owner; empty if this listener owns the port. */
  private final Optional<Runnable> giveBack;

  private Listener(
      Channel channel,
      EventLoopGroup threads,
      PortDispatcher dispatcher,
      Optional<Runnable> giveBack) {
    this.dispatcher = dispatcher;
    this.giveBack = giveBack;
    this.channel = channel;
    this.threads = threads;
  }

  /**
   * Creates the threads that serve connections, one for every two processors. With more, they take
   * processors from the stages that each request waits for, and wake up for fewer responses each.
   */
  public static EventLoopGroup newThreads() {
    return newThreads(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), "http");
  }

  /** Creates a single thread, for a port with few connections. */
  public static EventLoopGroup newThread(String name) {
    return newThreads(1, name);
  }

  // The test kit also runs under Spring Boot 3.5, whose Netty 4.1 lacks this class's successor.
  @SuppressWarnings("deprecation")
  private static EventLoopGroup newThreads(int count, String name) {
    return new NioEventLoopGroup(count, new DefaultThreadFactory(name, true));
  }

  /**
   * Binds a port.
   *
   * @param threads serve the connections, and end with the listener
   * @param port 0 selects a free port
   * @param serving receives the port and returns the initialiser for connections; called before any
   *     is accepted
   * @return fails if the address cannot be bound
   */
  public static CompletionStage<Listener> bind(
      EventLoopGroup threads, String host, int port, IntFunction<ChannelHandler> serving) {
    return bindPaused(threads, host, port).thenApply(listener -> listener.serve(serving));
  }

  /** Binds a port, but accepts nothing yet. */
  static CompletionStage<Listener> bindPaused(EventLoopGroup threads, String host, int port) {
    PortDispatcher dispatcher = new PortDispatcher();
    ChannelFuture bound =
        new ServerBootstrap()
            .group(threads)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .option(ChannelOption.AUTO_READ, false)
            .handler(dispatcher)
            // Netty requires one, but the dispatcher takes every connection first.
            .childHandler(new ChannelInboundHandlerAdapter())
            .bind(host, port);
    CompletableFuture<Listener> listener = new CompletableFuture<>();
    bound.addListener(
        done -> {
          Listener made = new Listener(bound.channel(), threads, dispatcher, Optional.empty());
          if (!done.isSuccess()) {
            made.end();
            listener.completeExceptionally(done.cause());
            return;
          }

          listener.complete(made);
        });
    return listener;
  }

  Listener serve(IntFunction<ChannelHandler> serving) {
    dispatcher.passTo(threads, serving.apply(address().getPort()));
    channel.config().setAutoRead(true);
    return this;
  }

  /**
   * Lends this port to a server with its own threads.
   *
   * @param afterwards serves new connections once that server has called {@link #unbind}
   */
  Listener lend(
      EventLoopGroup borrower, IntFunction<ChannelHandler> serving, ChannelHandler afterwards) {
    return new Listener(channel, borrower, dispatcher, Optional.of(() -> serve(port -> afterwards)))
        .serve(serving);
  }

  /** A listener for a server on this port, which gets connections only after {@link #serve}. */
  Listener share(EventLoopGroup sharer) {
    return new Listener(channel, sharer, dispatcher, Optional.of(() -> {}));
  }

  public InetSocketAddress address() {
    return (InetSocketAddress) channel.localAddress();
  }

  /** Accepts no further connections; open ones continue. */
  public CompletionStage<Void> unbind() {

    if (!channel.isOpen()) {
      // Its thread may have ended, and then the callback would never run.
      return CompletableFuture.completedFuture(null);
    }
    if (giveBack.isPresent()) {
      // On the port's thread, so that no accepted connection is still on its way to this server.
      return CompletableFuture.runAsync(giveBack.get(), channel.eventLoop());
    }
    CompletableFuture<Void> unbound = new CompletableFuture<>();
    channel.close().addListener(closed -> unbound.complete(null));
    return unbound;
  }

  /** As {@link #end}, but first gives open connections a second to finish. */
  public CompletionStage<Void> endWhen(BooleanSupplier finished) {
    if (threads.isShuttingDown()) {
      return CompletableFuture.completedStage(null);
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    threads.scheduleWithFixedDelay(
        () -> {
          if (finished.getAsBoolean()) {
            done.complete(null);
          }
        },
        POLL_MS,
        POLL_MS,
        TimeUnit.MILLISECONDS);
    return done.completeOnTimeout(null, THREADS_END_MS, TimeUnit.MILLISECONDS).thenRun(this::end);
  }

  /** Ends the threads once their connections are closed. */
  public void end() {
    threads.shutdownGracefully(0, THREADS_END_MS, TimeUnit.MILLISECONDS);
  }
}
