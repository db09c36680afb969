package io.tallystick.account.guard;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountCommand.EndWait;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.AccountReply;
import io.tallystick.account.chain.AgentDecision;
import io.tallystick.account.chain.ChainDocument;
import io.tallystick.account.chain.ChainEnd;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.ChainSubject;
import io.tallystick.settlement.Annotations;
import io.tallystick.settlement.Body;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Manages chains that wait for approvals of this account's debits. Confined to the actor's thread.
 *
 * <p>A chain is registered at each account whose policy requires approvals, and expires separately
 * at each. When an account has all its approvals, it submits the chain; the other accounts then
 * grant their rows, or report missing approvals. So the chain settles with the last account's
 * approvals. Several accounts may submit it, but its transfers' ids settle only once.
 *
 * <ul>
 *   <li>While approvals are missing here, nothing is granted for the chain, so it cannot settle
 *       without them.
 *   <li>Approvals of a chain count only until they expire, complete or not: what was agreed for one
 *       day does not settle on the next.
 *   <li>Once all approvals are here, submission is retried until the chain has ended, even after a
 *       crash: immediately after a failure, periodically while other approvals are missing, and at
 *       its expiry. So a lost message only costs time.
 * </ul>
 */
final class ChainApprovals {
  private static final TallystickException REFUSED =
      ProtocolError.POLICY_REFUSED.error(
          "The policy of one of the chain's accounts now forbids it, or an approver declined it.");

  private static final long SUBMIT_S = 10;

  /** Retry interval for a chain that has all approvals here but lacks others. */
  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final AccountEngine engine;
  private final GuardedAccount.Host host;
  private final GuardCommandHandler handler;
  private final ApprovalRegistry registry;
  private final ApprovedChains chains;
  private final Set<Id> submitted = new HashSet<>();
  private final Map<Id, EndWait> heard = new HashMap<>();
  private final Map<Id, Long> quietUntil = new HashMap<>();
  // Approvers waiting for the outcome of each chain.
  private final Map<Id, List<AccountReply>> approvers = new HashMap<>();

  ChainApprovals(
      AccountEngine engine,
      GuardedAccount.Host host,
      GuardCommandHandler handler,
      ApprovalRegistry registry,
      ApprovedChains chains) {
    this.engine = engine;
    this.host = host;
    this.handler = handler;
    this.registry = registry;
    this.chains = chains;
  }

  /** Registers a chain that the ledger does not have. */
  void letWait(AccountCommand.LetWait ask) {
    byte[] digest = ChainSubject.digest(ask.rows());
    Optional<Approval> open = handler.state().chain(digest, engine.now());
    if (open.isPresent()) {
      ask.reply().document(true, registry.document(open.get()));
      return;
    }
    Optional<GuardEvent.Declined> declined = handler.state().declined().anyOf(ask.rows());
    if (declined.isPresent()) {
      ask.reply().failed(Declines.refusal(declined.get()));
      return;
    }
    byte[] judged = AgentDecision.asJudged(ask.rows(), ask.annotations());
    int needed = handler.state().approvalsFor(judged);
    if (needed == 0) {
      ask.reply().failed(GuardedAccount.policyUnavailable("its policy has changed", null));
      return;
    }
    if (handler.isUnderWay(judged)) {
      ask.reply().failed(ChainGrants.underWay());
      return;
    }
    // From here on nothing is granted until the response arrives: a chain that has not settled by
    // then cannot settle without these approvals.
    host.await(
        engine.submit(
            body(ask.rows(), ask.annotations(), ask.maker(), ask.makerKey()), ask.deadlineNanos()),
        outcome -> {
          if (ChainEnd.lacksGrants(outcome)) {
            registry.open(
                ChainSubject.id(digest),
                Approval.Kind.CHAIN,
                needed,
                ask.maker(),
                ask.makerKey(),
                ask.rows().clone(),
                ask.annotations(),
                ask.reply());
          } else {
            ask.reply().settled(outcome);
          }
        },
        problem -> GuardCommandHandler.answer(ask.reply(), null, problem));
  }

  private Body body(byte[] rows, byte[] annotations, Id maker, int makerKey) {
    Submitter submitter =
        engine
            .members()
            .key(maker)
            .map(MemberDirectory.Holder::submitter)
            .orElseGet(() -> Submitter.ofKey(makerKey));
    return Annotations.read(annotations, 0, annotations.length, rows.length / Body.RECORD_BYTES)
        .beside(rows.clone(), submitter);
  }

  /** All approvals are here; the approver gets the chain's outcome. */
  void approved(Approval approval, AccountReply approver) {
    approvers.computeIfAbsent(approval.what(), any -> new ArrayList<>()).add(approver);
    if (!submitted.contains(approval.what())) {
      submit(approval);
    }
  }

  /** Whether to retry the submission of a chain that has all approvals here. */
  boolean isDue(Approval approval) {
    return !submitted.contains(approval.what())
        && engine.now() >= quietUntil.getOrDefault(approval.what(), 0L);
  }

  void submit(Approval approval) {
    submitted.add(approval.what());
    // If this submission fails, the next check repeats it: approvers may be waiting for its
    // outcome.
    quietUntil.remove(approval.what());
    boolean late = approval.expired(engine.now());
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SUBMIT_S);
    // Commands continue meanwhile, since this account is also asked for a grant.
    host.onceDone(
        chains.submit(
            body(approval.subject(), approval.annotations(), approval.maker(), approval.makerKey()),
            deadline),
        answer -> host.whenFree(() -> done(approval, late, answer, null)),
        problem -> host.whenFree(() -> done(approval, late, null, problem)));
  }

  /**
   * Handles the result of a submission.
   *
   * @param late whether the approvals had expired when it started
   */
  private void done(Approval approval, boolean late, AccountAnswer answer, Throwable problem) {
    Id what = approval.what();
    submitted.remove(what);
    Optional<EndWait> elsewhere = Optional.ofNullable(heard.remove(what));
    Optional<EndWait> end = ChainEnd.of(what, answer, problem).or(() -> elsewhere);
    if (end.isPresent()) {
      TallystickException known = problem == null ? null : WireErrors.known(problem);
      end(end.get(), known != null ? known : REFUSED);
    } else if (answer != null && answer.waits()) {
      lacksOthers(approval, late, answer.document());
    } else {
      TallystickException known = problem == null ? null : WireErrors.known(problem);
      TallystickException why =
          known != null
              ? known
              : GuardedAccount.policyUnavailable("the outcome of its chain is unknown", null);
      // If another account submits the same chain, the next check finds the outcome.
      if (!why.is(AccountError.CHAIN_UNDER_WAY)) {
        tell(what, approver -> approver.failed(why));
      }
    }
  }

  private void lacksOthers(Approval tried, boolean late, byte[] document) {
    Id what = tried.what();
    Approval now = handler.state().waiting().get(what);
    boolean expired = now != null && now.expired(engine.now());
    if (now != null && now.signed().size() > tried.signed().size()) {
      submit(now);
    } else if (expired && !late) {
      // Another account's last approval may have settled it just in time.
      submit(now);
    } else if (expired) {
      host.persist(
          new GuardEvent.Ended(what, GuardEvent.End.EXPIRED, 0),
          () -> tell(what, approver -> approver.failed(ApprovalRequests.expired())),
          problem -> tell(what, approver -> approver.failed(problem)));
    } else {
      quietUntil.put(what, Math.min(engine.now() + QUIET_NANOS, tried.expiresAt()));
      tell(what, approver -> approver.document(true, document));
    }
  }

  /** The chain has ended, submitted by any of the accounts. */
  void end(EndWait end) {
    if (submitted.contains(end.what())) {
      // The end reported directly to this actor is more precise.
      heard.put(end.what(), end);
    } else {
      end(end, REFUSED);
    }
  }

  private void end(EndWait end, TallystickException refusal) {
    Id what = end.what();
    quietUntil.remove(what);
    Consumer<AccountReply> word =
        end.refused()
            ? approver -> approver.failed(refusal)
            : approver -> approver.document(false, ChainDocument.ended(what, end.result()));
    Approval open = handler.state().waiting().get(what);
    if (open == null || open.kind() != Approval.Kind.CHAIN) {
      tell(what, word);
      return;
    }
    GuardEvent.End how = end.refused() ? GuardEvent.End.REFUSED : GuardEvent.End.SETTLED;
    host.persist(
        new GuardEvent.Ended(what, how, end.result()),
        () -> tell(what, word),
        problem -> tell(what, approver -> approver.failed(problem)));
  }

  private void tell(Id what, Consumer<AccountReply> word) {
    List<AccountReply> all = approvers.remove(what);
    if (all != null) {
      all.forEach(word);
    }
  }

  /** The account is being read again: the outcome of its chains is unknown here. */
  void forget() {
    quietUntil.clear();
    TallystickException why = GuardedAccount.policyUnavailable("its actor has restarted", null);
    List.copyOf(approvers.keySet()).forEach(what -> tell(what, one -> one.failed(why)));
  }
}
