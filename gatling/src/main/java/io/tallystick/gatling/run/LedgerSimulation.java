package io.tallystick.gatling.run;

import static io.gatling.javaapi.core.CoreDsl.atOnceUsers;
import static io.gatling.javaapi.core.CoreDsl.exec;
import static io.gatling.javaapi.core.CoreDsl.rampUsersPerSec;
import static io.gatling.javaapi.core.CoreDsl.scenario;

import io.gatling.javaapi.core.ChainBuilder;
import io.gatling.javaapi.core.PopulationBuilder;
import io.gatling.javaapi.core.ScenarioBuilder;
import io.gatling.javaapi.core.Session;
import io.gatling.javaapi.core.Simulation;
import io.gatling.javaapi.http.HttpProtocolBuilder;
import io.tallystick.baseline.Metric;
import io.tallystick.gatling.feed.TransferRows;
import io.tallystick.gatling.ledger.Accounts;
import io.tallystick.gatling.ledger.LedgerSetup;
import io.tallystick.gatling.measure.Measurements;
import io.tallystick.gatling.settings.Parameter;
import io.tallystick.gatling.settings.RunSettings;
import io.tallystick.gatling.settings.Settings;
import io.tallystick.gatling.signing.BankKeys;
import io.tallystick.gatling.signing.ClientTls;
import io.tallystick.gatling.signing.RequestSigner;
import io.tallystick.gatling.transfer.Details;
import io.tallystick.gatling.transfer.IdSequence;
import io.tallystick.gatling.transfer.Transfer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import org.slf4j.LoggerFactory;

/**
 * Base of all simulations: parameters, ids, accounts opened before the run, requests and
 * assertions.
 */
public abstract class LedgerSimulation extends Simulation {
  /** Prefix of warm-up scenarios' names. */
  public static final String WARM_UP = "warm-up";

  /** The scenario that reports percentiles to Gatling at the end. */
  public static final String PERCENTILES = "percentiles";

  private static final double WARM_UP_FIRST = 0.1;

  private final Settings settings = Settings.ofSystem();
  private final Optional<RequestSigner> signer = RequestSigner.of(settings);
  private final Optional<ClientTls> tls = ClientTls.of(settings);
  private final IdSequence ids = new IdSequence();
  private final Measurements measurements = new Measurements();
  private final MeasuredRequests requests = new MeasuredRequests(measurements);
  private final RunSettings run;
  private double warmUpRate;
  private Optional<BankKeys> keys = Optional.empty();

  /**
   * @param usual defaults of this simulation
   */
  protected LedgerSimulation(RunSettings usual) {
    run = RunSettings.read(settings, usual);
    warmUpRate = run.ratePerSecond();
  }

  /** The accounts that the run uses. */
  protected abstract List<Accounts> accounts();

  /** Further preparation of the node before the run, for simulations to override. */
  protected void prepare(LedgerSetup setup) {}

  @Override
  public final void before() {
    LedgerSetup setup = server();
    if (keys.isPresent()) {
      for (RequestSigner bank : keys.get().signers().values()) {
        new LedgerSetup(run.url(), Optional.of(bank), tls).open(accounts());
      }
    } else {
      setup.open(accounts());
    }
    prepare(setup);
  }

  /** Client for requests to the server that are not measured. */
  public final LedgerSetup server() {
    return new LedgerSetup(run.url(), signer, tls);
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

  /** Keys of banks that each sign for their own accounts; empty if there are none. */
  protected final Optional<BankKeys> keysOfBanks() {
    if (keys.isEmpty()) {
      keys = BankKeys.of(settings);
    }
    return keys;
  }

  private static Optional<String> senderOf(Session session) {
    if (!session.contains(TransferRows.KEY)) {
      return Optional.empty();
    }
    List<Transfer> transfers = session.get(TransferRows.KEY);
    return transfers.get(0).details().map(Details::owner).filter(owner -> !owner.isEmpty());
  }

  protected final IdSequence ids() {
    return ids;
  }

  protected final TransferRequests transfers() {
    return new TransferRequests(run.format(), requests);
  }

  /** A GET request for a path, which may contain Gatling expressions. */
  protected final ChainBuilder get(String name, String path) {
    return requests.get(name, path);
  }

  /** Measures a wait other than for a response, such as for an event. */
  protected final ChainBuilder waiting(String name, ChainBuilder action) {
    return requests.waiting(name, action);
  }

  /**
   * Gives each user its own connections, which streams require: on a shared connection, Gatling
   * opens a closed stream again.
   */
  protected final PopulationBuilder withOwnConnections(PopulationBuilder users) {
    return users.protocols(protocol());
  }

  /** How long a user's last request took, in milliseconds; empty if it failed. */
  protected static final OptionalInt responseMs(Session session) {
    return MeasuredRequests.responseMs(session);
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
      HttpProtocolBuilder silent = protocol().shareConnections().silentUri(".*");
      warmUps.forEach(
          warmUp -> populations.add(hasProtocol(warmUp) ? warmUp : warmUp.protocols(silent)));
    } else {
      populations.add(warmUpScenario(exec(session -> session)).injectOpen(atOnceUsers(1)));
    }
    PopulationBuilder first = populations.get(0).andThen(measured);
    if (!bounds.percentiles().isEmpty()) {
      first = first.andThen(scenario(PERCENTILES).exec(report(bounds)).injectOpen(atOnceUsers(1)));
    }
    populations.set(0, first);
    // Users share connections, like the requests of one bank.
    setUp(populations).protocols(protocol().shareConnections()).assertions(bounds.assertions());
  }

  /** Reports the asserted percentiles to Gatling, after the last user. */
  protected final ChainBuilder report(Bounds bounds) {
    return exec(bounds.percentiles().stream().map(one -> one.report(measurements)).toList());
  }

  /** Figures for comparing runs. */
  protected Map<Metric, Double> figures() {
    return Figures.of(measurements, false);
  }

  /** Prints a summary line, unless the command prints it from the file of figures. */
  @Override
  public void after() {
    String summary = Summary.of(measurements);
    Optional<Path> file = Figures.file();
    if (file.isPresent()) {
      new Figures(summary, figures()).write(file.get());
    } else {
      LoggerFactory.getLogger(LedgerSimulation.class).info(summary);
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

  private static boolean hasProtocol(PopulationBuilder users) {
    return users.asScala().scenarioProtocols().nonEmpty();
  }

  private HttpProtocolBuilder protocol() {
    HttpProtocolBuilder protocol = new LedgerProtocol(run.url(), signer, tls).httpProtocol();
    if (keys.isPresent()) {
      BankKeys banks = keys.get();
      return protocol.sign((request, session) -> banks.signerOf(senderOf(session)).sign(request));
    }
    return signer.map(one -> protocol.sign(request -> one.sign(request))).orElse(protocol);
  }
}
