package io.tallystick.nostro.money;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;

/** Submits transfers that the approvers of {@code control} may have to approve. */
public final class Approvals {
  private Approvals() {}

  /**
   * Requests approval of the rows, whose notes the approvers see. A repeat has no effect. They need
   * none if {@code control} never had a policy. If it has lost one, whose approvers are then
   * unknown, they wait until it is set again and the request is repeated.
   *
   * @return whether they are approved
   */
  public static boolean request(MemberMoney money, List<Posting> rows, Evidence evidence) {
    Ledger ledger = money.ledger();
    if (ledger.find(rows.get(0).id()).isPresent()) {
      return true;
    }
    List<RowResult> results = ledger.submit(chain(money, rows, evidence)).join();
    if (results.get(rows.size()).is(Ops.NO_POLICY)) {
      if (ledger.isPolicyLost()) {
        return false;
      }
      results = ledger.submit(Ops.chain(rows)).join();
    }
    return !outcome(results, "the request for approval").isWaiting();
  }

  /** The chain that {@link #request} submits. */
  public static List<Posting> chain(MemberMoney money, List<Posting> rows, Evidence evidence) {
    Posting first = rows.get(0);
    List<Posting> chain = new ArrayList<>(rows);
    chain.add(
        Posting.of(
            money.ids().of("control/" + KeyedIds.hex(first.id())), first.code(), money.approval()));
    return evidence.on(Ops.chain(chain));
  }

  /** Submits a transfer that needs no approval, and throws the {@link #refusal} if it fails. */
  public static void record(MemberMoney money, Posting row, String what) {
    List<RowResult> results = money.ledger().submit(List.of(row)).join();
    if (!results.get(0).isSettled()) {
      throw refusal(results, what);
    }
  }

  /** What became of a chain; throws the {@link #refusal} if it neither waits nor has settled. */
  public static PaymentOutcome outcome(List<RowResult> results, String what) {
    return PaymentOutcome.of(results.get(0)).orElseThrow(() -> refusal(results, what));
  }

  /** The error for a refused chain, with the result of the row that broke it. */
  public static TallystickException refusal(List<RowResult> results, String what) {
    ChainResult cause = ChainResult.of(results);
    String message = cause.is(Ops.NO_POLICY) ? Ops.POLICY_MISSING : "the ledger refused " + what;
    return TallystickException.of(ErrorKind.UNPROCESSABLE, cause.code(), message);
  }
}
