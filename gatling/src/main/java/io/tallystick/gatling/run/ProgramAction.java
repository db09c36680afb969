package io.tallystick.gatling.run;

import com.typesafe.scalalogging.Logger;
import io.gatling.commons.stats.KO$;
import io.gatling.commons.stats.OK$;
import io.gatling.core.CoreComponents;
import io.gatling.core.action.Action;
import io.gatling.core.session.Session;
import io.tallystick.gatling.measure.Measurements;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import scala.Option;
import scala.jdk.javaapi.OptionConverters;

/**
 * A request over a protocol that Gatling lacks. It appears in Gatling's statistics like an HTTP
 * request, and blocks none of Gatling's threads.
 */
final class ProgramAction implements Action {
  private final Function<io.gatling.javaapi.core.Session, CompletableFuture<Outcome>> send;
  private final Measurements measurements;
  private final CoreComponents gatling;
  private final Action next;

  ProgramAction(
      Function<io.gatling.javaapi.core.Session, CompletableFuture<Outcome>> send,
      Measurements measurements,
      CoreComponents gatling,
      Action next) {
    this.send = send;
    this.measurements = measurements;
    this.gatling = gatling;
    this.next = next;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // An outcome includes the failures.
  public void execute(Session session) {
    long sentMs = gatling.clock().nowMillis();
    Stopwatch watch = new Stopwatch();
    send.apply(new io.gatling.javaapi.core.Session(session))
        .thenAccept(outcome -> next.$bang(ended(session, sentMs, watch.stop(), outcome)));
  }

  private Session ended(Session session, long sentMs, Stopwatch watch, Outcome outcome) {
    long doneMs = gatling.clock().nowMillis();
    boolean failed = outcome.failure().isPresent();
    if (!session.scenario().startsWith(MeasuredSimulation.WARM_UP)) {
      gatling
          .statsEngine()
          .logResponse(
              session.scenario(),
              session.groups(),
              outcome.request(),
              sentMs,
              doneMs,
              failed ? KO$.MODULE$ : OK$.MODULE$,
              Option.empty(),
              OptionConverters.toScala(outcome.failure()));
      if (failed) {
        measurements.failed(sentMs, doneMs, outcome.failure().get());
      } else {
        measurements.succeeded(
            outcome.request(), sentMs, (int) (doneMs - sentMs), watch.micros(), 1);
      }
    }
    return (failed ? session.markAsFailed() : session).logGroupRequestTimings(sentMs, doneMs);
  }

  @Override
  public String name() {
    return "program";
  }

  @Override
  public String toString() {
    return name();
  }

  @Override
  public Logger logger() {
    return Logger.apply(ProgramAction.class);
  }

  /** Required by Scala's trait {@code StrictLogging}, and never called. */
  @Override
  public void com$typesafe$scalalogging$StrictLogging$_setter_$logger_$eq(Logger logger) {}
}
