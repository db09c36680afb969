package io.tallystick.testkit;

import static io.tallystick.testkit.Books.payment;
import static io.tallystick.testkit.Books.submit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.slf4j.LoggerFactory;

/** Runs the nested classes as a user's build would, with parallel tests. */
@Tag("ci")
class LifeCycleTest {
  private static final String PARALLEL = "junit.jupiter.execution.parallel.";
  private static final List<Used> USED = new CopyOnWriteArrayList<>();

  private record Used(TestLedger ledger, URI url, Path keyFile) {}

  @BeforeEach
  void forget() {
    USED.clear();
  }

  @ExtendWith(TallystickExtension.class)
  static class SideBySide {
    private static final CyclicBarrier BOTH = new CyclicBarrier(2);

    @RepeatedTest(2)
    void pays(TestLedger ledger) throws Exception {
      BOTH.await(60, TimeUnit.SECONDS);
      use(ledger);
    }
  }

  static class InTurn {
    @RegisterExtension
    static final SharedTallystickExtension TALLYSTICK = new SharedTallystickExtension();

    @RepeatedTest(3)
    void pays(TestLedger ledger) {
      use(ledger);
    }
  }

  @ExtendWith(TallystickExtension.class)
  static class TooEarly {
    @BeforeAll
    static void open(TestLedger ledger) {
      use(ledger);
    }

    @Test
    void pays(TestLedger ledger) {
      use(ledger);
    }
  }

  private static void use(TestLedger ledger) {
    ledger.client().createLedger("EUR");
    TestMember bank = ledger.member("bank-a");
    Books.open(bank.client());
    ledger.loseNextResponse();
    assertThat(submit(bank.client(), payment("once"))).isEqualTo("exists");
    ledger.advance(Duration.ofDays(1));
    USED.add(new Used(ledger, ledger.url(), bank.keyFile()));
  }

  @Test
  void parallelTestsHaveTheirOwnLedgersAndLeaveNothingBehind() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    Logger logger = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    Level level = logger.getLevel();
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
    try {
      assertThat(run(SideBySide.class).getFailures()).extracting(f -> f.getException()).isEmpty();
    } finally {
      logger.detachAppender(log);
      logger.setLevel(level);
    }

    assertThat(log.list).isEmpty();
    assertThat(USED).hasSize(2).extracting(Used::url).doesNotHaveDuplicates();
    assertNothingRemains(before);
  }

  @Test
  void testsOfASharedExtensionTakeTurns() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    assertThat(run(InTurn.class).getFailures()).extracting(f -> f.getException()).isEmpty();
    assertThat(USED).hasSize(3).extracting(Used::url).containsOnly(InTurn.TALLYSTICK.url());

    InTurn.TALLYSTICK.close();
    assertNothingRemains(before);
  }

  @Test
  void aLedgerForAWholeClassIsRefused() {
    assertThat(run(TooEarly.class).getFailures().get(0).getException())
        .hasMessageContaining("so open cannot take one");
  }

  private static void assertNothingRemains(Set<Thread> before) {
    for (Used used : USED) {
      assertThat(used.keyFile().getParent()).doesNotExist();
      assertThatThrownBy(() -> new Socket(used.url().getHost(), used.url().getPort()).close())
          .isInstanceOf(ConnectException.class);
      assertThatIllegalStateException().isThrownBy(used.ledger()::client);
    }
    USED.clear();
    await()
        .atMost(Duration.ofSeconds(30))
        .pollInSameThread()
        .untilAsserted(() -> assertThat(threadsSince(before)).isEmpty());
  }

  /** Without the JDK's own. Before Java 21, those of an HttpClient end only after a collection. */
  private static List<String> threadsSince(Set<Thread> before) {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> !before.contains(thread.getKey()))
        .map(thread -> thread.getKey().getName() + " at " + Arrays.toString(thread.getValue()))
        .filter(name -> !name.matches("HttpClient-.*|ForkJoinPool.*|CompletableFuture.*"))
        .toList();
  }

  private static TestExecutionSummary run(Class<?> tests) {
    SummaryGeneratingListener summary = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(tests))
                .configurationParameter(PARALLEL + "enabled", "true")
                .configurationParameter(PARALLEL + "mode.default", "concurrent")
                .configurationParameter(PARALLEL + "config.strategy", "fixed")
                .configurationParameter(PARALLEL + "config.fixed.parallelism", "3")
                .build(),
            summary);
    return summary.getSummary();
  }
}
