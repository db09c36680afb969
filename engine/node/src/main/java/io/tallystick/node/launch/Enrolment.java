package io.tallystick.node.launch;

import io.tallystick.base.CommonError;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.node.error.NodeError;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.KeyResult;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.member.ParticipantRequest;
import io.tallystick.protocol.member.ParticipantResult;
import io.tallystick.protocol.member.ValueKind;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Creates a participant with its first key from within the node. Repeating it has no effect. */
final class Enrolment {
  private static final long WAIT_S = 30;

  private final Intake intake;
  private final Submitter submitter;
  private final Kind kind;

  /** The participant to create, with its name in messages and its errors. */
  enum Kind {
    OPERATOR("operator", NodeError.OPERATOR_REFUSED, NodeError.OPERATOR_NOT_MADE),
    MEMBER("member", NodeError.MEMBER_REFUSED, NodeError.MEMBER_NOT_MADE);

    private final String noun;
    private final ErrorCode refused;
    private final ErrorCode notMade;

    Kind(String noun, ErrorCode refused, ErrorCode notMade) {
      this.noun = noun;
      this.refused = refused;
      this.notMade = notMade;
    }
  }

  Enrolment(Intake intake, Submitter submitter, Kind kind) {
    this.intake = intake;
    this.submitter = submitter;
    this.kind = kind;
  }

  /**
   * @param roles of both the participant and its key
   * @return the key's id
   * @throws TallystickException one of the errors of its {@link Kind}
   */
  Id enrol(String code, String name, int roles, byte[] publicKey) {
    byte[] participant = new byte[ParticipantRequest.BYTES];
    ParticipantRequest.write(participant, 0, code, roles, 0, 0, 1);
    byte[] displayName = name.getBytes(StandardCharsets.UTF_8);
    require(
        code,
        submit(body(BodyKind.PARTICIPANTS, participant, ValueKind.DISPLAY_NAME, displayName)),
        ParticipantResult.EXISTS.number());
    Id keyId = KeyIds.of(KeyType.ED25519.number(), publicKey);
    byte[] key = new byte[KeyRequest.BYTES];
    KeyRequest.begin(key, 0, KeyAction.ADD, keyId, code);
    KeyRequest.brings(key, 0, KeyType.ED25519, roles, 0, 0);
    require(
        code,
        submit(body(BodyKind.KEYS, key, ValueKind.PUBLIC_KEY, publicKey)),
        KeyResult.EXISTS.number());
    return keyId;
  }

  private Body body(BodyKind rows, byte[] record, int valueKind, byte[] value) {
    return new Body(
        rows, 1, record, List.of(), false, List.of(new Body.Value(0, valueKind, value)), submitter);
  }

  private void require(String code, int result, int exists) {
    // If another node was faster, bodies without a key are no longer accepted.
    boolean another = submitter.isNobody() && result == KeyResult.SUBMITTER_NOT_AUTHORISED.number();
    if (result != 0 && result != exists && !another) {
      throw kind.refused.error(
          "the %s could not be created: the participant %s exists with different values (result %d)"
              .formatted(kind.noun, code, result));
    }
  }

  private int submit(Body body) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_S);
    try {
      Outcome outcome =
          intake.submit(body, deadline).toCompletableFuture().get(WAIT_S, TimeUnit.SECONDS);
      return outcome.results()[0];
    } catch (ExecutionException | TimeoutException e) {
      throw kind.notMade.error("the " + kind.noun + " could not be ordered", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommonError.INTERRUPTED.error("interrupted while creating the " + kind.noun, e);
    }
  }
}
