package io.tallystick.cards.authorisation.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.kept.Authoriser;
import io.tallystick.cards.authorisation.routed.RouterSettings;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.client.RowResult;
import io.tallystick.iso8583.FrameDecoder;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** An acceptor with one link, without a socket and on the caller's thread. No request is late. */
public final class EmbeddedAcceptor {
  private final CardDirectory directory;
  private final EmbeddedChannel channel;

  public EmbeddedAcceptor(
      Ledger ledger, CardKeys keys, InstantSource clock, AcceptorEvents events) {
    directory = CardDirectory.read(ledger, clock, events);
    Deadlines deadlines =
        new Deadlines(
            new Authoriser(new DirectCalls(ledger), directory, clock, events),
            (delay, task) -> () -> {},
            Acceptor.DEADLINE,
            1,
            events::failure);
    Routing routing =
        new Routing(
            new DirectCalls(ledger),
            directory,
            (delay, task) -> () -> {},
            clock,
            events,
            new RouterSettings(
                new NoCardNumbers(), Acceptor.DEADLINE, OwedLimits.DEFAULT, 1, keys, ""));
    channel =
        new EmbeddedChannel(
            new FrameDecoder(),
            new Link(
                directory,
                deadlines,
                routing.router(),
                new LinkLimits(),
                new RequestLimit(() -> 0),
                keys,
                clock,
                events));
  }

  /** Returns the response to a message. Both begin with their length. */
  public byte[] respond(byte[] frame) {
    directory.refresh();
    channel.writeInbound(Unpooled.wrappedBuffer(frame));
    ByteBuf response = channel.readOutbound();
    return ByteBufUtil.getBytes(response);
  }

  private record DirectCalls(Ledger ledger) implements RoutingCalls {
    @Override
    public CompletableFuture<List<RowResult>> submit(List<Posting> chain) {
      return ledger.submit(chain);
    }

    @Override
    public <T> CompletableFuture<T> read(Function<Ledger, T> query) {
      return CompletableFuture.completedFuture(query.apply(ledger));
    }
  }
}
