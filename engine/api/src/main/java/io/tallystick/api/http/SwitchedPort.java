package io.tallystick.api.http;

import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoopGroup;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/**
 * A port for several running servers, of which the one selected last gets the new connections.
 * Unlike with a {@link KeptPort}, a server can start before its predecessor stops.
 */
public final class SwitchedPort {
  private final Listener listener;

  private SwitchedPort(Listener listener) {
    this.listener = listener;
  }

  /** Binds a free port. Connections wait until a server is selected. */
  public static CompletionStage<SwitchedPort> open(String host) {
    return Listener.bindPaused(Listener.newThread("switched-port"), host, 0)
        .thenApply(SwitchedPort::new);
  }

  public int number() {
    return listener.address().getPort();
  }

  /** A binder for one server. It ignores the address that the server asks for. */
  public Candidate candidate() {
    return new Candidate();
  }

  public CompletionStage<Void> close() {
    return listener.unbind().thenRun(listener::end);
  }

  public final class Candidate implements PortBinder {
    private volatile Runnable selection;

    private Candidate() {}

    @Override
    public CompletionStage<Listener> bind(
        EventLoopGroup threads, String host, int port, IntFunction<ChannelHandler> serving) {
      Listener shared = listener.share(threads);
      ChannelHandler connections = serving.apply(number());
      selection = () -> shared.serve(same -> connections);
      return CompletableFuture.completedStage(shared);
    }

    /** Passes all further connections to this server, which must have started. */
    public void select() {
      selection.run();
    }
  }
}
