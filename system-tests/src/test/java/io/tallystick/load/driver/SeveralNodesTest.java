package io.tallystick.load.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.load.FakeServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two connections, one for each of two servers. Runs last until the test cuts them short. */
@Timeout(120)
@Tag("packages")
final class SeveralNodesTest {
  private static final String SINGLES = "--scenario json-single --warm-up 0 ";

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final DriverCommand command = new DriverCommand();
  private final FakeServer first = new FakeServer(0, 2);
  private final FakeServer second = new FakeServer(0, 2);

  @AfterEach
  void stop() {
    first.close();
    second.close();
  }

  private Future<Integer> start(String more) {
    String arguments =
        "--url %s,%s --connections 2 --accounts 20 --json %s"
            .formatted(first.url(), second.url(), more);
    Future<Integer> exit =
        CompletableFuture.supplyAsync(
            () ->
                command.execute(
                    new PrintWriter(out, true), new PrintWriter(err, true), arguments.split(" ")));
    eventually(() -> exit.isDone() || (first.transfers() > 0 && second.transfers() > 0));
    assertThat(exit.isDone()).as(err.toString()).isFalse();
    return exit;
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(60, TimeUnit.SECONDS).until(condition);
  }

  private JsonNode cutShort(Future<Integer> exit) throws Exception {
    command.interruption.request();
    assertThat(exit.get()).as(err.toString()).isEqualTo(130);
    return new ObjectMapper().readTree(out.toString());
  }

  @Test
  void aConnectionLeavesASilentNodeAndReturnsWhenItIsReady() throws Exception {
    Future<Integer> exit = start(SINGLES + "--seconds 600");
    first.freeze();
    eventually(() -> second.connections() > 1);
    int before = first.transfers();
    first.thaw();
    eventually(() -> first.transfers() > before + 10);
    JsonNode figures = cutShort(exit);
    assertThat(figures.path("failovers").asLong()).isPositive();
    assertThat(figures.path("max_ms").asDouble()).as("from the first attempt").isGreaterThan(2_000);
    assertThat(figures.path("http_statuses").fieldNames()).toIterable().containsExactly("200");
  }

  @Test
  void javaClientsShareTheNodesAndAWarmUpIsNoMeasurement(@TempDir Path folder) throws Exception {
    Path scenario = Files.writeString(folder.resolve("calls.conf"), "encoding = client, rows = 1");
    JsonNode figures = cutShort(start("--warm-up 600 --scenario " + scenario));
    assertThat(figures.path("transfers_per_s").isNull()).isTrue();
    assertThat(figures.path("p99_ms").isNull()).isTrue();
    assertThat(err.toString()).contains("cut short: nothing measured");
  }

  @Test
  void aDeadNodeCostsNoRequest() throws Exception {
    Future<Integer> exit = start(SINGLES + "--seconds 4");
    first.close();
    assertThat(exit.get()).as(err.toString()).isZero();
    JsonNode figures = new ObjectMapper().readTree(out.toString());
    assertThat(figures.path("failovers").asLong()).isPositive();
    assertThat(figures.path("unanswered_requests").asLong()).isZero();
    assertThat(second.connections()).isEqualTo(2);
  }

  @Test
  void ifAllNodesAreSilentThePauseAndTheOpenRequestsAreReported() throws Exception {
    Future<Integer> exit = start(SINGLES + "--seconds 5 --grace 3");
    first.freeze();
    second.freeze();
    assertThat(exit.get()).as(err.toString()).isEqualTo(1);
    JsonNode figures = new ObjectMapper().readTree(out.toString());
    assertThat(figures.path("unanswered_requests").asLong()).isEqualTo(2);
    assertThat(figures.path("longest_pause_ms").asDouble()).isGreaterThan(3_000);
    assertThat(figures.at("/stages/unavailable").asText()).contains("/metrics");
  }
}
