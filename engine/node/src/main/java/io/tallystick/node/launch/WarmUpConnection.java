package io.tallystick.node.launch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * An HTTP connection of a warm-up, with one request in flight. A general client would take as much
 * of the compiler's time as the server.
 */
final class WarmUpConnection implements AutoCloseable {
  private static final int TIMEOUT_MS = 30_000;
  private static final int BUFFER_BYTES = 8 << 10;
  private static final String VERSION = "HTTP/1.1 ";
  private static final int STATUS_DIGITS = 3;
  private static final String END_OF_HEAD = "\r\n\r\n";
  private static final String LENGTH = "\r\nContent-Length: ";

  private final Socket socket;
  private final String host;
  private final Optional<RequestSigner> signer;
  private final byte[] buffer = new byte[BUFFER_BYTES];

  WarmUpConnection(URI node, WarmUpSecurity security) throws IOException {
    this.host = node.getAuthority();
    this.signer = security.signer();
    Socket plain = new Socket(Proxy.NO_PROXY);
    plain.connect(new InetSocketAddress(node.getHost(), node.getPort()), TIMEOUT_MS);
    plain.setSoTimeout(TIMEOUT_MS);
    plain.setTcpNoDelay(true);
    this.socket = security.tls().isEmpty() ? plain : secured(plain, node, security.tls().get());
  }

  private static Socket secured(Socket plain, URI node, SSLContext tls) throws IOException {
    SSLSocket secured =
        (SSLSocket)
            tls.getSocketFactory().createSocket(plain, node.getHost(), node.getPort(), true);
    // A round may leave this connection unused, and the node closes one that sends no handshake.
    secured.startHandshake();
    return secured;
  }

  void get(String path) throws IOException {
    send("GET " + path, signer.map(key -> key.sign("GET", path)).orElse(Map.of()), "\r\n");
  }

  /**
   * @param json in ASCII
   */
  void post(String path, String json) throws IOException {
    send(
        "POST " + path,
        signer
            .map(key -> key.sign("POST", path, json.getBytes(ISO_8859_1), json.length()))
            .orElse(Map.of()),
        "Content-Type: application/json\r\nAccept: application/json\r\nContent-Length: "
            + json.length()
            + END_OF_HEAD
            + json);
  }

  private void send(String start, Map<String, String> signature, String rest) throws IOException {
    StringBuilder request = new StringBuilder(start);
    request.append(" HTTP/1.1\r\nHost: ").append(host).append("\r\n");
    signature.forEach(
        (name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
    socket.getOutputStream().write(request.append(rest).toString().getBytes(ISO_8859_1));
  }

  /** Reads a response, and returns its status. */
  int receive() throws IOException {
    String start = "";
    while (!start.contains(END_OF_HEAD)) {
      start += new String(buffer, 0, read(), ISO_8859_1);
    }
    int lengthAt = start.indexOf(LENGTH) + LENGTH.length();
    if (!start.startsWith(VERSION) || lengthAt < LENGTH.length()) {
      throw new IOException("unexpected response: " + start);
    }
    int bodyBytes = Integer.parseInt(start, lengthAt, start.indexOf('\r', lengthAt), 10);
    int missing = start.indexOf(END_OF_HEAD) + END_OF_HEAD.length() + bodyBytes - start.length();
    while (missing > 0) {
      missing -= read();
    }
    return Integer.parseInt(start, VERSION.length(), VERSION.length() + STATUS_DIGITS, 10);
  }

  private int read() throws IOException {
    int bytes = socket.getInputStream().read(buffer);
    if (bytes < 0) {
      throw new IOException("the temporary node closed a connection");
    }
    return bytes;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
