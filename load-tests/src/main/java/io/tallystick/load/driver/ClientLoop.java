package io.tallystick.load.driver;

import io.tallystick.base.TallystickException;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RowResult;
import io.tallystick.client.Submission;
import io.tallystick.client.Transfer;
import io.tallystick.protocol.signature.RequestSigner;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;

/**
 * Keeps a fixed number of single calls of the Java client in flight, as an application would. A
 * call's latency includes its wait in the client. Each URL has a client that prefers it and its
 * share of the calls, and fails over as any application's client does.
 */
final class ClientLoop implements Runnable {
  private static final int OK = 200;

  /** Exactly one of {@code answer} and {@code failure} is null. */
  private record Finished(
      LedgerClient client, long startNanos, long doneNanos, Submission answer, Throwable failure) {}

  private final DriverOptions options;
  private final Target target;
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
      Target target,
      RequestSigner signer,
      RowSource rows,
      Window window,
      WorkerStats stats) {
    this.options = options;
    this.target = target;
    this.signer = signer;
    this.rows = rows;
    this.window = window;
    this.stats = stats;
  }

  /** Every call ends by the client's own deadlines, so the loop does, too. */
  @Override
  public void run() {
    List<LedgerClient> clients =
        IntStream.range(0, target.urls().size())
            .mapToObj(first -> LedgerClient.connect(clientOptions(first)))
            .toList();
    try {
      int inFlight = options.connections();
      for (int i = 0; i < inFlight; i++) {
        call(clients.get(i % clients.size()));
      }
      while (inFlight > 0) {
        Finished call = finished.take();
        count(call);
        if (window.over(System.nanoTime())) {
          inFlight--;
        } else {
          call(call.client());
        }
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    } finally {
      clients.forEach(LedgerClient::close);
    }
  }

  private ClientOptions clientOptions(int first) {
    List<URI> order = new ArrayList<>(target.urls());
    Collections.rotate(order, -first);
    Duration grace = Duration.ofSeconds(options.graceSeconds);
    ClientOptions client = target.client(order, signer).answerWithin(grace).retryFor(grace);
    client = options.byCertificate ? client.byCertificate(target.certificates()) : client;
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
                finished.add(new Finished(ledger, startNanos, System.nanoTime(), answer, failure)));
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
