package io.tallystick.cluster.link;

import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.tallystick.cluster.wire.SentMessages;
import io.tallystick.ordering.transport.PeerAddresses;
import io.tallystick.ordering.transport.RaftEnvelope;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica's links to its peers, with their port and their one thread. A node dials only when a
 * peer announces its port, so nothing is tried while that peer is away. Thread-safe, except for
 * {@link #send}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Listeners and tasks report for themselves.
public final class DirectLinks implements AutoCloseable {
  /** Announced by a node that does not listen. */
  public static final int NO_PORT = 0;

  private static final Logger LOG = LoggerFactory.getLogger(DirectLinks.class);
  private static final int CONNECT_MS_MAX = 1_500;
  private static final long STOP_MS_MAX = 2_000;

  /** The first attempts can meet a peer that is just stopping. */
  private static final int FAILURES_TO_WARN = 3;

  // The test kit also runs under Spring Boot 3.5, whose Netty 4.1 lacks this class's successor.
  @SuppressWarnings("deprecation")
  private final EventLoopGroup threads =
      new NioEventLoopGroup(1, new DefaultThreadFactory("raft-link", true));

  private final EventLoop thread = threads.next();
  private final Executor blocking;
  private final Link.Shared shared;
  private final PeerAddresses addresses;
  private final Predicate<Address> isReachable;
  private final LongAdder sent;
  private final int port;
  private final Map<Integer, Link> open = new ConcurrentHashMap<>();

  /** Confined to the thread. */
  private final Map<Integer, Redial> redials = new HashMap<>();

  private volatile Consumer<RaftEnvelope> receiver = envelope -> {};

  /**
   * Starts listening. A port that cannot be bound is only logged.
   *
   * @param isReachable whether Artery reaches a peer
   */
  public DirectLinks(
      ActorSystem<?> system,
      LinkSettings settings,
      PeerAddresses addresses,
      Predicate<Address> isReachable,
      PeerClocks clocks) {
    this.blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    this.addresses = addresses;
    this.isReachable = isReachable;
    this.sent = SentMessages.of(system);
    var tls = LinkTls.of((ExtendedActorSystem) system.classicSystem(), blocking);
    this.shared = new Link.Shared(settings, tls, clocks, new Opened());
    this.port =
        listen(settings.listensAt(system.settings().config().getConfig("akka.remote.artery")));
  }

  private int listen(InetSocketAddress at) {
    if (shared.tls().isEmpty() && !LinkSettings.isLoopback(at)) {
      LOG.warn("without TLS, direct links are accepted only on loopback, and not at {}", at);
      return NO_PORT;
    }
    ChannelFuture bound =
        new ServerBootstrap()
            .group(threads)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childHandler(
                initializer(
                    channel ->
                        new Link(shared, Link.UNKNOWN)
                            .serve(channel, shared.tls().map(tls -> tls.accepting(at)))))
            .bind(at)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      LOG.warn(
          "cannot listen for direct links at {} ({}); set tallystick.cluster.link-port",
          at,
          bound.cause().getMessage());
      return NO_PORT;
    }
    return ((InetSocketAddress) bound.channel().localAddress()).getPort();
  }

  private static ChannelHandler initializer(Consumer<Channel> serve) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        serve.accept(channel);
      }
    };
  }

  /** The port to announce. */
  public int port() {
    return port;
  }

  /** Sets the only receiver of messages, which runs on the links' thread and must not block. */
  public void deliverTo(Consumer<RaftEnvelope> newReceiver) {
    receiver = newReceiver;
  }

  /** A peer has announced its port. The higher node dials, unless only it has a port. */
  public void announced(int node, int peerPort) {
    Address address = addresses.addressOf(node);
    boolean dials = peerPort != NO_PORT && (node < shared.settings().node() || port == NO_PORT);
    if (dials && address != null && !open.containsKey(node)) {
      schedule(() -> dialIfDue(node, address.getHost().orElseThrow(), peerPort), 0);
    }
  }

  private void dialIfDue(int node, String host, int peerPort) {
    if (redials.computeIfAbsent(node, first -> new Redial()).begins(peerPort, System.nanoTime())) {
      // Looking a name up can take seconds.
      CompletableFuture.supplyAsync(() -> new InetSocketAddress(host, peerPort), blocking)
          .thenAcceptAsync(at -> dial(node, at), thread);
    }
  }

  private void dial(int node, InetSocketAddress at) {
    if (at.isUnresolved()) {
      dialEnded(node, at, "the name is unknown");
      return;
    }
    Link link = new Link(shared, node);
    ChannelFuture connected =
        new Bootstrap()
            .group(threads)
            .channel(NioSocketChannel.class)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MS_MAX)
            .handler(
                initializer(
                    channel -> link.serve(channel, shared.tls().map(tls -> tls.dialling(at)))))
            .connect(at);
    connected.addListener(
        attempt -> {
          if (attempt.isSuccess()) {
            connected
                .channel()
                .closeFuture()
                .addListener(end -> dialEnded(node, at, link.whyClosed()));
          } else {
            dialEnded(node, at, attempt.cause().getMessage());
          }
        });
  }

  private void dialEnded(int node, InetSocketAddress at, String why) {
    if (redials.get(node).ended(System.nanoTime()) == FAILURES_TO_WARN
        && !threads.isShuttingDown()) {
      LOG.warn(
          "no direct link to node {} at {} ({}). Entries take remoting, which is slower; check that"
              + " the firewall permits this port",
          node,
          at,
          why);
    }
  }

  private final class Opened implements Link.Owner {
    @Override
    public void opened(Link link) {
      Link former = open.put(link.peer(), link);
      if (former != null) {
        former.close("the peer has dialled again");
      }
      link.channel().closeFuture().addListener(end -> closed(link));
      LOG.debug("the direct link to node {} is open", link.peer());
    }

    private void closed(Link link) {
      open.remove(link.peer(), link);
      if (link.fellSilent()) {
        LOG.info("closed the direct link to node {}: {}", link.peer(), link.whyClosed());
      }
    }

    @Override
    public void received(RaftEnvelope envelope) {
      receiver.accept(envelope);
    }
  }

  /**
   * Whether a node's entries take its link. They do not while Artery misses that node: they would
   * keep a leader in office that can confirm no read, and to which no follower can forward.
   */
  public boolean carries(int node) {
    Address address = addresses.addressOf(node);
    return open.containsKey(node) && address != null && isReachable.test(address);
  }

  /** Sends a message if its link {@link #carries} it. Only for a task of {@link #schedule}. */
  public boolean send(RaftEnvelope envelope) {
    int node = envelope.message().to().node();
    if (!carries(node)) {
      return false;
    }
    sent.increment();
    open.get(node).send(envelope);
    return true;
  }

  /** Runs a short task on the links' thread, unless the links are closed. */
  public void schedule(Runnable task, long delayNanos) {
    try {
      if (delayNanos <= 0) {
        thread.execute(task);
      } else {
        thread.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
      }
    } catch (RejectedExecutionException closed) {
      LOG.debug("the direct links are closed", closed);
    }
  }

  /** Waits for the port to close, since a restart within the process binds it again. */
  @Override
  public void close() {
    threads
        .shutdownGracefully(0, STOP_MS_MAX, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(STOP_MS_MAX);
  }
}
