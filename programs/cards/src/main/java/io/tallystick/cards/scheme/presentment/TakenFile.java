package io.tallystick.cards.scheme.presentment;

import io.tallystick.client.UserData;
import io.tallystick.protocol.Id;
import java.time.Instant;

/**
 * An accepted file, as recorded in the ledger. The tables in force at that time apply to its
 * records.
 *
 * @param member the sender
 * @param sequence number of the member's file
 * @param id of the transfer that recorded it; in the user data of all its transfers
 * @param takenNs when it was accepted, in nanoseconds since 1970
 * @param hasDisputes whether it has records of disputes
 * @param isNew whether the ledger lacked it until now
 * @param hasFirstRules whether a release up to 0.5.0 accepted it. Those did not store the
 *     rejections that later rules have lifted, so such a file keeps them to keep its result
 */
public record TakenFile(
    String member,
    int sequence,
    Id id,
    long takenNs,
    boolean hasDisputes,
    boolean isNew,
    boolean hasFirstRules) {
  /** Its name in commands and notes, such as {@code A/1}. */
  public String name() {
    return member + '/' + sequence;
  }

  /** When it was accepted. */
  public Instant taken() {
    return Instant.ofEpochSecond(0, takenNs);
  }

  /** User data of the transfers of one of its lines. */
  public UserData userData(int line) {
    return new UserData(id, (long) sequence << Integer.SIZE | line, 0);
  }
}
