package io.tallystick.program.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.tallystick.client.ClientOptions;
import io.tallystick.program.console.action.ProgramCommands;
import io.tallystick.program.event.ProgramEvents;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The console's server tells a silent ledger from a failure of its reader or its disk. */
@Tag("ci")
class ConsoleFailuresTest {
  @TempDir Path folder;
  private ConsoleServer server;

  @BeforeEach
  void startWithStoppedLedger() throws IOException {
    HttpServer ledger =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    ledger.start();
    ProgramCommands commands =
        new ProgramCommands(any -> true, Optional.empty(), (on, output, words) -> 0);
    server =
        ConsoleServer.start(
            ConsoleAddress.loopback(0),
            new ProgramConsole(
                "Cards", List::of, commands, new Downloads(folder), ProgramEvents::read),
            ClientOptions.of("http://127.0.0.1:" + ledger.getAddress().getPort()),
            ended -> {});
    ledger.stop(0);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private <T> HttpResponse<T> get(String path, HttpResponse.BodyHandler<T> body) throws Exception {
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(server.url().resolve(path)).build(), body);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/ledgers", LedgerBand.PATH})
  void a_stopped_ledger_is_unreachable(String path) throws Exception {
    HttpResponse<String> response = get(path, BodyHandlers.ofString());

    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).contains("ledger_unreachable");
  }

  @Test
  void a_request_that_is_cut_off_is_not_blamed_on_the_ledger() throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.url().getPort())) {
      String request =
          "POST /actions/ HTTP/1.1\r\nHost: "
              + server.url().getAuthority()
              + "\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n{";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      socket.shutdownOutput();

      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(answer).startsWith("HTTP/1.1 400").contains("incomplete");
    }
  }

  @Test
  void a_download_that_breaks_off_does_not_look_complete() throws Exception {
    Path file = Files.createDirectories(folder.resolve("A")).resolve("1.csv");
    // Larger than the sockets' buffers, so that the server is still reading it.
    Files.writeString(file, ("x".repeat(63) + '\n').repeat(1 << 20));

    try (InputStream body = get("/downloads/A/1.csv", BodyHandlers.ofInputStream()).body()) {
      Files.writeString(file, "");

      assertThatThrownBy(body::readAllBytes).isInstanceOf(IOException.class);
    }
  }
}
