package io.tallystick.client;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.Checks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads thousands of transfers or accounts in one request. Any number of ids may be passed; results
 * have their order, and are empty for what does not exist or is hidden from the caller.
 * Thread-safe.
 */
public final class BulkReads {
  /** Maximum number of transfers of each account in {@link #latestTransfers}. */
  public static final int LATEST_MAX = Pages.PAGE_ROWS;

  private final ApiClient api;
  private final Retries retries;
  private final ListedIds listedIds;

  /**
   * The end of an account's history.
   *
   * @param transfers newest first
   * @param hasOlder whether the limit cut off older ones
   */
  public record Latest(List<SettledTransfer> transfers, boolean hasOlder) {}

  BulkReads(ApiClient api, Retries retries, ListedIds listedIds) {
    this.api = api;
    this.retries = retries;
    this.listedIds = listedIds;
  }

  /** As {@link LedgerClient#transfer} for each id. */
  public List<Optional<SettledTransfer>> transfers(List<TransferId> ids) {
    return each(
        ids.stream().map(TransferId::text).toList(),
        "/v1/transfers/lookup",
        body(),
        json -> field(json, "transfer", this::transfer));
  }

  /**
   * As {@link LedgerClient#account} for each id. For consistent balances use {@link
   * LedgerClient#balances}.
   */
  public List<Optional<Account>> accounts(List<String> ids) {
    return each(
        ids,
        "/v1/accounts/lookup",
        body(),
        json -> field(json, "account", account -> Account.of(account.<JsonNode>readValueAsTree())));
  }

  /**
   * The latest transfers of each account.
   *
   * @param fromNs not before, in nanoseconds since 1970; 0 for any time
   * @param limit of each account, 1 to {@link #LATEST_MAX}
   */
  public List<Optional<Latest>> latestTransfers(List<String> accounts, long fromNs, int limit) {
    return each(
        accounts,
        "/v1/accounts/transfers",
        body().put("from", Long.toString(fromNs)).put("limit", limit),
        this::latest);
  }

  /** The open holds with one of these accounts as payer, payee or agent, each once. */
  public List<SettledTransfer> openHolds(List<String> accounts) {
    Map<String, SettledTransfer> holds = new LinkedHashMap<>();
    for (int from = 0; from < accounts.size(); from += LedgerClient.ROWS_MAX) {
      ObjectNode body = body();
      part(accounts, from).forEach(body.putArray("ids")::add);
      Page<SettledTransfer> page;
      do {
        page =
            retries.run(
                () -> api.ask("/v1/accounts/holds", body, Page.ofTransfers("holds", listedIds)));
        page.rows().forEach(hold -> holds.putIfAbsent(hold.internalId(), hold));
        body.put("cursor", page.cursor());
      } while (!page.isLast());
    }
    return List.copyOf(holds.values());
  }

  /**
   * @param options the request's fields beside the ids
   * @param result reads one result of the response
   */
  private <T> List<Optional<T>> each(
      List<String> ids, String path, ObjectNode options, JsonStream.Reader<Optional<T>> result) {
    JsonStream.Reader<List<Optional<T>>> response =
        json -> field(json, "results", array -> list(array, result)).orElse(List.of());
    List<Optional<T>> results = new ArrayList<>(ids.size());
    while (results.size() < ids.size()) {
      List<String> asked = part(ids, results.size());
      ObjectNode body = options.deepCopy();
      asked.forEach(body.putArray("ids")::add);
      List<Optional<T>> answered = retries.run(() -> api.ask(path, body, response));
      // A response may cover only the first of the ids.
      Checks.inRange(answered.size(), 1, asked.size(), "results of a bulk read");
      results.addAll(answered);
    }
    return results;
  }

  private SettledTransfer transfer(JsonParser json) throws IOException {
    return SettledTransferReader.read(json, listedIds);
  }

  /** Empty for an account that was not found: its result has no list. */
  private Optional<Latest> latest(JsonParser json) throws IOException {
    List<SettledTransfer> transfers = new ArrayList<>();
    Set<String> present = new HashSet<>();
    JsonStream.fields(
        json,
        name -> {
          present.add(name);
          if (name.equals("transfers")) {
            transfers.addAll(list(json, this::transfer));
          }
        });
    return present.contains("transfers")
        ? Optional.of(new Latest(transfers, present.contains("cursor")))
        : Optional.empty();
  }

  private static <T> Optional<T> field(JsonParser json, String wanted, JsonStream.Reader<T> value)
      throws IOException {
    List<T> found = new ArrayList<>(1);
    JsonStream.fields(
        json,
        name -> {
          if (name.equals(wanted)) {
            found.add(value.read(json));
          }
        });
    return found.stream().findFirst();
  }

  private static <T> List<T> list(JsonParser json, JsonStream.Reader<T> element)
      throws IOException {
    List<T> all = new ArrayList<>();
    JsonStream.elements(json, () -> all.add(element.read(json)));
    return all;
  }

  private static List<String> part(List<String> ids, int from) {
    return ids.subList(from, Math.min(ids.size(), from + LedgerClient.ROWS_MAX));
  }

  private static ObjectNode body() {
    return JsonNodeFactory.instance.objectNode();
  }
}
