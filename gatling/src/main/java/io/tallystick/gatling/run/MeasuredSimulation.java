package io.tallystick.gatling.run;

import static io.gatling.javaapi.core.CoreDsl.atOnceUsers;
import static io.gatling.javaapi.core.CoreDsl.exec;
import static io.gatling.javaapi.core.CoreDsl.rampUsersPerSec;
import static io.gatling.javaapi.core.CoreDsl.scenario;

import io.gatling.javaapi.core.ChainBuilder;
import io.gatling.javaapi.core.PopulationBuilder;
import io.gatling.javaapi.core.ProtocolBuilder;
import io.gatling.javaapi.core.ScenarioBuilder;
import io.gatling.javaapi.core.Simulation;
import io.tallystick.baseline.Metric;
import io.tallystick.gatling.measure.Measurements;
import io.tallystick.gatling.settings.Parameter;
import io.tallystick.gatling.settings.RunSettings;
import io.tallystick.gatling.settings.Settings;
import io.tallystick.gatling.signing.ClientTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.slf4j.LoggerFactory;

/** Base of all simulations: parameters, the warm-up, measurements and assertions. */
public abstract class MeasuredSimulation extends Simulation {
  /** Prefix of warm-up scenarios' names. */
  public static final String WARM_UP = "warm-up";

  /** The scenario that reports percentiles to Gatling at the end. */
  public static final String PERCENTILES = "percentiles";

  private static final double WARM_UP_FIRST = 0.1;

  private final Settings settings;
  private final RunSettings run;
  private final Optional<ClientTls> tls;
  private final Measurements measurements = new Measurements();
  private double warmUpRate;

  MeasuredSimulation(Settings settings, RunSettings run) {
    this.settings = settings;
    this.run = run;
    this.tls = ClientTls.of(settings);
    this.warmUpRate = run.ratePerSecond();
  }

  /** The parameters of this simulation, by name. */
  public final SortedMap<String, Parameter> parameters() {
    return settings.read();
  }

  /** The server's certificates; empty for those of the JDK. */
  public final Optional<ClientTls> tls() {
    return tls;
  }

  protected final Settings settings() {
    return settings;
  }

  protected final RunSettings run() {
    return run;
  }

  /** The whole run as one phase, with its rate and duration or its profile. */
  protected final Phase wholeRun(String name) {
    Optional<Profile> profile = Profile.of(settings);
    if (profile.isEmpty()) {
      return new Phase(name, run.ratePerSecond(), run.seconds());
    }
    warmUpRate = profile.get().firstRate();
    return new Phase(name, warmUpRate, profile.get().seconds(), profile);
  }

  /** Measurements of the run, without its warm-up. */
  protected final Measurements measurements() {
    return measurements;
  }

  /**
   * Runs the measured populations after a warm-up at a rising rate.
   *
   * @param warmUpUser actions of a warm-up user
   */
  protected final void setUp(
      ChainBuilder warmUpUser, List<PopulationBuilder> measured, Bounds bounds) {
    double rate = warmUpRate;
    Duration length = Duration.ofSeconds(warmUpSeconds());
    setUp(
        List.of(
            warmUpScenario(warmUpUser)
                .injectOpen(rampUsersPerSec(rate * WARM_UP_FIRST).to(rate).during(length))),
        measured,
        bounds);
  }

  /**
   * The same with several concurrent warm-ups.
   *
   * @param warmUps the measured populations start when the first of these has finished
   */
  protected final void setUp(
      List<PopulationBuilder> warmUps, List<PopulationBuilder> measured, Bounds bounds) {
    List<PopulationBuilder> populations = new ArrayList<>();
    if (run.warmUpSeconds() > 0) {
      // Before both JVMs have compiled their code, requests are slow and would dominate p99.
      warmUps.forEach(warmUp -> populations.add(unreported(warmUp)));
    } else {
      populations.add(warmUpScenario(exec(session -> session)).injectOpen(atOnceUsers(1)));
    }
    PopulationBuilder first = populations.get(0).andThen(measured);
    if (!bounds.percentiles().isEmpty()) {
      first = first.andThen(scenario(PERCENTILES).exec(report(bounds)).injectOpen(atOnceUsers(1)));
    }
    populations.set(0, first);
    setUp(populations).protocols(protocols()).assertions(bounds.assertions());
  }

  /** Reports the asserted percentiles to Gatling, after the last user. */
  protected final ChainBuilder report(Bounds bounds) {
    return exec(bounds.percentiles().stream().map(one -> one.report(measurements)).toList());
  }

  /** Figures for comparing runs. */
  protected Map<Metric, Double> figures() {
    return Figures.of(measurements, false);
  }

  /** Results in sentences, which head the report of a run that was not cut short. */
  protected List<String> findings() {
    return List.of();
  }

  /** Prints a summary line, unless the command prints it from the file of figures. */
  @Override
  public void after() {
    String summary = summary();
    Optional<Path> file = Figures.file();
    if (file.isPresent()) {
      new Figures(summary, figures()).write(file.get(), measurements, findings());
    } else {
      findings().forEach(LoggerFactory.getLogger(MeasuredSimulation.class)::info);
      LoggerFactory.getLogger(MeasuredSimulation.class).info(summary);
    }
  }

  /**
   * Duration of the warm-up scenario; at least a second, because Gatling rejects a duration of 0.
   * Without a warm-up the scenario does not run.
   */
  protected final int warmUpSeconds() {
    return Math.max(1, run.warmUpSeconds());
  }

  /** The scenario of a warm-up. */
  protected static ScenarioBuilder warmUpScenario(ChainBuilder user) {
    return scenario(WARM_UP).exec(user);
  }

  /** Keeps the requests of warm-up users out of Gatling's statistics. */
  PopulationBuilder unreported(PopulationBuilder users) {
    return users;
  }

  List<ProtocolBuilder> protocols() {
    return List.of();
  }

  String summary() {
    return Summary.of(measurements);
  }
}
