package io.tallystick.load.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;

/**
 * One keep-alive connection with one request in flight, on a non-blocking socket with a selector,
 * so that one thread serves many connections. Confined to that thread.
 */
public final class PolledConnection implements AutoCloseable {
  private final SSLContext certificates;
  private final Selector selector;
  private final ByteBuffer in;
  private final Object owner;
  private final ResponseParser response = new ResponseParser();
  private URI server;
  private InetSocketAddress address;
  private ByteBuffer request;
  private SelectionKey key;
  private TlsChannel tls;
  private boolean underWay;

  /** Whether TLS must write before it can read. */
  private boolean isWriting;

  /**
   * Creates a connection to the server. Does not open it.
   *
   * @param certificates for TLS; null for none
   * @param in receive buffer, shared by all connections of the thread
   * @param owner attachment of the selection key
   */
  public PolledConnection(
      URI server, SSLContext certificates, Selector selector, ByteBuffer in, Object owner) {
    this.server = server;
    this.certificates = certificates;
    this.address = ServerAddress.of(server);
    this.selector = selector;
    this.in = in;
    this.owner = owner;
  }

  /**
   * Starts to send the remaining bytes of {@code request}, which must not change until the response
   * is complete. Any failure closes the connection; whether the server received the request is then
   * unknown.
   */
  public void send(ByteBuffer request) throws IOException {
    this.request = request;
    response.reset();
    underWay = true;
    try {
      if (key == null) {
        open();
      } else {
        write();
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Whether the next request begins with a TLS handshake. */
  public boolean needsHandshake() {
    return key == null && certificates != null;
  }

  /** Whether the request in flight is still connecting, or is not yet written over TLS. */
  public boolean isOpening() {
    return tls != null && (isWriting || key.interestOps() == SelectionKey.OP_CONNECT);
  }

  /** Closes the socket and abandons its request; the next request goes to another server. */
  public void moveTo(URI other) {
    close();
    server = other;
    address = ServerAddress.of(other);
  }

  private void open() throws IOException {
    SocketChannel channel = SocketChannel.open();
    try {
      channel.configureBlocking(false);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      boolean connected = channel.connect(ServerAddress.resolved(address));
      tls = certificates == null ? null : new TlsChannel(channel, certificates, server);
      key = channel.register(selector, SelectionKey.OP_CONNECT, owner);
      if (connected) {
        write();
      }
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private void write() throws IOException {
    int next;
    if (tls == null) {
      ((SocketChannel) key.channel()).write(request);
      next = request.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ;
    } else {
      TlsChannel.Next after = tls.write(request);
      isWriting = after != TlsChannel.Next.DONE;
      next = after == TlsChannel.Next.WRITABLE ? SelectionKey.OP_WRITE : SelectionKey.OP_READ;
    }
    if (key.interestOps() != next) {
      key.interestOps(next);
    }
  }

  /**
   * Continues as far as the socket allows. Failures as in {@link #send}. If the server closes an
   * idle connection, the next request opens a new one.
   *
   * @return the response if it is complete, valid until the next {@link #send}; otherwise null
   */
  public ResponseParser goOn() throws IOException {
    if (!underWay) {
      close();
      return null;
    }
    try {
      if (key.isConnectable()) {
        ((SocketChannel) key.channel()).finishConnect();
        write();
      } else if (key.isWritable() || isWriting) {
        write();
      } else if (key.isReadable() && read()) {
        underWay = false;
        if (!response.keepAlive()) {
          close();
        }
        return response;
      }
      return null;
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private boolean read() throws IOException {
    do {
      in.clear();
      int count = tls == null ? ((SocketChannel) key.channel()).read(in) : tls.read(in);
      in.flip();
      if (count < 0) {
        response.endOfStream();
        return true;
      }
      if (response.feed(in)) {
        return true;
      }
      // A selector does not report data already buffered by TLS.
    } while (tls != null && in.limit() > 0 && tls.hasMore());
    return false;
  }

  /** Closes the socket; the next request opens a new one. */
  @Override
  public void close() {
    SelectionKey open = key;
    key = null;
    tls = null;
    isWriting = false;
    underWay = false;
    if (open != null) {
      try {
        open.channel().close();
      } catch (IOException e) {
        // The connection is being discarded anyway.
        open.cancel();
      }
    }
  }
}
