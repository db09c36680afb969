package io.tallystick.account.guard;

import io.tallystick.account.RequestState;
import io.tallystick.account.chain.Chain;
import io.tallystick.account.chain.ChainEnd;
import io.tallystick.account.policy.PolicyRules;
import io.tallystick.account.policy.Verdict;
import io.tallystick.account.policy.WindowUse;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.ChainSubject;
import io.tallystick.protocol.policy.Debit;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.settlement.Annotations;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A guarded account without its actor. The state, its events and every decision are the engine's;
 * this class only calls them in the actor's order. It has no journal and no claims, and checks no
 * signatures: an approval stands for all that the policy requires. Not thread-safe.
 */
public final class MemoryGuard {
  private static final Id APPROVER = new Id(0, 1);
  private static final byte[] NO_SIGNATURE = new byte[0];

  private final Id account;
  private final Engine engine;
  private final WindowUse use = new WindowUse();
  private GuardState state;
  private long grants;

  /** The ledger behind the account. */
  public interface Engine {
    Outcome submit(Body body, boolean isGranted);

    /** In nanoseconds since 1970. */
    long nowNs();
  }

  public MemoryGuard(Id account, Engine engine) {
    this.account = account;
    this.engine = engine;
    this.state = new GuardState(account);
  }

  public Optional<Policy> policy() {
    return state.policy();
  }

  public void setPolicy(Policy policy) {
    state.on(new GuardEvent.PolicySet(state.version() + 1, policy));
  }

  /** Loses the policy, the requests and the declines, as with a lost journal. */
  public void forget() {
    state = new GuardState(account);
  }

  /** Whether the actor sees a body: only a single transfer or chain that debits the account. */
  private boolean isGuarded(Body body) {
    return (body.rows() == 1 || Chain.isOne(body)) && debits(body.records()).length > 0;
  }

  private byte[] debits(byte[] records) {
    return Chain.debitsOf(records, account);
  }

  /**
   * Submits any body of transfers.
   *
   * @return empty if it waits for approval
   * @throws TallystickException {@code request_declined}, {@code policy_refused}, {@code
   *     approvals_waiting}
   */
  public Optional<Outcome> submit(Body body) {
    if (state.policy().isEmpty() || !isGuarded(body)) {
      return Optional.of(engine.submit(body, false));
    }
    RequestState known = state(body);
    if (known.kind() == RequestState.Kind.CONFLICT) {
      return Optional.of(conflict(known.result()));
    }
    Optional<GuardEvent.Declined> declined = state.declined().anyOf(body.records());
    Verdict verdict = judge(body, 0);
    if (declined.isEmpty() && verdict instanceof Verdict.Allowed) {
      state.on(new GuardEvent.Ended(id(body), GuardEvent.End.NOT_NEEDED, 0));
      return Optional.of(grant(body));
    }
    if (known.kind() == RequestState.Kind.WAITING) {
      return Optional.empty();
    }
    // Even without a grant, the ledger distinguishes a repeat from a new chain.
    Outcome outcome = engine.submit(body, false);
    if (!ChainEnd.lacksGrants(outcome)) {
      return Optional.of(outcome);
    }
    if (declined.isPresent()) {
      throw Declines.refusal(declined.get());
    }
    if (verdict instanceof Verdict.Refused refused) {
      throw GuardCommandHandler.refused(refused, 0);
    }
    open(body);
    return Optional.empty();
  }

  private static Outcome conflict(String wireName) {
    int[] result =
        Arrays.stream(TransferResult.values())
            .filter(one -> one.wireName().equals(wireName))
            .mapToInt(TransferResult::number)
            .toArray();
    return new Outcome(
        0, result, new long[1], new int[1], null, new long[] {Outcome.NO_AMOUNT}, null);
  }

  /** The verdict on the first debit; a program's chain has only one. */
  private Verdict judge(Body body, int approved) {
    Debit debit = Debit.of(debits(body.records()), 0);
    return PolicyRules.judge(state.policy().orElseThrow(), debit, approved, use, engine.nowNs());
  }

  private Outcome grant(Body body) {
    use.granted(++grants, Debit.of(debits(body.records()), 0).amount());
    Outcome outcome = engine.submit(body, true);
    if (result(outcome) == TransferResult.CREATED.number()) {
      use.settled(grants, outcome.timestamps()[0]);
    } else {
      use.released(grants);
    }
    return outcome;
  }

  private static int result(Outcome outcome) {
    int other = TransferResult.LINKED_EVENT_FAILED.number();
    return Arrays.stream(outcome.results()).filter(one -> one != other).findFirst().orElse(other);
  }

  private void open(Body body) {
    long now = engine.nowNs();
    Approval request =
        new Approval(
            id(body),
            body.rows() == 1 ? Approval.Kind.TRANSFER : Approval.Kind.CHAIN,
            now,
            now + TimeUnit.SECONDS.toNanos(state.policy().orElseThrow().approvalSeconds()),
            state.approvalsFor(body.records()),
            Id.ZERO,
            body.submitter().key(),
            body.records().clone(),
            Annotations.of(body).bytes(),
            List.of());
    if (state.weight() + request.weight() > GuardSettings.defaults().waitingMax()) {
      throw TallystickException.of(
          ErrorKind.TOO_MANY, "approvals_waiting", "too many requests are waiting for approvals");
    }
    state.on(new GuardEvent.Opened(request));
  }

  /** The id under which a body waits. */
  public static Id id(Body body) {
    return body.rows() == 1
        ? RequestStates.firstId(body.records())
        : ChainSubject.id(ChainSubject.digest(body.records()));
  }

  public RequestState state(Body body) {
    endExpired();
    return RequestStates.of(state, body.records(), engine.nowNs());
  }

  /** Oldest first. */
  public List<Approval> waiting() {
    endExpired();
    return List.copyOf(state.waiting().values());
  }

  private void endExpired() {
    List.copyOf(state.waiting().values()).stream()
        .filter(open -> open.expired(engine.nowNs()))
        .forEach(this::expire);
  }

  /** Ends a request as its expiry does. */
  public void expire(Approval open) {
    state.on(new GuardEvent.Ended(open.what(), GuardEvent.End.EXPIRED, 0));
  }

  /** Ends a request without a trace. */
  public void drop(Approval open) {
    state.on(new GuardEvent.Ended(open.what(), GuardEvent.End.NOT_NEEDED, 0));
  }

  /** Gives a waiting body its last approval. Returns its rows' results, or an error's code. */
  public List<String> approve(Body body) {
    Approval open = requireWaiting(body);
    Optional<String> refusal =
        state
            .declined()
            .anyOf(body.records())
            .map(declined -> Declines.refusal(declined).code())
            .or(
                () ->
                    judge(body, open.needed()) instanceof Verdict.Refused refused
                        ? Optional.of(GuardCommandHandler.refused(refused, 0).code())
                        : Optional.empty());
    if (refusal.isPresent()) {
      state.on(new GuardEvent.Ended(open.what(), GuardEvent.End.REFUSED, 0));
      return List.of(refusal.get());
    }
    Outcome outcome = grant(body);
    state.on(new GuardEvent.Ended(open.what(), GuardEvent.End.SETTLED, result(outcome)));
    return Arrays.stream(outcome.results())
        .mapToObj(one -> TransferResult.of(one).wireName())
        .toList();
  }

  public void decline(Body body) {
    Id transfer = RequestStates.firstId(debits(body.records()));
    Id what = requireWaiting(body).what();
    state.on(new GuardEvent.Declined(what, transfer, APPROVER, engine.nowNs(), NO_SIGNATURE, ""));
    if (body.rows() > 1) {
      // The actor submits a declined chain once more, to end its wait at the other accounts. The
      // ledger may refuse a row before the guarded one, which uses up that row's id.
      engine.submit(body, false);
    }
  }

  private Approval requireWaiting(Body body) {
    endExpired();
    return RequestStates.waiting(state, body.records()).orElseThrow(ApprovalRequests::notFound);
  }
}
