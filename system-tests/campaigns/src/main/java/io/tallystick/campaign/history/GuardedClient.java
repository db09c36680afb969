package io.tallystick.campaign.history;

import io.tallystick.base.process.Waiting;
import io.tallystick.load.process.Sleep;
import io.tallystick.protocol.Id;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * Debits guarded accounts in turn, on a fixed schedule. Unlike a {@link Client} it sends each body
 * once and does not wait for the response, so an unavailable account delays no other.
 */
public final class GuardedClient implements AutoCloseable {
  /** Maximum number of transfers in flight. Beyond it, transfers that are due are skipped. */
  private static final int IN_FLIGHT_MAX = 500;

  private static final long END_MS_MAX = 10_000;

  private final List<Id> accounts;
  private final Function<Id, ClientBody> debits;
  private final Recorder recorder;
  private final Duration answerMax;
  private final HttpClient http;
  private final List<Availability> availability;
  private final ExecutorService workers = Executors.newFixedThreadPool(2);
  private final AtomicLong inFlight = new AtomicLong();
  private final AtomicLong sent = new AtomicLong();
  private volatile List<URI> nodes;
  private volatile boolean ending;
  private CompletableFuture<Void> schedule = CompletableFuture.completedFuture(null);

  GuardedClient(
      List<Id> accounts, Function<Id, ClientBody> debits, Recorder recorder, LoadPlan plan) {
    this.accounts = accounts;
    this.debits = debits;
    this.recorder = recorder;
    this.nodes = plan.servers();
    this.answerMax = Duration.ofMillis(plan.answerMsMax());
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(workers)
            .connectTimeout(answerMax)
            .build();
    this.availability = accounts.stream().map(account -> new Availability()).toList();
  }

  /** The accounts; other methods take an index into this list. */
  public List<Id> accounts() {
    return accounts;
  }

  /**
   * @param periodMs time between two debits of one account
   * @param tight accounts that reach the limit of their policy
   */
  public void start(int periodMs, IntPredicate tight) {
    long stepNanos = TimeUnit.MILLISECONDS.toNanos(periodMs) / accounts.size();
    schedule =
        CompletableFuture.runAsync(
            () -> run(stepNanos, tight), task -> new Thread(task, "guarded-client").start());
  }

  /** From now on, sends only to these nodes. */
  public void sendTo(List<URI> others) {
    nodes = others;
  }

  /** Counts only debits that were due after its measurement began. */
  public Availability availability(int account) {
    return availability.get(account);
  }

  public long sent() {
    return sent.get();
  }

  private void run(long stepNanos, IntPredicate tight) {
    long begin = System.nanoTime();
    for (long number = 0; !ending; number++) {
      long due = begin + number * stepNanos;
      Sleep.until(due);
      List<URI> now = nodes;
      int account = (int) (number % accounts.size());
      // Over time, every account is debited through every node.
      int node = (int) ((number + number / accounts.size()) % now.size());
      if (inFlight.get() < IN_FLIGHT_MAX) {
        send(
            now.get(node),
            new Debit(debits.apply(accounts.get(account)), account, tight.test(account), due));
      }
    }
  }

  private record Debit(ClientBody body, int account, boolean tight, long dueNanos) {}

  private void send(URI node, Debit debit) {
    HttpRequest request =
        HttpRequest.newBuilder(node.resolve("/v1/transfers"))
            .timeout(answerMax)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(JsonBodies.write(debit.body())))
            .build();
    recorder.sending(debit.body());
    sent.incrementAndGet();
    inFlight.incrementAndGet();
    http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray())
        .whenComplete(
            (response, problem) -> {
              try {
                if (problem == null) {
                  answered(debit, response.statusCode(), response.body());
                } else {
                  recorder.lost(debit.body());
                }
              } catch (RuntimeException e) {
                recorder.findings().add("a client failed: " + e);
              } finally {
                inFlight.decrementAndGet();
              }
            });
  }

  private void answered(Debit debit, int status, byte[] response) {
    if (status == 200) {
      long now = System.nanoTime();
      recorder.answered(debit.body(), response, response.length);
      Availability measured = availability(debit.account());
      if (measured.isNew(debit.dueNanos())) {
        measured.answered(debit.dueNanos(), debit.dueNanos(), now);
      }
      return;
    }
    recorder.failed(debit.body(), status);
    String text = new String(response, StandardCharsets.UTF_8);
    boolean overLimit = status == 422 && debit.tight() && text.contains("window_amount");
    if (!overLimit && status != 429 && status != 503 && status != 504) {
      recorder
          .findings()
          .add("a debit of account " + debit.account() + " got " + status + " " + text);
    }
  }

  /** Stops sending, and waits for the responses or timeouts of transfers in flight. */
  @Override
  public void close() {
    ending = true;
    try {
      schedule.join();
      Waiting.until(() -> inFlight.get() == 0, END_MS_MAX);
    } finally {
      workers.shutdownNow();
    }
  }
}
