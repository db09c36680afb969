package io.tallystick.program.ledger;

import java.util.List;

/**
 * Reads the policy and the requests of {@link Ops#CONTROL}, whose debits a second person approves.
 */
public interface LedgerApprovals {
  /** The current policy of {@link Ops#CONTROL}. */
  ApprovalPolicy approvalPolicy();

  /**
   * Whether imports, and pay-outs without a nostro account, need a second person: {@link
   * Ops#CONTROL} has approvers, or has lost its policy and may have had some.
   */
  boolean guardsImports();

  /**
   * Whether {@link Ops#CONTROL} once had a policy. Ask only after it answered {@link
   * Ops#NO_POLICY}, which it does both before its first policy and after the loss of one. The
   * operator is warned of a loss.
   */
  boolean isPolicyLost();

  /** The rows of all chains that wait for approval at {@link Ops#CONTROL}, oldest first. */
  List<WaitingRow> awaitingApproval();

  /** What became of exactly this chain, which has an {@link Ops#approval}. Requests nothing. */
  RequestState requestState(List<Posting> chain);
}
