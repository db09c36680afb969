package io.tallystick.program.memory;

import io.tallystick.account.guard.MemoryGuard;
import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ChainResult;
import io.tallystick.client.ClientEncoding;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferFlag;
import io.tallystick.client.TransferId;
import io.tallystick.client.UserData;
import io.tallystick.ledger.Grants;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.LedgerIdentity;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.RequestState;
import io.tallystick.program.ledger.Restore;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.program.memory.MemoryNode.Sender;
import io.tallystick.program.memory.TransferIndex.Row;
import io.tallystick.program.remote.RemoteRules;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.Restores;
import io.tallystick.settlement.Body;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The programs' ledger on the engine's state machine, in memory and on the caller's thread.
 * Postings become binary rows through the code of {@code RemoteLedger} and the client, and the
 * engine decides every result. Policies, approvals, declines and expiries follow the engine's rules
 * too, through {@link MemoryGuard}.
 *
 * <p>The clock moves with {@link #pass}, and by about 8 microseconds with each request.
 * Thread-safe.
 */
public final class InMemoryLedger extends ProgramReads {
  /** The time of a new ledger, on the date of the samples. */
  public static final long BEGIN_NS = 1_766_340_000_000_000_000L + 365L * 86_400_000_000_000L;

  /** The programs' participant on a {@link #signed} ledger. */
  public static final String PARTICIPANT = "network";

  /** The code of accounts and holds that belong to no program. */
  private static final int OTHER_CODE = 1;

  /** One approval for every debit, within a day. */
  private static final io.tallystick.protocol.policy.Policy ONE_APPROVER =
      new io.tallystick.protocol.policy.Policy(
          false,
          Long.MAX_VALUE,
          List.of(),
          List.of(),
          List.of(new Id(0, 1), new Id(0, 2)),
          1,
          0,
          Duration.ofDays(1).toSeconds(),
          1,
          false,
          Map.of());

  private final ControlAccount control = new ControlAccount(node);
  private final MemoryGuard guard = control.guard();
  private boolean isPolicyLost;
  private LedgerIdentity identity =
      new LedgerIdentity(UUID.randomUUID().toString(), /* isDrill= */ false);
  private boolean isSetUpAlone = true;
  private final SortedMap<Long, List<Settled>> discarded = new TreeMap<>();
  private Optional<Restore> restore = Optional.empty();
  private Optional<Path> snapshotFolder = Optional.empty();
  private int answersUntilLoss = Integer.MAX_VALUE;
  private RuntimeException failure;

  /** The policy of {@code control}. */
  public enum Policy {
    NEVER_SET,
    APPROVERS,
    LOST
  }

  /**
   * A request that waits for approval.
   *
   * @param rows as the program submitted them, with their notes
   * @param expiresNs in nanoseconds since 1970
   */
  public record Request(Id id, List<Posting> rows, long expiresNs) {}

  /** Simulates a crash of the program. */
  public static final class AnswerLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private InMemoryLedger(String owner, Predicate<Settled> isOurs) {
    super(owner, isOurs, BEGIN_NS);
    guard.setPolicy(ONE_APPROVER);
  }

  /**
   * A ledger without signed requests, which stores transfers under the program's ids.
   *
   * @param isOurs selects this program's transfers among those of all programs
   */
  public static InMemoryLedger unsigned(Predicate<Settled> isOurs) {
    return new InMemoryLedger(Id.OPERATOR, isOurs);
  }

  /** A ledger on which the program is a participant, so that stored ids differ from its own. */
  public static InMemoryLedger signed(Predicate<Settled> isOurs) {
    return new InMemoryLedger(PARTICIPANT, isOurs);
  }

  @Override
  public synchronized Map<String, Integer> scales(Set<String> ledgers) {
    return ledgers.stream()
        .collect(Collectors.toMap(code -> code, code -> node.ledger(code).scale()));
  }

  @Override
  public synchronized void open(List<AccountDraft> accounts) {
    for (int from = 0; from < accounts.size(); from += ROWS_MAX) {
      List<AccountDraft> part = accounts.subList(from, Math.min(accounts.size(), from + ROWS_MAX));
      node.open(part.stream().map(RemoteRules::account).toList(), Sender.PROGRAM);
    }
  }

  @Override
  public synchronized CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
    if (failure != null) {
      return CompletableFuture.failedFuture(failure);
    }
    try {
      return CompletableFuture.completedFuture(settle(rows));
    } catch (TallystickException refusal) {
      return CompletableFuture.failedFuture(refusal);
    }
  }

  private List<RowResult> settle(List<Posting> rows) {
    List<Transfer> transfers = rows.stream().map(RemoteRules::transfer).toList();
    if (rows.stream().anyMatch(Ops::isApproval)) {
      control.forgetEnded();
    }
    List<RowResult> results = rows.isEmpty() ? List.of() : control.send(transfers);
    if (!results.isEmpty() && results.get(0).isWaiting()) {
      control.remember(rows);
    }
    if (answersUntilLoss-- == 0) {
      throw new AnswerLostException();
    }
    return ClientEncoding.resolveRepeats(transfers, results, this::exists, control::send);
  }

  private boolean exists(Transfer row) {
    return index().find(publicId(row.id().number())).isPresent();
  }

  // --- time and faults ---

  /** Advances the clock, and lets holds expire. */
  public synchronized void pass(Duration time) {
    node.replica().advanceTo(newestNs() + time.toNanos());
  }

  /** Sets the ledger's limit on open holds, 1 or more. */
  public synchronized void limitHolds(int open) {
    node.limitHolds(open);
  }

  /** Loses the response to a body after this many, although the body takes effect. */
  public synchronized void loseAnswerAfter(int bodies) {
    answersUntilLoss = bodies;
  }

  /** Lets every body fail from now on, as if the server were unreachable. */
  public synchronized void failWith(RuntimeException problem) {
    failure = problem;
  }

  // --- transfers of others ---

  /** The programs' participant opens an account for another purpose. */
  public synchronized void openOther(String account, String currency) {
    openOther(account, currency, Sender.PROGRAM);
  }

  private void openOther(String account, String currency, Sender sender) {
    Checks.that(AccountKind.of(account).isEmpty(), "only a program opens " + account);
    node.open(List.of(NewAccount.of(account, currency, OTHER_CODE)), sender);
  }

  /** An operator submits a transfer. It opens a missing account that belongs to no program. */
  public synchronized void submitForeign(int code, Movement movement) {
    submitAsOperator(foreign(code, movement));
  }

  /** An operator holds an amount on an account, without a timeout. */
  public synchronized void hold(String account, long amount) {
    submitAsOperator(pending(account, amount));
  }

  /** An operator closes an account, with a hold of 0. */
  public synchronized void close(String account) {
    submitAsOperator(pending(account, 0).flag(TransferFlag.CLOSING_DEBIT));
  }

  private Transfer.Builder pending(String account, long amount) {
    int slot = index().account(account).orElseThrow().slot();
    int ledger = node.replica().reads().account(slot).ledger();
    String currency = node.replica().reads().ledger(ledger).code();
    Movement held = new Movement(account, "shop:" + currency, amount, currency);
    return foreign(OTHER_CODE, held).flag(TransferFlag.PENDING);
  }

  /** Voids the operator's holds on an account. */
  public synchronized void release(String account) {
    for (ForeignTransfer hold : index().foreignHolds(account)) {
      submitAsOperator(withNewId().voids(TransferId.named(hold.id().toReference())));
    }
  }

  private Transfer.Builder foreign(int code, Movement movement) {
    Stream.of(movement.debit(), movement.credit())
        .filter(account -> index().account(account).isEmpty())
        .forEach(account -> openOther(account, movement.ledger(), Sender.OPERATOR));
    return withNewId()
        .debit(movement.debit())
        .credit(movement.credit())
        .amount(movement.amount())
        .ledger(movement.ledger())
        .code(code);
  }

  private Transfer.Builder withNewId() {
    return Transfer.withId(TransferId.of(new Id(1, newestNs())));
  }

  private void submitAsOperator(Transfer.Builder transfer) {
    Body body = node.body(List.of(transfer.build()), Sender.OPERATOR);
    RowResult row = MemoryNode.results(node.submit(body, Grants.NONE)).get(0);
    Checks.that(row.isCreated(), "the ledger refused the test's transfer: " + row.result());
  }

  // --- approvals ---

  /**
   * Makes imports, and pay-outs without a nostro account, follow the policy as on a node. Until
   * then they pass, so that a test of something else loads its tables and files in one step.
   */
  public synchronized void guardImports() {
    isSetUpAlone = false;
  }

  @Override
  public synchronized boolean guardsImports() {
    return !isSetUpAlone && policy().map(set -> !set.approvers().isEmpty()).orElse(isPolicyLost);
  }

  /** Starts {@code control} with an empty journal: without requests and declines. */
  public synchronized void setPolicy(Policy next) {
    guard.forget();
    isPolicyLost = next == Policy.LOST;
    if (next == Policy.APPROVERS) {
      guard.setPolicy(ONE_APPROVER);
    }
  }

  /** As {@code policy set control}: requests go on waiting, under the new policy. */
  public synchronized void setPolicy(io.tallystick.protocol.policy.Policy next) {
    isPolicyLost = false;
    guard.setPolicy(next);
  }

  public synchronized Optional<io.tallystick.protocol.policy.Policy> policy() {
    return guard.policy();
  }

  /** The requests that have not expired by the clock, oldest first. */
  public synchronized List<Request> waiting() {
    return control.waiting();
  }

  /** Gives a request all its approvals. Returns {@code created}, or why it did not settle. */
  public synchronized String approve(Request request) {
    List<String> results = guard.approve(control.body(request.rows()));
    return ChainResult.of(results.stream().map(RowResult::of).toList()).code();
  }

  public synchronized void decline(Request request) {
    guard.decline(control.body(request.rows()));
  }

  /** A second person approves all waiting requests. Returns the results of the first rows. */
  public synchronized List<String> approveAll() {
    return waiting().stream().map(one -> guard.approve(control.body(one.rows())).get(0)).toList();
  }

  /** A second person declines all waiting requests. */
  public synchronized void declineAll() {
    waiting().forEach(this::decline);
  }

  /** All waiting requests expire now. */
  public synchronized void expireAll() {
    guard.waiting().forEach(guard::expire);
  }

  @Override
  public synchronized List<WaitingRow> awaitingApproval() {
    return control.rows();
  }

  @Override
  public synchronized RequestState requestState(List<Posting> chain) {
    Id approval = chain.stream().filter(Ops::isApproval).findFirst().orElseThrow().id();
    boolean isUsed = index().find(publicId(approval)).isPresent() || isRefused(approval);
    return isUsed ? RequestState.DECIDED : control.state(chain);
  }

  @Override
  public synchronized boolean isPolicyLost() {
    return isPolicyLost;
  }

  // --- recovery ---

  /**
   * Goes back to the last batch at a time, and holds pay-outs. The clock runs on, and requests stop
   * waiting for approval. Programs must be started again.
   *
   * @param listedToNs discarded transfers up to this time are listed; later ones are lost
   */
  public synchronized void recover(long toNs, long listedToNs) {
    List<Settled> before = index().created().oldestFirst(0, listedToNs).map(Row::settled).toList();
    node.rewind(toNs);
    guard.waiting().forEach(guard::drop);
    List<Settled> known =
        before.stream().filter(transfer -> index().find(transfer.id()).isEmpty()).toList();
    if (known.isEmpty()) {
      // The folder is lost, with the lists of earlier recoveries.
      discarded.clear();
    }
    restore = Optional.of(new Restore(Restores.nextEpoch(epoch()), OptionalLong.empty()));
    discarded.put(
        epoch(),
        known.stream()
            .filter(transfer -> Restores.isListedForPrograms(transfer.code()))
            .map(InMemoryLedger::asListed)
            .toList());
  }

  /** Goes back without a recovery, as a node that is started on an old copy of its folder. */
  public synchronized void startOldCopy(long copiedNs) {
    node.rewind(copiedNs);
    guard.waiting().forEach(guard::drop);
    restore = restore.filter(last -> !last.covers(copiedNs));
  }

  /** As {@code recover --drill} with all transfers. */
  public synchronized void becomeDrill() {
    recover(newestNs(), newestNs());
    identity = new LedgerIdentity(identity.clusterId(), /* isDrill= */ true);
  }

  @Override
  public synchronized LedgerIdentity identity() {
    return identity;
  }

  /** The fields that {@code GET /v1/discarded} has. */
  private static Settled asListed(Settled transfer) {
    return new Settled(
        PublicId.NONE,
        transfer.code(),
        transfer.movement(),
        new UserData(transfer.data().data128(), 0, 0),
        transfer.note(),
        transfer.timestampNs());
  }

  /** As {@code pay-out resume}. */
  public synchronized void confirmRestore() {
    pass(Duration.ZERO);
    restore = Optional.of(new Restore(restore.orElseThrow().epoch(), OptionalLong.of(newestNs())));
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
  public synchronized long epoch() {
    return restore.map(Restore::epoch).orElse(1L);
  }

  // --- snapshots ---

  public synchronized void keepSnapshotsIn(Path folder) {
    snapshotFolder = Optional.of(folder);
  }

  @Override
  public synchronized Optional<Path> snapshotFolder() {
    return snapshotFolder;
  }

  /**
   * A snapshot that cannot be encoded changes no result, so tests would not notice it otherwise.
   */
  @Override
  public void warn(String message) {
    if (message.contains("Class is not registered")) {
      throw new AssertionError(message);
    }
  }
}
