package io.tallystick.campaign.bench;

import io.tallystick.base.Checks;
import io.tallystick.base.process.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * TCP proxy for one direction between two nodes. It can pass, hold, cut, drop or delay traffic.
 * Remoting uses a separate connection for each direction, so a link can be cut in one direction.
 */
public final class LinkProxy implements AutoCloseable {
  /** Treatment of the traffic on the link. */
  public enum Mode {
    /** Passes everything immediately. */
    OPEN,
    /** Holds everything and delivers it later, like packets that are lost and retransmitted. */
    HELD,
    /** Closes all existing and new connections. */
    BROKEN,
    /** Closes all existing connections and accepts no new ones, so that the receiver looks dead. */
    REFUSED,
    /** Closes connections at random, with the data in flight. */
    LOSSY,
    /** Passes each piece of data after a delay. */
    SLOW
  }

  private static final int PIECE_BYTES = 64 * 1024;
  private static final int CONNECT_MS_MAX = 1_000;
  private static final long RELEASE_MS_MAX = 60_000;
  private static final long SLOW_MS = 25;

  /** On a lossy link, one piece in this many closes its connection. */
  private static final int LOST_ONE_IN = 40;

  private final SocketAddress at;
  private final SocketAddress target;

  private final Set<Socket> open = new HashSet<>();
  private final RandomGenerator random;
  private Mode mode = Mode.OPEN;
  private boolean closed;
  private ServerSocket listener;
  private Thread acceptor;

  private LinkProxy(SocketAddress at, SocketAddress target, long seed) {
    this.at = at;
    this.target = target;
    this.random = new SplittableRandom(seed);
  }

  /**
   * Starts to listen.
   *
   * @param at address for the sender
   * @param target address of the receiver
   * @param seed of the random losses
   */
  public static LinkProxy start(InetSocketAddress at, InetSocketAddress target, long seed)
      throws IOException {
    LinkProxy proxy = new LinkProxy(at, target, seed);
    proxy.listen();
    return proxy;
  }

  private void listen() throws IOException {
    ServerSocket socket = new ServerSocket();
    socket.setReuseAddress(true);
    socket.bind(at);
    listener = socket;
    acceptor = thread(() -> accept(socket), "accept");
  }

  /** The port stays bound until the thread that accepts on it has woken up. */
  private void stopListening() throws IOException {
    listener.close();
    Checks.that(Waiting.until(() -> !acceptor.isAlive(), RELEASE_MS_MAX), "the port is free");
  }

  private Thread thread(Runnable task, String what) {
    Thread thread = new Thread(task, "link-" + at + "-" + what);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** Changes the behaviour, also for open connections. */
  public synchronized void mode(Mode next) {
    try {
      if (next == Mode.REFUSED) {
        stopListening();
      } else if (mode == Mode.REFUSED && !closed) {
        listen();
      }
      mode = next;
      if (isCut()) {
        endAll();
      }
      notifyAll();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isCut() {
    return closed || mode == Mode.BROKEN || mode == Mode.REFUSED;
  }

  private void endAll() {
    open.forEach(LinkProxy::end);
    open.clear();
  }

  private void accept(ServerSocket socket) {
    while (!socket.isClosed()) {
      try {
        Socket from = socket.accept();
        // Connecting may be slow while the target does not respond.
        thread(() -> connect(from), "connect");
      } catch (IOException e) {
        // Closed, or the other side gave up before it was accepted.
        continue;
      }
    }
  }

  private void connect(Socket from) {
    Socket to = new Socket();
    try {
      if (!enter(from, to)) {
        throw new IOException("the link is broken");
      }
      to.connect(target, CONNECT_MS_MAX);
      from.setTcpNoDelay(true);
      to.setTcpNoDelay(true);
      thread(() -> pump(from, to), "there");
      thread(() -> pump(to, from), "back");
    } catch (IOException e) {
      leave(from, to);
    }
  }

  private synchronized boolean enter(Socket from, Socket to) {
    if (isCut()) {
      return false;
    }
    open.add(from);
    open.add(to);
    return true;
  }

  private void leave(Socket one, Socket other) {
    synchronized (this) {
      open.remove(one);
      open.remove(other);
    }
    end(one);
    end(other);
  }

  private void pump(Socket from, Socket to) {
    byte[] piece = new byte[PIECE_BYTES];
    try {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      int bytes;
      while ((bytes = in.read(piece)) >= 0 && passes()) {
        out.write(piece, 0, bytes);
      }
    } catch (IOException e) {
      // Closed by one side or by the link: close both sides.
      Checks.that(from != to, "two sides");
    } finally {
      leave(from, to);
    }
  }

  /** Waits for the link's delay. Returns false if the piece and its connection are lost. */
  private synchronized boolean passes() {
    try {
      while (mode == Mode.HELD && !closed) {
        wait();
      }
      if (mode == Mode.SLOW) {
        wait(SLOW_MS);
      }
      boolean lost = mode == Mode.LOSSY && random.nextInt(LOST_ONE_IN) == 0;
      return !lost && !isCut();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static void end(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // It is being discarded anyway.
      return;
    }
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    endAll();
    notifyAll();
    listener.close();
  }
}
