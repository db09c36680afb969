package io.tallystick.cards.authorisation.link;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.tallystick.base.Checks;
import io.tallystick.base.CommonError;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.kept.Authoriser;
import io.tallystick.cards.authorisation.routed.IssuerFailure;
import io.tallystick.cards.authorisation.routed.RouterSettings;
import io.tallystick.cards.authorisation.routed.log.CardNumberStore;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.iso8583.FrameDecoder;
import io.tallystick.program.ledger.Ledger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/** Listens for the links of acquirers and issuers. */
public final class Acceptor implements AutoCloseable {
  /** How long the ledger may take before a request gets 91. */
  public static final Duration DEADLINE = Duration.ofSeconds(5);

  public static final int ECHO_SECONDS = 30;

  private final BatchedCalls calls;
  private final Deadlines deadlines;
  private final Routing routing;
  private final ScheduledExecutorService polls =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("card-routing"));
  private final ExecutorService folderThread =
      Executors.newSingleThreadExecutor(new DaemonThreads("card-folder"));
  private final EventLoopGroup threads;
  private final ChannelGroup links = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final LinkLimits limits = new LinkLimits();
  private final RequestLimit requests = new RequestLimit(System::nanoTime);
  private final Channel listener;

  /**
   * How an acceptor listens.
   *
   * @param tls creates engines that require a client certificate; empty only on loopback
   * @param echoAfter the silence after which a link gets an echo request
   */
  public record Settings(
      InetSocketAddress address,
      Optional<Supplier<SSLEngine>> tls,
      Duration echoAfter,
      Duration deadline,
      CardNumberStore numbers,
      Duration issuerTimeOut) {
    public Settings {
      Checks.that(
          tls.isPresent() || address.getAddress().isLoopbackAddress(),
          "plain TCP stays on loopback");
    }

    /** Without a store of card numbers, so that routed ranges get 91. */
    public Settings(
        InetSocketAddress address,
        Optional<Supplier<SSLEngine>> tls,
        Duration echoAfter,
        Duration deadline) {
      this(
          address,
          tls,
          echoAfter,
          deadline,
          new NoCardNumbers(),
          RouterSettings.defaultTimeOut(deadline));
    }

    public Settings routing(CardNumberStore store) {
      return new Settings(address, tls, echoAfter, deadline, store, issuerTimeOut);
    }

    public Settings withIssuerTimeOut(Duration timeOut) {
      return new Settings(address, tls, echoAfter, deadline, numbers, timeOut);
    }

    /** Plain TCP on a free port. */
    public static Settings onLoopback() {
      return new Settings(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
          Optional.empty(),
          Duration.ofSeconds(ECHO_SECONDS),
          DEADLINE);
    }
  }

  /**
   * Starts listening. The caller keeps refreshing the directory.
   *
   * @throws TallystickException {@code port_in_use} (INVALID)
   */
  public Acceptor(
      Ledger ledger,
      CardDirectory directory,
      CardKeys keys,
      Settings settings,
      InstantSource clock,
      AcceptorEvents events) {
    int count = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    threads =
        new MultiThreadIoEventLoopGroup(
            count, new DaemonThreads("card-links"), NioIoHandler.newFactory());
    calls = new BatchedCalls(ledger, threads, requests);
    deadlines =
        new Deadlines(
            new Authoriser(calls, directory, clock, events),
            this::after,
            settings.deadline(),
            new SecureRandom().nextInt(),
            events::failure);
    routing = startRouting(directory, keys, settings, clock, events);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(threads)
            .channel(NioServerSocketChannel.class)
            // Pooled buffers would keep decrypted messages in the heap.
            .childOption(ChannelOption.ALLOCATOR, new UnpooledByteBufAllocator(false))
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    accept(
                        channel,
                        settings,
                        new Link(
                            directory,
                            deadlines,
                            routing.router(),
                            limits,
                            requests,
                            keys,
                            clock,
                            events));
                  }
                })
            .bind(settings.address())
            .awaitUninterruptibly();
    listener = bound.channel();
    if (!bound.isSuccess()) {
      close();
      throw CommonError.PORT_IN_USE
          .as(ErrorKind.INVALID)
          .error(
              "cannot listen on port %d (%s): choose another with --port"
                  .formatted(settings.address().getPort(), bound.cause().getMessage()));
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A poll reports its own failure.
  private Routing startRouting(
      CardDirectory directory,
      CardKeys keys,
      Settings settings,
      InstantSource clock,
      AcceptorEvents events) {
    Routing started =
        new Routing(
            calls,
            directory,
            this::after,
            clock,
            events,
            new RouterSettings(
                settings.numbers(),
                settings.deadline(),
                OwedLimits.DEFAULT,
                new SecureRandom().nextInt(),
                keys,
                name(settings.address()),
                settings.issuerTimeOut()));
    Runnable poll =
        () -> {
          try {
            links.forEach(
                link -> link.pipeline().fireUserEventTriggered(Link.Reminder.READ_TABLES));
            started.poll(folderThread);
          } catch (RuntimeException e) {
            if (!polls.isShutdown()) {
              started.failure(e);
            }
          }
        };
    polls.scheduleWithFixedDelay(poll, 0, CardDirectory.REFRESH.toMillis(), TimeUnit.MILLISECONDS);
    return started;
  }

  /** Empty if the address does not tell this acceptor from others. */
  private static String name(InetSocketAddress address) {
    try {
      String host =
          address.getAddress().isAnyLocalAddress()
              ? InetAddress.getLocalHost().getHostName()
              : address.getHostString();
      return address.getPort() == 0 ? "" : host + ':' + address.getPort();
    } catch (UnknownHostException e) {
      return "";
    }
  }

  public RoutingFigures routingFigures() {
    return routing.figures();
  }

  /** False while the folder of card numbers has vanished. */
  public boolean isFolderAvailable() {
    return routing.router().isFolderAvailable();
  }

  /** The totals since the last call. */
  public List<IssuerFailure> newIssuerFailures() {
    return routing.router().issuers().newFailures();
  }

  /** The totals since the last call. */
  public Map<Overload, Long> newOverloads() {
    return deadlines.newOverloads();
  }

  private Runnable after(Duration delay, Runnable task) {
    Future<?> timer = threads.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
    return () -> timer.cancel(false);
  }

  private void accept(Channel channel, Settings settings, Link link) {
    links.add(channel);
    settings.tls().ifPresent(engines -> channel.pipeline().addLast(new SslHandler(engines.get())));
    // After the decoder, so that a frame that never ends counts as silence.
    IdleStateHandler silence =
        new IdleStateHandler(settings.echoAfter().toMillis(), 0, 0, TimeUnit.MILLISECONDS);
    // The responses of one batch are written in one task, and leave together after it.
    FlushConsolidationHandler flushes = new FlushConsolidationHandler(Link.IN_FLIGHT_MAX, true);
    channel.pipeline().addLast(flushes, new FrameDecoder(), silence, link);
  }

  public InetSocketAddress address() {
    return (InetSocketAddress) listener.localAddress();
  }

  /** Stops reading, answers what it has read, and closes the links. */
  @Override
  public void close() {
    listener.close().awaitUninterruptibly();
    for (Channel channel : links) {
      Link link = channel.pipeline().get(Link.class);
      // Requests that were forwarded still need their answers.
      if (link == null || !link.servesIssuer()) {
        channel.config().setAutoRead(false);
      }
    }
    deadlines.close();
    polls.shutdownNow();
    folderThread.shutdown();
    links.close().awaitUninterruptibly();
    // After the links: a failed call causes a 91, but its hold can no longer be withdrawn. An
    // acquirer that gets no response sends a reversal.
    calls.close();
    threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
