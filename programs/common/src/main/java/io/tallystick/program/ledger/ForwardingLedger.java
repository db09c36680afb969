package io.tallystick.program.ledger;

import io.tallystick.client.Balances;
import io.tallystick.client.RowResult;
import io.tallystick.protocol.Id;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Delegates every call to another ledger; subclasses override single methods. */
public class ForwardingLedger implements Ledger {
  private final Ledger ledger;

  public ForwardingLedger(Ledger ledger) {
    this.ledger = ledger;
  }

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
    return ledger.submit(rows);
  }

  @Override
  public OptionalLong refusedAmount(Id id) {
    return ledger.refusedAmount(id);
  }

  @Override
  public Map<String, Balances> cardholderBalances(Collection<String> accounts, long atNs) {
    return ledger.cardholderBalances(accounts, atNs);
  }

  @Override
  public void history(String account, long fromNs, Predicate<Settled> wantsMore) {
    ledger.history(account, fromNs, wantsMore);
  }

  @Override
  public void histories(List<HistoryRead> reads) {
    ledger.histories(reads);
  }

  @Override
  public List<Lookup> findAll(List<Id> ids) {
    return ledger.findAll(ids);
  }

  @Override
  public LedgerIdentity identity() {
    return ledger.identity();
  }

  @Override
  public long epoch() {
    return ledger.epoch();
  }

  @Override
  public Optional<Path> snapshotFolder() {
    return ledger.snapshotFolder();
  }

  @Override
  public void warn(String message) {
    ledger.warn(message);
  }

  @Override
  public void open(List<AccountDraft> accounts) {
    ledger.open(accounts);
  }

  @Override
  public Map<String, Integer> scales(Set<String> ledgers) {
    return ledger.scales(ledgers);
  }

  @Override
  public Optional<Restore> lastRestore() {
    return ledger.lastRestore();
  }

  @Override
  public SortedMap<Long, List<Settled>> discarded() {
    return ledger.discarded();
  }

  @Override
  public boolean isPolicyLost() {
    return ledger.isPolicyLost();
  }

  @Override
  public boolean guardsImports() {
    return ledger.guardsImports();
  }

  @Override
  public ApprovalPolicy approvalPolicy() {
    return ledger.approvalPolicy();
  }

  @Override
  public PublicId publicId(Id id) {
    return ledger.publicId(id);
  }

  @Override
  public Map<String, Balances> balances(Collection<String> accounts, long atNs) {
    return ledger.balances(accounts, atNs);
  }

  @Override
  public List<ForeignActivity> foreign(Search search) {
    return ledger.foreign(search);
  }

  @Override
  public long newestNs() {
    return ledger.newestNs();
  }

  @Override
  public Optional<Settled> find(Id id) {
    return ledger.find(id);
  }

  @Override
  public void transfersIn(Set<String> ledgers, long fromNs, long toNs, Consumer<Settled> each) {
    ledger.transfersIn(ledgers, fromNs, toNs, each);
  }

  @Override
  public void transfersOf(String account, long fromNs, long toNs, Consumer<Settled> each) {
    ledger.transfersOf(account, fromNs, toNs, each);
  }

  @Override
  public List<Settled> find(Query query) {
    return ledger.find(query);
  }

  @Override
  public void forEach(Query query, Consumer<Settled> each) {
    ledger.forEach(query, each);
  }

  @Override
  public List<Settled> latest(Query query, int rowsMax) {
    return ledger.latest(query, rowsMax);
  }

  @Override
  public List<WaitingRow> awaitingApproval() {
    return ledger.awaitingApproval();
  }

  @Override
  public RequestState requestState(List<Posting> chain) {
    return ledger.requestState(chain);
  }

  @Override
  public RefusedTransfers refusedSince(int code, long fromNs) {
    return ledger.refusedSince(code, fromNs);
  }

  @Override
  public List<Optional<Settled>> findAllStored(List<PublicId> ids) {
    return ledger.findAllStored(ids);
  }

  @Override
  public Optional<HoldRoom> holdRoom() {
    return ledger.holdRoom();
  }

  @Override
  public void chains(long fromNs, long toNs, Consumer<List<ChainRow>> each) {
    ledger.chains(fromNs, toNs, each);
  }

  @Override
  public Optional<Settled> findAnyCode(Id id) {
    return ledger.findAnyCode(id);
  }
}
