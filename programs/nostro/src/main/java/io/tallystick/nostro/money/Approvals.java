package io.tallystick.nostro.money;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Evidence;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;

/** Asks the approvers of {@code control}, if it has any, for transfers that move no money. */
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
    Posting first = rows.get(0);
    List<Posting> chain = new ArrayList<>(rows);
    chain.add(
        Posting.of(
            new BankIds(money.program()).of("control/" + KeyedIds.hex(first.id())),
            first.code(),
            money.approval()));
    if (ledger.find(first.id()).isPresent()) {
      return true;
    }
    List<RowResult> results = ledger.submit(evidence.on(Ops.chain(chain))).join();
    if (results.get(rows.size()).is(Ops.NO_POLICY)) {
      if (ledger.isPolicyLost()) {
        return false;
      }
      results = ledger.submit(Ops.chain(rows)).join();
    }
    if (!results.get(0).isSettled() && !results.get(0).isWaiting()) {
      throw refusal(results, "the request for approval");
    }
    return results.get(0).isSettled();
  }

  /** The error for a refused chain, with the result of the row that broke it. */
  public static TallystickException refusal(List<RowResult> results, String what) {
    ChainResult cause = ChainResult.of(results);
    String message = cause.is(Ops.NO_POLICY) ? Ops.POLICY_MISSING : "the ledger refused " + what;
    return TallystickException.of(ErrorKind.UNPROCESSABLE, cause.code(), message);
  }
}
