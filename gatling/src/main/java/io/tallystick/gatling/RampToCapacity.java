package io.tallystick.gatling;

import static io.gatling.javaapi.core.CoreDsl.exec;
import static io.gatling.javaapi.core.CoreDsl.stopLoadGenerator;

import io.gatling.javaapi.core.ChainBuilder;
import io.tallystick.baseline.Metric;
import io.tallystick.gatling.feed.Feed;
import io.tallystick.gatling.run.Bounds;
import io.tallystick.gatling.run.CapacitySearch;
import io.tallystick.gatling.run.CustomerSimulation;
import io.tallystick.gatling.run.Description;
import io.tallystick.gatling.run.Phase;
import io.tallystick.gatling.run.Phases;
import io.tallystick.gatling.settings.RunSettings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Raises the rate level by level until p99 exceeds its bound, and reports the highest level that
 * held. Only the first level is asserted: the others explore the limit.
 */
@Description("raises the rate by levels until p99 breaks its bound")
public final class RampToCapacity extends CustomerSimulation {
  private static final int LEVELS = 10;
  private static final int LEVELS_MAX = 100;

  private final CapacitySearch search =
      new CapacitySearch(
          run().ratePerSecond(),
          settings().whole("levels", LEVELS, 1, LEVELS_MAX),
          run().seconds(),
          run().p99Ms());

  private final AtomicBoolean stopped = new AtomicBoolean();

  public RampToCapacity() {
    super(RunSettings.USUAL.with(5_000, 60));
    Feed rows = uniformRows();
    Phase first = search.phases().get(0);
    // A backlog from a cold node would distort the first levels.
    Phase warming = new Phase("warm-up", first.ratePerSecond(), warmUpSeconds());
    Bounds bounds = new Bounds(run()).failuresOf(first.name()).p99Of(first.name());
    setUp(
        List.of(warmUpScenario(send("transfers", rows)).injectOpen(Phases.arrivals(warming))),
        Phases.populations(search.phases(), phase -> user(search.levelOf(phase), rows, bounds)),
        bounds);
  }

  private ChainBuilder user(CapacitySearch.Level level, Feed rows, Bounds bounds) {
    return send(level.phase().name(), rows)
        .exec(
            session -> {
              level.count(responseMs(session));
              return session;
            })
        .doIf(session -> search.isOver() && stopped.compareAndSet(false, true))
        .then(exec(report(bounds)).exec(stopLoadGenerator("a level has broken the bound")));
  }

  /** The search ends when p99 exceeds its bound, so only the sustained rate is comparable. */
  @Override
  protected Map<Metric, Double> figures() {
    return Map.of(Metric.rate("held_requests_per_s", true), search.heldPerSecond());
  }

  @Override
  protected List<String> findings() {
    return List.of(search.outcome());
  }
}
