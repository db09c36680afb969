package io.tallystick.program.memory;

import io.tallystick.client.Balances;
import io.tallystick.client.SettledTransfer;
import io.tallystick.ledger.AccountView;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.ApprovalPolicy;
import io.tallystick.program.ledger.ChainRow;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForeignActivity;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.HistoryRead;
import io.tallystick.program.ledger.HoldRoom;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.RefusedTransfers;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.TransferIndex.Account;
import io.tallystick.program.memory.TransferIndex.Row;
import io.tallystick.program.remote.RemoteRules;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The reading half of {@link InMemoryLedger}. */
abstract class ProgramReads implements Ledger {
  final MemoryNode node;
  private final String owner;
  private final Predicate<Settled> isOurs;

  /** Servers look the same ids up in every round. Entries are immutable, so races are harmless. */
  private final Derived[] derived = new Derived[1 << 12];

  private record Derived(Id id, PublicId publicId) {}

  ProgramReads(String owner, Predicate<Settled> isOurs, long beginNs) {
    this.node = new MemoryNode(owner, beginNs);
    this.owner = owner;
    this.isOurs = isOurs;
  }

  TransferIndex index() {
    return node.replica().transfers();
  }

  /** The number of settled transfers. */
  public synchronized int size() {
    return index().created().size();
  }

  /** An account's credits minus its debits, with foreign money. */
  public synchronized long net(String account) {
    return actual(account, NOW).net();
  }

  private Balances actual(String name, long atNs) {
    return index()
        .account(name)
        .flatMap(account -> account.balancesAfter().at(atNs == NOW ? Long.MAX_VALUE : atNs))
        .orElse(Balances.ZERO);
  }

  @Override
  public synchronized Map<String, Balances> balances(Collection<String> accounts, long atNs) {
    long ns = atNs == NOW ? newestNs() : atNs;
    Map<String, Balances> balances = new HashMap<>();
    accounts.forEach(name -> balances.put(name, index().foreign().own(name, actual(name, ns), ns)));
    return balances;
  }

  @Override
  public synchronized Map<String, Balances> cardholderBalances(
      Collection<String> accounts, long atNs) {
    Map<String, Balances> balances = new HashMap<>();
    accounts.stream()
        .filter(name -> index().account(name).isPresent())
        .forEach(name -> balances.put(name, actual(name, atNs)));
    return balances;
  }

  @Override
  public synchronized List<ForeignActivity> foreign(Search search) {
    return index()
        .accounts()
        .filter(account -> AccountKind.of(account.name()).isPresent())
        .map(account -> node.replica().reads().account(account.slot()))
        .filter(account -> AccountKind.isOfProgram(account.name(), account.code()))
        .map(account -> activity(account, search))
        .filter(activity -> !activity.isEmpty())
        .sorted(Comparator.comparing(ForeignActivity::account))
        .toList();
  }

  private ForeignActivity activity(AccountView account, Search search) {
    List<ForeignTransfer> holds =
        search == Search.QUICK ? List.of() : index().foreignHolds(account.name());
    return index()
        .foreign()
        .activity(
            account.name(),
            owner,
            node.replica().reads().ledger(account.ledger()).code(),
            newestNs(),
            Replica.balances(account),
            holds,
            (account.flags() & AccountFlags.CLOSED) != 0);
  }

  @Override
  public synchronized long newestNs() {
    return node.replica().reads().lastTimestamp();
  }

  @Override
  public synchronized Optional<HoldRoom> holdRoom() {
    return Optional.of(node.holdRoom());
  }

  @Override
  public PublicId publicId(Id id) {
    int slot = id.hashCode() & (derived.length - 1);
    Derived known = derived[slot];
    if (known == null || !known.id.equals(id)) {
      known = new Derived(id, new PublicId(id.numberIn(owner)));
      derived[slot] = known;
    }
    return known.publicId;
  }

  @Override
  public Optional<Settled> findAnyCode(Id id) {
    return find(publicId(id));
  }

  @Override
  public List<Lookup> findAll(List<Id> ids) {
    return ids.stream().map(id -> new Lookup(find(id), isRefused(id))).toList();
  }

  @Override
  public List<Optional<Settled>> findAllStored(List<PublicId> ids) {
    return ids.stream().map(this::find).toList();
  }

  @Override
  public void histories(List<HistoryRead> reads) {
    reads.forEach(read -> history(read.account(), read.fromNs(), read.wantsMore()));
  }

  @Override
  public ApprovalPolicy approvalPolicy() {
    return ApprovalPolicy.NO_APPROVERS;
  }

  public synchronized Optional<Settled> find(PublicId id) {
    return index()
        .find(id)
        .filter(Row::isOwn)
        .map(Row::settled)
        .filter(transfer -> isOurs.test(transfer) || Codes.isShared(transfer.code()));
  }

  @Override
  public synchronized OptionalLong refusedAmount(Id id) {
    SettledTransfer refusal = index().refused().get(publicId(id));
    return refusal == null ? OptionalLong.empty() : OptionalLong.of(refusal.transfer().amount());
  }

  @Override
  public synchronized RefusedTransfers refusedSince(int code, long fromNs) {
    return new RefusedTransfers(
        index().refused().values().stream()
            .filter(one -> one.transfer().code() == code && one.timestampNs() >= fromNs)
            .map(RemoteRules::settled)
            .toList(),
        fromNs);
  }

  @Override
  public synchronized void history(String account, long fromNs, Predicate<Settled> wantsMore) {
    transfersOf(account)
        .newestFirst(fromNs, Long.MAX_VALUE)
        .filter(row -> row.isOwn() || row.settled().phase().endsHold())
        .map(Row::settled)
        .takeWhile(wantsMore)
        .forEach(transfer -> {});
  }

  @Override
  public synchronized void transfersIn(
      Set<String> ledgers, long fromNs, long toNs, Consumer<Settled> each) {
    ours(index().created().oldestFirst(fromNs, toNs))
        .filter(one -> ledgers.contains(one.movement().ledger()))
        .forEach(each);
  }

  /** {@link #transfersIn} of all ledgers. */
  public synchronized void transfers(long fromNs, long toNs, Consumer<Settled> each) {
    ours(index().created().oldestFirst(fromNs, toNs)).forEach(each);
  }

  @Override
  public synchronized void transfersOf(
      String account, long fromNs, long toNs, Consumer<Settled> each) {
    ours(transfersOf(account).oldestFirst(fromNs, toNs)).forEach(each);
  }

  private TimeSeries<Row> transfersOf(String account) {
    return index().account(account).map(Account::transfers).orElseGet(TimeSeries::new);
  }

  @Override
  public synchronized void chains(long fromNs, long toNs, Consumer<List<ChainRow>> each) {
    List<List<ChainRow>> chains = new ArrayList<>();
    List<ChainRow> chain = new ArrayList<>();
    for (Row row : index().created().oldestFirst(fromNs, toNs).toList()) {
      if (chain.isEmpty()) {
        chains.add(chain);
      }
      chain.add(new ChainRow(row.settled(), row.submitter(), row.isOwn()));
      if (!row.isLinked()) {
        chain = new ArrayList<>();
      }
    }
    Collections.reverse(chains);
    chains.forEach(each);
  }

  @Override
  public synchronized List<Settled> find(Query query) {
    return matches(query, index().own(query.code()).oldestFirst(query.fromNs(), query.toNs()))
        .toList();
  }

  @Override
  public synchronized void forEach(Query query, Consumer<Settled> each) {
    newestFirst(query).forEach(each);
  }

  @Override
  public synchronized List<Settled> latest(Query query, int rowsMax) {
    return newestFirst(query).limit(rowsMax).toList();
  }

  private Stream<Settled> newestFirst(Query query) {
    return matches(query, index().own(query.code()).newestFirst(query.fromNs(), query.toNs()));
  }

  private Stream<Settled> matches(Query query, Stream<Row> rows) {
    return rows.filter(
            row ->
                (query.wide() == null || query.wide().equals(row.settled().data().data128()))
                    && (query.number() == Query.ANY
                        || query.number() == row.settled().data().data64()))
        .filter(Row::isOwn)
        .map(Row::settled)
        .filter(transfer -> isOurs.test(transfer) || Codes.isShared(transfer.code()));
  }

  private Stream<Settled> ours(Stream<Row> rows) {
    return rows.filter(Row::isOwn).map(Row::settled).filter(isOurs);
  }
}
