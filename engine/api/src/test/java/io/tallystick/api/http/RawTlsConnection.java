package io.tallystick.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** A connection to which the test writes raw bytes. */
final class RawTlsConnection implements AutoCloseable {
  final SSLSocket socket;
  private final int port;

  RawTlsConnection(int port, SSLContext context, String protocol) throws Exception {
    this.port = port;
    socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
    socket.setSoTimeout(20_000);
    socket.setEnabledProtocols(new String[] {protocol});
    socket.startHandshake();
  }

  String get() throws Exception {
    String head = "GET /v1/ledgers HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\n\r\n";
    socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
    InputStream in = socket.getInputStream();
    byte[] answer = new byte[1 << 14];
    int length = 0;
    String text = "";
    while (!text.contains("}") && !text.contains("[]")) {
      int read = in.read(answer, length, answer.length - length);
      assertThat(read).as(text).isPositive();
      length += read;
      text = new String(answer, 0, length, StandardCharsets.UTF_8);
    }
    return text;
  }

  @Override
  public void close() throws Exception {
    socket.close();
  }
}
