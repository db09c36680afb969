package io.tallystick.account.approval;

import io.tallystick.account.error.AccountError;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.key.Ed25519Verifier;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.Policy;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Decides which keys may approve, and builds the statement that they sign. */
public final class ApprovalRules {
  private static final Ed25519Verifier ED25519 = new Ed25519Verifier();

  private ApprovalRules() {}

  /**
   * The statement that approvers sign: the ASCII text {@code tallystick approval}, a line feed, the
   * account's id (16 bytes, little-endian), the kind (one byte), the request's id (16 bytes), its
   * expiry (8 bytes), and its subject.
   */
  public static byte[] statement(Id account, Approval waiting) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes("tallystick approval\n".getBytes(StandardCharsets.US_ASCII));
    ByteBuffer fixed = ByteBuffer.allocate(41).order(ByteOrder.LITTLE_ENDIAN);
    fixed.putLong(account.low()).putLong(account.high()).put((byte) waiting.kind().number());
    fixed.putLong(waiting.what().low()).putLong(waiting.what().high());
    fixed.putLong(waiting.expiresAt());
    out.writeBytes(fixed.array());
    out.writeBytes(waiting.subject());
    return out.toByteArray();
  }

  /**
   * Checks that there are enough approvers for a debit.
   *
   * @param waiting the debit as it would wait
   * @throws TallystickException UNPROCESSABLE ({@code approvers_gone}) if there are not, with the
   *     way to resolve it
   */
  public static void requireEnoughLeft(Policy present, ApproverKeys approvers, Approval waiting) {
    int left = approvers.leftFor(waiting);
    if (left < waiting.needed()) {
      throw AccountError.APPROVERS_GONE.error(
          "The policy requires "
              + waiting.needed()
              + " approval(s) for this transfer, but only "
              + left
              + " approver(s) other than the submitter have a valid key. "
              + (left < present.changeApprovals()
                  ? "An operator must"
                  : "An operator, or a key of the account's owner with the role admin, must")
              + " set a policy with other approvers.");
    }
  }

  /** Reasons why an approval does not count. */
  public enum Refusal {
    EXPIRED(AccountError.APPROVAL_EXPIRED, "The request has expired; submit it again."),
    NOT_AN_APPROVER(
        ProtocolError.APPROVER_UNKNOWN, "The key is not one of the policy's approvers."),
    KEY_NOT_VALID(
        AccountError.APPROVER_KEY_INVALID,
        "The key is unknown or invalid, or lacks the role approve."),
    MAKER(
        AccountError.APPROVER_IS_MAKER,
        "Submitters and proposers cannot approve their own requests."),
    SIGNATURE(
        AccountError.APPROVAL_SIGNATURE_INVALID,
        "The signature does not match the key and the statement."),
    ALREADY(AccountError.ALREADY_APPROVED, "The key's holder has already approved it.");

    private final ErrorCode code;
    private final String why;

    Refusal(ErrorCode code, String why) {
      this.code = code;
      this.why = why;
    }

    public ErrorCode code() {
      return code;
    }

    /** Explanation for the user. */
    public String why() {
      return why;
    }
  }

  /**
   * Checks an approval; returns the first reason why it does not count.
   *
   * @param now ns since 1970, by the clock that determined the expiry
   */
  public static Optional<Refusal> judge(
      Id account, Approval waiting, ApproverKeys approvers, Id key, byte[] signature, long now) {
    return unable(waiting, approvers, key, now)
        .or(() -> refuseIf(approvers.isMaker(waiting, key), Refusal.MAKER))
        .or(() -> forged(approvers, key, statement(account, waiting), signature))
        .or(() -> refuseIf(approvers.hasSigned(waiting, key), Refusal.ALREADY));
  }

  /** Checks a decline. An approver may also decline its own request, or one that it approved. */
  public static Optional<Refusal> judgeDecline(
      Id account, Approval waiting, ApproverKeys approvers, Id key, byte[] signature, long now) {
    return unable(waiting, approvers, key, now)
        .or(() -> forged(approvers, key, Approval.decline(statement(account, waiting)), signature));
  }

  private static Optional<Refusal> unable(
      Approval waiting, ApproverKeys approvers, Id key, long now) {
    return refuseIf(waiting.expired(now), Refusal.EXPIRED)
        .or(() -> refuseIf(!approvers.approvers().contains(key), Refusal.NOT_AN_APPROVER))
        .or(() -> refuseIf(!approvers.may(key), Refusal.KEY_NOT_VALID));
  }

  private static Optional<Refusal> forged(
      ApproverKeys approvers, Id key, byte[] message, byte[] signature) {
    byte[] publicKey = approvers.members().key(key).orElseThrow().key().publicKey();
    return refuseIf(!ED25519.verifies(key, publicKey, message, signature), Refusal.SIGNATURE);
  }

  private static Optional<Refusal> refuseIf(boolean refused, Refusal why) {
    return refused ? Optional.of(why) : Optional.empty();
  }
}
