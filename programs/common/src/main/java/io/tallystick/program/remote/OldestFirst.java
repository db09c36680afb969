package io.tallystick.program.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.TransferQuery;
import io.tallystick.program.ledger.Ledger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Reads transfers in the order of time; searches return the newest first. Thread-safe. */
final class OldestFirst {
  /** The year 2000: no ledger is older. */
  private static final long FIRST_NS = 946_684_800_000_000_000L;

  /** Each event and each expiry of a batch takes one nanosecond. */
  private static final long BATCH_NS_MAX = 2L * Ledger.ROWS_MAX;

  private static final int SAMPLE_ROWS = 100;

  private final LedgerClient client;

  /** Ledger codes by account name. */
  private final Map<String, String> ledgers = new ConcurrentHashMap<>();

  OldestFirst(LedgerClient client) {
    this.client = client;
  }

  /** The ledger interprets small numbers other than 0 as seconds or milliseconds. */
  static long from(long timestampNs) {
    return timestampNs < FIRST_NS ? 0 : timestampNs;
  }

  /**
   * Those of some ledgers. Times are inclusive, in nanoseconds since 1970. It reads whole batches,
   * but searches for them first, since each renewal of a lease has a batch too.
   */
  void in(Set<String> codes, long fromNs, long toNs, Consumer<SettledTransfer> each) {
    SortedSet<Long> heights = new TreeSet<>();
    codes.forEach(code -> addHeights(code, fromNs, toNs, heights));
    for (long height : heights) {
      client.transfersIn(height).stream()
          .filter(one -> one.timestampNs() >= fromNs && one.timestampNs() <= toNs)
          .filter(one -> codes.contains(one.transfer().ledger()))
          .forEach(each);
    }
  }

  private void addHeights(String ledger, long fromNs, long toNs, Set<Long> heights) {
    TransferQuery query = TransferQuery.ALL.ledger(ledger).from(from(fromNs));
    for (long endNs = toNs; endNs >= fromNs; ) {
      List<SettledTransfer> sample =
          Pages.transfers(client.api(), query.to(endNs).on("/v1/transfers"), SAMPLE_ROWS)
              .limit(SAMPLE_ROWS)
              .toList();
      sample.forEach(one -> heights.add(one.height()));
      if (sample.size() < SAMPLE_ROWS) {
        return;
      }
      // Skips the rest of the last batch. The step may reach into earlier batches, so they count.
      SettledTransfer last = sample.get(SAMPLE_ROWS - 1);
      endNs = last.timestampNs() - BATCH_NS_MAX;
      LongStream.range(Math.max(1, heightAt(endNs)), last.height()).forEach(heights::add);
    }
  }

  /** The same of one account, without reading others. */
  void of(String account, long fromNs, long toNs, Consumer<SettledTransfer> each) {
    Optional<String> ledger = ledgerOf(account);
    if (fromNs > toNs || ledger.isEmpty() || isNothingSince(ledger.get(), fromNs, toNs)) {
      return;
    }
    AccountHistory.forEach(
        client.api(), AccountHistory.path(account, fromNs) + "&to=" + toNs, each);
  }

  /** Empty for an account that does not exist. */
  private Optional<String> ledgerOf(String account) {
    String known = ledgers.get(account);
    if (known != null) {
      return Optional.of(known);
    }
    Optional<String> ledger = client.account(account).map(found -> found.opened().ledger());
    ledger.ifPresent(code -> ledgers.put(account, code));
    return ledger;
  }

  /**
   * Whether the ledger has no transfers in a past period, which is common. One search is cheaper
   * than reading the account's history back to that time.
   */
  private boolean isNothingSince(String ledger, long fromNs, long toNs) {
    if (toNs == Long.MAX_VALUE) {
      return false;
    }
    JsonNode first =
        client
            .api()
            .get(
                "/v1/transfers?ledger=%s&from=%d&to=%d&limit=1"
                    .formatted(ledger, from(fromNs), toNs));
    return first.path("transfers").isEmpty() && Json.text(first, "cursor").isEmpty();
  }

  /** The batch of the newest transfer at a time or before; 0 if there is none. */
  private long heightAt(long timestampNs) {
    return timestampNs < FIRST_NS
        ? 0
        : newest(TransferQuery.ALL.to(timestampNs)).map(SettledTransfer::height).orElse(0L);
  }

  private Optional<SettledTransfer> newest(TransferQuery query) {
    return Pages.transfers(client.api(), query.on("/v1/transfers"), 1).findFirst();
  }
}
