package io.tallystick.api;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Gate;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.member.Roles;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server whose connections are all taken still serves other participants and probes. */
@Tag("ci")
final class FullServerTest {
  /** The reserve then has two slots, and one for each participant. */
  private static final int CONNECTIONS_MAX = 8;

  private static final int GREEDY = 1;
  private static final int OTHER = 2;
  private static final String BODY = "{\"ids\":[\"a\"]}";
  private static final Pattern LENGTH = Pattern.compile("Content-Length: (\\d+)");

  private final List<Socket> sockets = new ArrayList<>();
  private ServerUnderTest server;

  /** Takes the participant's number from a header. */
  private static final class NumberGate implements Gate {
    @Override
    public void expect(ApiRequest request) {}

    @Override
    public CompletionStage<Submitter> admit(ApiRequest request, byte[] body) {
      int number = Integer.parseInt(request.header("Participant"));
      return CompletableFuture.completedFuture(
          new Submitter("p" + number, number, number, number, null, Roles.READ, List.of()));
    }
  }

  @BeforeEach
  void start() {
    ApiSettings.Limits limits = new ApiSettings.Limits(CONNECTIONS_MAX, 1 << 20, 4 << 20, 10, 10);
    server =
        new ServerUnderTest(
            ApiSettings.development(0).withLimits(limits), engine -> new NumberGate());
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    server.close();
  }

  @Test
  void anIdleConnectionIsClosedForANewOne() throws IOException {
    for (int i = 0; i < CONNECTIONS_MAX; i++) {
      assertThat(lookUp(open(), GREEDY)).startsWith("HTTP/1.1 200 ");
    }
    Socket newcomer = open();
    assertThat(lookUp(newcomer, OTHER)).startsWith("HTTP/1.1 200 ");
    assertThat(sockets.get(0).getInputStream().read()).isEqualTo(-1);
    awaitConnections(CONNECTIONS_MAX);
    for (Socket kept : sockets.subList(1, sockets.size())) {
      assertThat(lookUp(kept, GREEDY)).startsWith("HTTP/1.1 200 ").doesNotContain("close");
    }
  }

  @Test
  void slowRequestsKeepNobodyOutAndAreNotLost() throws IOException {
    for (int i = 0; i <= CONNECTIONS_MAX; i++) {
      Socket slow = open();
      assertThat(lookUp(slow, GREEDY)).startsWith("HTTP/1.1 200 ");
      sendHead(slow, GREEDY);
    }
    List<Socket> slow = List.copyOf(sockets);
    assertRefused(lookUp(open(), GREEDY));
    awaitConnections(slow.size());

    Socket unfinishedBody = open();
    sendHead(unfinishedBody, GREEDY);
    Socket unfinishedHead = open();
    send(unfinishedHead, "POST /v1");
    assertRefused(response(unfinishedBody));
    Socket probe = open();
    send(probe, "GET /health/live HTTP/1.1\r\n\r\n");
    assertThat(response(probe)).startsWith("HTTP/1.1 200 ");
    assertRefused(response(unfinishedHead));
    assertThat(lookUp(open(), OTHER)).startsWith("HTTP/1.1 200 ");

    List<String> responses = new ArrayList<>();
    for (Socket socket : slow) {
      send(socket, BODY);
      responses.add(response(socket));
    }
    assertThat(responses).allMatch(response -> response.startsWith("HTTP/1.1 200 "));
    assertThat(responses.get(0)).contains("Connection: close");
  }

  private static void assertRefused(String response) {
    assertThat(response)
        .startsWith("HTTP/1.1 503 ")
        .contains("Retry-After: 1", "Connection: close", "\"connections_in_use\"");
  }

  private void awaitConnections(int count) {
    await()
        .atMost(Duration.ofSeconds(20))
        .until(() -> server.registry.get("tallystick.http.connections").gauge().value() == count);
  }

  private Socket open() throws IOException {
    Socket socket = server.socket();
    sockets.add(socket);
    return socket;
  }

  private String lookUp(Socket socket, int participant) throws IOException {
    sendHead(socket, participant);
    send(socket, BODY);
    return response(socket);
  }

  /** Returns when the server waits for the body. */
  private void sendHead(Socket socket, int participant) throws IOException {
    send(
        socket,
        "POST /v1/accounts/lookup HTTP/1.1\r\nHost: 127.0.0.1:%d\r\nParticipant: %d\r\n"
                .formatted(server.port, participant)
            + "Content-Type: application/json\r\nExpect: 100-continue\r\n"
            + "Content-Length: %d\r\n\r\n".formatted(BODY.length()));
    assertThat(response(socket)).startsWith("HTTP/1.1 100 ");
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(US_ASCII));
  }

  private static String response(Socket socket) throws IOException {
    InputStream in = socket.getInputStream();
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException("closed after: " + head);
      }
      head.append((char) next);
    }
    Matcher length = LENGTH.matcher(head);
    int bytes = length.find() ? Integer.parseInt(length.group(1)) : 0;
    return head + new String(in.readNBytes(bytes), US_ASCII);
  }
}
