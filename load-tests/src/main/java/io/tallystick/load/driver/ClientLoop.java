package io.tallystick.load.driver;

import io.tallystick.base.TallystickException;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RowResult;
import io.tallystick.client.Submission;
import io.tallystick.client.Transfer;
import io.tallystick.protocol.signature.RequestSigner;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/**
 * Keeps a fixed number of single calls of the Java client in flight, as an application would. A
 * call's latency includes its wait in the client.
 */
final class ClientLoop implements Runnable {
  private static final int OK = 200;

  /** Exactly one of {@code answer} and {@code failure} is null. */
  private record Finished(long startNanos, long doneNanos, Submission answer, Throwable failure) {}

  private final DriverOptions options;
  private final RequestSigner signer;
  private final RowSource rows;
  private final Window window;
  private final WorkerStats stats;
  private final Row row = new Row();
  private final BlockingQueue<Finished> finished = new LinkedBlockingQueue<>();

  /**
   * @param signer null for unsigned requests
   */
  ClientLoop(
      DriverOptions options,
      RequestSigner signer,
      RowSource rows,
      Window window,
      WorkerStats stats) {
    this.options = options;
    this.signer = signer;
    this.rows = rows;
    this.window = window;
    this.stats = stats;
  }

  /** Every call ends by the client's own deadlines, so the loop does, too. */
  @Override
  public void run() {
    try (LedgerClient ledger = LedgerClient.connect(clientOptions())) {
      int inFlight = 0;
      do {
        for (; inFlight < options.connections() && !window.over(System.nanoTime()); inFlight++) {
          call(ledger);
        }
        Finished call = finished.poll(1, TimeUnit.SECONDS);
        if (call != null) {
          inFlight--;
          count(call);
        }
      } while (inFlight > 0 || !window.over(System.nanoTime()));
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  private ClientOptions clientOptions() {
    Duration grace = Duration.ofSeconds(options.graceSeconds);
    ClientOptions client = ClientOptions.of(options.url).answerWithin(grace).retryFor(grace);
    client = signer == null ? client : client.signedBy(signer);
    SSLContext tls = options.certificates();
    if (tls != null) {
      client = options.byCertificate ? client.byCertificate(tls) : client.over(tls);
    }
    return options.scenario.encoding() == Scenario.Encoding.COMBINING_CLIENT
        ? client.combining()
        : client.inFlight(options.connections());
  }

  private void call(LedgerClient ledger) {
    rows.beginRequest(1);
    rows.next(row);
    Transfer transfer =
        Transfer.withId(new UUID(row.idHigh, row.idLow).toString())
            .debit(Long.toString(row.debitAccount))
            .credit(Long.toString(row.creditAccount))
            .amount(row.amount)
            .ledger(options.ledger)
            .code(Run.TRANSFER_CODE)
            .build();
    long startNanos = System.nanoTime();
    ledger
        .submitAsync(List.of(transfer))
        .whenComplete(
            (answer, failure) ->
                finished.add(new Finished(startNanos, System.nanoTime(), answer, failure)));
  }

  private void count(Finished call) {
    if (call.failure() != null) {
      stats.problem(
          call.failure().getCause() instanceof TallystickException known
              ? known.code()
              : "client_failed");
      stats.unanswered(call.startNanos(), call.startNanos(), call.doneNanos(), 1);
      return;
    }
    RowResult result = call.answer().rows().get(0);
    stats.status(OK);
    stats.answered(call.startNanos(), call.startNanos(), call.doneNanos(), 1);
    if (result.isCreated()) {
      stats.results(call.doneNanos()).created(1);
    } else {
      stats.results(call.doneNanos()).refused(result.result());
    }
    stats.rows(call.doneNanos(), result.isCreated() ? 1 : 0, result.isCreated() ? 0 : 1);
  }
}
