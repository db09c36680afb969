package io.tallystick.campaign.history;

import io.tallystick.client.LedgerClient;
import io.tallystick.load.process.Sleep;
import io.tallystick.load.wire.SplitMix64;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Running clients, their record file, and a watchdog that aborts requests after the response
 * timeout.
 */
public final class LoadSession implements AutoCloseable {
  /** The ledger of all transfers. */
  public static final String LEDGER = "EUR";

  private static final int ACCOUNTS = 400;
  private static final long QUIET_MS_MAX = 300_000;
  private static final long END_MS_MAX = 45_000;
  private static final long WATCH_MS = 50;
  private static final Set<String> SETTLED =
      Set.of("created", "exists", "account_created", "account_exists");

  private final AccountBook accounts = new AccountBook();
  private final AtomicLong bodyNumbers = new AtomicLong();
  private final AtomicLong accountNames = new AtomicLong();
  private final Gate gate = new Gate();
  private final List<Client> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final Availability availability = new Availability();
  private final LoadPlan plan;
  private final Recorder recorder;
  private final long seed;
  private final Workload setup;

  /**
   * @param recordPath a new file
   * @param seed determines the requests
   */
  public LoadSession(LoadPlan plan, Path recordPath, Findings findings, long seed)
      throws IOException {
    this.plan = plan;
    this.recorder = new Recorder(RecordFile.create(recordPath), new Counts(), findings);
    this.seed = seed;
    this.setup = workload(0);
  }

  /**
   * Declares the ledger, creates accounts and starts the clients, which wait for {@link #resume}.
   */
  public void start(int count, int rowsPerSecond) throws IOException {
    prepare();
    gate.closeAndAwait(0);
    long nanosPerBody = TimeUnit.SECONDS.toNanos(plan.uniformRows()) / rowsPerSecond;
    for (int i = 1; i <= count; i++) {
      Client client =
          new Client(
              plan,
              i,
              availability,
              workload(i),
              recorder,
              gate,
              Math.max(1, rowsPerSecond / count),
              (i - 1) * nanosPerBody);
      clients.add(client);
      threads.add(new Thread(client, "client-" + i));
    }
    Thread watchdog = new Thread(this::watch, "watchdog");
    watchdog.setDaemon(true);
    threads.forEach(Thread::start);
    watchdog.start();
  }

  /**
   * Instead of {@link #start}: also creates guarded accounts, and returns their client, which has
   * not started yet.
   */
  public GuardedClient guarded(int count) throws IOException {
    prepare();
    deliver(setup.guardedAccounts(count));
    Id payee = accounts.plain(new SplittableRandom(seed));
    return new GuardedClient(
        accounts.guarded(), account -> setup.debit(account, payee), recorder, plan);
  }

  private void prepare() {
    try (LedgerClient client = NodeClients.of(plan.servers().get(0), plan.operator())) {
      client.createLedger(LEDGER);
    }
    deliver(setup.accounts(ACCOUNTS));
  }

  private void deliver(ClientBody body) {
    Client client = new Client(plan, 0, availability, setup, recorder, gate, Integer.MAX_VALUE, 0);
    client.deliver(body);
    client.connection().close();
  }

  public void resume() {
    gate.open();
  }

  /** Holds the clients once each has its response. It is a finding if one never gets it. */
  public void quiesce(String when) {
    if (!gate.closeAndAwait(QUIET_MS_MAX)) {
      recorder
          .findings()
          .add(when + ": clients received no response within " + QUIET_MS_MAX + " ms");
    }
  }

  /** Lets no client start another body; does not wait for responses. */
  public void hold() {
    gate.closeAndAwait(0);
  }

  /** For loads of valid transfers only: any row that was refused is a finding. */
  public void checkNoRowRefused() {
    counts()
        .startingWith("result.")
        .forEach(
            (result, rows) -> {
              if (!SETTLED.contains(result)) {
                recorder.findings().add(rows + " valid rows were answered " + result);
              }
            });
  }

  /** Counters of requests and responses; the report lists their names. */
  public Counts counts() {
    return recorder.counts();
  }

  public long count(String name) {
    return counts().get(name);
  }

  public Availability availability() {
    return availability;
  }

  /** Records an action on the nodes in the clients' record file. */
  public void note(String text) {
    recorder.file().note(System.nanoTime(), text);
  }

  private Workload workload(int client) {
    return new Workload(
        SplitMix64.derive(seed, client),
        client,
        plan.uniformRows(),
        accounts,
        bodyNumbers,
        accountNames);
  }

  private void watch() {
    while (!gate.ended()) {
      long now = System.nanoTime();
      clients.forEach(client -> client.connection().closeIfOverdue(now, plan.answerMsMax()));
      Sleep.forMs(WATCH_MS);
    }
  }

  /** Ends the clients, even those that are waiting for a response. */
  @Override
  public void close() throws IOException {
    gate.end();
    clients.forEach(client -> client.connection().close());
    for (Thread thread : threads) {
      try {
        thread.join(END_MS_MAX);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
    recorder.file().close();
  }
}
