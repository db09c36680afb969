package io.tallystick.account;

import io.tallystick.account.policy.WindowUse;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real in-memory ledger, with one batch per body, used by the account actors of several nodes. It
 * has the guarded accounts 7 and 9 and the account 8 in euros, and the guarded account 10 and the
 * account 11 in dollars.
 */
public final class TestLedger {
  public static final Id VAULT = new Id(0, 7);
  public static final Id SHOP = new Id(0, 8);
  public static final Id RESERVE = new Id(0, 10);
  public static final Id DESK = new Id(0, 11);

  /** Id of the first additional account. */
  public static final long FIRST_OF_MORE = 12;

  public static final long START = 1_800_000_000_000_000_000L;

  private static final int ACCOUNTS = 5;

  private final MemoryLedger ledger = new MemoryLedger();
  private long height;
  private long clock = START;

  public TestLedger() {
    this(0);
  }

  /**
   * @param more number of additional guarded accounts in euros, from {@link #FIRST_OF_MORE} on
   */
  public TestLedger(int more) {
    byte[] euro = new byte[128];
    LedgerRequest.write(euro, 0, 978, "EUR", 2);
    apply(new Body(BodyKind.LEDGERS, 1, euro, List.of(), false));
    byte[] dollar = new byte[128];
    LedgerRequest.write(dollar, 0, 840, "USD", 2);
    apply(new Body(BodyKind.LEDGERS, 1, dollar, List.of(), false));
    int count = ACCOUNTS + more;
    byte[] accounts = new byte[count * 128];
    for (int i = 0; i < count; i++) {
      AccountRequest.id(accounts, i * 128, 0, 7 + i);
      AccountRequest.ledger(accounts, i * 128, i < 3 || i >= ACCOUNTS ? 978 : 840);
      AccountRequest.code(accounts, i * 128, 1);
      AccountRequest.flags(accounts, i * 128, i == 1 || i == 4 ? 0 : AccountFlags.GUARDED);
    }
    apply(new Body(BodyKind.ACCOUNTS, count, accounts, List.of(), false));
  }

  /** One transfer of a chain. */
  public record Leg(long id, Id debit, Id credit, long amount) {}

  /** Combines legs into one chain. */
  public static Body chain(Leg... legs) {
    byte[] rows = new byte[legs.length * 128];
    for (int i = 0; i < legs.length; i++) {
      int at = i * 128;
      TransferRequest.id(rows, at, 0, legs[i].id);
      TransferRequest.debitAccountId(rows, at, legs[i].debit.high(), legs[i].debit.low());
      TransferRequest.creditAccountId(rows, at, legs[i].credit.high(), legs[i].credit.low());
      TransferRequest.amount(rows, at, legs[i].amount);
      TransferRequest.ledger(rows, at, legs[i].debit.low() < 10 ? 978 : 840);
      TransferRequest.code(rows, at, 1);
      TransferRequest.flags(rows, at, i < legs.length - 1 ? TransferFlags.LINKED : 0);
    }
    return new Body(BodyKind.TRANSFERS, legs.length, rows, List.of(), false);
  }

  /** Exchanges euros from the vault to the shop for dollars from the reserve to the desk. */
  public static Body exchange(long id, long euros, long dollars) {
    return chain(new Leg(id, VAULT, SHOP, euros), new Leg(id + 1, RESERVE, DESK, dollars));
  }

  /** A single transfer from the vault to the shop. */
  public static Body transfer(long id, long amount) {
    return transfer(VAULT, id, amount);
  }

  /** A single transfer from an account to the shop. */
  public static Body transfer(Id from, long id, long amount) {
    byte[] row = new byte[128];
    TransferRequest.id(row, 0, 0, id);
    TransferRequest.debitAccountId(row, 0, from.high(), from.low());
    TransferRequest.creditAccountId(row, 0, SHOP.high(), SHOP.low());
    TransferRequest.amount(row, 0, amount);
    TransferRequest.ledger(row, 0, 978);
    TransferRequest.code(row, 0, 1);
    return new Body(BodyKind.TRANSFERS, 1, row, List.of(), false);
  }

  /** Advances the clock. */
  public synchronized void pass(long seconds) {
    clock += seconds * 1_000_000_000L;
  }

  public synchronized long now() {
    return clock;
  }

  /**
   * Participants and keys of all nodes. A key that is only added here can approve, but the ledger
   * refuses what it submits.
   */
  public MemberDirectory members() {
    return ledger.members();
  }

  /** Amount debited from the vault. */
  public synchronized long debited() {
    return debited(VAULT);
  }

  /** Amount debited from an account. */
  public synchronized long debited(Id account) {
    int slot = ledger.reads().accountSlot(account.high(), account.low());
    return ledger.reads().account(slot).debitsPosted();
  }

  /** Number of times a transfer was created. */
  public synchronized int created(long id) {
    return (int) created().filter(record -> TransferRequest.idLow(record, 0) == id).count();
  }

  private Stream<byte[]> created() {
    return ledger.records(0).stream()
        .filter(record -> StoredRecord.type(record, 0) == RecordType.TRANSFER_CREATED);
  }

  private synchronized Optional<Debtor> debtor(Id account) {
    int slot = ledger.reads().accountSlot(account.high(), account.low());
    return slot == LedgerReads.ABSENT
        ? Optional.empty()
        : Optional.of(Debtor.of(ledger.reads().account(slot)));
  }

  /** Applies a body as its own batch. */
  public synchronized Outcome apply(Body body) {
    Outcome outcome = ledger.apply(body, ++height, clock);
    clock = ledger.reads().lastTimestamp();
    return outcome;
  }

  private synchronized Optional<GuardView> guard(Id account) {
    return Optional.ofNullable(ledger.reads().guard(account.high(), account.low()));
  }

  /** The latest granted debits of an account since a time, newest first. */
  private synchronized AccountEngine.Recent recent(Id account, long from, int most) {
    List<WindowUse.Debits> found =
        created()
            .filter(r -> StoredRecord.incarnation(r, 0) != 0)
            .filter(r -> TransferRequest.debitAccountIdLow(r, 0) == account.low())
            .map(
                r ->
                    new WindowUse.Debits(
                        StoredRecord.timestamp(r, 0), StoredRecord.actualAmount(r, 0), 1))
            .filter(debit -> debit.timestamp() >= from)
            .sorted(Comparator.comparingLong(WindowUse.Debits::timestamp).reversed())
            .limit(most)
            .toList();
    return new AccountEngine.Recent(
        found, found.size() < most ? from : found.get(most - 1).timestamp());
  }

  private synchronized Optional<byte[]> stored(Id transfer) {
    return ledger.transfer(transfer);
  }

  private synchronized long applied() {
    return ledger.reads().lastTimestamp();
  }

  /** A node's connection to the ledger. */
  public class Node implements AccountEngine {
    private final int number;
    private final ArrayDeque<Runnable> held = new ArrayDeque<>();
    private boolean paused;
    private boolean losesAnswers;
    private long aheadNanos;
    private TallystickException refusal;
    private int lookups;
    private volatile boolean isStalled;
    private volatile int format = GroupFormat.NEWEST;

    public Node() {
      this(1);
    }

    public Node(int number) {
      this.number = number;
    }

    /** Sets the newest format that all nodes of its group can read. */
    public void groupReads(int newest) {
      format = newest;
    }

    @Override
    public boolean allows(int version) {
      return version <= format;
    }

    /** Holds everything that it submits from now on. */
    public synchronized void pause() {
      paused = true;
    }

    /** Delivers everything that was held. */
    public void resume() {
      List<Runnable> all;
      synchronized (this) {
        paused = false;
        all = new ArrayList<>(held);
        held.clear();
      }
      all.forEach(Runnable::run);
    }

    /** Number of held bodies. */
    public synchronized int held() {
      return held.size();
    }

    /** Sets whether transfers are applied but their results lost. */
    public synchronized void loseAnswers(boolean lose) {
      losesAnswers = lose;
    }

    /** Sets whether its own ledger stands still, while the leader answers what it submits. */
    public void stallDisk(boolean stalls) {
      isStalled = stalls;
    }

    /** Refuses everything from now on; null ends that. */
    public synchronized void refuse(TallystickException why) {
      refusal = why;
    }

    @Override
    public synchronized CompletionStage<Outcome> submit(Body body, long deadlineNanos) {
      CompletableFuture<Outcome> done = new CompletableFuture<>();
      if (refusal != null) {
        done.completeExceptionally(refusal);
        return done;
      }
      boolean lost = losesAnswers && body.kind() == BodyKind.TRANSFERS;
      Runnable arrival =
          () -> {
            Outcome outcome = apply(body);
            if (lost) {
              done.completeExceptionally(
                  TallystickException.of(ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown", "lost"));
            } else {
              done.complete(outcome);
            }
          };
      if (paused) {
        held.add(arrival);
      } else {
        arrival.run();
      }
      return done;
    }

    /** Sets its clock ahead of the ledger's. */
    public synchronized void clockAhead(long seconds) {
      aheadNanos = seconds * 1_000_000_000L;
    }

    /** Number of times an account's owner was looked up. */
    public synchronized int lookups() {
      return lookups;
    }

    @Override
    public synchronized CompletionStage<Optional<Debtor>> debtor(Id account) {
      lookups++;
      return CompletableFuture.completedFuture(TestLedger.this.debtor(account));
    }

    @Override
    public CompletionStage<Set<Id>> guardedOf(Collection<Id> accounts, Submitter submitter) {
      return CompletableFuture.completedFuture(
          accounts.stream()
              .filter(
                  account ->
                      TestLedger.this
                          .debtor(account)
                          .filter(one -> one.guarded() && one.isDebitedBy(submitter))
                          .isPresent())
              .collect(Collectors.toSet()));
    }

    @Override
    public CompletionStage<Optional<GuardView>> guard(Id account) {
      return isStalled
          ? CompletableFuture.failedFuture(
              TallystickException.of(ErrorKind.UNAVAILABLE, "read_timed_out", "stalled"))
          : CompletableFuture.completedFuture(TestLedger.this.guard(account));
    }

    @Override
    public CompletionStage<Recent> recent(Id account, long fromTimestamp) {
      return CompletableFuture.completedFuture(TestLedger.this.recent(account, fromTimestamp, 5));
    }

    @Override
    public CompletionStage<Boolean> areUsed(List<Id> ids) {
      return CompletableFuture.completedFuture(ids.stream().allMatch(id -> stored(id).isPresent()));
    }

    @Override
    public CompletionStage<Optional<byte[]>> transfer(Id id) {
      return CompletableFuture.completedFuture(stored(id));
    }

    @Override
    public int node() {
      return number;
    }

    @Override
    public long appliedTimestamp() {
      return applied();
    }

    @Override
    public synchronized long now() {
      return TestLedger.this.now() + aheadNanos;
    }

    @Override
    public MemberDirectory members() {
      return ledger.members();
    }
  }
}
