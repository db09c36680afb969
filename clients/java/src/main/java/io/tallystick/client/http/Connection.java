package io.tallystick.client.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** One connection to a server, directly or through the JVM's HTTP proxy. One thread uses it. */
final class Connection {
  private static final int BUFFER_BYTES = 32 * 1024;
  private static final int LINE_BYTES_MAX = 64 * 1024;
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  private final TcpWire socket;
  private final ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES).flip();
  private Wire wire;

  /** The Host field; null until the connection is open. */
  private String host;

  /** A proxy without a tunnel requires the whole URL as the target. */
  private String targetPrefix = "";

  Connection(TcpWire socket) {
    this.socket = socket;
    this.wire = socket;
  }

  TcpWire socket() {
    return socket;
  }

  boolean isOpen() {
    return host != null;
  }

  boolean isReusable() {
    return !received.hasRemaining() && socket.isUsable();
  }

  void open(URI server, Optional<SSLContext> tls) throws IOException {
    boolean isSecure = "https".equalsIgnoreCase(server.getScheme());
    int defaultPort = isSecure ? HTTPS_PORT : HTTP_PORT;
    int port = server.getPort() < 0 ? defaultPort : server.getPort();
    String name = server.getHost().replaceAll("[\\[\\]]", "");
    String authority = server.getHost() + ":" + port;
    Optional<InetSocketAddress> proxy = proxyFor(server);
    connect(proxy.orElseGet(() -> InetSocketAddress.createUnresolved(name, port)));
    if (isSecure) {
      if (proxy.isPresent()) {
        tunnel(authority);
      }
      wire = TlsWire.open(socket, tls.isPresent() ? tls.get() : defaultTls(), name, port);
    } else if (proxy.isPresent()) {
      targetPrefix = "http://" + authority;
    }
    host = port == defaultPort ? server.getHost() : authority;
  }

  private void connect(InetSocketAddress address) throws ConnectException {
    try {
      socket.connect(address.getHostString(), address.getPort());
    } catch (IOException cause) {
      ConnectException failure = new ConnectException(cause.getMessage());
      failure.initCause(cause);
      throw failure;
    }
  }

  private static Optional<InetSocketAddress> proxyFor(URI server) {
    return Optional.ofNullable(ProxySelector.getDefault())
        .flatMap(selector -> selector.select(server).stream().findFirst())
        .filter(proxy -> proxy.type() == Proxy.Type.HTTP)
        .map(proxy -> (InetSocketAddress) proxy.address());
  }

  private static SSLContext defaultTls() throws SSLException {
    try {
      return SSLContext.getDefault();
    } catch (NoSuchAlgorithmException e) {
      throw new SSLException("the JVM's TLS settings cannot be used", e);
    }
  }

  private void tunnel(String authority) throws IOException {
    String request = "CONNECT " + authority + " HTTP/1.1\r\nHost: " + authority + "\r\n\r\n";
    wire.write(StandardCharsets.ISO_8859_1.encode(request));
    int status = ResponseHead.read(this).status();
    if (status != 200 || received.hasRemaining()) {
      throw new ProtocolException("the proxy opened no tunnel: HTTP status " + status);
    }
  }

  /**
   * @param request its builder has refused fields that could end the head or frame the body
   */
  void write(HttpRequest request, ByteBuffer body) throws IOException {
    byte[] head = head(request, body.remaining()).getBytes(StandardCharsets.ISO_8859_1);
    if (body.remaining() <= BUFFER_BYTES) {
      wire.write(ByteBuffer.allocate(head.length + body.remaining()).put(head).put(body).flip());
    } else {
      wire.write(ByteBuffer.wrap(head));
      wire.write(body);
    }
  }

  private String head(HttpRequest request, int bodyBytes) {
    URI url = URI.create(request.uri().toASCIIString());
    StringBuilder head = new StringBuilder(request.method()).append(' ').append(targetPrefix);
    head.append(url.getRawPath().isEmpty() ? "/" : url.getRawPath());
    if (url.getRawQuery() != null && !url.getRawQuery().isEmpty()) {
      head.append('?').append(url.getRawQuery());
    }
    head.append(" HTTP/1.1\r\nHost: ").append(host).append("\r\nUser-Agent: tallystick-java\r\n");
    request
        .headers()
        .map()
        .forEach((name, values) -> head.append(name + ": " + String.join(", ", values) + "\r\n"));
    if (!request.method().equals("GET")) {
      head.append("Content-Length: ").append(bodyBytes).append("\r\n");
    }
    return head.append("\r\n").toString();
  }

  /** Reads a line without its ending. */
  String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    while (line.length() < LINE_BYTES_MAX) {
      if (!fill()) {
        throw new EOFException("the server closed the connection");
      }
      char next = (char) Byte.toUnsignedInt(received.get());
      if (next == '\n') {
        return line.toString().stripTrailing();
      }
      line.append(next);
    }
    throw new ProtocolException("a line of the response exceeds " + LINE_BYTES_MAX + " bytes");
  }

  /** As {@link java.io.InputStream#read(byte[], int, int)}. */
  int read(byte[] target, int offset, int length) throws IOException {
    if (!fill()) {
      return -1;
    }
    int bytes = Math.min(length, received.remaining());
    received.get(target, offset, bytes);
    return bytes;
  }

  private boolean fill() throws IOException {
    if (received.hasRemaining()) {
      return true;
    }
    try {
      return wire.read(received.clear());
    } finally {
      received.flip();
    }
  }
}
