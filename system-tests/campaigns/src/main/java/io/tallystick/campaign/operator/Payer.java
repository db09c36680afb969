package io.tallystick.campaign.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.campaign.operator.Evidence.Ack;
import io.tallystick.campaign.operator.Evidence.History;
import io.tallystick.campaign.operator.Evidence.Reading;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.TransferQuery;
import io.tallystick.load.process.Gauges;
import io.tallystick.load.process.Sleep;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The client of one node's process: it pays, reads all transfers back, and notes where they are
 * stored.
 */
final class Payer implements Runnable {
  private static final long PAUSE_MS = 500;
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

  /** The age that an archive reports may be out of date by this much. */
  private static final long ARCHIVE_LAG_MS = 2_000;

  private final Machine machine;
  private final NodeProcess process;
  private final Observations seen;
  private final LedgerClient client;
  private final TreeMap<Long, Long> sealedByMs = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
  private volatile History history;
  private volatile long servedMs = -1;

  Payer(Machine machine, NodeProcess process, URI url, Observations seen) {
    this.machine = machine;
    this.process = process;
    this.seen = seen;
    this.client = connect(url);
  }

  static LedgerClient connect(URI url) {
    return LedgerClient.connect(
        ClientOptions.of(url).answerWithin(ANSWER_TIMEOUT).retryFor(Duration.ZERO));
  }

  /** Returns whether the transfer was acknowledged. */
  static boolean pay(ApiClient api, String id, long amount) {
    String row =
        "{'id':'%s','debit_account_id':'a','credit_account_id':'b','amount':%s,'ledger':'EUR','code':1}"
            .formatted(id, amount);
    return Json.text(post(api, "/v1/transfers", row), "result").equals("created");
  }

  private static JsonNode post(ApiClient api, String path, String body) {
    return api.post(
        path, Json.parseOrNull(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
  }

  /** The history in which the node runs; empty until it has served, and after its end. */
  Optional<History> history() {
    return process.alive() ? Optional.ofNullable(history) : Optional.empty();
  }

  /** Whether a payment that was sent after this time has been acknowledged and read back. */
  boolean servedAfter(long ms) {
    return servedMs > ms;
  }

  @Override
  public void run() {
    while (process.alive()) {
      try {
        history = history == null ? identify() : history;
        payAndRead();
      } catch (TallystickException unanswered) {
        // The invariants are about acknowledged transfers only.
      }
      Sleep.forMs(PAUSE_MS);
    }
  }

  /**
   * The API does not distinguish two recoveries of one epoch. So the first payment of an epoch has
   * the history's number as its amount; the recovered node makes it, since it serves first.
   */
  private History identify() {
    ApiClient api = client.api();
    long epoch = StatusDocument.of(api.get("/v1/status")).epoch();
    if (api.get("/v1/accounts").path("accounts").isEmpty()) {
      post(api, "/v1/ledgers", "{'code':'EUR'}");
      post(
          api,
          "/v1/accounts",
          "[{'id':'a','ledger':'EUR','code':1},{'id':'b','ledger':'EUR','code':1}]");
    }
    History presumed =
        machine
            .recovered()
            .filter(own -> own.epoch() == epoch)
            .orElseGet(() -> seen.ofEpoch(epoch));
    pay(api, "epoch-" + epoch, presumed.number());
    return seen.history(api.get("/v1/transfers/epoch-" + epoch).path("amount").asInt());
  }

  private void payAndRead() {
    String id = seen.nextId();
    long sentMs = seen.nowMs();
    boolean isPaid = pay(client.api(), id, 1);
    if (isPaid) {
      seen.add(new Ack(id, history, machine.disk(), sentMs, seen.nowMs()));
    }
    long startMs = seen.nowMs();
    List<SettledTransfer> all = client.transfers(TransferQuery.ALL).toList();
    seen.add(this, new Reading(history, machine.disk(), startMs, upTo(Long.MAX_VALUE, all)));
    noteSources(all);
    servedMs = isPaid ? sentMs : servedMs;
  }

  private void noteSources(List<SettledTransfer> all) {
    StatusDocument status = StatusDocument.of(client.api().get("/v1/status"));
    long sealed = status.sealedHeight();
    long nowMs = seen.nowMs();
    sealedByMs.put(nowMs, sealed);
    seen.contains(machine.disk(), upTo(sealed, all));
    if (status.leads()) {
      seen.contains(machine.keyspace(), upTo(status.journalledHeight(), all));
    }
    String metrics =
        new String(client.api().getBytes("/metrics", "text/plain"), StandardCharsets.UTF_8);
    if (Gauges.value(metrics, "tallystick_archive_failing").orElse(1) == 0) {
      long ageMs =
          Math.round(1_000 * Gauges.value(metrics, "tallystick_archive_age_seconds").orElseThrow());
      long archived = sealedByMs.floorEntry(nowMs - ageMs - ARCHIVE_LAG_MS).getValue();
      seen.contains(machine.archive(), upTo(archived, all));
    }
  }

  private static Set<String> upTo(long height, List<SettledTransfer> all) {
    return all.stream()
        .filter(one -> one.height() <= height)
        .map(SettledTransfer::name)
        .collect(Collectors.toSet());
  }
}
