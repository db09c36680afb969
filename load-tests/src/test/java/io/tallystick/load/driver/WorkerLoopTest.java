package io.tallystick.load.driver;

import static io.tallystick.base.ScriptedServer.HANG_UP;
import static io.tallystick.base.ScriptedServer.SILENCE;
import static io.tallystick.base.ScriptedServer.empty;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.ScriptedServer;
import io.tallystick.base.ScriptedServer.Request;
import io.tallystick.base.TallystickException;
import io.tallystick.load.http.PolledConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
final class WorkerLoopTest {
  private static final String OK = empty("200 OK");
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final long startNanos = System.nanoTime();
  private final Window window = Window.of(startNanos, 0, 60);
  private final List<Worker> workers = new ArrayList<>();
  private final List<WorkerStats> stats = new ArrayList<>();

  /** Sends {@code GET /NAME-NUMBER}, numbered from 1. */
  private static final class Numbered implements RequestWriter {
    private final String name;
    private int number;

    Numbered(String name) {
      this.name = name;
    }

    @Override
    public ByteBuffer next() {
      String head = "GET /" + name + "-" + ++number + " HTTP/1.1\r\n\r\n";
      return ByteBuffer.wrap(head.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public ByteBuffer renewed(ByteBuffer request) {
      return ByteBuffer.wrap("GET /renewed HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public int rows() {
      return 1;
    }

    @Override
    public AnswerReader answers() {
      return (response, rows, counts) -> counts.created(rows);
    }
  }

  /** A connection whose requests are due at these times after the start. */
  private WorkerStats connection(ScriptedServer server, String name, long... dueNanos) {
    WorkerStats measured = new WorkerStats(window, true, new SecondLatency.Gathering());
    int[] drawn = {0};
    Pacing pacing =
        () -> drawn[0] == dueNanos.length ? Pacing.OVER : startNanos + dueNanos[drawn[0]++];
    workers.add(new Worker(pacing, new Numbered(name), measured, state(server), 0));
    stats.add(measured);
    return measured;
  }

  private static RunState state(ScriptedServer server) {
    return RunState.of(List.of(server.url()), new Interruption());
  }

  private WorkerLoop run(ScriptedServer server, long graceNanos) {
    WorkerLoop loop = new WorkerLoop(state(server), null, workers, startNanos + graceNanos);
    loop.run();
    return loop;
  }

  @Test
  void onlySomeTlsHandshakesRunAtOnce() throws Exception {
    try (ServerSocketChannel silent = ServerSocketChannel.open()) {
      silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 200);
      URI url = URI.create("https://127.0.0.1:" + silent.socket().getLocalPort());
      RunState state = RunState.of(List.of(url), new Interruption());
      WorkerStats measured = new WorkerStats(window, true, new SecondLatency.Gathering());
      for (int number = 0; number < 100; number++) {
        workers.add(new Worker(() -> startNanos, new Numbered("a"), measured, state, number));
      }

      new WorkerLoop(state, SSLContext.getDefault(), workers, System.nanoTime() + SECOND).run();

      silent.configureBlocking(false);
      int opened = 0;
      for (SocketChannel one = silent.accept(); one != null; one = silent.accept()) {
        one.close();
        opened++;
      }
      assertThat(opened).isEqualTo(64);
    }
  }

  @Test
  void whatWasRefusedOrLostIsSentAgainAsItWasAndCountedOnce() throws Exception {
    String[] script = {
      empty("503 Away"), HANG_UP, empty("429 Full"), empty("504 Unknown"), OK, empty("400 Bad"), OK
    };
    try (ScriptedServer server = new ScriptedServer(script)) {
      WorkerStats measured = connection(server, "a", 0, 0, 0);
      assertThat(run(server, 30 * SECOND).failure()).isNull();
      String first = "GET /a-1 HTTP/1.1";
      assertThat(server.requests())
          .containsExactly(
              first, first, first, first, first, "GET /a-2 HTTP/1.1", "GET /a-3 HTTP/1.1");
      assertThat(measured.statuses())
          .isEqualTo(Map.of(200, 2L, 400, 1L, 429, 1L, 503, 1L, 504, 1L));
      assertThat(measured.connectionErrors()).isEqualTo(1);
      assertThat(measured.unansweredRequests()).isZero();
      assertThat(measured.steadyResults().created()).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 20})
  void noRequestLeavesBeforeItIsDueAndEachConnectionSendsItsOwn(int connections) throws Exception {
    try (ScriptedServer server = new ScriptedServer(OK)) {
      TreeSet<String> expected = new TreeSet<>();
      for (int i = 0; i < connections; i++) {
        connection(server, "c" + i, SECOND / 50, SECOND / 20);
        expected.add("GET /c" + i + "-1 HTTP/1.1");
        expected.add("GET /c" + i + "-2 HTTP/1.1");
      }
      assertThat(run(server, 30 * SECOND).failure()).isNull();
      assertThat(new TreeSet<>(server.requests())).isEqualTo(expected);
      assertThat(server.seen()).hasSize(2 * connections);
      for (Request request : server.seen()) {
        long due = request.line().contains("-1 ") ? SECOND / 50 : SECOND / 20;
        assertThat(request.atNanos() - startNanos).isGreaterThanOrEqualTo(due);
      }
      assertThat(stats).allMatch(one -> one.latencyMicros().getTotalCount() == 2);
    }
  }

  @Test
  void whatWasPreparedLongBeforeItLeavesIsRenewed() throws Exception {
    try (ScriptedServer server = new ScriptedServer(OK);
        Selector selector = Selector.open()) {
      connection(server, "slow", 0, 30 * SECOND);
      Worker worker = workers.get(0);
      worker.begin(
          new PolledConnection(
              server.url(), null, selector, ByteBuffer.allocateDirect(1 << 16), worker));
      for (long sentNanos : new long[] {startNanos, startNanos + 30 * SECOND}) {
        assertThat(worker.send(sentNanos)).isTrue();
        await().atMost(60, TimeUnit.SECONDS).until(() -> isAnswered(worker, selector));
      }
      assertThat(server.requests())
          .containsExactly("GET /slow-1 HTTP/1.1", "GET /renewed HTTP/1.1");
      worker.close();
    }
  }

  private static boolean isAnswered(Worker worker, Selector selector) throws IOException {
    boolean[] answered = {false};
    long lookMs = 100;
    selector.select(key -> answered[0] = worker.goOn() != Worker.Progress.WAITS_FOR_SOCKET, lookMs);
    return answered[0];
  }

  @Test
  void aConnectionThatIsClosedWhileItRestsAnswersNothing() throws Exception {
    try (ScriptedServer server = new ScriptedServer(OK + HANG_UP);
        Selector selector = Selector.open()) {
      WorkerStats measured = connection(server, "rests", 0, 0, 0);
      Worker worker = workers.get(0);
      worker.begin(
          new PolledConnection(
              server.url(), null, selector, ByteBuffer.allocateDirect(1 << 16), worker));
      for (int request = 0; request < 3; request++) {
        assertThat(worker.send(startNanos)).isTrue();
        await().atMost(60, TimeUnit.SECONDS).until(() -> isAnswered(worker, selector));
        await().atMost(60, TimeUnit.SECONDS).until(() -> selector.selectNow(closed -> {}) == 1);
        assertThat(worker.goOn()).isEqualTo(Worker.Progress.WAITS_FOR_SOCKET);
      }
      assertThat(server.requests())
          .containsExactly(
              "GET /rests-1 HTTP/1.1", "GET /rests-2 HTTP/1.1", "GET /rests-3 HTTP/1.1");
      assertThat(measured.statuses()).isEqualTo(Map.of(200, 3L));
      assertThat(measured.steadyResults().created()).isEqualTo(3);
      assertThat(measured.connectionErrors()).isZero();
    }
  }

  @Test
  void aLatencyCountsFromWhenTheRequestWasDueHoweverOftenItWasSent() throws Exception {
    try (ScriptedServer server = new ScriptedServer(empty("503 Away\r\nRetry-After: 1"), OK)) {
      WorkerStats measured = connection(server, "late", 0);
      assertThat(run(server, 30 * SECOND).failure()).isNull();
      assertThat(measured.latencyMicros().getMinValue()).isGreaterThanOrEqualTo(1_000_000);
    }
  }

  @Test
  void whatIsNotAnsweredInTimeIsGivenUpAndCounted() throws Exception {
    try (ScriptedServer server = new ScriptedServer(SILENCE)) {
      WorkerStats silent = connection(server, "silent", 0, 0);
      assertThat(run(server, 5 * SECOND).failure()).isNull();
      assertThat(System.nanoTime() - startNanos).isGreaterThanOrEqualTo(5 * SECOND);
      assertThat(silent.unansweredRequests()).isEqualTo(1);
      assertThat(server.requests()).hasSize(1);
    }
  }

  @Test
  void anAnswerThatIsNotHttpEndsTheRunWithItsReason() throws Exception {
    try (ScriptedServer server = new ScriptedServer(empty("nonsense"))) {
      connection(server, "a", 0);
      assertThat(run(server, 30 * SECOND).failure())
          .isInstanceOf(TallystickException.class)
          .hasMessageContaining("nonsense");
    }
  }
}
