package io.tallystick.gatling.run;

import static io.gatling.javaapi.core.CoreDsl.bodyBytes;
import static io.gatling.javaapi.core.CoreDsl.exec;
import static io.gatling.javaapi.core.CoreDsl.responseTimeInMillis;
import static io.gatling.javaapi.http.HttpDsl.status;

import io.gatling.javaapi.core.ChainBuilder;
import io.gatling.javaapi.core.CheckBuilder;
import io.gatling.javaapi.core.Session;
import io.gatling.javaapi.http.HttpRequestActionBuilder;
import io.tallystick.gatling.ledger.Nodes;
import io.tallystick.gatling.measure.Measurements;
import io.tallystick.gatling.transfer.Answer;
import io.tallystick.gatling.transfer.BodyFormat;
import io.tallystick.gatling.transfer.Transfer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Requests whose response times and refusals are counted. Failures have the ledger's error code,
 * also in Gatling's report.
 */
final class MeasuredRequests {
  private static final String STATUS = "tallystick.status";
  private static final String ANSWER = "tallystick.answer";
  private static final String RESPONSE_MS = "tallystick.responseMs";
  private static final String SENT_MS = "tallystick.sentMs";
  private static final String STOPWATCH = "tallystick.stopwatch";
  private static final String NO_ANSWER = "no answer";
  private static final byte[] EMPTY = {};

  private final Measurements measurements;
  private final Nodes nodes;
  private final Duration timeout;

  /**
   * @param timeout of a request if there are several nodes
   */
  MeasuredRequests(Measurements measurements, Nodes nodes, Duration timeout) {
    this.measurements = measurements;
    this.nodes = nodes;
    this.timeout = timeout;
  }

  /** A GET request for a path, which may contain Gatling expressions. */
  ChainBuilder get(String name, String path) {
    return send(
        name,
        LedgerProtocol.get(name, nodes, path),
        session -> 0,
        (session, body) -> Answer.toRead(statusOf(session), body));
  }

  /**
   * Sends a request and counts its outcome.
   *
   * @param settles how many transfers it settles if it succeeds
   * @param code returns the result code of a response from its {@link #statusOf status} and body
   */
  ChainBuilder send(
      String name,
      HttpRequestActionBuilder request,
      ToIntFunction<Session> settles,
      BiFunction<Session, byte[], String> code) {
    return exec(session ->
            session
                .removeAll(ANSWER, RESPONSE_MS)
                .set(SENT_MS, System.currentTimeMillis())
                .set(STOPWATCH, new Stopwatch()))
        .exec(
            LedgerProtocol.limited(request, nodes, timeout)
                .transformResponse(
                    (response, session) -> {
                      stopwatch(session).stop();
                      return response;
                    })
                .check(checks(code)))
        .exec(session -> count(session, name, settles.applyAsInt(session)));
  }

  /** A request with transfers. As in Gatling's own times, encoding the body does not count. */
  HttpRequestActionBuilder post(
      String name, BodyFormat format, Function<Session, List<Transfer>> rows) {
    return LedgerProtocol.post(
        name,
        nodes,
        format,
        session -> {
          byte[] body = format.encode(rows.apply(session));
          stopwatch(session).restart();
          return body;
        });
  }

  private static Stopwatch stopwatch(Session session) {
    return session.get(STOPWATCH);
  }

  /** Checks that fail with the result code of a response, and keep it in the session. */
  static List<CheckBuilder> checks(BiFunction<Session, byte[], String> code) {
    return List.of(
        status().saveAs(STATUS),
        responseTimeInMillis().saveAs(RESPONSE_MS),
        bodyBytes()
            .withDefault(EMPTY)
            .transformWithSession((body, session) -> code.apply(session, body))
            .saveAs(ANSWER),
        bodyBytes()
            .withDefault(EMPTY)
            .transformWithSession((body, session) -> session.getString(ANSWER))
            .is(Answer.DONE)
            .name("answer")
            .logActualValueInError(true));
  }

  static int statusOf(Session session) {
    return session.getInt(STATUS);
  }

  /** Counts a wait other than for a response. Gatling counts failures. */
  ChainBuilder waiting(String name, ChainBuilder action) {
    return exec(session -> session.markAsSucceeded().set(SENT_MS, System.currentTimeMillis()))
        .exec(action)
        .exec(
            session -> {
              if (!session.isFailed() && !isWarmUp(session)) {
                long ms = System.currentTimeMillis() - session.getLong(SENT_MS);
                measurements.waited(name, (int) ms);
              }
              return session;
            });
  }

  private static boolean isWarmUp(Session session) {
    return session.scenario().startsWith(LedgerSimulation.WARM_UP);
  }

  private Session count(Session session, String name, int settles) {
    if (isWarmUp(session)) {
      return session;
    }
    long sentMs = session.getLong(SENT_MS);
    OptionalInt responseMs = responseMs(session);
    if (responseMs.isPresent()) {
      measurements.succeeded(
          name, sentMs, responseMs.getAsInt(), stopwatch(session).micros(), settles);
    } else {
      String code = session.contains(ANSWER) ? session.getString(ANSWER) : NO_ANSWER;
      measurements.failed(sentMs, System.currentTimeMillis(), code);
    }
    return session;
  }

  /** How long a user's last request took; empty if it failed. */
  static OptionalInt responseMs(Session session) {
    boolean done = session.contains(ANSWER) && session.getString(ANSWER).equals(Answer.DONE);
    return done ? OptionalInt.of(session.getInt(RESPONSE_MS)) : OptionalInt.empty();
  }
}
