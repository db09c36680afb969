package io.tallystick.protocol.policy;

import io.tallystick.protocol.Id;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A request that is waiting for approvals.
 *
 * @param what id of the transfer, the proposed policy or the {@link ChainSubject}
 * @param kind kind of the request
 * @param openedAt ns since 1970
 * @param expiresAt ns since 1970; from then on it cannot be approved
 * @param needed number of required approvals; for transfers, according to the current policy
 * @param maker id of the key that submitted it; {@link Id#ZERO} for none
 * @param makerKey number of that key, 0 for none
 * @param subject the transfer's 128 bytes, the version (8 bytes) and bytes of a policy, or all rows
 *     of a chain
 * @param annotations names and notes of its transfers, which are not signed; usually empty
 * @param signed the approvals, in order
 */
public record Approval(
    Id what,
    Kind kind,
    long openedAt,
    long expiresAt,
    int needed,
    Id maker,
    int makerKey,
    byte[] subject,
    byte[] annotations,
    List<Signed> signed) {

  /** Kinds of requests that can wait for approvals. */
  public enum Kind {
    TRANSFER(1),
    POLICY(2),
    /** All transfers of a linked chain, of which some debit the account. */
    CHAIN(3);

    private final int number;

    Kind(int number) {
      this.number = number;
    }

    public int number() {
      return number;
    }
  }

  /**
   * One approval. Together with the statement it is a complete proof, which anyone can verify.
   *
   * @param at ns since 1970, by the clock of the account's node
   * @param publicKey of the key, as it was then
   */
  public record Signed(Id key, long at, byte[] publicKey, byte[] signature) {}

  /**
   * The bytes that an approver signs to decline a request: {@code tallystick decline}, a line feed,
   * and the statement that an approval would sign.
   */
  public static byte[] decline(byte[] statement) {
    byte[] prefix = "tallystick decline\n".getBytes(StandardCharsets.US_ASCII);
    byte[] bytes = Arrays.copyOf(prefix, prefix.length + statement.length);
    System.arraycopy(statement, 0, bytes, prefix.length, statement.length);
    return bytes;
  }

  /** A copy with a further approval. */
  public Approval with(Signed more) {
    List<Signed> all = new ArrayList<>(signed);
    all.add(more);
    return new Approval(
        what,
        kind,
        openedAt,
        expiresAt,
        needed,
        maker,
        makerKey,
        subject,
        annotations,
        List.copyOf(all));
  }

  /** A copy without approvals. */
  public Approval unsigned() {
    return new Approval(
        what, kind, openedAt, expiresAt, needed, maker, makerKey, subject, annotations, List.of());
  }

  /** A copy that requires this number of approvals. */
  public Approval needing(int approvals) {
    return new Approval(
        what, kind, openedAt, expiresAt, approvals, maker, makerKey, subject, annotations, signed);
  }

  /**
   * Whether it has the required number of approvals, whether or not they still count. A request
   * without any approval is never complete: if a new policy no longer requires approvals, its
   * submitter must decide whether it is still wanted.
   */
  public boolean complete() {
    return !signed.isEmpty() && signed.size() >= needed;
  }

  /**
   * Whether it has expired. From then on it can neither be approved nor start to settle, but a
   * settlement that started earlier may have succeeded, which only the ledger knows.
   */
  public boolean expired(long now) {
    return now >= expiresAt;
  }

  /**
   * Number of transfers or changes that it counts as, where the number of waiting requests is
   * limited.
   */
  public int weight() {
    return kind == Kind.CHAIN ? subject.length / ChainSubject.ROW_BYTES : 1;
  }
}
