package io.tallystick.client.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.function.LongSupplier;

/** A socket that knows how long it has been blocked. Any thread may close it to end the wait. */
final class TcpWire implements Wire {
  /** Each slice counts as progress. It also bounds the JDK's direct buffer for each thread. */
  private static final int SLICE_BYTES = 64 * 1024;

  private static final long NOT_BLOCKED = Long.MAX_VALUE;

  private final SocketChannel channel;
  private final LongSupplier clockMs;
  private volatile long blockedSinceMs = NOT_BLOCKED;
  private boolean isOutputBroken;

  TcpWire(LongSupplier clockMs) throws IOException {
    this.channel = SocketChannel.open();
    this.clockMs = clockMs;
  }

  void connect(String host, int port) throws IOException {
    blockedSinceMs = clockMs.getAsLong();
    InetSocketAddress address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new UnknownHostException(host);
    }
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    channel.connect(address);
    blockedSinceMs = NOT_BLOCKED;
  }

  @Override
  public boolean read(ByteBuffer target) throws IOException {
    blockedSinceMs = clockMs.getAsLong();
    try {
      return channel.read(target) >= 0;
    } finally {
      blockedSinceMs = NOT_BLOCKED;
    }
  }

  /**
   * Leaves a failure to the next read. A server that refuses a certificate or a body may close
   * early, and its reason can still be read.
   */
  @Override
  public void write(ByteBuffer source) {
    int end = source.limit();
    try {
      while (!isOutputBroken && source.position() < end) {
        blockedSinceMs = clockMs.getAsLong();
        channel.write(source.limit(Math.min(end, source.position() + SLICE_BYTES)));
      }
    } catch (IOException closed) {
      isOutputBroken = true;
    }
    blockedSinceMs = NOT_BLOCKED;
    source.limit(end).position(end);
  }

  /** How long the current operation has waited for the peer; 0 between operations. */
  long quietMs() {
    long nowMs = clockMs.getAsLong();
    long sinceMs = blockedSinceMs;
    return sinceMs == NOT_BLOCKED ? 0 : nowMs - sinceMs;
  }

  /** Whether the peer has neither closed the idle connection nor sent anything on it. */
  boolean isUsable() {
    try {
      channel.configureBlocking(false);
      int received = channel.read(ByteBuffer.allocate(1));
      channel.configureBlocking(true);
      return received == 0 && !isOutputBroken;
    } catch (IOException closed) {
      return false;
    }
  }

  void close() {
    try {
      channel.close();
    } catch (IOException broken) {
      // The descriptor is released in any case.
    }
  }
}
