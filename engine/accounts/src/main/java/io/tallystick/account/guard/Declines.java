package io.tallystick.account.guard;

import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.AccountReply;
import io.tallystick.account.approval.ApprovalRules;
import io.tallystick.account.chain.Chain;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.policy.Approval;
import java.util.Optional;

/**
 * Ends waiting requests that an approver declines. Confined to the actor's thread.
 *
 * <p>A transfer is reported as declined only if it can never settle: a new claim makes any grant
 * for it stale, the ledger does not have it, and from then on this actor grants nothing for its id.
 * The id is not used up in the ledger, since programs answer {@code id_already_failed} with a new
 * attempt.
 */
final class Declines {
  private final Id account;
  private final AccountEngine engine;
  private final GuardedAccount.Host host;
  private final GuardCommandHandler handler;
  private final ChainApprovals chains;

  Declines(
      Id account,
      AccountEngine engine,
      GuardedAccount.Host host,
      GuardCommandHandler handler,
      ChainApprovals chains) {
    this.account = account;
    this.engine = engine;
    this.host = host;
    this.handler = handler;
    this.chains = chains;
  }

  /** The refusal of a request that was declined. */
  static TallystickException refusal(GuardEvent.Declined declined) {
    return AccountError.REQUEST_DECLINED.error(
        "The approver with the key "
            + KeyIds.text(declined.key())
            + " declined this request. A new request requires "
            + (declined.isOfPolicy()
                ? "a different policy."
                : "new ids: in a command, a new --id or --reference. For a reversal without an amount, abandon this attempt."));
  }

  void decline(AccountCommand.Decline decline) {
    AccountReply reply = decline.reply();
    Approval waiting = handler.state().named(decline.what()).orElse(null);
    if (waiting == null) {
      handler
          .state()
          .declined()
          .request(decline.what())
          .ifPresentOrElse(
              earlier -> reply.document(false, GuardDocument.declined(earlier)),
              () -> reply.failed(ApprovalRequests.notFound()));
      return;
    }
    Optional<ApprovalRules.Refusal> refusal =
        ApprovalRules.judgeDecline(
            account,
            waiting,
            handler.approvers(),
            decline.key(),
            decline.signature(),
            engine.now());
    if (refusal.isPresent()) {
      reply.failed(ApprovalRequests.refused(refusal.get()));
    } else if (waiting.kind() == Approval.Kind.POLICY) {
      store(waiting, Id.ZERO, decline);
    } else if (waiting.complete()) {
      // It may have been granted, and be on its way to the ledger.
      handler.claim(() -> unlessOrdered(waiting, decline), problem -> failed(reply, problem));
    } else {
      unlessOrdered(waiting, decline);
    }
  }

  private void unlessOrdered(Approval waiting, AccountCommand.Decline decline) {
    byte[] debits = Chain.debitsOf(waiting.subject(), account);
    Id transfer = new Id(TransferRequest.idHigh(debits, 0), TransferRequest.idLow(debits, 0));
    host.await(
        engine.transfer(transfer),
        stored -> {
          // Without an approval it was never granted, so the record is that of another transfer.
          if (stored.isPresent() && !waiting.signed().isEmpty()) {
            decline.reply().failed(tooLate());
          } else {
            store(waiting, transfer, decline);
          }
        },
        problem -> failed(decline.reply(), problem));
  }

  private static TallystickException tooLate() {
    return AccountError.DECLINE_TOO_LATE.error(
        "The request had all its approvals, and the ledger has already decided it.");
  }

  private static void failed(AccountReply reply, Throwable problem) {
    reply.failed(GuardedAccount.policyUnavailable("the ledger cannot be read", problem));
  }

  private void store(Approval waiting, Id transfer, AccountCommand.Decline decline) {
    GuardEvent.Declined declined =
        new GuardEvent.Declined(
            waiting.what(),
            transfer,
            decline.key(),
            engine.now(),
            decline.signature(),
            decline.reason());
    host.persist(
        declined,
        () -> {
          decline.reply().document(false, GuardDocument.declined(declined));
          if (waiting.kind() == Approval.Kind.CHAIN) {
            // This actor refuses the submission, which ends the wait at the other accounts.
            chains.submit(waiting);
          }
        },
        decline.reply()::failed);
  }
}
