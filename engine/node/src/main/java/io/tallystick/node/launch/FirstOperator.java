package io.tallystick.node.launch;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.error.NodeError;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.member.Roles;
import io.tallystick.settlement.Intake;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the first operator at the first start with signed requests, since no one could be
 * authenticated without it. These are the only bodies that such a node submits without a key.
 * Repeating them has no effect, so every node of a cluster may do this.
 */
final class FirstOperator {
  static final String CODE = "operator";

  private static final Logger LOG = LoggerFactory.getLogger(FirstOperator.class);
  private static final long RETRY_MS = 500;

  private final NodeSettings.Security security;
  private final MemberDirectory members;
  private final Intake intake;

  FirstOperator(NodeSettings.Security security, MemberDirectory members, Intake intake) {
    this.security = security;
    this.members = members;
    this.intake = intake;
  }

  /**
   * Creates the operator, unless an operator ever had a key or requests need no signature.
   *
   * @throws TallystickException {@code operator_key_missing} (INVALID) if the setting is empty;
   *     {@code operator_refused} (INVALID) if a different participant has the same code;
   *     UNAVAILABLE if nothing can be ordered now; or as {@link #checkMode}
   */
  void ensure() {
    checkMode();
    if (!security.signed()) {
      return;
    }
    if (members.anyOperatorKey()) {
      noteIfUnknown(security.operatorKey(), members);
      return;
    }
    if (security.operatorKey().isEmpty()) {
      throw NodeError.OPERATOR_KEY_MISSING.error(
          "requests must be signed, but no operator has a key yet: set tallystick.security.operator-key to"
              + " the first operator's public key (tallystick key create creates one)");
    }
    make();
  }

  /**
   * Does the same in the background, as soon as a leader accepts bodies; logs problems.
   *
   * @return stops it
   */
  AutoCloseable ensureInBackground() {
    checkMode();
    if (!security.signed()) {
      return () -> {};
    }
    if (!security.operatorKey().isEmpty()) {
      PublicKeyText.parse(security.operatorKey(), "tallystick.security.operator-key");
    }
    Thread thread = new Thread(this::keepTrying, "first-operator");
    thread.setDaemon(true);
    thread.start();
    return thread::interrupt;
  }

  /**
   * Checks that a changed setting does not bypass the existing keys.
   *
   * @throws TallystickException {@code signatures_required} (INVALID) if an operator has a key but
   *     requests need no signature
   */
  private void checkMode() {
    if (!security.signed() && members.anyOperatorKey()) {
      throw NodeError.SIGNATURES_REQUIRED.error(
          "an operator of this ledger has a key, so the server must require signed requests: start"
              + " it with --security signed (setting tallystick.security.mode)");
    }
  }

  private void keepTrying() {
    boolean told = false;
    while (!Thread.currentThread().isInterrupted() && !members.anyOperatorKey()) {
      try {
        ensure();
      } catch (TallystickException e) {
        if (e.kind() == ErrorKind.INVALID && !told) {
          LOG.error("no participant can be authenticated yet: {}", e.getMessage());
          told = true;
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MS));
    }
  }

  private void make() {
    byte[] publicKey =
        PublicKeyText.parse(security.operatorKey(), "tallystick.security.operator-key");
    Id keyId = enrol(intake, publicKey);
    LOG.info("the first operator has the key {}", KeyIds.text(keyId));
  }

  /** Creates the operator with this key, and returns the key's id. */
  static Id enrol(Intake intake, byte[] publicKey) {
    return new Enrolment(intake, Submitter.NOBODY, Enrolment.Kind.OPERATOR)
        .enrol(CODE, "Operator", Roles.OF_PARTICIPANTS, publicKey);
  }

  private static void noteIfUnknown(String operatorKey, MemberDirectory members) {
    if (operatorKey.isEmpty()) {
      return;
    }
    byte[] publicKey = PublicKeyText.parse(operatorKey, "tallystick.security.operator-key");
    if (members.key(KeyIds.of(KeyType.ED25519.number(), publicKey)).isEmpty()) {
      LOG.warn(
          "tallystick.security.operator-key is ignored, since an operator already has a key. Add further keys"
              + " with tallystick participant key add");
    }
  }
}
