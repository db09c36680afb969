package io.tallystick.cards.authorisation.routed;

import io.tallystick.iso8583.MessageDraft;

/** A link on which an issuer has signed on. */
public interface IssuerSession {
  /**
   * Sends a message without blocking. Called on any thread; the message is erased afterwards.
   *
   * @return false if the link cannot take it
   */
  boolean send(MessageDraft message);

  /** False once the tables no longer allow the link to serve its issuer. */
  default boolean isAdmitted() {
    return true;
  }
}
