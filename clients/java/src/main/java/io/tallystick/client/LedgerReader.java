package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The part of {@link LedgerClient} that reads transfers, accounts and batches. Thread-safe. */
public abstract sealed class LedgerReader permits LedgerClient {
  private static final String TRANSFERS = "/v1/transfers";
  private static final String ACCOUNTS = "/v1/accounts";
  private static final String SEALED_TYPE = "application/vnd.tallystick.batch";

  final ApiClient api;
  final Retries retries;
  final Scope scope;
  private final BalanceReads balances;

  LedgerReader(ClientOptions options, NodeList nodes) {
    this.api = options.connect(nodes);
    this.retries = options.retries(nodes);
    this.scope = new Scope(api, options);
    this.balances = new BalanceReads(api, retries);
  }

  // --- transfers ---

  /**
   * Finds a transfer that settled or was finally refused: check {@link SettledTransfer#isCreated}.
   */
  public Optional<SettledTransfer> transfer(TransferId id) {
    return find(TRANSFERS + "/" + ApiClient.encode(id.text()), this::settled);
  }

  /**
   * Returns the internal id of a transfer that the caller sent. It is valid for every participant,
   * whereas a participant's own ids have no meaning for others.
   *
   * @throws TallystickException {@code transfer_not_found} (NOT_FOUND), unless the client can
   *     derive the id itself
   */
  public Id internalId(TransferId id) {
    return scope.internalId(id);
  }

  /** Finds settled transfers, newest first. Pages load lazily; the stream needs no close. */
  public Stream<SettledTransfer> transfers(TransferQuery query) {
    return listed(query.on(TRANSFERS), "transfers");
  }

  /**
   * Counts and adds up posted transfers, as of the start of the call; sorted by ledger and group.
   *
   * @throws TallystickException {@code groups_too_many} (UNPROCESSABLE) beyond 10,000 groups
   */
  public List<Sum> sums(SumQuery query) {
    return SumPages.addUp(api, query, counted -> {});
  }

  /** Finds the open escrows with an account as payer, payee or agent, newest first. */
  public Stream<SettledTransfer> escrows(String account) {
    String path = ofAccount(account).on("/v1/escrows");
    return listed(path, "escrows");
  }

  /** Finds the open holds with an account as payer, payee or agent, newest first. */
  public Stream<SettledTransfer> holdsOf(String account) {
    return holds(ofAccount(account));
  }

  /** Finds a ledger's open holds that the caller may see, newest first. */
  public Stream<SettledTransfer> holdsIn(String ledger) {
    return holds(QueryText.EMPTY.with("ledger", ledger));
  }

  private static QueryText ofAccount(String account) {
    return QueryText.EMPTY.with("account", Arguments.text("account", account));
  }

  private Stream<SettledTransfer> holds(QueryText query) {
    return listed(query.on("/v1/holds"), "holds");
  }

  /** Reads many transfers, accounts, histories or open holds in one request. */
  public BulkReads bulk() {
    return new BulkReads(api, retries, scope);
  }

  /** Reads the change feed from its beginning. */
  public ChangeFeed changes() {
    return changes(ChangeFeed.START);
  }

  /**
   * Reads the change feed: the settled transfers and expired holds that the caller may see. Store
   * each change's cursor in the same transaction as its effect, and resume with it after a restart.
   *
   * @param after a {@link Change#cursor}, {@link ChangeFeed#START} or {@link ChangeFeed#NOW}
   */
  public ChangeFeed changes(String after) {
    return new ChangeFeed(api, scope, Arguments.text("after", after));
  }

  // --- accounts ---

  /** Finds an account; empty if it does not exist or the caller may not see it. */
  public Optional<Account> account(String id) {
    return find(path(id), Account::of);
  }

  /**
   * Finds an account with its balances at an earlier time.
   *
   * @param timestampNs nanoseconds since 1970
   * @throws TallystickException {@code history_not_kept} (UNPROCESSABLE) if the account does not
   *     have the flag {@code HISTORY} and the time is not recent
   */
  public Optional<Account> accountAt(String id, long timestampNs) {
    return find(path(id) + "?at=" + timestampNs, Account::of);
  }

  /**
   * Reads the balances of many accounts at one point in time.
   *
   * @param accounts their names, any number
   * @param timestampNs nanoseconds since 1970, or {@link LedgerClient#NOW}. Earlier times, and more
   *     than 1,000 accounts, require accounts with the flag {@code HISTORY}, unless the time is
   *     recent
   */
  public BalanceSheet balances(Collection<String> accounts, long timestampNs) {
    return balances.at(List.copyOf(accounts), timestampNs);
  }

  /** Finds accounts, oldest first. */
  public Stream<Account> accounts(AccountQuery query) {
    return PageStream.of(api, query.on(ACCOUNTS), "accounts", Account::of);
  }

  /** Reads an account's transfers, newest first. */
  public Stream<SettledTransfer> transfersOf(String account, HistoryQuery query) {
    return listed(query.on(path(account) + "/transfers"), "transfers");
  }

  /** Reads the balances after each transfer, newest first; requires the flag {@code HISTORY}. */
  public Stream<BalanceAt> balancesOf(String account, HistoryQuery query) {
    return PageStream.of(api, query.on(path(account) + "/balances"), "balances", BalanceAt::of);
  }

  // --- batches ---

  /**
   * Streams batches as the ledger seals them.
   *
   * @param eventId {@link BatchEvents#lastEventId} of an earlier stream, or {@code 0} for the
   *     beginning
   */
  public BatchEvents batchesAfter(String eventId) {
    return new BatchEvents(api, retries, eventId);
  }

  /**
   * Reads a batch's transfers that the caller may see, in order. <b>The list includes refused and
   * abandoned transfers</b>, with the amounts that they asked for: check {@link
   * SettledTransfer#isCreated}. To follow what settled, use {@link #changes}.
   */
  public List<SettledTransfer> transfersIn(BatchHeader batch) {
    return transfersIn(batch.height());
  }

  /**
   * As {@link #transfersIn(BatchHeader)}, by height. <b>The list includes refused transfers.</b>
   */
  public List<SettledTransfer> transfersIn(long height) {
    JsonNode records = api.get("/v1/batches/" + height + "/records").path("records");
    Stream.Builder<SettledTransfer> transfers = Stream.builder();
    for (JsonNode record : records) {
      if (record.has("debit_account_id")) {
        transfers.add(settled(record));
      }
    }
    return transfers.build().toList();
  }

  /**
   * Reads a batch with all its records; empty if the ledger has not reached that height. Requires
   * the role {@code auditor} or {@code operator}.
   */
  public Optional<SealedBatch> sealedBatch(long height) {
    return ServerCodes.unlessAbsent(
        () -> SealedBatch.of(api.getBytes("/v1/batches/" + height, SEALED_TYPE), scope));
  }

  private static String path(String account) {
    return ACCOUNTS + "/" + ApiClient.encode(account);
  }

  private <T> Optional<T> find(String path, Function<JsonNode, T> as) {
    return ServerCodes.unlessAbsent(() -> as.apply(api.get(path)));
  }

  private Stream<SettledTransfer> listed(String path, String list) {
    return PageStream.of(api, path, Page.ofTransfers(list, scope), Pages.PAGE_ROWS);
  }

  private SettledTransfer settled(JsonNode json) {
    return SettledTransfer.of(json, scope);
  }
}
