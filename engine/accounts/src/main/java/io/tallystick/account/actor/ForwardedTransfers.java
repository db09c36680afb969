package io.tallystick.account.actor;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand.Submit;
import io.tallystick.account.Debtor;
import io.tallystick.account.FutureReply;
import io.tallystick.account.OrdinaryActors;
import io.tallystick.account.chain.Chain;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.Outcome;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Takes the bodies that other nodes forward to the leader. A single transfer of an ordinary account
 * passes its actor, after the same checks as one that the leader received itself. Everything else
 * goes straight to the ring. Thread-safe.
 */
final class ForwardedTransfers implements Intake {
  private final TransferIntake transfers;
  private final MemberDirectory members;
  private final OrdinaryActors actors;
  private final Intake ring;

  ForwardedTransfers(
      TransferIntake transfers, MemberDirectory members, OrdinaryActors actors, Intake ring) {
    this.transfers = transfers;
    this.members = members;
    this.actors = actors;
    this.ring = ring;
  }

  @Override
  public CompletionStage<Outcome> submit(Body forwarded, long deadlineNanos) {
    Optional<Body> single =
        isUngrantedSingle(forwarded)
            ? submitter(forwarded).map(forwarded::by).filter(NodeAccounts::isWithinLimits)
            : Optional.empty();
    if (single.isEmpty()) {
      return ring.submit(forwarded, deadlineNanos);
    }
    FutureReply reply = new FutureReply();
    transfers.submit(
        Chain.debtor(forwarded.records(), 0),
        new Submit(single.get(), deadlineNanos, reply),
        this::route);
    return reply.answer().thenApply(AccountAnswer::outcome);
  }

  private static boolean isUngrantedSingle(Body body) {
    return body.kind() == BodyKind.TRANSFERS
        && body.rows() == 1
        && !Chain.resolves(body.records(), 0)
        && body.values().stream().noneMatch(value -> value.kind() == SideKind.GRANT);
  }

  /** Only the number of a key is forwarded. */
  private Optional<Submitter> submitter(Body body) {
    return body.submitter().isNobody()
        ? Optional.of(Submitter.NOBODY)
        : members.key(body.submitter().key()).map(MemberDirectory.Holder::submitter);
  }

  private void route(Id account, Debtor debtor, Submit transfer) {
    if (debtor == null || debtor.guarded()) {
      transfer.sendTo(ring);
    } else {
      actors.deliver(account, transfer);
    }
  }
}
