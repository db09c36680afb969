package io.tallystick.account.guard;

import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.AccountReply;
import io.tallystick.account.approval.ApproverKeys;
import io.tallystick.account.chain.Chain;
import io.tallystick.account.error.AccountError;
import io.tallystick.account.policy.PolicyRules;
import io.tallystick.account.policy.Verdict;
import io.tallystick.account.policy.WindowUse;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.Debit;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Handles the commands of a guarded account's actor. Confined to the actor's thread. */
final class GuardCommandHandler {
  /** Time without applied batches after which the ledger's time counts as standing still, ns. */
  private static final long STILL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long RETRY_AFTER_MS = 1_000;

  private final Id account;
  private final AccountEngine engine;
  private final GuardSettings settings;
  private final GuardedAccount.Host host;
  private final AccountClaim claim;
  private final ClaimFence newest;
  private final ApprovalRequests approvals;
  private final ChainGrants chains;
  private final WindowUse use = new WindowUse();

  /** Policy and waiting requests, as in the journal. */
  private GuardState state;

  /** The ledger's claim, if the journal lacks its policy. */
  private Optional<GuardView> lost = Optional.empty();

  /** The current claim, which is included in every grant; 0 without one. */
  private long incarnation;

  /**
   * A claim that was given up only because a debit's outcome is unknown; 0 for none. That debit
   * still counts, so those that fit beside it can be granted while this node cannot claim.
   */
  private long lingering;

  private long grants;

  /** Granted single transfers without a result yet. */
  private int singles;

  // The request that caused the last claim, so that each causes at most one.
  private AccountCommand.Request claimedFor;

  GuardCommandHandler(
      Id account,
      AccountEngine engine,
      GuardSettings settings,
      GuardedAccount.Host host,
      ApprovedChains approved) {
    this.account = account;
    this.engine = engine;
    this.settings = settings;
    this.host = host;
    this.state = new GuardState(account);
    this.claim = new AccountClaim(engine);
    this.newest = new ClaimFence(account, engine, host, this);
    this.approvals = new ApprovalRequests(account, engine, host, this, newest, approved);
    this.chains = new ChainGrants(account, engine, host, this, newest, settings);
  }

  GuardState state() {
    return state;
  }

  ClaimFence newest() {
    return newest;
  }

  void recover(Optional<byte[]> snapshot, List<byte[]> events, Optional<GuardView> newestClaim) {
    state = GuardState.of(account, snapshot, events);
    lost = newestClaim.filter(state::lacks);
  }

  void on(GuardEvent event) {
    state.on(event);
    if (event instanceof GuardEvent.PolicySet) {
      // The new version has not been claimed yet, which makes grants under the previous one stale.
      claimAnew();
      lost = Optional.empty();
    }
  }

  void forget() {
    state = new GuardState(account);
    lost = Optional.empty();
    claimAnew();
    approvals.chains().forget();
  }

  /**
   * Whether nothing is waiting or in flight. Grants for chains do not count once the claim is given
   * up.
   */
  boolean isIdle() {
    boolean chainsHold = incarnation != 0 && chains.holds();
    return singles == 0 && !chainsHold && state.waiting().isEmpty();
  }

  void look() {
    approvals.lookAtWaiting();
    chains.lookAtOverdue();
  }

  void conclude(AccountCommand.Conclude conclude) {
    chains.conclude(conclude);
  }

  void endWait(AccountCommand.EndWait end) {
    approvals.chains().end(end);
  }

  /** Whether the account's rows of a chain have been granted and their outcome is unknown. */
  boolean isUnderWay(byte[] chain) {
    return chains.isUnderWay(Chain.debitsOf(chain, account));
  }

  /**
   * Whether a command can be processed; if not, its prerequisites are being established or have
   * failed.
   */
  boolean ready(AccountCommand.Request command) {
    if (!needsPolicy(command) || state.policy().isEmpty() || lost.isPresent()) {
      return true;
    }
    if (incarnation != 0 && (command == claimedFor || !standsStill(state.policy().get()))) {
      claimedFor = null;
      return true;
    }
    if (lingering != 0 && command instanceof AccountCommand.Submit submit && fits(submit)) {
      // A claim would wait for this node's ledger, which stands still while its disk does.
      host.onceDone(engine.guard(account), responds -> lingering = 0, silent -> {});
      return true;
    }
    claimedFor = command;
    claim(
        () -> {},
        problem ->
            host.failAll(GuardedAccount.policyUnavailable("its actor has no authority", problem)));
    return false;
  }

  /** Any other verdict is final, and so requires the exact use that only a claim shows. */
  private boolean fits(AccountCommand.Submit submit) {
    return !state.waiting().containsKey(idOf(submit.body()))
        && use.outstanding() < settings.grantedMax()
        && judge(submit.body().records(), 0, 0) instanceof Verdict.Allowed;
  }

  private static Id idOf(Body single) {
    byte[] row = single.records();
    return new Id(TransferRequest.idHigh(row, 0), TransferRequest.idLow(row, 0));
  }

  private static boolean needsPolicy(AccountCommand.Request command) {
    return command instanceof AccountCommand.Submit
        || command instanceof AccountCommand.Approve
        || command instanceof AccountCommand.Decline
        || command instanceof AccountCommand.GrantRows
        || command instanceof AccountCommand.LetWait;
  }

  /**
   * Whether a window may have free capacity that the ledger's time does not show yet, because
   * nothing was applied recently. A claim updates that time, as does any grant in flight.
   */
  private boolean standsStill(Policy policy) {
    long ledger = engine.appliedTimestamp();
    long now = engine.now();
    return now - ledger > STILL_NANOS
        && use.outstanding() == 0
        && policy.windows().stream()
            .anyMatch(one -> use.within(one, now).count() < use.within(one, ledger).count());
  }

  /** The keys whose approvals currently count. */
  ApproverKeys approvers() {
    // This node's clock may be behind the one that determines the end of keys.
    long now = Math.max(engine.appliedTimestamp(), engine.now());
    Policy policy = state.policy().orElse(Policy.OPEN);
    return new ApproverKeys(
        policy.approvers(),
        engine.members(),
        now,
        policy.distinctParticipants(),
        policy.keyNames());
  }

  boolean hasAuthority() {
    return incarnation != 0;
  }

  /** The incarnation for grants; 0 without authority. */
  long incarnation() {
    return incarnation;
  }

  WindowUse use() {
    return use;
  }

  /** Counts a debit as granted; returns its number. */
  long count(long amount) {
    long grant = ++grants;
    use.granted(grant, amount);
    return grant;
  }

  /**
   * Gives up the current claim. Debits granted under it may or may not take effect, which only a
   * new claim can clarify. Until then all of them count.
   */
  void claimAnew() {
    incarnation = 0;
    lingering = 0;
  }

  /** Gives up the current claim, and claims the account with the current policy. */
  void claim(Runnable then, Consumer<Throwable> otherwise) {
    claimAnew();
    host.await(
        claim.of(account, newest.known(), state.version(), state.policy().orElseThrow()),
        authority -> {
          incarnation = authority.incarnation();
          newest.know(incarnation);
          use.begin(authority.use());
          chains.begin();
          then.run();
        },
        problem -> {
          TallystickException known = WireErrors.known(problem);
          if (known != null && known.is(AccountError.POLICY_SUPERSEDED)) {
            host.forget();
          }
          otherwise.accept(problem);
        });
  }

  /** Reports the state of a request to its submitter, and never opens one. */
  private void inquire(AccountCommand.Inquire ask) {
    AccountReply reply = ask.reply();
    dead()
        .endAround(
            ask.rows(),
            () ->
                reply.document(false, RequestStates.of(state, ask.rows(), engine.now()).document()),
            problem ->
                reply.failed(
                    GuardedAccount.policyUnavailable("the ledger cannot be read", problem)));
  }

  DeadRequests dead() {
    return approvals.dead();
  }

  void take(AccountCommand.Request command) {
    if (lost.isPresent() && needsPolicy(command)) {
      LostPolicy.answer(command, lost.get(), engine, host);
    } else if (command instanceof AccountCommand.Submit submit) {
      submit(submit);
    } else if (command instanceof AccountCommand.SetPolicy set) {
      approvals.policies().propose(set);
    } else if (command instanceof AccountCommand.Approve approve) {
      approvals.approve(approve);
    } else if (command instanceof AccountCommand.Decline decline) {
      approvals.declines().decline(decline);
    } else if (command instanceof AccountCommand.GrantRows ask) {
      chains.grant(ask);
    } else if (command instanceof AccountCommand.LetWait ask) {
      approvals.chains().letWait(ask);
    } else if (command instanceof AccountCommand.Inquire ask) {
      inquire(ask);
    } else if (command instanceof AccountCommand.ShowWaiting page) {
      ApproverKeys approvers = approvers();
      List<Approval> left =
          GuardDocument.left(state, page.after(), page.approver(), approvers, engine.now());
      byte[] shown = GuardDocument.waiting(account, left, page.limit(), approvers);
      page.reply().document(!left.isEmpty(), shown);
    } else if (command instanceof AccountCommand.ShowPast page) {
      List<GuardEvent.Past> left = state.past().before(page.before());
      page.reply().document(false, PastDocument.page(account, left, page.limit(), approvers()));
    } else if (lost.isPresent()) {
      command.reply().document(false, document(/* isLost= */ true));
      host.forget();
    } else if (state.policy().isPresent()) {
      command.reply().document(false, document());
    } else {
      // Every policy is claimed on the ledger, so a claim proves that there was one.
      host.await(
          engine.guard(account),
          last -> command.reply().document(false, document(last.isPresent())),
          problem -> answer(command.reply(), null, problem));
    }
  }

  byte[] snapshot() {
    return GuardSnapshot.write(state);
  }

  byte[] document() {
    return document(/* isLost= */ false);
  }

  private byte[] document(boolean isLost) {
    return GuardDocument.all(
        account, engine.node(), state, isLost, incarnation, use, approvers(), engine.now());
  }

  private void submit(AccountCommand.Submit submit) {
    Body body = submit.body();
    if (state.policy().isEmpty()) {
      pass(body, submit.deadlineNanos(), submit.reply());
      return;
    }
    Id id = idOf(body);
    Approval waiting = state.waiting().get(id);
    if (waiting != null) {
      approvals.transfers().again(waiting, submit);
      return;
    }
    Optional<GuardEvent.Declined> declined = state.declined().anyOf(body.records());
    if (declined.isPresent()) {
      submit.reply().failed(Declines.refusal(declined.get()));
      return;
    }
    if (judge(body.records(), 0, 0) instanceof Verdict.Allowed) {
      grant(submit);
    } else {
      askLedgerFirst(submit, id);
    }
  }

  Verdict judge(byte[] records, int at, int approved) {
    Policy policy = state.policy().orElseThrow();
    // The next debit has a later timestamp than this. No clock can guarantee that for a later time,
    // and a debit forgotten too early could be made twice.
    long now = engine.appliedTimestamp();
    use.forget(now - policy.longestWindowNanos());
    return PolicyRules.judge(policy, Debit.of(records, at), approved, use, now);
  }

  private void pass(Body body, long deadlineNanos, AccountReply reply) {
    host.onceDone(
        engine.submit(body, deadlineNanos),
        reply::settled,
        problem -> answer(reply, null, problem));
  }

  /**
   * Even without a grant, the ledger can distinguish a retry of an existing transfer from a new
   * one.
   */
  private void askLedgerFirst(AccountCommand.Submit submit, Id id) {
    host.await(
        engine.submit(submit.body(), submit.deadlineNanos()),
        outcome -> {
          if (outcome.results()[0] != TransferResult.AUTHORISATION_REQUIRED.number()) {
            submit.reply().settled(outcome);
          } else {
            judgeAgain(submit, id);
          }
        },
        problem -> answer(submit.reply(), null, problem));
  }

  /** Debits that were in flight at the first check may have used nothing, as retries do. */
  private void judgeAgain(AccountCommand.Submit submit, Id id) {
    Verdict verdict = judge(submit.body().records(), 0, 0);
    if (verdict instanceof Verdict.Refused refused) {
      submit.reply().failed(refused(refused, 0));
    } else if (verdict instanceof Verdict.Waits waits) {
      approvals.registry().open(submit, id, waits.approvals());
    } else {
      grant(submit);
    }
  }

  static TallystickException refused(Verdict.Refused refused, int row) {
    return ProtocolError.POLICY_REFUSED.field(refused.rule(), "", row, refused.why());
  }

  int waitingMax() {
    return settings.waitingMax();
  }

  static TallystickException tooManyGranted() {
    return AccountError.ACCOUNT_BUSY.retry(
        "too many debits of this account are in flight", RETRY_AFTER_MS);
  }

  private void grant(AccountCommand.Submit submit) {
    grant(
        submit.body(),
        submit.deadlineNanos(),
        (outcome, problem) -> answer(submit.reply(), outcome, problem));
  }

  /** Submits a body with a grant; its outcome is recorded before the caller is notified. */
  void grant(Body body, long deadlineNanos, GrantListener listener) {
    long under = incarnation != 0 ? incarnation : lingering;
    if (under == 0) {
      listener.ended(null, GuardedAccount.policyUnavailable("its actor has no authority", null));
      return;
    }
    if (use.outstanding() >= settings.grantedMax()) {
      listener.ended(null, tooManyGranted());
      return;
    }
    long grant = count(TransferRequest.amount(body.records(), 0));
    byte[] value = new byte[SideKind.GRANT_BYTES];
    LittleEndian.putLong(value, 0, under);
    Body granted = body.with(List.of(new Body.Value(0, SideKind.GRANT, value)));
    singles++;
    host.onceDone(
        engine.submit(granted, deadlineNanos),
        outcome -> {
          singles--;
          listener.ended(outcome, noted(grant, outcome));
        },
        problem -> {
          singles--;
          noted(grant, problem);
          listener.ended(null, problem);
        });
  }

  /** Returns a problem if the ledger did not accept the grant. */
  private TallystickException noted(long grant, Outcome outcome) {
    int result = outcome.results()[0];
    if (result == TransferResult.CREATED.number()) {
      use.settled(grant, outcome.timestamps()[0]);
      return null;
    }
    use.released(grant);
    if (result == TransferResult.AUTHORISATION_STALE.number()) {
      // Another actor, or this one with a newer policy, has submitted a newer claim.
      host.forget();
      return GuardedAccount.policyUnavailable("another actor has taken over", null);
    }
    return null;
  }

  private void noted(long grant, Throwable problem) {
    TallystickException known = WireErrors.known(problem);
    boolean never =
        known != null
            && (known.kind() == ErrorKind.UNAVAILABLE || known.kind() == ErrorKind.TOO_MANY);
    if (never) {
      use.released(grant);
    } else if (incarnation != 0) {
      lingering = incarnation;
      incarnation = 0;
    }
  }

  static void answer(AccountReply reply, Outcome outcome, Throwable problem) {
    if (problem == null) {
      reply.settled(outcome);
      return;
    }
    reply.failed(WireErrors.ofEngine(problem));
  }
}
