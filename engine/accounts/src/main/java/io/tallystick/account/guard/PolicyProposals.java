package io.tallystick.account.guard;

import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.AccountReply;
import io.tallystick.account.approval.ApproverKeys;
import io.tallystick.account.approval.PolicyChange;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.ChainSubject;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.PolicyBytes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Handles changes of an account's policy, starting with the proposal. Confined to the actor's
 * thread.
 */
final class PolicyProposals {
  private final Id account;
  private final AccountEngine engine;
  private final GuardedAccount.Host host;
  private final GuardCommandHandler handler;
  private final ClaimFence newest;
  private final ApprovalRegistry registry;

  PolicyProposals(
      Id account,
      AccountEngine engine,
      GuardedAccount.Host host,
      GuardCommandHandler handler,
      ClaimFence newest,
      ApprovalRegistry registry) {
    this.account = account;
    this.engine = engine;
    this.host = host;
    this.handler = handler;
    this.newest = newest;
    this.registry = registry;
  }

  /** Sets a policy, or registers it for approval. */
  void propose(AccountCommand.SetPolicy set) {
    if (set.ifVersion() < handler.state().version()
        && handler.state().policy().filter(set.policy()::equals).isPresent()) {
      // A retry whose response was lost.
      tellPresent(set.reply());
      return;
    }
    if (set.ifVersion() != handler.state().version()) {
      set.reply()
          .failed(
              AccountError.VERSION_CONFLICT.field(
                  "version",
                  Long.toString(set.ifVersion()),
                  0,
                  "must be the current version, " + handler.state().version()));
      return;
    }
    host.await(
        engine.guarded(account).thenCombine(engine.guard(account), Seen::new),
        seen -> propose(set, seen),
        problem -> GuardCommandHandler.answer(set.reply(), null, problem));
  }

  private record Seen(Optional<Boolean> guarded, Optional<GuardView> claim) {}

  private void propose(AccountCommand.SetPolicy set, Seen seen) {
    if (!seen.guarded.orElse(false)) {
      ErrorCode code =
          seen.guarded.isEmpty()
              ? ProtocolError.ACCOUNT_NOT_FOUND
              : AccountError.ACCOUNT_NOT_GUARDED;
      set.reply().failed(code.error("Only accounts created with the flag guarded have a policy."));
      return;
    }
    long known = seen.claim.map(GuardView::policyVersion).orElse(0L);
    if (!newest.isKnown(seen.claim)) {
      // Another actor changed the policy, so the journal must be read again.
      host.forget();
      set.reply().failed(GuardedAccount.policyUnavailable("another actor has changed it", null));
      return;
    }
    long version = Math.max(handler.state().version(), known) + 1;
    int needed;
    try {
      needed = approvalsFor(set, known);
    } catch (TallystickException refused) {
      set.reply().failed(refused);
      return;
    }
    if (needed == 0) {
      set(version, set.policy(), set.reply());
      return;
    }
    byte[] policy = PolicyBytes.write(set.policy());
    byte[] subject = new byte[Long.BYTES + policy.length];
    LittleEndian.putLong(subject, 0, version);
    System.arraycopy(policy, 0, subject, Long.BYTES, policy.length);
    newest.then(
        () ->
            registry.open(
                id(set.policy()),
                Approval.Kind.POLICY,
                needed,
                set.maker(),
                Submitter.NOBODY.key(),
                subject,
                new byte[0],
                set.reply()),
        set.reply());
  }

  /** The id of a waiting policy proposal. */
  private static Id id(Policy policy) {
    return ChainSubject.id(PolicyBytes.digest(policy));
  }

  /**
   * Number of approvals that a proposal requires.
   *
   * @param known the newest version known to the ledger
   */
  private int approvalsFor(AccountCommand.SetPolicy set, long known) {
    ApproverKeys present = handler.approvers();
    PolicyChange.requireAble(set.policy(), present);
    if (known > handler.state().version()) {
      // The approvers of the lost policy are unknown, and approvals under an older one are not
      // accepted.
      PolicyChange.requireOperator(set.maker(), present, known, handler.state().version());
      return 0;
    }
    return handler
        .state()
        .policy()
        .map(policy -> PolicyChange.approvals(policy, present, set.maker()))
        .orElse(0);
  }

  /** Sets a fully approved policy, if its proposer still may. */
  void carryOut(Approval change, AccountReply reply) {
    CompletionStage<Set<Id>> his =
        PolicyChange.proposer(change, handler.approvers())
            .map(proposer -> engine.guardedOf(List.of(account), proposer))
            .orElseGet(() -> CompletableFuture.completedFuture(Set.of()));
    host.await(
        his,
        accounts -> {
          if (accounts.contains(account)) {
            byte[] subject = change.subject();
            byte[] policy = Arrays.copyOfRange(subject, Long.BYTES, subject.length);
            set(LittleEndian.getLong(subject, 0), PolicyBytes.read(policy), reply);
          } else {
            host.persist(
                new GuardEvent.Ended(change.what(), GuardEvent.End.REFUSED, 0),
                () -> reply.failed(proposerGone()),
                reply::failed);
          }
        },
        problem -> GuardCommandHandler.answer(reply, null, problem));
  }

  private static TallystickException proposerGone() {
    return AccountError.SUBMITTER_NOT_AUTHORISED.error(
        "The key that proposed this policy may no longer set it; propose it again.");
  }

  private void set(long version, Policy policy, AccountReply reply) {
    host.persist(
        new GuardEvent.PolicySet(version, policy),
        () -> tellPresent(new AfterWrite(reply)),
        reply::failed);
  }

  /** Whether the proposal with this id has become the current policy. */
  boolean isPresent(Id what) {
    return handler.state().policy().filter(policy -> id(policy).equals(what)).isPresent();
  }

  /** Responds with the policy as soon as it is in force. */
  void tellPresent(AccountReply reply) {
    Runnable told = () -> reply.document(false, handler.document());
    if (handler.hasAuthority()) {
      told.run();
    } else {
      handler.claim(told, problem -> GuardCommandHandler.answer(reply, null, problem));
    }
  }
}
