package io.tallystick.program.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.Lazy;
import io.tallystick.client.Balances;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
import io.tallystick.client.RestoreState;
import io.tallystick.client.RowResult;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Submission;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.client.TransferQuery;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.AcceptorCodes;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.ApprovalPolicy;
import io.tallystick.program.ledger.ChainRow;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForeignActivity;
import io.tallystick.program.ledger.HistoryRead;
import io.tallystick.program.ledger.HoldRoom;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.LedgerIdentity;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.RefusedTransfers;
import io.tallystick.program.ledger.RequestState;
import io.tallystick.program.ledger.Restore;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.protocol.Id;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A ledger on a server. Thread-safe. */
public final class RemoteLedger implements Ledger {

  private final LedgerClient client;
  private final Predicate<Settled> isOurs;
  private final Consumer<String> warnings;
  private final Lazy<Optional<Path>> snapshotFolder;
  private final OwnAccounts own;
  private final Authorship authorship;
  private final ForeignMoney foreign;
  private final CardholderReads cardholders;
  private final OldestFirst inOrder;

  /** The last restore when it was first asked for; negative before. */
  private final AtomicLong knownRestore = new AtomicLong(-1);

  /**
   * The ledger behind a client.
   *
   * @param client of the participant that owns the accounts
   * @param isOurs selects this program's transfers among those of all programs of the participant
   */
  public RemoteLedger(LedgerClient client, Predicate<Settled> isOurs) {
    this(client, isOurs, warning -> {}, Optional.empty());
  }

  /**
   * The same, for a ledger with real money.
   *
   * @param warnings receives a line for each condition that an operator should know of
   */
  public RemoteLedger(
      LedgerClient client,
      Predicate<Settled> isOurs,
      Consumer<String> warnings,
      Optional<Path> snapshotFolder) {
    this.isOurs = isOurs;
    // A drill would replace the live snapshots.
    this.snapshotFolder = new Lazy<>(() -> snapshotFolder.filter(any -> !identity().isDrill()));
    this.client = client;
    this.warnings = warnings;
    this.own = new OwnAccounts(client, warnings);
    this.inOrder = new OldestFirst(client);
    this.authorship = new Authorship(own::owner);
    this.foreign = new ForeignMoney(this, client, own, authorship);
    this.cardholders = new CardholderReads(client, authorship);
  }

  @Override
  public Map<String, Integer> scales(Set<String> ledgers) {
    return own.scales(ledgers);
  }

  @Override
  public void open(List<AccountDraft> accounts) {
    own.open(accounts);
  }

  /**
   * Restricts the accounts that an earlier release opened. Once that is done, it costs one request.
   */
  public void restrictOlderAccounts() {
    own.restrictOlder();
  }

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
    boolean isQuarantine = !rows.isEmpty() && rows.get(0).code() == Codes.QUARANTINE_CONTROL;
    if (!isQuarantine) {
      own.requireOpen(rows);
    }
    // Every row of every program passes here, so no step escapes the check of the policy.
    ControlPolicy.requireEffective(client, rows);
    List<Transfer> transfers = rows.stream().map(Translation::transfer).toList();
    // Approvers and a console's tab show what they sign, and records have no names of accounts.
    if (rows.stream().anyMatch(Ops::isApproval)) {
      return CompletableFuture.completedFuture(WaitingRows.request(client, transfers));
    }
    return client.options().externalSigner().isPresent()
        ? client.submitAsync(transfers).thenApply(Submission::rows)
        : client.submitBulk(transfers);
  }

  @Override
  public ApprovalPolicy approvalPolicy() {
    return ControlPolicy.read(client, Ops.CONTROL);
  }

  @Override
  public boolean guardsImports() {
    return ControlPolicy.hasApprovers(client, this::isPolicyLost);
  }

  @Override
  public OptionalLong refusedAmount(Id id) {
    return client.transfer(TransferId.of(id)).stream()
        .filter(found -> !found.isCreated())
        .mapToLong(found -> found.transfer().amount())
        .findFirst();
  }

  @Override
  public Map<String, Balances> cardholderBalances(Collection<String> accounts, long atNs) {
    return cardholders.balances(List.copyOf(accounts), atNs);
  }

  @Override
  public void history(String account, long fromNs, Predicate<Settled> wantsMore) {
    cardholders.history(account, fromNs, wantsMore);
  }

  @Override
  public void histories(List<HistoryRead> reads) {
    cardholders.histories(reads);
  }

  @Override
  public LedgerIdentity identity() {
    JsonNode node = client.api().get("/v1/identity");
    return new LedgerIdentity(node.path("cluster_id").asText(), node.path("drill").asBoolean());
  }

  @Override
  public long epoch() {
    return client.api().get("/v1/ledgers").path("epoch").asLong();
  }

  @Override
  public Optional<Path> snapshotFolder() {
    return snapshotFolder.get();
  }

  @Override
  public void warn(String message) {
    warnings.accept(message);
  }

  /** Fails for good if the ledger went back while this program ran: its caches are then wrong. */
  @Override
  public Optional<Restore> lastRestore() {
    RestoreState state = RestoreState.read(client.api());
    knownRestore.compareAndSet(-1, state.epoch());
    if (knownRestore.get() != state.epoch()) {
      throw ProgramError.LEDGER_RESTORED.error(
          "the ledger was restored while this program was running: restart the program");
    }
    OptionalLong confirmedNs =
        state.isConfirmed() ? OptionalLong.of(state.confirmedNs()) : OptionalLong.empty();
    return state.epoch() > 0
        ? Optional.of(new Restore(state.epoch(), confirmedNs))
        : Optional.empty();
  }

  @Override
  public SortedMap<Long, List<Settled>> discarded() {
    return DiscardedLists.read(client.api());
  }

  /** Only a policy lets an account be debited. */
  @Override
  public boolean isPolicyLost() {
    boolean isLost =
        balances(List.of(Ops.CONTROL), NOW).get(Ops.CONTROL).debitsPosted() > 0
            || ControlPolicy.isReportedLost(client);
    if (isLost) {
      warnings.accept(ControlPolicy.LOST);
    }
    return isLost;
  }

  @Override
  public PublicId publicId(Id id) {
    return new PublicId(client.internalId(TransferId.of(id)));
  }

  @Override
  public Map<String, Balances> balances(Collection<String> accounts, long atNs) {
    if (accounts.isEmpty()) {
      return Map.of();
    }
    return foreign.balances(accounts, atNs);
  }

  @Override
  public List<ForeignActivity> foreign(Search search) {
    return foreign.find(search);
  }

  @Override
  public long newestNs() {
    return client.balances(List.of(Ops.CONTROL), NOW).timestampNs();
  }

  @Override
  public Optional<Settled> findAnyCode(Id id) {
    return client.transfer(TransferId.of(id)).flatMap(this::oursOrShared);
  }

  @Override
  public List<Lookup> findAll(List<Id> ids) {
    return client.bulk().transfers(ids.stream().map(TransferId::of).toList()).stream()
        .map(
            found ->
                new Lookup(
                    found
                        .flatMap(this::oursOrShared)
                        .filter(one -> !AcceptorCodes.includes(one.code())),
                    found.filter(one -> !one.isCreated()).isPresent()))
        .toList();
  }

  @Override
  public List<WaitingRow> awaitingApproval() {
    return WaitingRows.read(client);
  }

  @Override
  public RequestState requestState(List<Posting> chain) {
    return WaitingRows.state(client, chain);
  }

  @Override
  public RefusedTransfers refusedSince(int code, long fromNs) {
    return RecentRefusals.read(client, code, fromNs);
  }

  @Override
  public List<Optional<Settled>> findAllStored(List<PublicId> ids) {
    return client.bulk().transfers(ids.stream().map(Translation::id).toList()).stream()
        .map(found -> found.flatMap(this::ours))
        .toList();
  }

  @Override
  public Optional<HoldRoom> holdRoom() {
    return HoldShares.read(client, own);
  }

  @Override
  public void chains(long fromNs, long toNs, Consumer<List<ChainRow>> each) {
    List<String> codes =
        own.list().values().stream().map(OwnAccounts.Listed::ledger).distinct().toList();
    new ChainSearch(client, authorship)
        .forEach(codes, TransferQuery.ALL.from(OldestFirst.from(fromNs)).to(toNs), each);
  }

  @Override
  public void transfersIn(Set<String> ledgers, long fromNs, long toNs, Consumer<Settled> each) {
    inOrder.in(ledgers, fromNs, toNs, one -> ours(one).ifPresent(each));
  }

  @Override
  public void transfersOf(String account, long fromNs, long toNs, Consumer<Settled> each) {
    inOrder.of(account, fromNs, toNs, one -> ours(one).ifPresent(each));
  }

  @Override
  public List<Settled> find(Query query) {
    List<Settled> found = new ArrayList<>();
    forEach(query, found::add);
    Collections.reverse(found);
    return found;
  }

  @Override
  public void forEach(Query query, Consumer<Settled> each) {
    newestFirst(query, Pages.PAGE_ROWS).forEach(each);
  }

  @Override
  public List<Settled> latest(Query query, int rowsMax) {
    return newestFirst(query, rowsMax).limit(rowsMax).toList();
  }

  private Stream<Settled> newestFirst(Query query, int firstRows) {
    TransferQuery search =
        TransferQuery.ALL
            .code(query.code())
            .from(OldestFirst.from(query.fromNs()))
            .to(query.toNs());
    search = query.wide() == null ? search : search.data128(query.wide());
    search = query.number() == Query.ANY ? search : search.data64(query.number());
    return Pages.transfers(client.api(), search.on("/v1/transfers"), firstRows)
        .mapMulti((found, each) -> oursOrShared(found).ifPresent(each));
  }

  private Optional<Settled> oursOrShared(SettledTransfer found) {
    return Optional.of(found)
        .filter(authorship::isOwn)
        .map(Translation::settled)
        .filter(isOurs.or(transfer -> Codes.isShared(transfer.code())));
  }

  private Optional<Settled> ours(SettledTransfer found) {
    return Optional.of(found).filter(authorship::isOwn).map(Translation::settled).filter(isOurs);
  }
}
