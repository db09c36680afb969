package io.tallystick.program.ledger;

import io.tallystick.client.Balances;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.client.UserData;
import io.tallystick.protocol.Id;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ledger's rules in plain collections, as far as programs depend on them: ids take effect once,
 * some refusals burn them, chains settle completely or not at all, limited accounts stay within
 * their limits, and debits of {@code control} wait for a second person.
 */
public final class PlainLedger implements Ledger {
  /** Time of the first transfer, on the date of the samples. */
  public static final long BEGIN_NS = 1_766_340_000_000_000_000L + 365L * 86_400_000_000_000L;

  private final Map<Id, Stored> settled = new HashMap<>();
  private final NavigableMap<Long, Stored> byTime = new TreeMap<>();
  private Optional<Path> snapshotFolder = Optional.empty();
  private final Map<Id, Long> burnt = new HashMap<>();
  private final PlainHolds holds = new PlainHolds();

  /** By debit and by credit account, oldest first, with expiries. */
  private final Map<String, List<Settled>> transfers = new HashMap<>();

  private final Set<String> limited = new HashSet<>();
  private final Set<String> capped = new HashSet<>();
  private final Map<String, String> cardLedgers = new HashMap<>();
  private final Map<String, TreeMap<Long, Balances>> accounts = new HashMap<>();
  private final Map<Id, List<Posting>> waiting = new LinkedHashMap<>();
  private final Deque<List<ChainRow>> chainsNewestFirst = new ArrayDeque<>();
  private final ForeignBook foreign = new ForeignBook();
  private final Map<String, String> foreignLedgers = new TreeMap<>();
  private long timeNs = BEGIN_NS;
  private Optional<Restore> restore = Optional.empty();
  private final SortedMap<Long, List<Settled>> discarded = new TreeMap<>();
  private Policy policy = Policy.APPROVERS;
  private int answersUntilLoss = Integer.MAX_VALUE;
  private RuntimeException failure;
  private final long scope;

  /** The policy of {@code control}. */
  public enum Policy {
    NEVER_SET,
    APPROVERS,
    LOST
  }

  private record Stored(Posting posting, Settled shown) {
    long timestampNs() {
      return shown.timestampNs();
    }
  }

  /** A ledger without signed requests, where ids in the API equal the client's. */
  public PlainLedger() {
    this(0);
  }

  /**
   * A ledger where ids in the API differ from the program's own, as with signed requests.
   *
   * @param scope bits by which they differ; 0 for none
   */
  public PlainLedger(long scope) {
    this.scope = scope;
  }

  /** Advances the clock. */
  public synchronized void pass(Duration time) {
    timeNs += time.toNanos();
    for (Settled hold : holds.expiredBy(timeNs)) {
      Phase expiry = new Phase(Phase.Type.EXPIRY, hold.id(), 0);
      Settled row =
          new Settled(
              PublicId.NONE, hold.code(), hold.movement(), hold.data(), "", ++timeNs, expiry);
      move(row.movement(), 0, holds.apply(row, new ArrayDeque<>()));
      list(row);
    }
  }

  /** Refuses holds beyond this number. */
  public synchronized void limitHolds(int open) {
    holds.limit(open);
  }

  /** Loses the response to a body after this many, although the body takes effect. */
  public synchronized void loseAnswerAfter(int bodies) {
    answersUntilLoss = bodies;
  }

  /** Lets every body fail from now on, as if the server were unreachable. */
  public synchronized void failWith(RuntimeException problem) {
    failure = problem;
  }

  /** Waiting requests are stored with the policy, so they end. */
  public synchronized void setPolicy(Policy next) {
    policy = next;
    waiting.clear();
  }

  @Override
  public synchronized boolean isPolicyLost() {
    return policy == Policy.LOST;
  }

  /**
   * Goes back to the last whole chain at a time, and holds pay-outs. The clock runs on, accounts
   * stay open, and requests stop waiting for approval. Programs must be started again.
   *
   * @param listedToNs discarded transfers up to this time are listed; later ones are lost
   */
  public synchronized void recover(long toNs, long listedToNs) {
    long keptNs = toNs;
    while (!chainsNewestFirst.isEmpty() && endNs(chainsNewestFirst.peek()) > toNs) {
      keptNs = Math.min(keptNs, chainsNewestFirst.pop().get(0).transfer().timestampNs() - 1);
    }
    long lastNs = keptNs;
    List<Settled> listed = new ArrayList<>();
    transfers(lastNs + 1, listedToNs, listed::add);
    settled.values().removeIf(one -> one.timestampNs() > lastNs);
    byTime.tailMap(lastNs, false).clear();
    transfers.values().forEach(rows -> rows.removeIf(one -> one.timestampNs() > lastNs));
    accounts.values().forEach(history -> history.tailMap(lastNs, false).clear());
    burnt.clear();
    waiting.clear();
    long epoch = restore.map(Restore::epoch).orElse(0L) + 1_000;
    restore = Optional.of(new Restore(epoch, OptionalLong.empty()));
    if (listed.isEmpty()) {
      // The folder is lost, with the lists of earlier recoveries.
      discarded.clear();
    }
    discarded.put(epoch, listed);
  }

  private static long endNs(List<ChainRow> chain) {
    return chain.get(chain.size() - 1).transfer().timestampNs();
  }

  /** As {@code pay-out resume}. */
  public synchronized void confirmRestore() {
    restore = Optional.of(new Restore(restore.orElseThrow().epoch(), OptionalLong.of(++timeNs)));
  }

  @Override
  public synchronized Optional<Restore> lastRestore() {
    return restore;
  }

  @Override
  public synchronized SortedMap<Long, List<Settled>> discarded() {
    return new TreeMap<>(discarded);
  }

  @Override
  public synchronized Map<String, Integer> scales(Set<String> ledgers) {
    return ledgers.stream()
        .collect(
            Collectors.toMap(
                code -> code, code -> Currency.getInstance(code).getDefaultFractionDigits()));
  }

  @Override
  public synchronized void open(List<AccountDraft> drafts) {
    for (AccountDraft draft : drafts) {
      history(draft.name());
      if (CardholderAccounts.includes(draft.name())) {
        cardLedgers.putIfAbsent(draft.name(), draft.ledger());
      }
      if (draft.flags().contains("debits_must_not_exceed_credits")) {
        limited.add(draft.name());
      }
      if (draft.flags().contains("credits_must_not_exceed_debits")) {
        capped.add(draft.name());
      }
    }
  }

  @Override
  public synchronized CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
    if (failure != null) {
      return CompletableFuture.failedFuture(failure);
    }
    requireWithinLimits(rows);
    List<RowResult> results = new ArrayList<>();
    int from = 0;
    for (int at = 0; at < rows.size(); at++) {
      if (!rows.get(at).linked()) {
        results.addAll(chain(rows.subList(from, at + 1)));
        from = at + 1;
      }
    }
    if (from != rows.size()) {
      throw new IllegalArgumentException("the last row of a body is linked");
    }
    if (answersUntilLoss-- == 0) {
      throw new AnswerLostException();
    }
    return CompletableFuture.completedFuture(results);
  }

  @Override
  public synchronized List<RowResult> submitForAmounts(List<Posting> rows) {
    List<RowResult> results = new ArrayList<>(submit(rows).join());
    for (int at = 0; at < rows.size(); at++) {
      RowResult row = results.get(at);
      if (row.isSettled() && rows.get(at).balancesDebit()) {
        long moved = settled.get(rows.get(at).id()).shown().movement().amount();
        results.set(at, new RowResult(row.result(), row.timestampNs(), moved, ""));
      }
    }
    return results;
  }

  /**
   * The server's limits for a body: rows, and bytes of notes plus 7 for each and 11 for the
   * sender's key.
   */
  private static void requireWithinLimits(List<Posting> rows) {
    long noteBytes =
        rows.stream()
            .filter(row -> !row.note().isEmpty())
            .mapToLong(row -> row.note().getBytes(StandardCharsets.UTF_8).length + 7)
            .sum();
    if (rows.size() > 8_190 || noteBytes + 11 > 1 << 20) {
      throw new IllegalArgumentException(
          "a body of " + rows.size() + " rows with notes of " + noteBytes + " bytes");
    }
  }

  /** Simulates a crash of the program. */
  public static final class AnswerLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private List<RowResult> chain(List<Posting> rows) {
    boolean guarded = rows.stream().anyMatch(row -> row.movement().debit().equals("control"));
    if (guarded && !settled.containsKey(rows.get(0).id())) {
      if (policy != Policy.APPROVERS) {
        return rows.stream()
            .map(row -> row.movement().debit().equals("control"))
            .map(debits -> RowResult.of(debits ? Ops.NO_POLICY : RowResult.LINKED_EVENT_FAILED))
            .toList();
      }
      waiting.put(rows.get(0).id(), List.copyOf(rows));
      return same(rows, RowResult.WAITING);
    }
    return apply(rows);
  }

  @Override
  public synchronized List<WaitingRow> awaitingApproval() {
    return waiting.values().stream()
        .flatMap(List::stream)
        .map(
            row ->
                new WaitingRow(
                    row.code(), row.movement().credit(), row.movement().amount(), row.note()))
        .toList();
  }

  /** It keeps only the ids of refusals, so no period is complete. */
  @Override
  public RefusedTransfers refusedSince(int code, long fromNs) {
    return new RefusedTransfers(List.of(), Long.MAX_VALUE);
  }

  /** A second person approves all waiting requests. Returns the results of the first rows. */
  public synchronized List<String> approveAll() {
    List<List<Posting>> chains = new ArrayList<>(waiting.values());
    waiting.clear();
    return chains.stream().map(rows -> apply(rows).get(0).result()).toList();
  }

  /** All waiting requests end without approval. */
  public synchronized void expireAll() {
    waiting.clear();
  }

  private List<RowResult> apply(List<Posting> rows) {
    Map<String, Balances> before = new HashMap<>();
    Deque<Runnable> undo = new ArrayDeque<>();
    List<Stored> made = new ArrayList<>();
    for (int at = 0; at < rows.size(); at++) {
      Posting row = rows.get(at);
      String refusal = refusal(row);
      if (refusal != null) {
        before.forEach((account, balance) -> history(account).put(timeNs, balance));
        undo.forEach(Runnable::run);
        List<RowResult> results = same(rows, RowResult.LINKED_EVENT_FAILED);
        if (RowResult.of(refusal).isBurnt()) {
          burnt.putIfAbsent(row.id(), row.movement().amount());
        }
        Stored first = settled.get(row.id());
        results.set(at, result(refusal, first == null ? timeNs : first.timestampNs()));
        return results;
      }
      timeNs++;
      for (String account : List.of(row.movement().debit(), row.movement().credit())) {
        before.putIfAbsent(account, balance(account, timeNs));
      }
      made.add(new Stored(row, execute(row, undo)));
    }
    chainsNewestFirst.push(made.stream().map(one -> new ChainRow(one.shown(), "", true)).toList());
    for (Stored one : made) {
      settled.put(one.posting().id(), one);
      byTime.put(one.timestampNs(), one);
      list(one.shown());
      if (one.posting().code() == Codes.QUARANTINE) {
        foreign.addQuarantine(one.shown());
      }
    }
    return made.stream().map(one -> result(RowResult.CREATED, one.timestampNs())).toList();
  }

  private Settled execute(Posting row, Deque<Runnable> undo) {
    Movement asked = row.movement();
    Movement moved = new Movement(asked.debit(), asked.credit(), amount(row), asked.ledger());
    Settled shown =
        new Settled(
            publicId(row.id()), row.code(), moved, row.data(), row.note(), timeNs, row.phase());
    boolean posts =
        row.phase().type() == Phase.Type.SINGLE || row.phase().type() == Phase.Type.POST;
    move(moved, posts ? moved.amount() : 0, holds.apply(shown, undo));
    return shown;
  }

  private void list(Settled row) {
    for (String account : List.of(row.movement().debit(), row.movement().credit())) {
      transfers.computeIfAbsent(account, name -> new ArrayList<>()).add(row);
    }
  }

  private static List<RowResult> same(List<Posting> rows, String result) {
    List<RowResult> results = new ArrayList<>();
    rows.forEach(row -> results.add(RowResult.of(result)));
    return results;
  }

  private String refusal(Posting row) {
    Stored there = settled.get(row.id());
    if (there != null) {
      Posting first = there.posting();
      if (!first.movement().equals(row.movement())) {
        return "exists_with_different_amount";
      }
      return first.data().equals(row.data()) ? "exists" : "exists_with_different_user_data_64";
    }
    if (burnt.containsKey(row.id())) {
      return RowResult.ID_ALREADY_FAILED;
    }
    if (row.phase().endsHold()) {
      return holds.refusal(row);
    }
    if (!accounts.containsKey(row.movement().debit())) {
      return "debit_account_not_found";
    }
    if (!accounts.containsKey(row.movement().credit())) {
      return "credit_account_not_found";
    }
    String debit = row.movement().debit();
    if (!row.movement().ledger().equals(cardLedgers.getOrDefault(debit, row.movement().ledger()))) {
      return "accounts_must_have_the_same_ledger";
    }
    if (amount(row) > Long.MAX_VALUE - balance(debit, timeNs).debitsPosted()) {
      return "overflows_debits_posted";
    }
    if (amount(row) > Long.MAX_VALUE - balance(row.movement().credit(), timeNs).creditsPosted()) {
      return "overflows_credits_posted";
    }
    if (limited.contains(debit) && balance(debit, timeNs).available() < amount(row)) {
      return "exceeds_credits";
    }
    String credit = row.movement().credit();
    return capped.contains(credit) && balance(credit, timeNs).net() + amount(row) > 0
        ? "exceeds_debits"
        : holds.refusal(row);
  }

  private long amount(Posting row) {
    long lacks = Math.max(0, -balance(row.movement().credit(), timeNs).net());
    long amount = row.levels() ? Math.min(row.movement().amount(), lacks) : row.movement().amount();
    long available = Math.max(0, balance(row.movement().debit(), timeNs).available());
    return row.balancesDebit() ? Math.min(amount, available) : amount;
  }

  private void move(Movement movement, long amount, long pending) {
    Balances debit = balance(movement.debit(), timeNs);
    history(movement.debit())
        .put(
            timeNs,
            new Balances(
                debit.debitsPending() + pending,
                debit.debitsPosted() + amount,
                debit.creditsPending(),
                debit.creditsPosted()));
    Balances credit = balance(movement.credit(), timeNs);
    history(movement.credit())
        .put(
            timeNs,
            new Balances(
                credit.debitsPending(),
                credit.debitsPosted(),
                credit.creditsPending() + pending,
                credit.creditsPosted() + amount));
  }

  /** Another program holds an amount on an account; a negative amount releases a hold. */
  public synchronized void hold(String account, long amount) {
    timeNs++;
    Balances now = balance(account, timeNs);
    history(account)
        .put(
            timeNs, balance(now.debitsPosted(), now.creditsPosted(), now.debitsPending() + amount));
  }

  /** Another participant submits a transfer. It moves money, but no search returns it. */
  public synchronized void submitForeign(String submitter, int code, Movement movement) {
    timeNs++;
    move(movement, movement.amount(), 0);
    PublicId id = new PublicId(new Id(1, timeNs));
    Settled row = new Settled(id, code, movement, UserData.NONE, "", timeNs);
    chainsNewestFirst.push(List.of(new ChainRow(row, submitter, false)));
    for (String account : List.of(movement.debit(), movement.credit())) {
      if (AccountKind.of(account).isPresent()) {
        foreign.add(account, new ForeignTransfer(id, code, movement, submitter, timeNs));
        foreignLedgers.put(account, movement.ledger());
      }
    }
  }

  @Override
  public synchronized List<ForeignActivity> foreign(Search search) {
    return foreignLedgers.entrySet().stream()
        .map(
            one ->
                foreign.activity(
                    one.getKey(),
                    "",
                    one.getValue(),
                    timeNs,
                    balance(one.getKey(), timeNs),
                    List.of(),
                    false))
        .filter(activity -> !activity.isEmpty())
        .toList();
  }

  @Override
  public synchronized Optional<HoldRoom> holdRoom() {
    return Optional.of(holds.room());
  }

  @Override
  public synchronized void chains(long fromNs, long toNs, Consumer<List<ChainRow>> each) {
    for (List<ChainRow> chain : List.copyOf(chainsNewestFirst)) {
      long atNs = chain.get(0).transfer().timestampNs();
      if (atNs >= fromNs && atNs <= toNs) {
        each.accept(chain);
      }
    }
  }

  private TreeMap<Long, Balances> history(String account) {
    return accounts.computeIfAbsent(account, name -> new TreeMap<>());
  }

  private Balances balance(String account, long atNs) {
    Map.Entry<Long, Balances> entry =
        accounts.getOrDefault(account, new TreeMap<>()).floorEntry(atNs);
    return entry == null ? Balances.ZERO : entry.getValue();
  }

  /** An account's credits minus its debits. */
  public synchronized long net(String account) {
    return balance(account, Long.MAX_VALUE).net();
  }

  /** Number of transfers. */
  public synchronized int size() {
    return settled.size();
  }

  @Override
  public synchronized PublicId publicId(Id id) {
    return new PublicId(new Id(id.high() ^ scope, id.low()));
  }

  @Override
  public synchronized OptionalLong refusedAmount(Id id) {
    return burnt.containsKey(id) ? OptionalLong.of(burnt.get(id)) : OptionalLong.empty();
  }

  @Override
  public synchronized Map<String, Balances> cardholderBalances(Collection<String> names) {
    return balances(names.stream().filter(accounts::containsKey).toList(), NOW);
  }

  @Override
  public synchronized void history(String account, long fromNs, Predicate<Settled> wantsMore) {
    List<Settled> rows = transfers.getOrDefault(account, List.of());
    int at = rows.size() - 1;
    while (at >= 0 && rows.get(at).timestampNs() >= fromNs && wantsMore.test(rows.get(at))) {
      at--;
    }
  }

  @Override
  public synchronized Map<String, Balances> balances(Collection<String> names, long atNs) {
    Map<String, Balances> balances = new HashMap<>();
    long ns = atNs == NOW ? Long.MAX_VALUE : atNs;
    names.forEach(name -> balances.put(name, foreign.own(name, balance(name, ns), ns)));
    return balances;
  }

  public synchronized void keepSnapshotsIn(Path folder) {
    snapshotFolder = Optional.of(folder);
  }

  @Override
  public synchronized Optional<Path> snapshotFolder() {
    return snapshotFolder;
  }

  @Override
  public synchronized long epoch() {
    return restore.map(Restore::epoch).orElse(1L);
  }

  @Override
  public void warn(String message) {}

  @Override
  public synchronized long newestNs() {
    return timeNs;
  }

  @Override
  public synchronized Optional<Settled> find(Id id) {
    return findAnyCode(id).filter(transfer -> !AcceptorCodes.includes(transfer.code()));
  }

  @Override
  public synchronized Optional<Settled> findAnyCode(Id id) {
    return Optional.ofNullable(settled.get(id)).map(Stored::shown);
  }

  @Override
  public synchronized boolean isRefused(Id id) {
    return burnt.containsKey(id);
  }

  @Override
  public synchronized Optional<Settled> find(PublicId id) {
    return findAnyCode(new Id(id.number().high() ^ scope, id.number().low()));
  }

  @Override
  public synchronized List<Settled> find(Query query) {
    return between(query.fromNs(), query.toNs())
        .filter(one -> one.posting().code() == query.code())
        .filter(one -> query.wide() == null || query.wide().equals(one.posting().data().data128()))
        .filter(
            one -> query.number() == Query.ANY || query.number() == one.posting().data().data64())
        .map(Stored::shown)
        .toList();
  }

  @Override
  public synchronized void transfers(long fromNs, long toNs, Consumer<Settled> each) {
    between(fromNs, toNs).map(Stored::shown).forEach(each);
  }

  /** Oldest first; both times are included. */
  private Stream<Stored> between(long fromNs, long toNs) {
    return fromNs > toNs
        ? Stream.empty()
        : byTime.subMap(fromNs, true, toNs, true).values().stream();
  }

  @Override
  public synchronized void transfersOf(
      String account, long fromNs, long toNs, Consumer<Settled> each) {
    transfers(
        fromNs,
        toNs,
        one -> {
          if (one.movement().debit().equals(account) || one.movement().credit().equals(account)) {
            each.accept(one);
          }
        });
  }

  @Override
  public synchronized void forEach(Query query, Consumer<Settled> each) {
    List<Settled> found = new ArrayList<>(find(query));
    Collections.reverse(found);
    found.forEach(each);
  }

  @Override
  public synchronized Optional<Settled> latest(Query query) {
    return find(query).stream().reduce((one, other) -> other);
  }

  private static RowResult result(String name, long timestampNs) {
    return new RowResult(name, timestampNs, Transfer.NO_AMOUNT, "");
  }

  private static Balances balance(long debits, long credits, long debitsPending) {
    return new Balances(debitsPending, debits, 0, credits);
  }
}
