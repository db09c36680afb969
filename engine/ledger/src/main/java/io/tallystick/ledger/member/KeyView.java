package io.tallystick.ledger.member;

import io.tallystick.protocol.Id;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyLimit;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.member.Roles;
import java.util.List;

/**
 * The current state of a key. Times are ns since 1970.
 *
 * @param number from 1, in order of addition, over all participants
 * @param participant number of its participant
 * @param type {@link KeyType#number()}
 * @param publicKey must not be changed
 * @param roles {@link Roles}
 * @param limits the only transfers that it may submit; empty if it is not limited
 * @param from start of validity
 * @param until end of validity, exclusive; 0 for never
 * @param endedAt when it was revoked or replaced; otherwise 0
 * @param asked values requested by the rows that added and ended it
 */
public record KeyView(
    int number,
    Id id,
    int participant,
    int type,
    byte[] publicKey,
    int roles,
    List<KeyLimit> limits,
    long from,
    long until,
    long addedAt,
    long endedAt,
    boolean revoked,
    boolean replaced,
    Requested asked) {

  /**
   * The requested values, which distinguish a retry from a different change.
   *
   * @param action {@link KeyAction#number()} of the row that added it
   * @param replaces the key that it replaced; zero for none
   * @param revokedUntil the end requested by its revocation; 0 for immediately, and for none
   */
  public record Requested(
      int action,
      long notBefore,
      long notAfter,
      Id replaces,
      long replacedUntil,
      boolean endsOthers,
      long revokedUntil) {}

  /** Whether it was revoked or replaced, even if it stays valid for a while. */
  public boolean isWithdrawn() {
    return revoked || replaced;
  }

  /** Whether it is valid at a given time. */
  public boolean valid(long timestamp) {
    return timestamp >= from && (until == 0 || timestamp < until);
  }
}
