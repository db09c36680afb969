package io.tallystick.cards.drive;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.card.ResponseCode;
import io.tallystick.cards.iso.Elements;
import io.tallystick.cards.iso.FrameDecoder;
import io.tallystick.cards.iso.Management;
import io.tallystick.cards.iso.MessageDraft;
import io.tallystick.cards.iso.ReceivedMessage;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** Runs a schedule against an acceptor. All of its state belongs to one thread. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write shows as a missing response.
public final class Driver {
  /** For connecting, for signing on, and for the last responses; above the acceptor's deadline. */
  private static final int PATIENCE_MS = 8_000;

  private static final long TICK_MS = 1;

  private final Schedule schedule;
  private final Traffic traffic;
  private final LongSupplier nanoTime;
  private final Consumer<String> progress;
  private final DriveFigures figures;
  private final List<Channel> links = new ArrayList<>();
  private final Map<Integer, Awaited> byStan = new HashMap<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private long startNs;
  private long next;

  private record Awaited(long request, Traffic.Outgoing message) {}

  /**
   * A driver for one run.
   *
   * @param progress receives a line each second
   */
  public Driver(
      Schedule schedule, Traffic traffic, LongSupplier nanoTime, Consumer<String> progress) {
    this.schedule = schedule;
    this.traffic = traffic;
    this.nanoTime = nanoTime;
    this.progress = progress;
    this.figures = new DriveFigures(schedule);
  }

  /**
   * Signs on, sends the schedule, and waits for the responses.
   *
   * @throws TallystickException {@code link_failed} (UNAVAILABLE), {@code sign_on_refused}
   */
  public DriveFigures run(InetSocketAddress acceptor, Optional<SSLContext> tls, Instant now) {
    EventLoopGroup thread = new NioEventLoopGroup(1, new DaemonThreads("card-driver"));
    try {
      for (int link = 0; link < schedule.links(); link++) {
        links.add(signOn(thread, acceptor, tls, now));
      }
      startNs = nanoTime.getAsLong();
      thread.scheduleAtFixedRate(this::tick, 0, TICK_MS, TimeUnit.MILLISECONDS);
      ended.join();
      return figures;
    } finally {
      thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }

  private Channel signOn(
      EventLoopGroup thread, InetSocketAddress acceptor, Optional<SSLContext> tls, Instant now) {
    CompletableFuture<String> signedOn = new CompletableFuture<>();
    ChannelFuture connected =
        new Bootstrap()
            .group(thread)
            .channel(NioSocketChannel.class)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, PATIENCE_MS)
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    tls.ifPresent(
                        context ->
                            channel.pipeline().addLast(new SslHandler(engine(context, acceptor))));
                    channel.pipeline().addLast(new FrameDecoder(), new Responses(signedOn));
                  }
                })
            .connect(acceptor)
            .awaitUninterruptibly();
    if (connected.isSuccess()) {
      send(connected.channel(), Management.request(Management.SIGN_ON, 0, now).frame());
    } else {
      signedOn.complete(connected.cause().getMessage());
    }
    String outcome =
        signedOn.completeOnTimeout("no response", PATIENCE_MS, TimeUnit.MILLISECONDS).join();
    if (ResponseCode.of(outcome).isEmpty()) {
      throw TallystickException.of(
          ErrorKind.UNAVAILABLE,
          "link_failed",
          "no link to %s:%d (%s): check that cards acceptor runs there, and read its log"
              .formatted(acceptor.getHostString(), acceptor.getPort(), outcome));
    }
    if (!outcome.equals(ResponseCode.APPROVED.digits())) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          "sign_on_refused",
          "the sign-on got " + outcome + ": see the table links");
    }
    return connected.channel();
  }

  private static SSLEngine engine(SSLContext context, InetSocketAddress acceptor) {
    SSLEngine engine = context.createSSLEngine(acceptor.getHostString(), acceptor.getPort());
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return engine;
  }

  private static void send(Channel link, byte[] frame) {
    link.writeAndFlush(Unpooled.wrappedBuffer(frame));
  }

  private void tick() {
    try {
      long elapsedNs = nanoTime.getAsLong() - startNs;
      sendDue(elapsedNs);
      if (elapsedNs / Schedule.NS_PER_SECOND > figures.secondsEnded()) {
        progress.accept(figures.endSecond());
      }
      long overNs = elapsedNs - schedule.dueNs(schedule.requests());
      if (links.stream().noneMatch(Channel::isActive)
          || (overNs >= 0
              && (byStan.isEmpty() || overNs > TimeUnit.MILLISECONDS.toNanos(PATIENCE_MS)))) {
        ended.complete(null);
      }
    } catch (RuntimeException defect) {
      ended.completeExceptionally(defect);
    }
  }

  private void sendDue(long elapsedNs) {
    for (; next < schedule.requests() && schedule.dueNs(next) <= elapsedNs; next++) {
      Channel link = links.get((int) (next % links.size()));
      if (link.isWritable()) {
        Traffic.Outgoing message = traffic.next();
        byStan.put(message.stan(), new Awaited(next, message));
        send(link, message.frame());
      }
    }
  }

  private void take(ReceivedMessage response) {
    Awaited awaited = byStan.remove((int) response.number(Elements.STAN));
    if (awaited != null) {
      String code = response.text(Elements.RESPONSE_CODE);
      figures.answered(
          awaited.request(),
          code,
          nanoTime.getAsLong() - startNs - schedule.dueNs(awaited.request()));
      if (code.equals(ResponseCode.APPROVED.digits())) {
        traffic.approved(awaited.message(), response.text(Elements.NETWORK_ID));
      }
    }
  }

  private final class Responses extends SimpleChannelInboundHandler<ReceivedMessage> {
    /** The response code of the sign-on, or why there is none. */
    private final CompletableFuture<String> signedOn;

    private Responses(CompletableFuture<String> signedOn) {
      this.signedOn = signedOn;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ReceivedMessage message) {
      if (message.type() == Management.REQUEST) {
        MessageDraft echo =
            new MessageDraft(Management.REQUEST + Management.TO_RESPONSE)
                .set(Elements.STAN, message.text(Elements.STAN))
                .set(Elements.RESPONSE_CODE, ResponseCode.APPROVED.digits())
                .set(Elements.MANAGEMENT_CODE, Management.ECHO);
        send(context.channel(), echo.frame());
      } else if (!signedOn.complete(message.text(Elements.RESPONSE_CODE))) {
        take(message);
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      signedOn.complete(String.valueOf(cause.getMessage()));
      context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      signedOn.complete("the connection was closed");
    }
  }
}
