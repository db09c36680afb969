package io.tallystick.account.guard;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.AccountReply;
import io.tallystick.account.approval.ApprovalRules;
import io.tallystick.account.approval.ApproverKeys;
import io.tallystick.account.chain.ChainDocument;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.TallystickException;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.settlement.Annotations;
import io.tallystick.settlement.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Manages all requests of an account that wait for approvals. Confined to the actor's thread. */
final class ApprovalRequests {
  private static final long RETRY_AFTER_MS = 1_000;

  private final Id account;
  private final AccountEngine engine;
  private final GuardedAccount.Host host;
  private final GuardCommandHandler handler;
  private final ClaimFence newest;
  private final TransferApprovals transfers;
  private final ChainApprovals chains;
  private final PolicyProposals policies;
  private final Declines declines;

  ApprovalRequests(
      Id account,
      AccountEngine engine,
      GuardedAccount.Host host,
      GuardCommandHandler handler,
      ClaimFence newest,
      ApprovedChains approved) {
    this.account = account;
    this.engine = engine;
    this.host = host;
    this.handler = handler;
    this.newest = newest;
    this.transfers = new TransferApprovals(account, engine, host, handler, newest);
    this.chains = new ChainApprovals(account, engine, host, handler, this, approved);
    this.policies = new PolicyProposals(account, engine, host, handler, newest, this);
    this.declines = new Declines(account, engine, host, handler, chains);
  }

  Declines declines() {
    return declines;
  }

  /** Approvals of single transfers. */
  TransferApprovals transfers() {
    return transfers;
  }

  /** Policy changes. */
  PolicyProposals policies() {
    return policies;
  }

  /** Approvals of chains. */
  ChainApprovals chains() {
    return chains;
  }

  /** Registers a transfer for approval. */
  void open(AccountCommand.Submit submit, Id id, int needed) {
    Submitter maker = submit.body().submitter();
    Id key = maker.keyId() == null ? Id.ZERO : maker.keyId();
    open(
        id,
        Approval.Kind.TRANSFER,
        needed,
        key,
        maker.key(),
        submit.body().records().clone(),
        Annotations.of(submit.body()).bytes(),
        submit.reply());
  }

  /**
   * Registers a request for approval and responds with it. An earlier request with the same id
   * stays until it expires.
   */
  void open(
      Id what,
      Approval.Kind kind,
      int needed,
      Id maker,
      int makerKey,
      byte[] subject,
      byte[] annotations,
      AccountReply reply) {
    Optional<GuardEvent.Declined> declined = handler.state().declined().request(what);
    if (declined.isPresent()) {
      reply.failed(Declines.refusal(declined.get()));
      return;
    }
    long now = engine.now();
    Approval already = handler.state().waiting().get(what);
    if (already != null && already.expired(now)) {
      expire(
          already,
          ended -> open(what, kind, needed, maker, makerKey, subject, annotations, reply),
          reply);
      return;
    }
    if (already != null) {
      reply.document(true, opened(already));
      return;
    }
    Policy policy = handler.state().policy().orElseThrow();
    long seconds = policy.approvalSeconds();
    Approval approval =
        new Approval(
            what,
            kind,
            now,
            now + TimeUnit.SECONDS.toNanos(seconds),
            needed,
            maker,
            makerKey,
            subject,
            annotations,
            List.of());
    if (kind != Approval.Kind.POLICY) {
      try {
        ApprovalRules.requireEnoughLeft(policy, handler.approvers(), approval);
      } catch (TallystickException gone) {
        reply.failed(gone);
        return;
      }
    }
    if (handler.state().weight() + approval.weight() > handler.waitingMax()) {
      reply.failed(tooMuch(approval.weight()));
      return;
    }
    host.noteWaiting(
        approval.expiresAt(),
        () ->
            host.persist(
                new GuardEvent.Opened(approval),
                () -> reply.document(true, opened(approval)),
                reply::failed),
        reply::failed);
  }

  /**
   * Document about a newly registered request. The submitter of a chain learns at which accounts it
   * waits, not the statement to be signed there.
   */
  private byte[] opened(Approval approval) {
    return approval.kind() == Approval.Kind.CHAIN
        ? chains.document(approval)
        : GuardDocument.one(account, approval, handler.approvers());
  }

  private TallystickException tooMuch(int more) {
    String of =
        handler.state().weight()
            + " of "
            + handler.waitingMax()
            + " transfers and changes are waiting";
    return AccountError.APPROVALS_WAITING.retry(
        "too many requests of this account are waiting for approvals: "
            + of
            + ", and "
            + more
            + " would be added",
        RETRY_AFTER_MS);
  }

  /** The error for an approval that comes too late. */
  static TallystickException expired() {
    return refused(ApprovalRules.Refusal.EXPIRED);
  }

  static TallystickException notFound() {
    return AccountError.APPROVAL_NOT_FOUND.error("No request with this id is waiting.");
  }

  static TallystickException refused(ApprovalRules.Refusal refusal) {
    return refusal.code().error(refusal.why());
  }

  void approve(AccountCommand.Approve approve) {
    AccountReply reply = approve.reply();
    Approval waiting = handler.state().waiting().get(approve.what());
    if (waiting == null) {
      past(approve.what(), reply);
      return;
    }
    long now = engine.now();
    if (waiting.kind() == Approval.Kind.TRANSFER && waiting.expired(now)) {
      transfers.expire(waiting, ended -> TransferApprovals.tell(ended, reply), reply);
      return;
    }
    ApproverKeys approvers = handler.approvers();
    Optional<ApprovalRules.Refusal> refusal =
        ApprovalRules.judge(account, waiting, approvers, approve.key(), approve.signature(), now);
    if (refusal.equals(Optional.of(ApprovalRules.Refusal.ALREADY)) && waiting.complete()) {
      // The approver repeats an approval whose response was lost. If it was the last one, return
      // its result, or carry out the request now.
      newest.then(() -> carryOut(waiting, reply), reply);
      return;
    }
    if (refusal.isPresent()) {
      reply.failed(refused(refusal.get()));
      return;
    }
    byte[] publicKey = engine.members().key(approve.key()).orElseThrow().key().publicKey();
    Approval.Signed signed =
        new Approval.Signed(approve.key(), now, publicKey, approve.signature());
    newest.then(() -> take(signed, approve), reply);
  }

  /**
   * Responds to an approval of a completed request: the approver may have lost the response to the
   * last approval.
   */
  private void past(Id what, AccountReply reply) {
    Optional<GuardEvent.Declined> declined = handler.state().declined().request(what);
    if (declined.isPresent()) {
      reply.failed(Declines.refusal(declined.get()));
    } else if (policies.isPresent(what)) {
      policies.tellPresent(reply);
    } else {
      transfers.tellPast(what, () -> tellPastChain(what, reply), reply);
    }
  }

  private void tellPastChain(Id what, AccountReply reply) {
    if (handler.state().hasSettled(what)) {
      reply.document(false, ChainDocument.ended(what, TransferResult.EXISTS.number()));
    } else {
      reply.failed(notFound());
    }
  }

  private void take(Approval.Signed signed, AccountCommand.Approve approve) {
    if (!handler.state().waiting().containsKey(approve.what())) {
      approve
          .reply()
          .failed(GuardedAccount.policyUnavailable("the request is no longer waiting", null));
      return;
    }
    host.persist(
        new GuardEvent.Approved(approve.what(), signed),
        () -> {
          Approval now = handler.state().waiting().get(approve.what());
          if (now.complete()) {
            carryOut(now, new AfterWrite(approve.reply()));
          } else {
            approve.reply().document(true, GuardDocument.one(account, now, handler.approvers()));
          }
        },
        approve.reply()::failed);
  }

  /**
   * Removes requests that have expired or are outdated, and carries out those that were fully
   * approved before a crash.
   */
  void lookAtWaiting() {
    for (Approval waiting : List.copyOf(handler.state().waiting().values())) {
      if (waiting.kind() == Approval.Kind.CHAIN && waiting.complete()) {
        // Other commands continue meanwhile, since the chain requires responses from other
        // accounts.
        if (chains.isDue(waiting)) {
          chains.submit(waiting);
        }
      } else if (!transfers.isUnderWay(waiting) && lookAt(waiting)) {
        return;
      }
    }
  }

  /** Processes one request; returns whether there was something to do, so that others must wait. */
  private boolean lookAt(Approval waiting) {
    boolean expired = waiting.expired(engine.now());
    if (!expired && !waiting.complete()) {
      return false;
    }
    if (!handler.hasAuthority()) {
      // The claim also updates the ledger's time, which determines whether a request has expired.
      handler.claim(() -> {}, problem -> {});
      return true;
    }
    if (expired) {
      expire(waiting, ended -> {}, NOBODY);
      return true;
    }
    if (lacks(waiting) && !asksLedger(waiting)) {
      return false;
    }
    newest.then(() -> carryOut(waiting, NOBODY), NOBODY);
    return true;
  }

  /**
   * Whether the ledger may already have it. Otherwise it would be checked against limits that
   * include itself, or wait for approvals in vain.
   */
  private boolean asksLedger(Approval waiting) {
    return waiting.kind() == Approval.Kind.TRANSFER && transfers.mayBeSettled(waiting);
  }

  /** Whether too few of its approvals currently count. */
  private boolean lacks(Approval waiting) {
    return handler.approvers().counted(waiting) < waiting.needed();
  }

  private void expire(Approval waiting, Consumer<GuardEvent.Ended> then, AccountReply failures) {
    if (waiting.kind() == Approval.Kind.TRANSFER) {
      transfers.expire(waiting, then, failures);
    } else {
      GuardEvent.Ended ended = new GuardEvent.Ended(waiting.what(), GuardEvent.End.EXPIRED, 0);
      host.persist(ended, () -> then.accept(ended), failures::failed);
    }
  }

  private void carryOut(Approval approval, AccountReply reply) {
    if (approval.kind() == Approval.Kind.CHAIN) {
      chains.approved(approval, reply);
    } else if (approval.expired(engine.now())) {
      // It expired while the last approval was being written.
      expire(approval, ended -> TransferApprovals.tell(ended, reply), reply);
    } else if (asksLedger(approval)) {
      transfers.askLedger(
          approval,
          () -> carryOut(approval, reply),
          ended -> TransferApprovals.tell(ended, reply),
          reply);
    } else if (lacks(approval)) {
      // Others can approve it until it expires.
      reply.document(true, GuardDocument.one(account, approval, handler.approvers()));
    } else if (approval.kind() == Approval.Kind.TRANSFER) {
      transfers.submit(approval, reply);
    } else {
      policies.carryOut(approval, reply);
    }
  }

  /** Discards the response. */
  private static final AccountReply NOBODY =
      new AccountReply() {
        @Override
        public void settled(Outcome outcome) {}

        @Override
        public void document(boolean waits, byte[] json) {}

        @Override
        public void granted(AccountAnswer.Granted granted) {}

        @Override
        public void failed(TallystickException problem) {}
      };
}
