package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Client of a ledger. Thread-safe; one instance is enough for a program.
 *
 * <pre>{@code
 * try (LedgerClient ledger = LedgerClient.connect(ClientOptions.of("http://127.0.0.1:8080"))) {
 *   ledger.createLedger("EUR");
 *   ledger.createAccounts(
 *       List.of(NewAccount.of("customer:1", "EUR", 100), NewAccount.of("nostro:YZ", "EUR", 200)));
 *   Submission answer = ledger.submit(List.of(payment));
 * }
 * }</pre>
 *
 * <p><b>Retries are safe.</b> An id takes effect once, for ever. While the ledger is unavailable,
 * the client resends the same rows until {@link ClientOptions#retryFor} ends. After a crash, a
 * program resends them in the same way.
 *
 * <p><b>Failures</b> are reported as a {@link TallystickException}. Its kind gives the outcome:
 *
 * <ul>
 *   <li>{@code OUTCOME_UNKNOWN}: the rows may have settled. Resend them with the same ids.
 *   <li>any other kind: no row entered the ledger.
 * </ul>
 *
 * <p>A row that a rule refused is not a failure: its {@link RowResult} contains the reason. But
 * after a lost attempt, a refusal that depends on the moment and leaves the id free, such as {@code
 * exceeds_net_debit_cap}, is not final. The call then fails with {@code OUTCOME_UNKNOWN}, and the
 * cause has that result as its code. Send the rows again later, or {@link #abandon} their ids.
 */
public final class LedgerClient extends LedgerReader implements AutoCloseable {
  /** Maximum number of rows in a list. */
  public static final int ROWS_MAX = 8_190;

  /** Maximum bytes of names and notes in a list: the server's limit less the sender's key. */
  public static final int TEXT_BYTES_MAX = (1 << 20) - 64;

  /** Timestamp that means the current balance. */
  public static final long NOW = 0;

  private final ClientOptions options;
  private final NodeList nodes;
  private final Submitter submitter;
  private final RecordSubmitter records;
  private final int bodiesInFlight;
  private final ClientThreads threads;
  private final Combiner combiner;

  private LedgerClient(ClientOptions options, NodeList nodes) {
    super(options, nodes);
    this.options = options;
    this.nodes = nodes;
    this.submitter = new Submitter(api, retries);
    this.records = new RecordSubmitter(api, retries, submitter, scope);
    this.bodiesInFlight = options.bodiesInFlight();
    this.threads = new ClientThreads(bodiesInFlight);
    this.combiner = new Combiner(submitter::deliver, bodiesInFlight, threads);
  }

  /** Creates a client. It connects with the first request. */
  public static LedgerClient connect(ClientOptions options) {
    return new LedgerClient(options, new NodeList(options.urls()));
  }

  /**
   * Creates another client for the same ledger with changed options.
   *
   * <pre>{@code
   * ledger.with(options -> options.retryFor(Duration.ofHours(1)))
   * }</pre>
   */
  public LedgerClient with(UnaryOperator<ClientOptions> change) {
    ClientOptions changed = change.apply(options);
    return changed.urls().equals(options.urls())
        ? new LedgerClient(changed, nodes)
        : connect(changed);
  }

  public ClientOptions options() {
    return options;
  }

  // --- ledgers and accounts ---

  /**
   * Creates the ledger of a currency if it does not exist.
   *
   * @param currency ISO 4217 code, such as {@code EUR}
   */
  public LedgerInfo createLedger(String currency) {
    return declare(JsonNodeFactory.instance.objectNode().put("code", currency));
  }

  /**
   * Creates the ledger of another asset, or an issued or private one, if it does not exist.
   *
   * @param ledger with a number that ISO 4217 does not use; the scale is its number of decimal
   *     places
   * @throws TallystickException UNPROCESSABLE with the ledger's result as its code, such as {@code
   *     exists_with_different_scale}
   */
  public LedgerInfo createLedger(LedgerInfo ledger) {
    declare(ledger.declaration());
    return ledger;
  }

  private LedgerInfo declare(ObjectNode ledger) {
    JsonNode answer = retries.run(() -> api.post("/v1/ledgers", ledger));
    String result = Json.text(answer, "result");
    if (!RowResult.of(result).isSettled()) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          result,
          "The ledger " + Json.text(ledger, "code") + " could not be declared: " + result + ".");
    }
    return LedgerInfo.of(answer);
  }

  /** All ledgers. */
  public List<LedgerInfo> ledgers() {
    return List.copyOf(LedgerInfo.all(api));
  }

  /**
   * Opens accounts. The result is {@code exists} if an account already has the same values.
   *
   * @param accounts up to {@link #ROWS_MAX}
   * @return one result per account, in the same order
   * @throws TallystickException as {@link #restrictAccounts} if one of them is restricted
   */
  public List<RowResult> createAccounts(List<NewAccount> accounts) {
    return submitter.accounts(accounts);
  }

  /**
   * Restricts existing accounts for good: only their owner and operators can credit them.
   *
   * @param ids up to {@link #ROWS_MAX}
   * @return for each, in order, {@code created}, {@code exists} (already restricted), {@code
   *     account_not_found} or {@code account_not_owned}
   */
  public List<RowResult> restrictAccounts(List<String> ids) {
    return submitter.restrictions(ids);
  }

  // --- transfers ---

  /**
   * Submits transfers and waits for the results. The ledger applies them in order. Linked transfers
   * settle together or not at all.
   *
   * @param transfers up to {@link #ROWS_MAX}
   * @throws TallystickException {@code outcome_unknown} (OUTCOME_UNKNOWN) if they may have settled;
   *     {@code policy_refused} (UNPROCESSABLE) if a guarded account's policy forbids one
   */
  public Submission submit(List<Transfer> transfers) {
    return combines(transfers) ? combiner.submit(transfers.get(0)) : submitter.transfers(transfers);
  }

  /**
   * Submits transfers without waiting. Several lists can be in flight; the ledger applies them in
   * any order. If too many are in flight, this call blocks and sends the list itself. A {@linkplain
   * ClientOptions#combining combining} client blocks once 32,760 single transfers await their
   * results.
   *
   * <p>A callback of the future may block, and may call this client and wait for the result. It
   * runs on no thread that the client needs.
   */
  public CompletableFuture<Submission> submitAsync(List<Transfer> transfers) {
    return combines(transfers)
        ? combiner.submitAsync(transfers.get(0))
        : sendAsync(() -> submitter.transfers(transfers));
  }

  private <T> CompletableFuture<T> sendAsync(Supplier<T> request) {
    return threads.send(api.addedHeaders().carriedBy(request));
  }

  private boolean combines(List<Transfer> transfers) {
    return options.combines() && Combiner.accepts(transfers) && !threads.isSending();
  }

  /**
   * Submits a list as {@link #submitAsync} does, but as binary records if possible, which is
   * cheapest for client and server. The results have timestamps and amounts, but no {@link
   * RowResult#firstResult}; all are {@code waiting} if approvals are required.
   */
  public CompletableFuture<List<RowResult>> submitBulk(List<Transfer> transfers) {
    return sendAsync(() -> records.submitDetailed(transfers));
  }

  /**
   * Submits any number of transfers in parallel lists and waits for all results. This is the
   * fastest method. Lists are applied in any order unless the options allow only one list
   * {@linkplain ClientOptions#inFlight in flight}. So put transfers that depend on each other, such
   * as a hold and its post, into one chain or into successive calls.
   *
   * @param transfers read while sending. A chain is never split and has at most {@link #ROWS_MAX}
   *     rows
   * @param others receives each transfer that was not created, in order. After a crash, transfers
   *     that are sent again have the result {@code exists}
   * @return number of created transfers
   * @throws TallystickException as {@link #submit}. The kind is also {@code OUTCOME_UNKNOWN} if
   *     lists other than the failed one may have settled; the code is that of the failure
   */
  public long submitAll(Iterator<Transfer> transfers, Consumer<BulkRow> others) {
    return new BulkSubmitter(rows -> sendAsync(() -> records.submit(rows)), bodiesInFlight, others)
        .run(transfers);
  }

  /**
   * Submits one list as {@link #submitAll} does, for programs that control the order themselves.
   * The results do not contain the amounts that moved.
   *
   * @param transfers up to {@link #ROWS_MAX}, with at most {@link #TEXT_BYTES_MAX} of {@linkplain
   *     Transfer#textBytes names and notes}
   * @return one result per transfer, in the same order; all are {@code waiting} if approvals are
   *     required
   * @throws TallystickException as {@link #submit}
   */
  public List<RowResult> submitList(List<Transfer> transfers) {
    return records.submit(transfers);
  }

  /** Looks up the outcome of many transfers by their ids. */
  public KnownIds knownTransfers() {
    return KnownIds.ofTransfers(api, retries);
  }

  /** Looks up by their ids which of many accounts exist. */
  public KnownIds knownAccounts() {
    return KnownIds.ofAccounts(api, retries);
  }

  /**
   * The scope of the caller's names and numbers, for {@link io.tallystick.protocol.Id#parse}; empty
   * if it is not certain.
   */
  public Optional<String> scope() {
    return scope.find();
  }

  /**
   * Reverses what partial reversals have left of a transfer, once: a second or concurrent call
   * returns {@code exists}. If the reversal was refused, for example for lack of funds, the next
   * call makes a new attempt.
   *
   * @throws TallystickException {@code transfer_not_found} (NOT_FOUND); {@code
   *     reversal_not_possible} (UNPROCESSABLE) if the transfer moved nothing, and {@code
   *     reversal_exceeds_rest} if partial reversals have returned all of it
   */
  public Reversal reverse(TransferId id) {
    return Reversal.of(new Reversals(api, id.text()).reverse());
  }

  /**
   * Reverses a part of a transfer. Its id works as that of any transfer: a retry returns {@code
   * exists}, and a refusal can use it up.
   *
   * @throws TallystickException as {@link #reverse(TransferId)}; {@code reversal_exceeds_rest}
   *     (UNPROCESSABLE) if less is left, and {@code reversals_too_many} if the 64th would leave a
   *     rest
   */
  public Reversal reverse(TransferId original, PartialReversal part) {
    return Reversal.of(new Reversals(api, original.text()).reverse(part));
  }

  /**
   * Reads what became of transfers, such as those that wait for approvals. Unlike sending them
   * again, this never opens a new request.
   *
   * @param transfers as they were submitted
   */
  public List<TransferState> states(List<Transfer> transfers) {
    return new TransferStates(api, retries).read(transfers);
  }

  /**
   * Uses up the ids of transfers that have not settled, and ends their request for approvals. Pay
   * another way only for rows that {@linkplain TransferState#canNeverSettle can never settle}.
   *
   * @param transfers as they were submitted
   */
  public List<TransferState> abandon(List<Transfer> transfers) {
    return new TransferStates(api, retries).abandon(transfers);
  }

  /** As {@link #states}, for the current attempt to reverse the rest of a transfer. */
  public TransferState reversalState(TransferId original) {
    return TransferState.of(new Reversals(api, original.text()).state());
  }

  /** As {@link #states}, for a partial reversal. */
  public TransferState reversalState(TransferId original, PartialReversal part) {
    return TransferState.of(new Reversals(api, original.text()).state(part));
  }

  /** As {@link #abandon}, for the current attempt. A later {@link #reverse} makes a new one. */
  public TransferState abandonReversal(TransferId original) {
    JsonNode response = new Reversals(api, original.text()).abandon();
    return Outcomes.afterSubmission(() -> TransferState.of(response));
  }

  /** As {@link #abandon}, for a partial reversal. */
  public TransferState abandonReversal(TransferId original, PartialReversal part) {
    JsonNode response = new Reversals(api, original.text()).abandon(part);
    return Outcomes.afterSubmission(() -> TransferState.of(response));
  }

  /** Manages limited keys and net debit caps. */
  public Participants participants() {
    return new Participants(api, retries);
  }

  /** The HTTP client, for requests that have no method here. */
  public ApiClient api() {
    return api;
  }

  /**
   * Waits for the results of combined calls, and frees the client's threads and connections. Other
   * lists in flight finish in the background. Close {@link BatchEvents} and a following {@link
   * ChangeFeed} separately.
   */
  @Override
  public void close() {
    combiner.close();
    threads.close();
    api.closeConnections();
  }
}
