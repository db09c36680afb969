package io.tallystick.account;

import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Intake;

/** Commands and notices to an account's actor. */
public interface AccountCommand {

  /** Commands from outside the actor, from this node or another. */
  sealed interface Sent extends AccountCommand, AccountMessage permits Request, Conclude, EndWait {}

  /** Commands with a response. */
  sealed interface Request extends Sent
      permits Submit,
          SetPolicy,
          Show,
          ShowWaiting,
          ShowPast,
          Approve,
          Decline,
          GrantRows,
          LetWait,
          Inquire {
    AccountReply reply();
  }

  /**
   * Submits a single transfer that debits the account.
   *
   * @param body one row of transfers, without a grant
   * @param deadlineNanos {@link System#nanoTime()} of this node
   */
  record Submit(Body body, long deadlineNanos, AccountReply reply) implements Request {
    /** Submits the transfer without any actor. */
    public void sendTo(Intake intake) {
      try {
        intake.submit(body, deadlineNanos).whenComplete(reply::ended);
      } catch (RuntimeException problem) {
        reply.ended(null, problem);
      }
    }
  }

  /**
   * Proposes a policy.
   *
   * @param ifVersion the version that it replaces; 0 if there is none
   * @param maker id of the proposing key; {@link Id#ZERO} if there is none
   */
  record SetPolicy(Policy policy, long ifVersion, Id maker, AccountReply reply)
      implements Request {}

  /** Returns the policy, its use, and the waiting requests. */
  record Show(AccountReply reply) implements Request {}

  /**
   * Returns a page of requests that wait for approvals, oldest first. {@code waits} is set in the
   * response if there are any.
   *
   * @param after the cursor of the previous page; null for the first
   * @param limit maximum number of requests
   * @param approver id of a key, to get only requests that it can approve; {@link Id#ZERO} for all
   */
  record ShowWaiting(WaitingCursor after, int limit, Id approver, AccountReply reply)
      implements Request {}

  /**
   * Returns a page of the requests that have ended and were opened before a position, newest first.
   */
  record ShowPast(WaitingCursor before, int limit, AccountReply reply) implements Request {}

  /**
   * Returns the {@link RequestState} of a single transfer or chain, and ends its request if the
   * ledger has used up its id.
   *
   * @param rows all its request records, 128 bytes each
   */
  record Inquire(byte[] rows, AccountReply reply) implements Request {}

  /**
   * Approves a waiting request.
   *
   * @param what id of the request: of the transfer, the proposed policy or the chain
   * @param key id of the approving key
   * @param signature of the request's statement
   */
  record Approve(Id what, Id key, byte[] signature, AccountReply reply) implements Request {}

  /**
   * Ends a waiting request for good.
   *
   * @param signature of {@link io.tallystick.protocol.policy.Approval#decline}
   * @param reason for the requester; empty for none
   */
  record Decline(Id what, Id key, byte[] signature, String reason, AccountReply reply)
      implements Request {}

  /**
   * Requests a grant for the rows of a chain that debit the account. The granted amounts count as
   * used until a {@link Conclude} for the same chain reports the outcome, or the actor submits a
   * new claim. If approvals have been requested but are missing, the response is a document that
   * says so, and nothing is granted.
   *
   * @param chain random id, chosen by the requester for this round alone
   * @param whole {@link io.tallystick.protocol.policy.ChainSubject#digest} of all rows
   * @param rows request records of 128 bytes each, in the chain's order
   * @param deadlineNanos {@link System#nanoTime()} of this node, after which nothing is granted
   */
  record GrantRows(Id chain, byte[] whole, byte[] rows, long deadlineNanos, AccountReply reply)
      implements Request {}

  /**
   * Registers a chain for the approvals that the account's policy requires. The response is a
   * document about this account, or the ledger's result if it already has the chain.
   *
   * @param rows all request records of the chain, 128 bytes each
   * @param annotations their names and notes, encoded by {@link
   *     io.tallystick.settlement.Annotations#bytes}
   * @param maker id of the submitting key; {@link Id#ZERO} if there is none
   * @param makerKey number of that key, 0 for none
   * @param deadlineNanos {@link System#nanoTime()} of this node
   */
  record LetWait(
      byte[] rows,
      byte[] annotations,
      Id maker,
      int makerKey,
      long deadlineNanos,
      AccountReply reply)
      implements Request {
    /** Without annotations. */
    public LetWait(byte[] rows, Id maker, int makerKey, long deadlineNanos, AccountReply reply) {
      this(rows, new byte[0], maker, makerKey, deadlineNanos, reply);
    }
  }

  /**
   * Reports that a chain no longer waits at any account. There is no response; if the message is
   * lost, the actor finds out by itself.
   *
   * @param what id of the waiting chain
   * @param refused whether a policy refused the fully approved chain; otherwise the ledger decided
   * @param result number of the ledger's result; 0 if it did not decide
   */
  record EndWait(Id what, boolean refused, int result) implements Sent {}

  /**
   * Reports the outcome of a chain. There is no response; if the message is lost, the actor submits
   * a new claim.
   *
   * @param timestamps of the granted rows, ns since 1970, if the chain settled; otherwise empty
   */
  record Conclude(Id chain, Conclusion how, long[] timestamps) implements Sent {}

  /** Outcomes of a chain with grants. */
  enum Conclusion {
    /** The whole chain took effect. */
    SETTLED(1),
    /** The chain had no effect, and never will with these grants. */
    NOTHING(2),
    /** The chain had no effect, because the ledger has a newer claim than that of this grant. */
    STALE(3),
    /** The chain may still take effect. */
    UNKNOWN(4);

    private final int number;

    Conclusion(int number) {
      this.number = number;
    }

    public int number() {
      return number;
    }
  }

  /** The actor is no longer needed here: it ends once all pending commands have a response. */
  record Stop() implements AccountCommand {}
}
