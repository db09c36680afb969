package io.tallystick.program.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BoundedServerTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          /data/a?b,                Host: h:1, 204
          /data/a,                  X: no host, 204
          http://H:1/data/a,        Host: h:1, 204
          http://h:1/data/a,        X: no host, 204
          /data/a#b,                Host: h:1, 400
          /data/a#,                 Host: h:1, 400
          http:/v1/b#://h:1/v1/a,   Host: h:1, 400
          http:/data/a,             Host: h:1, 400
          http:///data/a,           Host: h:1, 400
          http://:1/data/a,         X: no host, 400
          http://other/data/a,      Host: h:1, 400
          ftp://h:1/data/a,         Host: h:1, 400
          //other/data/a,           Host: h:1, 400
          /data/a,                  Host:,     400
          /data/a,                  Host: :1,  400
          """)
  void onlyAPathOrAUriOfTheNamedHostReachesTheHandler(String target, String field, int status)
      throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (BoundedServer server =
            new BoundedServer(new InetSocketAddress(loopback, 0), Optional.empty());
        Socket socket = new Socket(loopback, server.port())) {
      server.start(exchange -> exchange.sendResponseHeaders(204, -1), Duration.ofMinutes(1));
      String request = "GET %s HTTP/1.1\r\n%s\r\n\r\n".formatted(target, field);
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      String expected = "HTTP/1.1 " + status;
      assertThat(socket.getInputStream().readNBytes(expected.length()))
          .asString(US_ASCII)
          .isEqualTo(expected);
    }
  }
}
