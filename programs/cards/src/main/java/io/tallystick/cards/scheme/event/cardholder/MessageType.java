package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.file.WireNames;

/** The operation that a message requests. */
public enum MessageType {
  /** A hold of exactly its amount. */
  REQUEST,
  /** A hold of up to its amount. */
  PARTIAL,
  /** Approved elsewhere: holds what is available, and is never declined. */
  ADVICE,
  /** Declined elsewhere: holds nothing, and is not stored. */
  DECLINE_ADVICE,
  /** A refund or an amount of 0: checks the card and holds nothing. */
  CHECK,
  INCREMENT,
  REVERSAL,
  /** A reversal that is always acknowledged. */
  REVERSAL_ADVICE;

  static final WireNames<MessageType> NAMES = new WireNames<>(MessageType.class);

  /** Whether it asks for a decision, unlike an advice or a reversal. */
  public boolean isRequest() {
    return !isAdvice() && !isReversal();
  }

  public boolean isReversal() {
    return this == REVERSAL || this == REVERSAL_ADVICE;
  }

  /** Whether the response is 00 whatever the message has changed. */
  public boolean isAdvice() {
    return this == ADVICE || this == DECLINE_ADVICE || this == REVERSAL_ADVICE;
  }
}
