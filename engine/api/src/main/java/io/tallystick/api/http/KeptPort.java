package io.tallystick.api.http;

import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoopGroup;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** A port that stays open while one server after another uses it. The first server binds it. */
public final class KeptPort implements PortBinder {
  private final ChannelHandler betweenServers;

  /** Null before the first server. */
  private CompletionStage<Listener> bound;

  /**
   * @param betweenServers serves the connections that arrive while no server runs
   */
  public KeptPort(ChannelHandler betweenServers) {
    this.betweenServers = betweenServers;
  }

  @Override
  public synchronized CompletionStage<Listener> bind(
      EventLoopGroup threads, String host, int port, IntFunction<ChannelHandler> serving) {
    if (bound == null) {
      bound = Listener.bindPaused(Listener.newThread("kept-port"), host, port);
    }
    return bound
        .whenComplete(
            (kept, failure) -> {
              if (failure != null) {
                threads.shutdownGracefully();
              }
            })
        .thenApply(kept -> kept.lend(threads, serving, betweenServers));
  }

  /** Closes the port for good. */
  public synchronized CompletionStage<Void> close() {
    return bound == null
        ? CompletableFuture.completedStage(null)
        : bound
            .thenCompose(kept -> kept.unbind().thenRun(kept::end))
            .exceptionally(neverBound -> null);
  }
}
