package io.tallystick.load.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.tallystick.config.tls.ClientTls;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.load.driver.DriverCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Both kinds of connections over TLS, with large bodies in both directions. */
@Timeout(60)
@Tag("ci")
final class TlsConnectionsTest {
  private static final int BODY_BYTES = 700_000;
  private static final int READ_BYTES = 64 * 1024;

  @TempDir static Path folder;
  private static HttpsServer server;
  private static URI url;
  private static SSLContext certificates;

  @BeforeAll
  static void startServer() throws IOException {
    DevCertificates.withShortKeys().make(folder, 1, List.of());
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
    server.setHttpsConfigurator(new HttpsConfigurator(ClientTls.of(folder.resolve("node-1"))));
    server.createContext(
        "/",
        exchange -> {
          byte[] body = exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    url = URI.create("https://localhost:" + server.getAddress().getPort());
    certificates = ClientTls.of(folder.resolve("client"));
  }

  @AfterAll
  static void stopServer() {
    server.stop(0);
  }

  private static byte[] body(int seed) {
    byte[] body = new byte[BODY_BYTES];
    new Random(seed).nextBytes(body);
    return body;
  }

  private static ByteBuffer request(byte[] body) {
    byte[] head =
        RequestHead.post(url, "/", RequestHead.TRANSFERS, RequestHead.RESULTS, body.length);
    return ByteBuffer.allocate(head.length + body.length).put(head).put(body).flip();
  }

  private static byte[] bodyOf(ResponseParser response) {
    return Arrays.copyOf(response.body(), response.bodyLength());
  }

  @Test
  void oneThatBlocksSendsAndReadsWholeBodies() throws IOException {
    try (HttpConnection connection = new HttpConnection(url, certificates)) {
      for (int i = 0; i < 3; i++) {
        assertThat(bodyOf(connection.exchange(request(body(i))))).isEqualTo(body(i));
      }
    }
  }

  @Test
  void oneThatIsPolledDoesTheSame() throws IOException {
    ByteBuffer in = ByteBuffer.allocateDirect(READ_BYTES);
    try (Selector selector = Selector.open();
        PolledConnection connection =
            new PolledConnection(url, certificates, selector, in, "owner")) {
      for (int i = 0; i < 3; i++) {
        connection.send(request(body(i)));
        assertThat(bodyOf(await(connection, selector))).isEqualTo(body(i));
      }
    }
  }

  private static ResponseParser await(PolledConnection connection, Selector selector)
      throws IOException {
    while (true) {
      selector.select();
      Iterator<SelectionKey> ready = selector.selectedKeys().iterator();
      while (ready.hasNext()) {
        ready.next();
        ready.remove();
        ResponseParser response = connection.goOn();
        if (response != null) {
          return response;
        }
      }
    }
  }

  @Test
  void aServerOfAnotherAuthorityIsNotTrusted() throws Exception {
    try (HttpConnection connection = new HttpConnection(url, SSLContext.getDefault())) {
      assertThatThrownBy(() -> connection.exchange(request(body(1))))
          .isInstanceOf(SSLException.class);
    }
  }

  @Test
  void loadNamesTheOptionForAnAuthorityThatTheJdkDoesNotTrust() {
    StringWriter err = new StringWriter();
    int code =
        new DriverCommand()
            .execute(
                new PrintWriter(new StringWriter()), new PrintWriter(err), "--url", url.toString());
    assertThat(code).isEqualTo(3);
    assertThat(err.toString().lines())
        .singleElement()
        .asString()
        .startsWith("no TLS connection to " + url)
        .contains("--tls DIR takes the server's ca.crt");
  }
}
