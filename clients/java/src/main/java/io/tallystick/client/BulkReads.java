package io.tallystick.client;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.Checks;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Reads thousands of transfers or accounts in one request. Any number of ids may be passed; results
 * have their order, and are empty for what does not exist or is hidden from the caller.
 * Thread-safe.
 *
 * <p>A node without these requests gets a single read for each id instead.
 */
public final class BulkReads {
  /** Maximum number of transfers of each account in {@link #latestTransfers}. */
  public static final int LATEST_MAX = Pages.PAGE_ROWS;

  private static final int SINGLE_READS_IN_FLIGHT = 8;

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
        new Read<>(
            "/v1/transfers/lookup",
            body(),
            json -> field(json, "transfer", this::transfer),
            "/v1/transfers/",
            "",
            row -> SettledTransfer.of(row, listedIds)));
  }

  /**
   * As {@link LedgerClient#account} for each id. For consistent balances use {@link
   * LedgerClient#balances}.
   */
  public List<Optional<Account>> accounts(List<String> ids) {
    return each(
        ids,
        new Read<>(
            "/v1/accounts/lookup",
            body(),
            json ->
                field(json, "account", account -> Account.of(account.<JsonNode>readValueAsTree())),
            "/v1/accounts/",
            "",
            Account::of));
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
        new Read<>(
            "/v1/accounts/transfers",
            body().put("from", Long.toString(fromNs)).put("limit", limit),
            this::latest,
            "/v1/accounts/",
            "/transfers?from=" + fromNs + "&limit=" + limit,
            page -> JsonStream.read(page, this::latest).orElseThrow()));
  }

  /**
   * The open holds with one of these accounts as payer, payee or agent, each once.
   *
   * @throws TallystickException {@code method_not_allowed} from a node without this request
   */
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
   * One kind of read, in bulk and singly.
   *
   * @param result reads one result of the bulk response
   * @param before a single read's path before the id
   * @param after the rest of that path
   * @param single converts the response of a single read
   */
  private record Read<T>(
      String path,
      ObjectNode options,
      JsonStream.Reader<Optional<T>> result,
      String before,
      String after,
      Function<JsonNode, T> single) {}

  private <T> List<Optional<T>> each(List<String> ids, Read<T> read) {
    List<Optional<T>> results = new ArrayList<>(ids.size());
    while (results.size() < ids.size()) {
      // A response may cover only the first of the ids.
      results.addAll(some(part(ids, results.size()), read));
    }
    return results;
  }

  private <T> List<Optional<T>> some(List<String> ids, Read<T> read) {
    ObjectNode body = read.options().deepCopy();
    ids.forEach(body.putArray("ids")::add);
    JsonStream.Reader<List<Optional<T>>> response =
        json -> field(json, "results", array -> list(array, read.result())).orElse(List.of());
    List<Optional<T>> results;
    try {
      results = retries.run(() -> api.ask(read.path(), body, response));
    } catch (TallystickException refused) {
      if (refused.is(ProtocolError.METHOD_NOT_ALLOWED)) {
        return singly(ids, read);
      }
      throw refused;
    }
    Checks.inRange(results.size(), 1, ids.size(), "results of a bulk read");
    return results;
  }

  private <T> List<Optional<T>> singly(List<String> ids, Read<T> read) {
    ExecutorService readers =
        Executors.newFixedThreadPool(SINGLE_READS_IN_FLIGHT, new DaemonThreads("ledger-reads"));
    try {
      return ids.stream()
          .map(id -> CompletableFuture.supplyAsync(() -> single(id, read), readers))
          .toList()
          .stream()
          .map(CompletableFuture::join)
          .toList();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof TallystickException known ? known : failed;
    } finally {
      readers.shutdownNow();
    }
  }

  private <T> Optional<T> single(String id, Read<T> read) {
    return ServerCodes.unlessAbsent(
            () -> api.get(read.before() + ApiClient.encode(id) + read.after()))
        .map(read.single());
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
