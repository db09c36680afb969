package io.tallystick.cards.authorisation.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.kept.Authoriser;
import io.tallystick.cards.authorisation.routed.RouterSettings;
import io.tallystick.cards.authorisation.routed.log.CardNumberStore;
import io.tallystick.cards.authorisation.routed.log.ForwardingCardNumbers;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.client.RowResult;
import io.tallystick.iso8583.FrameDecoder;
import io.tallystick.iso8583.Management;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An acceptor's process on a {@link SimulatedNetwork}: the real code from the frame decoder on.
 * Once it is dead, only its calls in flight still reach the ledger.
 */
public final class SimulatedAcceptor implements RoutingCalls, Timers {
  private final SimulatedNetwork network;
  private final SimulatedNetwork.Site site;
  private final int number;
  private final CardDirectory directory;
  private final Deadlines deadlines;
  private final Routing routing;
  private final List<Connection> connections = new ArrayList<>();
  private boolean isDead;

  /** A member's link. Frames begin with their length. */
  public final class Connection {
    private final EmbeddedChannel channel =
        new EmbeddedChannel(
            new FrameDecoder(),
            new Link(
                directory,
                deadlines,
                routing.router(),
                new LinkLimits(),
                new RequestLimit(() -> 0),
                site.keys(),
                site.clock(),
                site.events()));
    private final Consumer<byte[]> reader;
    private final boolean isForOneResponse;

    private Connection(byte[] signOn, Consumer<byte[]> reader, boolean isForOneResponse) {
      this.reader = reader;
      this.isForOneResponse = isForOneResponse;
      channel.writeInbound(Unpooled.wrappedBuffer(signOn));
      channel.releaseOutbound();
      // The acceptor erases a frame as soon as it is written, so it has to be copied first.
      channel
          .pipeline()
          .addFirst(
              new ChannelOutboundHandlerAdapter() {
                @Override
                @SuppressWarnings("FutureReturnValueIgnored") // It is the caller's promise.
                public void write(
                    ChannelHandlerContext context, Object frame, ChannelPromise promise) {
                  context.write(ByteBufUtil.getBytes((ByteBuf) frame), promise);
                }
              });
      connections.add(this);
    }

    public boolean isOpen() {
      return !isDead && channel.isOpen();
    }

    public void write(byte[] frame) {
      channel.writeInbound(Unpooled.wrappedBuffer(frame));
      deliver();
    }

    public void close() {
      connections.remove(this);
      channel.finishAndReleaseAll();
    }

    private void read() {
      for (byte[] frame = channel.readOutbound(); frame != null; frame = channel.readOutbound()) {
        if (isForOneResponse) {
          connections.remove(this);
        }
        reader.accept(frame);
      }
    }

    @Override
    public String toString() {
      return SimulatedAcceptor.this.toString();
    }
  }

  /** A write takes time and may fail, and is lost if the acceptor dies first. */
  private final class SlowStore extends ForwardingCardNumbers {
    SlowStore(CardNumberStore shared) {
      super(shared);
    }

    @Override
    public CompletableFuture<Void> store(String token, byte[] digits) {
      CompletableFuture<Void> result = new CompletableFuture<>();
      byte[] copy = digits.clone();
      // A longer write would leave the number in memory, and these issuers read no messages.csv.
      long delayMs = Math.min(network.delayMs(), 199);
      if (network.fault(50) == 0) {
        whileAlive(delayMs, () -> result.completeExceptionally(outage()));
      } else {
        whileAlive(delayMs, () -> result.complete(super.store(token, copy).join()));
      }
      return result;
    }
  }

  SimulatedAcceptor(
      SimulatedNetwork network,
      int number,
      int firstCopy,
      CardNumberStore numbers,
      OwedLimits limits) {
    this.network = network;
    this.site = network.site;
    this.number = number;
    directory = CardDirectory.read(site.seen(), site.clock(), site.events());
    deadlines =
        new Deadlines(
            new Authoriser(this, directory, site.clock(), site.events()),
            this,
            Acceptor.DEADLINE,
            firstCopy,
            site.events()::failure);
    routing =
        new Routing(
            this,
            directory,
            this,
            site.clock(),
            site.events(),
            new RouterSettings(
                new SlowStore(numbers), Acceptor.DEADLINE, limits, firstCopy, site.keys(), ""));
  }

  public boolean isDead() {
    return isDead;
  }

  void kill() {
    isDead = true;
  }

  void refresh() {
    directory.refresh();
  }

  void poll() {
    routing.poll(Runnable::run);
    deliver();
  }

  /** Opens a link, and drops the response to its sign-on. */
  public Connection connect(byte[] signOn, Consumer<byte[]> reader) {
    return new Connection(signOn, reader, false);
  }

  /** Each message has a link of its own, so that the responses of copies can be told apart. */
  void receive(byte[] frame, Consumer<byte[]> response) {
    byte[] signOn = Management.request(Management.SIGN_ON, 1, site.clock().instant()).frame();
    new Connection(signOn, response, true).write(frame);
  }

  private void deliver() {
    List.copyOf(connections).forEach(Connection::read);
  }

  @Override
  public Runnable after(Duration delay, Runnable task) {
    AtomicBoolean isCancelled = new AtomicBoolean();
    whileAlive(
        delay.toMillis(),
        () -> {
          if (!isCancelled.get()) {
            task.run();
          }
        });
    return () -> isCancelled.set(true);
  }

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> chain) {
    return call(() -> new LimitedLedger(site.seen()).submit(chain).join());
  }

  @Override
  public <T> CompletableFuture<T> read(Function<Ledger, T> query) {
    return call(() -> query.apply(site.seen()));
  }

  private <T> CompletableFuture<T> call(Supplier<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable answered =
        () -> {
          T value = work.get();
          whileAlive(network.delayMs(), () -> result.complete(value));
        };
    Runnable fails = () -> result.completeExceptionally(outage());
    switch (network.fault(25)) {
      case 0 -> whileAlive(network.delayMs(), fails);
      case 1, 2 -> {
        // The client gives up, before or after the request arrives.
        network.atLedger(
            () -> {
              T unused = work.get();
            });
        whileAlive(network.delayMs(), fails);
      }
      case 3, 4 ->
          // The response is lost, and the client retries.
          network.atLedger(
              () -> {
                T unused = work.get();
                network.atLedger(answered);
              });
      default -> network.atLedger(answered);
    }
    return result;
  }

  void whileAlive(long delayMs, Runnable task) {
    network.schedule(
        delayMs,
        () -> {
          if (!isDead) {
            task.run();
            deliver();
          }
        });
  }

  private static TallystickException outage() {
    return TallystickException.of(ErrorKind.UNAVAILABLE, "unreachable", "simulated outage");
  }

  @Override
  public String toString() {
    return "acceptor " + number;
  }
}
