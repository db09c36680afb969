package io.tallystick.program.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.ledger.RequestingLedger.Requester;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class WaitingRowsTest {
  private static final List<Posting> STEP =
      List.of(Posting.of(new KeyedIds("test:").of("step"), 1, Ops.approval("marked")));

  @Test
  void aStepWhoseStateCannotBeReadIsNotRequested() throws IOException {
    List<String> paths = new CopyOnWriteArrayList<>();
    HttpServer node = refusing(503, "no_leader", paths);
    ClientOptions options = ClientOptions.of("http://127.0.0.1:" + node.getAddress().getPort());
    try (LedgerClient client = LedgerClient.connect(options.retryFor(Duration.ZERO))) {
      Ledger ledger = new RequestingLedger(new RemoteLedger(client, any -> true), Requester.SERVER);

      assertThatThrownBy(() -> ledger.submit(STEP).join())
          .hasMessageContaining("from the node")
          .isInstanceOfSatisfying(
              TallystickException.class,
              refusal -> {
                assertThat(refusal.code()).isEqualTo("no_leader");
                assertThat(Failures.isOutage(refusal)).isTrue();
              });
      assertThat(paths).containsExactly("/v1/transfers/state");
    } finally {
      node.stop(0);
    }
  }

  @Test
  void aFullControlIsNeitherWaitedForNorAnOutage() throws IOException {
    List<String> paths = new CopyOnWriteArrayList<>();
    HttpServer node = refusing(429, "approvals_waiting", paths);
    try (LedgerClient client =
        LedgerClient.connect(ClientOptions.of("http://127.0.0.1:" + node.getAddress().getPort()))) {
      assertThatThrownBy(
              () -> WaitingRows.request(client, List.of(Translation.transfer(STEP.get(0)))))
          .isInstanceOfSatisfying(
              TallystickException.class,
              refusal -> assertThat(Failures.isOutage(refusal)).isFalse());
      assertThat(paths).containsExactly("/v1/transfers");
    } finally {
      node.stop(0);
    }
  }

  private static HttpServer refusing(int status, String answer, List<String> paths)
      throws IOException {
    byte[] problem =
        "{\"status\":%d,\"code\":\"%s\",\"detail\":\"from the node\"}"
            .formatted(status, answer)
            .getBytes(StandardCharsets.UTF_8);
    HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    node.createContext(
        "/",
        exchange -> {
          paths.add(exchange.getRequestURI().getPath());
          exchange.getResponseHeaders().add("Content-Type", "application/problem+json");
          exchange.sendResponseHeaders(status, problem.length);
          exchange.getResponseBody().write(problem);
          exchange.close();
        });
    node.start();
    return node;
  }
}
