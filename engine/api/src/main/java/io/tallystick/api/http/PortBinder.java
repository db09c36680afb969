package io.tallystick.api.http;

import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoopGroup;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** Gives a server its port: a new one ({@link Listener#bind}), or a {@link KeptPort}. */
@FunctionalInterface
public interface PortBinder {
  /** As {@link Listener#bind}. */
  CompletionStage<Listener> bind(
      EventLoopGroup threads, String host, int port, IntFunction<ChannelHandler> serving);
}
