package io.tallystick.account.guard;

import io.tallystick.account.RequestState;
import io.tallystick.account.RequestState.Kind;
import io.tallystick.ledger.TransferDuplicates;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.ChainSubject;
import java.util.Optional;

/** Finds the request of a single transfer or chain from its request records. Pure. */
final class RequestStates {
  private RequestStates() {}

  static Id firstId(byte[] rows) {
    return new Id(TransferRequest.idHigh(rows, 0), TransferRequest.idLow(rows, 0));
  }

  private static Id requestId(byte[] rows) {
    return rows.length == ChainSubject.ROW_BYTES
        ? firstId(rows)
        : ChainSubject.id(ChainSubject.digest(rows));
  }

  /** The request that waits under the id of these rows, even if it has expired. */
  static Optional<Approval> waiting(GuardState state, byte[] rows) {
    Approval.Kind kind =
        rows.length == ChainSubject.ROW_BYTES ? Approval.Kind.TRANSFER : Approval.Kind.CHAIN;
    return Optional.ofNullable(state.waiting().get(requestId(rows)))
        .filter(open -> open.kind() == kind);
  }

  /**
   * @param now ns since 1970
   */
  static RequestState of(GuardState state, byte[] rows, long now) {
    if (state.declined().anyOf(rows).isPresent()) {
      return RequestState.of(Kind.DECLINED);
    }
    return waiting(state, rows)
        .map(open -> ofWaiting(open, rows, now))
        .or(() -> state.failed(requestId(rows)).map(RequestStates::ofEnded))
        .orElse(RequestState.NONE);
  }

  private static RequestState ofWaiting(Approval open, byte[] rows, long now) {
    // One with approvals may have been submitted in time, so it waits until the actor ends it.
    if (open.expired(now) && open.signed().isEmpty()) {
      return RequestState.of(Kind.EXPIRED);
    }
    TransferResult compared =
        open.kind() == Approval.Kind.TRANSFER
            ? TransferDuplicates.ofWaiting(open.subject(), rows)
            : TransferResult.EXISTS;
    return compared == TransferResult.EXISTS
        ? new RequestState(Kind.WAITING, "", open.expiresAt())
        : new RequestState(Kind.CONFLICT, compared.wireName(), 0);
  }

  private static RequestState ofEnded(GuardEvent.Ended ended) {
    return switch (ended.how()) {
      case EXPIRED -> RequestState.of(Kind.EXPIRED);
      case REFUSED -> new RequestState(Kind.REFUSED, "policy_refused", 0);
      case SETTLED ->
          new RequestState(Kind.REFUSED, TransferResult.of(ended.detail()).wireName(), 0);
      case NOT_NEEDED -> RequestState.NONE;
    };
  }
}
