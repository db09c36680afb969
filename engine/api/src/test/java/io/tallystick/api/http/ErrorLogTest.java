package io.tallystick.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class ErrorLogTest {
  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final String PARENT = "00-" + TRACE + "-00f067aa0ba902b7-01";
  private static final Problem REFUSED = Problem.of(404, "account_not_found", "no such account");

  private final ch.qos.logback.classic.Logger logger =
      (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(ErrorLog.class);
  private final ListAppender<ILoggingEvent> events = new ListAppender<>();
  private final AtomicLong nanos = new AtomicLong();
  private final ErrorLog log = new ErrorLog(nanos::get);

  @BeforeEach
  void listen() {
    events.start();
    logger.setLevel(Level.INFO);
    logger.setAdditive(false);
    logger.addAppender(events);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(events);
    logger.setAdditive(true);
    logger.setLevel(null);
  }

  private List<String> lines() {
    return events.list.stream()
        .map(event -> event.getLevel() + " " + event.getFormattedMessage())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "00-" + TRACE + "-00f067aa0ba902b7-01, true",
    "01-" + TRACE + "-00f067aa0ba902b7-01-anything else, true",
    "00-" + TRACE + "-00f067aa0ba902b7-01-more, false",
    "ff-" + TRACE + "-00f067aa0ba902b7-01, false",
    "00-" + TRACE + "-0000000000000000-01, false",
    "00-00000000000000000000000000000000-00f067aa0ba902b7-01, false",
    "00-" + TRACE + "-00F067AA0BA902B7-01, false",
    "00-" + TRACE + ", false"
  })
  void aTraceparentIsLoggedIfItIsValid(String value, boolean valid) {
    assertThat(CallerTrace.of(Map.of("traceparent", value)::get))
        .isEqualTo(valid ? " traceparent=" + value.substring(0, PARENT.length()) : "");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "a b", "a\"b", "a\nlevel=ERROR", "a\u001b[2J", "${env:HOME}", "{}", "ü"})
  void otherTextsNeverReachTheLog(String id) {
    assertThat(CallerTrace.of(Map.of("X-Request-Id", id)::get)).isEmpty();
  }

  @Test
  void aRequestIdHasAtMost128Characters() {
    assertThat(CallerTrace.of(Map.of("Request-Id", "a".repeat(128))::get)).isNotEmpty();
    assertThat(CallerTrace.of(Map.of("Request-Id", "a".repeat(129))::get)).isEmpty();
  }

  @Test
  void faultsAreAlwaysLoggedAndRefusalsOnlyWithAnId() {
    Map<String, String> ids = Map.of("traceparent", PARENT, "X-Request-Id", "r-1");
    Problem fault = Problem.from(new IllegalStateException("broken"));

    log.failed("GET /a", name -> null, REFUSED);
    log.failed("GET /a", name -> null, fault);
    log.failed("GET /a", ids::get, fault);
    log.failed("GET /a", ids::get, REFUSED);

    String trace = " traceparent=" + PARENT + " request_id=r-1";
    assertThat(lines())
        .containsExactly(
            "ERROR A request failed: GET /a status=500 code=internal_error",
            "ERROR A request failed: GET /a status=500 code=internal_error" + trace,
            "INFO GET /a status=404 code=account_not_found" + trace);
    assertThat(events.list.get(0).getThrowableProxy().getMessage()).isEqualTo("broken");
  }

  @Test
  void aFloodOfRefusalsNeitherFillsTheLogNorHidesAnOutage() {
    Map<String, String> id = Map.of("X-Request-Id", "r");
    for (int i = 0; i < ErrorLog.LINES_PER_SECOND_MAX + 7; i++) {
      log.failed("GET /a", id::get, REFUSED);
    }
    log.failed("GET /a", id::get, Problem.of(503, "no_leader", "the leader is unknown"));
    nanos.set(TimeUnit.SECONDS.toNanos(1));
    log.failed("GET /a", id::get, REFUSED);

    assertThat(lines())
        .hasSize(ErrorLog.LINES_PER_SECOND_MAX + 2)
        .endsWith(
            "WARN GET /a status=503 code=no_leader request_id=r",
            "INFO GET /a status=404 code=account_not_found request_id=r omitted_before=7");
  }
}
