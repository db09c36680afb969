package io.tallystick.account;

import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyLimit;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.member.ParticipantRequest;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.member.ValueKind;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Bodies that register participants and keys. They have no submitter, so the ledger accepts them
 * until a key has the operator's role. It numbers participants and keys from 1.
 */
public final class MemberBodies {
  private MemberBodies() {}

  public static Body participant(String code, int roles) {
    byte[] row = new byte[ParticipantRequest.BYTES];
    ParticipantRequest.write(row, 0, code, roles, 0, 0, 1);
    byte[] name = code.getBytes(StandardCharsets.UTF_8);
    return body(BodyKind.PARTICIPANTS, row, new Body.Value(0, ValueKind.DISPLAY_NAME, name));
  }

  public static Body addKey(String participant, SigningKey key, int roles) {
    return newKey(KeyAction.ADD, participant, key, roles);
  }

  /** Adds a key that can submit only the transfers within one limit. */
  public static Body addLimitedKey(String participant, SigningKey key, KeyLimit limit) {
    return body(
        BodyKind.KEYS,
        addKey(participant, key, Roles.SUBMIT).records(),
        new Body.Value(0, ValueKind.PUBLIC_KEY, key.publicKey()),
        new Body.Value(0, ValueKind.LIMITS, KeyLimit.write(List.of(limit))));
  }

  /**
   * @param untilNanos the end of the replaced key's validity
   */
  public static Body rotateKey(
      String participant, SigningKey key, int roles, Id replaced, long untilNanos) {
    Body body = newKey(KeyAction.ROTATE, participant, key, roles);
    KeyRequest.replaces(body.records(), 0, replaced, untilNanos);
    return body;
  }

  public static Body revokeKey(String participant, Id key) {
    byte[] row = new byte[KeyRequest.BYTES];
    KeyRequest.begin(row, 0, KeyAction.REVOKE, key, participant);
    return body(BodyKind.KEYS, row);
  }

  private static Body newKey(KeyAction action, String participant, SigningKey key, int roles) {
    byte[] row = new byte[KeyRequest.BYTES];
    KeyRequest.begin(row, 0, action, key.id(), participant);
    KeyRequest.brings(row, 0, KeyType.ED25519, roles, 0, 0);
    return body(BodyKind.KEYS, row, new Body.Value(0, ValueKind.PUBLIC_KEY, key.publicKey()));
  }

  private static Body body(BodyKind kind, byte[] row, Body.Value... values) {
    return new Body(kind, 1, row, List.of(), false, List.of(values), Submitter.NOBODY);
  }
}
