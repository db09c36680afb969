package io.tallystick.account.guard;

import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.AccountReply;
import io.tallystick.account.approval.ApprovalRules;
import io.tallystick.account.chain.ChainDocument;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.TallystickException;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.settlement.Annotations;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Opens and expires an account's requests for approval. Confined to the actor's thread. */
final class ApprovalRegistry {
  private static final long RETRY_AFTER_MS = 1_000;

  private final Id account;
  private final AccountEngine engine;
  private final GuardedAccount.Host host;
  private final GuardCommandHandler handler;
  private final TransferApprovals transfers;

  ApprovalRegistry(
      Id account,
      AccountEngine engine,
      GuardedAccount.Host host,
      GuardCommandHandler handler,
      TransferApprovals transfers) {
    this.account = account;
    this.engine = engine;
    this.host = host;
    this.handler = handler;
    this.transfers = transfers;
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
      reply.document(true, document(already));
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
                () -> reply.document(true, document(approval)),
                reply::failed),
        reply::failed);
  }

  /**
   * Document about a registered request. The submitter of a chain learns at which accounts it
   * waits, not the statement to be signed there.
   */
  byte[] document(Approval approval) {
    return approval.kind() == Approval.Kind.CHAIN
        ? ChainDocument.account(account, approval, handler.approvers().counted(approval))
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

  void expire(Approval waiting, Consumer<GuardEvent.Ended> then, AccountReply failures) {
    if (waiting.kind() == Approval.Kind.TRANSFER) {
      transfers.expire(waiting, then, failures);
    } else {
      GuardEvent.Ended ended = new GuardEvent.Ended(waiting.what(), GuardEvent.End.EXPIRED, 0);
      host.persist(ended, () -> then.accept(ended), failures::failed);
    }
  }
}
