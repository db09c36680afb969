package io.tallystick.gatling.command;

import static io.gatling.javaapi.core.CoreDsl.atOnceUsers;
import static io.gatling.javaapi.core.CoreDsl.exec;
import static io.gatling.javaapi.core.CoreDsl.feed;
import static io.gatling.javaapi.core.CoreDsl.global;
import static io.gatling.javaapi.core.CoreDsl.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.gatling.javaapi.core.ChainBuilder;
import io.gatling.javaapi.core.Simulation;
import io.tallystick.base.ScriptedServer;
import io.tallystick.baseline.Metric;
import io.tallystick.baseline.Recording;
import io.tallystick.gatling.feed.Authorisations;
import io.tallystick.gatling.feed.BankRows;
import io.tallystick.gatling.feed.Feed;
import io.tallystick.gatling.feed.PvpPairs;
import io.tallystick.gatling.feed.TransferRows;
import io.tallystick.gatling.ledger.Accounts;
import io.tallystick.gatling.ledger.Currency;
import io.tallystick.gatling.run.LedgerProtocol;
import io.tallystick.gatling.transfer.BodyFormat;
import io.tallystick.gatling.transfer.IdSequence;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

/** A plain simulation that calls a shop and a ledger, run as a CI server would. */
final class PlainSimulationTest {
  private static final int SLOW_MS = 100;

  @TempDir Path folder;

  @AfterEach
  void forgetSettings() {
    System.clearProperty("url");
    System.clearProperty("shop.url");
  }

  @Test
  void refusedTransfersFailTheAssertionAndItsTestCase() throws Exception {
    RunOutput output = new RunOutput();
    output.quiet = true;
    output.junit = folder.resolve("junit.xml");
    StringWriter printed = new StringWriter();
    try (ScriptedServer shop = new ScriptedServer(ScriptedServer.json(200, "{}"));
        ScriptedServer ledger = new ScriptedServer(PlainSimulationTest::refuseTransfers)) {
      System.setProperty("url", ledger.url().toString());
      System.setProperty("shop.url", shop.url().toString());
      GatlingRun run =
          new GatlingRun(
              Checkout.class, folder.resolve("results"), folder, output, new Interruption());
      int code = run.run(List.of(), new PrintWriter(printed), new Recording());
      output.end("Checkout", code, List.of());
      assertThat(code).isEqualTo(1);
      assertThat(printed.toString().lines().reduce((first, last) -> last).orElseThrow())
          .contains("; verdict: FAILED: ");
      assertThat(run.json().at("/verdict/problems")).isNotEmpty();
      assertThat(shop.requests()).hasSize(10).containsOnly("GET /basket HTTP/1.1");
      assertThat(ledger.requests()).filteredOn(line -> line.contains("/v1/transfers")).hasSize(10);
    }
    assertThat(printed.toString()).startsWith("failed: ").contains("(actual: 10.0)");
    Element suite =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(output.junit.toFile())
            .getDocumentElement();
    assertThat(suite.getAttribute("tests")).isEqualTo("1");
    assertThat(suite.getAttribute("failures")).isEqualTo("1");
    assertThat(suite.getElementsByTagName("failure").item(0).getTextContent())
        .isEqualTo("actual: 10.0");
  }

  @Test
  void theTestCaseOfAWorseRunNamesItsFigures() throws Exception {
    RunOutput output = new RunOutput();
    output.junit = folder.resolve("junit.xml");
    output.end("Checkout", 1, List.of("p50_ms is 9", "p99_ms is 20"));
    assertThat(output.junit).content().contains("<failure message=\"p50_ms is 9; p99_ms is 20\"");
  }

  @Test
  void eachRequestHasFiguresOfItsOwnAndFailuresAreOneToo() throws Exception {
    RunOutput output = new RunOutput();
    output.quiet = true;
    Recording recording = new Recording();
    try (ScriptedServer shop = new ScriptedServer(PlainSimulationTest::answerSlowly);
        ScriptedServer ledger = new ScriptedServer(PlainSimulationTest::refuseTransfers)) {
      System.setProperty("url", ledger.url().toString());
      System.setProperty("shop.url", shop.url().toString());
      new GatlingRun(Checkout.class, folder.resolve("results"), folder, output, new Interruption())
          .run(List.of(), new PrintWriter(new StringWriter()), recording);
    }
    Map<Metric, Double> values = recording.values();
    Map<String, Double> judged = new HashMap<>();
    values.keySet().stream()
        .filter(Metric::judged)
        .forEach(metric -> judged.put(metric.name(), values.get(metric)));
    assertThat(judged)
        .containsOnlyKeys("failed_percent", "p50_ms", "p99_ms", "basket: p50_ms", "basket: p99_ms")
        .containsEntry("failed_percent", 50.0);
    assertThat(judged.get("basket: p50_ms")).isGreaterThanOrEqualTo(SLOW_MS - 1);
  }

  /** Five feeders in turn, twice. The first hold is refused. */
  public static final class Feeders extends Simulation {
    public Feeders() {
      LedgerProtocol ledger = LedgerProtocol.ofSystem();
      IdSequence ids = new IdSequence();
      Accounts euros = new Accounts(Accounts.Kind.BANK, Currency.EUR, 4);
      Accounts dollars = new Accounts(Accounts.Kind.BANK, Currency.USD, 4);
      Feed holds = Authorisations.of(ids, euros, euros, 60);
      List<ChainBuilder> steps =
          Stream.of(
                  holds,
                  PvpPairs.of(ids, euros, dollars, 1),
                  holds,
                  TransferRows.uniform(ids, euros, 3),
                  BankRows.of(ids, List.of("bank-a"), euros, 4))
              .map(feeder -> feed(feeder).exec(ledger.submit("submit", BodyFormat.JSON)))
              .toList();
      setUp(scenario("feeders").repeat(2).on(exec(steps)).injectOpen(atOnceUsers(1)))
          .protocols(ledger.httpProtocol())
          .assertions(global().failedRequests().count().is(1L));
    }
  }

  @Test
  void submitSendsTheTransfersOfTheFeederBeforeIt() throws Exception {
    RunOutput output = new RunOutput();
    output.quiet = true;
    List<Integer> rows = new CopyOnWriteArrayList<>();
    try (ScriptedServer ledger =
        new ScriptedServer(
            request -> {
              int count = request.body().split("\"amount\"", -1).length - 1;
              String result =
                  "{\"result\":\"" + (rows.isEmpty() ? "exceeds_credits" : "created") + "\"}";
              rows.add(count);
              return ScriptedServer.json(200, Collections.nCopies(count, result).toString());
            })) {
      System.setProperty("url", ledger.url().toString());
      GatlingRun run =
          new GatlingRun(
              Feeders.class, folder.resolve("results"), folder, output, new Interruption());
      assertThat(run.run(List.of(), new PrintWriter(new StringWriter()), new Recording())).isZero();
      assertThat(ledger.seen()).extracting(ScriptedServer.Request::body).doesNotHaveDuplicates();
    }
    assertThat(rows).containsExactly(1, 2, 1, 3, 4, 1, 2, 1, 3, 4);
  }

  private static String answerSlowly(ScriptedServer.Request request) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(SLOW_MS));
    return ScriptedServer.json(200, "{}");
  }

  private static String refuseTransfers(ScriptedServer.Request request) {
    String result = request.target().equals("/v1/transfers") ? "exceeds_credits" : "created";
    return ScriptedServer.json(200, "[{\"result\":\"" + result + "\"}]");
  }
}
