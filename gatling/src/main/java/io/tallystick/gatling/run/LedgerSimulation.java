package io.tallystick.gatling.run;

import io.gatling.javaapi.core.ChainBuilder;
import io.gatling.javaapi.core.PopulationBuilder;
import io.gatling.javaapi.core.ProtocolBuilder;
import io.gatling.javaapi.core.Session;
import io.gatling.javaapi.http.HttpProtocolBuilder;
import io.tallystick.gatling.ledger.Accounts;
import io.tallystick.gatling.ledger.LedgerSetup;
import io.tallystick.gatling.ledger.Nodes;
import io.tallystick.gatling.settings.RunSettings;
import io.tallystick.gatling.settings.Settings;
import io.tallystick.gatling.signing.BankKeys;
import io.tallystick.gatling.signing.RequestSigner;
import io.tallystick.gatling.transfer.IdSequence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Base of the simulations that send HTTP to a node: ids, accounts opened before the run, requests.
 */
public abstract class LedgerSimulation extends MeasuredSimulation {
  private final Optional<RequestSigner> signer = RequestSigner.of(settings());
  private final IdSequence ids = new IdSequence();
  private final Nodes nodes;
  private final MeasuredRequests requests;
  private Optional<BankKeys> keys = Optional.empty();

  /**
   * @param usual defaults of this simulation
   */
  protected LedgerSimulation(RunSettings usual) {
    this(Settings.ofSystem(), usual);
  }

  private LedgerSimulation(Settings settings, RunSettings usual) {
    super(settings, RunSettings.read(settings, usual));
    nodes = new Nodes(settings.urls("url", usual.url().toString()), tls());
    // A request that is merely slower than the bound must still count in the percentiles.
    long timeoutMs = Math.max(LedgerProtocol.TIMEOUT.toMillis(), 2L * run().p99Ms());
    requests = new MeasuredRequests(measurements(), nodes, Duration.ofMillis(timeoutMs));
  }

  /** The accounts that the run uses. */
  protected abstract List<Accounts> accounts();

  /** Further preparation of the node before the run, for simulations to override. */
  protected void prepare(LedgerSetup setup) {}

  @Override
  public final void before() {
    ledger().open(accounts());
    prepare(server());
  }

  /** Client for requests to the server that are not measured. */
  public final LedgerSetup server() {
    return ledger().setup();
  }

  /** Keys of banks that each sign for their own accounts; empty if there are none. */
  protected final Optional<BankKeys> keysOfBanks() {
    if (keys.isEmpty()) {
      keys = BankKeys.of(settings());
    }
    return keys;
  }

  protected final IdSequence ids() {
    return ids;
  }

  protected final TransferRequests transfers() {
    return new TransferRequests(run().format(), requests);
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

  @Override
  final PopulationBuilder unreported(PopulationBuilder users) {
    return hasProtocol(users)
        ? users
        : users.protocols(protocol().shareConnections().silentUri(".*"));
  }

  /** Users share connections, like the requests of one bank. */
  @Override
  final List<ProtocolBuilder> protocols() {
    return List.of(protocol().shareConnections());
  }

  private static boolean hasProtocol(PopulationBuilder users) {
    return users.asScala().scenarioProtocols().nonEmpty();
  }

  private LedgerProtocol ledger() {
    return new LedgerProtocol(run().url(), signer, tls(), keys, nodes);
  }

  private HttpProtocolBuilder protocol() {
    return ledger().signingProtocol();
  }
}
