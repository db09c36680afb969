package io.tallystick.campaign.network;

import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The callers of one case. Every client has all URLs and the default options. One client for
 * ordinary transfers and one for guarded accounts begin at each node, so a fault always hits some.
 */
final class Traffic implements AutoCloseable {
  private static final long ORDINARY_INTERVAL_MS = 250;
  private static final long CARD_INTERVAL_MS = 500;
  private static final long GUARDED_INTERVAL_MS = 1_000;
  private static final int WARM_UP_CALLS = 3;
  private static final long SETTLED_MS_MAX = 150_000;

  private final Credentials credentials;
  private final RandomGenerator random;
  private final Consumer<String> findings;
  private final List<LedgerClient> clients = new ArrayList<>();
  private final List<Caller> all = new ArrayList<>();
  private final List<Caller> ordinary = new ArrayList<>();
  private final Map<String, List<Caller>> guarded = new TreeMap<>();
  private final Caller acceptor;
  private volatile boolean toleratesRejections;

  /**
   * @param guardedByHost a guarded account of each node
   */
  Traffic(
      Credentials credentials,
      Book book,
      Map<Integer, String> guardedByHost,
      Acquirer acquirer,
      RandomGenerator random,
      Consumer<String> findings) {
    this.credentials = credentials;
    this.random = random;
    this.findings = findings;
    this.acceptor = caller("the acceptor", CARD_INTERVAL_MS, acquirer::purchase);
    for (int node : RoutedCluster.NODES) {
      String name = "the client that began at node " + node;
      LedgerClient client = connect(node);
      ordinary.add(
          caller(
              name,
              ORDINARY_INTERVAL_MS,
              () -> book.pay(client, book.anyOrdinary(), this::rejected)));
      LedgerClient second = connect(node);
      guardedByHost.forEach(
          (host, account) -> {
            String payer = "%s (%s, hosted by node %d)".formatted(name, account, host);
            Caller caller =
                caller(payer, GUARDED_INTERVAL_MS, () -> book.pay(second, account, this::rejected));
            guarded.computeIfAbsent(account, first -> new ArrayList<>()).add(caller);
          });
    }
  }

  private Caller caller(String name, long intervalMs, Runnable payment) {
    Caller caller = new Caller(name, intervalMs, payment, findings);
    all.add(caller);
    return caller;
  }

  private LedgerClient connect(int firstNode) {
    ClientOptions options = credentials.options(RoutedCluster.urlsFrom(firstNode));
    LedgerClient client = LedgerClient.connect(options.onRetry((failure, ms) -> inspect(failure)));
    clients.add(client);
    return client;
  }

  /** The client reports a submission's 500 as an unknown outcome, with the code in its message. */
  private void inspect(TallystickException failure) {
    if ((failure.code() + failure.getMessage()).contains("internal_error")) {
      findings.accept("a client's request got 500");
    }
  }

  /** Whether a 401 is no finding. In any case, the payment is sent again. */
  void tolerateRejections(boolean tolerates) {
    toleratesRejections = tolerates;
  }

  private void rejected(String code) {
    if (!toleratesRejections) {
      findings.accept("a client's request got 401 " + code);
    }
  }

  /** Returns once every caller has been served a few times. */
  void start() {
    resume();
    await(caller -> caller.calls().size() >= WARM_UP_CALLS);
  }

  void resume() {
    all.forEach(caller -> caller.resume(random, 1));
  }

  void divideRate(int divisor) {
    all.forEach(Caller::suspend);
    all.forEach(caller -> caller.resume(random, divisor));
  }

  /** Returns once all open payments have ended. */
  void drain() {
    all.forEach(Caller::suspend);
    await(Caller::isIdle);
  }

  private void await(Predicate<Caller> served) {
    if (!Waiting.until(() -> all.stream().allMatch(served), SETTLED_MS_MAX)) {
      List<String> waiting = all.stream().filter(served.negate()).map(Caller::name).toList();
      throw CampaignError.NOT_SERVED.error("not served by a whole cluster: " + waiting);
    }
  }

  /** Requires {@link #drain}. */
  Pauses pauses(long fromNanos, long toNanos) {
    Function<Caller, Pause> pause =
        caller -> Pause.of(caller.name(), caller.calls(), fromNanos, toNanos);
    return new Pauses(
        ordinary.stream().map(pause).toList(),
        pause.apply(acceptor),
        guarded.values().stream().map(callers -> callers.stream().map(pause).toList()).toList());
  }

  @Override
  public void close() {
    all.forEach(Caller::close);
    clients.forEach(LedgerClient::close);
  }
}
