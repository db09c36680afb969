package io.tallystick.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.CommonError;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.cli.view.Receipt;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Transfer;
import io.tallystick.options.Console;
import io.tallystick.toolkit.format.Progress;
import io.tallystick.toolkit.format.Quantities;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Demonstrates a running node: declares ledgers, creates accounts, settles transfers, gets a
 * receipt.
 */
public final class DemoRun {
  private static final long WATCH_MS = 100;
  private static final long JOURNAL_WAIT_MS = 120_000;
  private static final long NANOS_PER_MS = 1_000_000L;

  private final LedgerClient client;
  private final DemoPlan plan;
  private final Console console;
  private final LongSupplier nanoTime;

  /**
   * @param client retries while the node is unavailable
   */
  public DemoRun(LedgerClient client, DemoPlan plan, Console console, LongSupplier nanoTime) {
    this.client = client;
    this.plan = plan;
    this.console = console;
    this.nanoTime = nanoTime;
  }

  /** Name of the transfer whose receipt is shown. */
  public String receiptId() {
    return "demo:receipt:" + Long.toHexString(plan.run());
  }

  /**
   * Declares ledgers, creates accounts and settles the transfers.
   *
   * @return settled transfers, duration and heights
   */
  public ObjectNode settle() {
    DemoWorkload workload = new DemoSetup(client, console).run(plan);
    DemoLoad load = new DemoLoad(client.api(), plan, workload);
    long start = nanoTime.getAsLong();
    try (ProgressLine progress = new ProgressLine(console, nanoTime)) {
      load.run(() -> progress.update(() -> progressText(load.settled(), start)), WATCH_MS);
      progress.finish(progressText(load.settled(), start));
    }
    long elapsed = nanoTime.getAsLong() - start;
    submitReceiptTransfer();
    return JsonNodeFactory.instance
        .objectNode()
        .put("transfers", load.settled())
        .put("refused", plan.transfers() - load.settled())
        .put("elapsed_ms", elapsed / NANOS_PER_MS)
        .put("transfers_per_second", Quantities.perSecond(load.settled(), elapsed));
  }

  /**
   * Waits until the journal contains everything settled.
   *
   * @return the journalled height
   */
  public long awaitJournal() {
    long settled = status().settledHeight();
    long start = nanoTime.getAsLong();
    try (ProgressLine progress = new ProgressLine(console, nanoTime)) {
      while (true) {
        long journalled = status().journalledHeight();
        long waitedMs = (nanoTime.getAsLong() - start) / NANOS_PER_MS;
        if (journalled >= settled || waitedMs > JOURNAL_WAIT_MS) {
          progress.finish(journalText(journalled, settled));
          return journalled;
        }
        progress.update(() -> journalText(journalled, settled));
        pause();
      }
    }
  }

  /** The receipt of this run's named transfer. */
  public Receipt receipt() {
    return Receipt.of(
        client.api().get("/v1/transfers/" + ApiClient.encode(receiptId()) + "/proof"));
  }

  public JsonNode ledgers() {
    return client.api().get("/v1/ledgers").path("ledgers");
  }

  private void submitReceiptTransfer() {
    Transfer transfer =
        Transfer.withId(receiptId())
            .debit(DemoWorkload.accountName(0))
            .credit(DemoWorkload.accountName(DemoWorkload.LEDGERS.size()))
            .amount(12_50)
            .ledger(DemoWorkload.LEDGERS.get(0))
            .code(DemoWorkload.CODE)
            .build();
    client.submit(List.of(transfer));
  }

  private StatusDocument status() {
    return StatusDocument.of(client.api().get("/v1/status"));
  }

  private String progressText(long settled, long start) {
    long elapsed = nanoTime.getAsLong() - start;
    StatusDocument status = status();
    return "transfers %s  %s settled, %s, height %s, journalled %s"
        .formatted(
            Progress.bar(settled, plan.transfers()),
            Quantities.count(settled),
            Quantities.rate(settled, elapsed),
            Quantities.count(status.settledHeight()),
            Quantities.count(status.journalledHeight()));
  }

  private static String journalText(long journalled, long settled) {
    return "journal   "
        + Progress.bar(journalled, settled)
        + "  height "
        + Quantities.count(journalled)
        + " of "
        // Another batch may have settled since that query.
        + Quantities.count(Math.max(settled, journalled));
  }

  private static void pause() {
    try {
      Thread.sleep(WATCH_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommonError.INTERRUPTED.error("The demonstration was interrupted.", e);
    }
  }
}
