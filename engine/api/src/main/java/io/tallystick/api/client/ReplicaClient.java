package io.tallystick.api.client;

import akka.actor.ActorSystem;
import akka.dispatch.Dispatchers;
import akka.stream.Materializer;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Hop;
import io.tallystick.api.http.Listener;
import io.tallystick.api.http.Response;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import javax.net.ssl.SSLEngine;

/**
 * Forwards requests to other nodes. Method, path, query, headers and body stay unchanged, so
 * signatures remain valid. Streams use separate connections.
 *
 * <p>Stages fail with a {@link java.net.SocketException}, {@link java.net.UnknownHostException} or
 * {@link javax.net.ssl.SSLHandshakeException} if there is no connection.
 */
public final class ReplicaClient {
  private static final byte[] NO_BODY = new byte[0];
  private static final long PROBE_MS_MAX = 3_000;

  /** Only a new connection shows that a certificate has expired, or that a name has moved. */
  private static final int PROBES_PER_CONNECTION = 60;

  /** A stream has a heartbeat every 15 s. */
  private static final int STREAM_QUIET_S_MAX = 20;

  private final EventLoopGroup threads = Listener.newThreads();
  private final Materializer materializer;
  private final String hop;
  private final long silentMsMax;
  private final Connector connector;
  private final KeptConnections kept;

  /**
   * One connection to each node: a TLS handshake for each probe would overload a struggling node.
   */
  private final KeptConnections probes;

  private final EventLoop probeThread = threads.next();

  /** By node. Confined to {@link #probeThread}. */
  private final Map<URI, Long> probesSent = new HashMap<>();

  /**
   * @param signed whether only nodes that verify signatures may receive requests
   * @param tls client side of TLS for a host and port; empty for plain HTTP only
   */
  public ReplicaClient(
      ActorSystem system,
      ApiSettings settings,
      boolean signed,
      Optional<BiFunction<String, Integer, SSLEngine>> tls) {
    this.materializer = Materializer.matFromSystem(system);
    this.hop = signed ? Hop.SIGNED : Hop.PASSED;
    this.silentMsMax = settings.timeouts().idleTimeoutMs();
    this.connector =
        new Connector(
            threads, system.dispatchers().lookup(Dispatchers.DefaultBlockingDispatcherId()), tls);
    this.kept = new KeptConnections(connector, silentMsMax);
    this.probes = new KeptConnections(connector, silentMsMax);
  }

  /**
   * Sends a request at most once.
   *
   * @param body empty for none
   * @param leftMs time until the request's deadline, forwarded to the other node
   */
  public CompletionStage<Response> ask(
      URI node, ApiRequest request, byte[] body, long leftMs, Patience patience) {
    return kept.ask(node, connector.thread(), passed(node, request, body, leftMs), patience);
  }

  /** Sends a request whose response is streamed; completes with the head. */
  public CompletionStage<Response> stream(URI node, ApiRequest request, Patience patience) {
    CompletableFuture<Response> answer = new CompletableFuture<>();
    FullHttpRequest passed = passed(node, request, NO_BODY, 0);
    connector
        .to(node, connector.thread())
        .option(ChannelOption.AUTO_READ, false)
        .handler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel connection) {
                connection
                    .pipeline()
                    .addLast(
                        new ReadTimeoutHandler(silentMsMax, TimeUnit.MILLISECONDS),
                        new IdleStateHandler(STREAM_QUIET_S_MAX, 0, 0));
                connector.prepare(connection, node);
                connection
                    .pipeline()
                    .addLast(new FlowControlHandler(), new StreamedAnswer(materializer, answer));
              }
            })
        .connect()
        .addListener(
            (ChannelFuture connected) -> {
              if (connected.isSuccess()) {
                Future<?> timer = PatienceTimer.start(connected.channel(), patience);
                connected.channel().closeFuture().addListener(closed -> timer.cancel(false));
                connected.channel().writeAndFlush(passed);
                connected.channel().read();
              } else {
                passed.release();
                answer.completeExceptionally(connected.cause());
              }
            });
    return answer;
  }

  /** Asks for a node's readiness on a connection that no request uses. */
  public CompletionStage<Response> probe(URI node) {
    return CompletableFuture.completedStage(node).thenComposeAsync(this::sendProbe, probeThread);
  }

  private CompletionStage<Response> sendProbe(URI node) {
    HttpHeaders fields = new DefaultHttpHeaders().set(HttpHeaderNames.HOST, node.getRawAuthority());
    if (probesSent.merge(node, 1L, Long::sum) % PROBES_PER_CONNECTION == 0) {
      fields.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    }
    return probes.ask(
        node,
        probeThread,
        request(HttpMethod.GET, "/health/ready", NO_BODY, fields),
        waitedMs -> waitedMs >= PROBE_MS_MAX);
  }

  private FullHttpRequest passed(URI node, ApiRequest request, byte[] body, long leftMs) {
    return request(
        HttpMethod.valueOf(request.head().method()),
        request.head().uri().originForm(),
        body,
        PassedHead.of(node, request.head(), leftMs, hop));
  }

  private static FullHttpRequest request(
      HttpMethod method, String target, byte[] body, HttpHeaders fields) {
    if (body.length > 0) {
      fields.set(HttpHeaderNames.CONTENT_LENGTH, body.length);
    }
    return new DefaultFullHttpRequest(
        HttpVersion.HTTP_1_1,
        method,
        target,
        Unpooled.wrappedBuffer(body),
        fields,
        EmptyHttpHeaders.INSTANCE);
  }

  /** The threads shared with the server. Connections to other nodes close with them. */
  public EventLoopGroup threads() {
    return threads;
  }
}
