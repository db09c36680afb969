package io.tallystick.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.tallystick.base.DaemonThreads;
import io.tallystick.cluster.link.LinkMessage.Hello;
import io.tallystick.cluster.link.LinkMessage.Probe;
import io.tallystick.cluster.link.LinkMessage.Raft;
import io.tallystick.cluster.wire.WireReader;
import io.tallystick.ordering.transport.RaftEnvelope;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * One connection to a peer, from its greeting to its end. Confined to the links' thread.
 *
 * <p>Each side sends a probe in every round in which it has sent nothing else, and closes the link
 * after {@link #SILENT_ROUNDS} in which no byte has arrived. So a large entry on a slow link is no
 * silence, and neither is a pause of this node, which counts as one round.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
final class Link extends SimpleChannelInboundHandler<ByteBuf> {
  /** The peer of an accepted connection, until its greeting. */
  static final int UNKNOWN = 0;

  private static final int SILENT_ROUNDS = 4;

  /** A cold TLS handshake on a busy machine takes seconds. */
  private static final long GREETING_S_MAX = 10;

  private static final int LENGTH_BYTES = Integer.BYTES;
  private static final LinkCodec CODEC = new LinkCodec();

  /** Called on the links' thread; must not block. */
  interface Owner {
    void opened(Link link);

    void received(RaftEnvelope envelope);
  }

  /** The parts that all links of a node share. */
  record Shared(LinkSettings settings, Optional<LinkTls> tls, PeerClocks clocks, Owner owner) {}

  private final Shared shared;
  private final LinkSettings settings;
  private final boolean dials;
  private Channel channel;
  private int peer;
  private boolean isOpen;
  private int silentRounds;
  private boolean fellSilent;
  private String whyClosed;

  /**
   * @param peer the node that is dialled, or {@link #UNKNOWN}
   */
  Link(Shared shared, int peer) {
    this.shared = shared;
    this.settings = shared.settings;
    this.peer = peer;
    this.dials = peer != UNKNOWN;
  }

  /** Takes over a new channel. */
  void serve(Channel newChannel, Optional<ChannelHandler> tls) {
    channel = newChannel;
    int queued = settings.queuedBytesMax();
    channel
        .config()
        .setOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(queued, queued));
    long roundMs = Math.max(1, settings.silenceMs() / SILENT_ROUNDS);
    channel.pipeline().addLast(new IdleStateHandler(roundMs, roundMs, 0, TimeUnit.MILLISECONDS));
    tls.ifPresent(channel.pipeline()::addLast);
    channel
        .pipeline()
        .addLast(
            new LengthFieldBasedFrameDecoder(
                settings.messageBytesMax(), 0, LENGTH_BYTES, 0, LENGTH_BYTES),
            this);
    channel.eventLoop().schedule(this::requireGreeting, GREETING_S_MAX, TimeUnit.SECONDS);
  }

  private void requireGreeting() {
    if (!isOpen) {
      close("no greeting arrived");
    }
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    if (dials && shared.tls.isEmpty()) {
      greet();
    }
  }

  private void greet() {
    write(new Hello(settings.node(), peer, settings.history()));
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event)
      throws SSLPeerUnverifiedException {
    if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess() && dials) {
      verifyPeer();
      greet();
    } else if (event instanceof IdleStateEvent idle && isOpen) {
      roundPassed(idle);
    }
  }

  private void verifyPeer() throws SSLPeerUnverifiedException {
    if (shared.tls.isPresent()) {
      shared.tls.get().verify(channel);
    }
  }

  private void roundPassed(IdleStateEvent idle) {
    if (idle.state() == IdleState.WRITER_IDLE) {
      write(new Probe(stamp()));
      return;
    }
    silentRounds = idle.isFirst() ? 1 : silentRounds + 1;
    if (silentRounds >= SILENT_ROUNDS) {
      fellSilent = true;
      close("nothing arrived for " + settings.silenceMs() + " ms");
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf frame)
      throws SSLPeerUnverifiedException {
    if (whyClosed != null) {
      return;
    }
    if (!isOpen) {
      verifyPeer();
      open(CODEC.read(frame.nioBuffer()));
      return;
    }
    LinkMessage message = CODEC.read(frame.nioBuffer());
    if (message instanceof Raft raft) {
      shared.clocks.received(peer, raft.stamp(), System.nanoTime());
      shared.owner.received(raft.envelope());
    } else if (message instanceof Probe probe) {
      shared.clocks.received(peer, probe.stamp(), System.nanoTime());
    } else {
      throw WireReader.damaged("a second greeting");
    }
  }

  private void open(LinkMessage first) {
    if (!(first instanceof Hello hello)
        || hello.to() != settings.node()
        || hello.history() != settings.history()
        || (dials && hello.from() != peer)) {
      close("another node responds, or one of another history");
      return;
    }
    peer = hello.from();
    if (!dials) {
      greet();
    }
    isOpen = true;
    shared.owner.opened(this);
  }

  void send(RaftEnvelope envelope) {
    write(new Raft(stamp(), envelope));
  }

  private PeerClocks.Stamp stamp() {
    return shared.clocks.stamp(peer, System.nanoTime());
  }

  private void write(LinkMessage message) {
    if (!channel.isWritable()) {
      return;
    }
    int bytesMax = CODEC.bytes(message);
    ByteBuf frame = channel.alloc().buffer(LENGTH_BYTES + bytesMax);
    ByteBuffer content = frame.nioBuffer(LENGTH_BYTES, bytesMax).slice();
    CODEC.write(message, content);
    frame.setInt(0, content.position()).writerIndex(LENGTH_BYTES + content.position());
    channel.writeAndFlush(frame, channel.voidPromise());
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable problem) {
    if (problem instanceof Error fatal) {
      DaemonThreads.escalate(fatal);
    }
    close(problem.toString());
  }

  /** Closes below TLS, which would first wait for a stalled peer to read its farewell. */
  void close(String why) {
    if (whyClosed == null) {
      whyClosed = why;
    }
    if (channel.isOpen()) {
      channel.pipeline().firstContext().close();
    }
  }

  int peer() {
    return peer;
  }

  Channel channel() {
    return channel;
  }

  boolean fellSilent() {
    return fellSilent;
  }

  String whyClosed() {
    return whyClosed == null ? "the peer closed the connection" : whyClosed;
  }
}
