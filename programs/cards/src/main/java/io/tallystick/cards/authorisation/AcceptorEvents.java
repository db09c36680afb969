package io.tallystick.cards.authorisation;

import io.tallystick.cards.scheme.event.cardholder.ResponseCode;

/** Receives what an operator should know, on any thread. No text has a card number. */
public interface AcceptorEvents extends Alarms {
  default void link(String peer, String what) {}

  default void failure(String text) {}

  /** Precedes each response, except that to a well-formed 0800. */
  default void responded(ResponseCode code) {}

  /** A reversal has found no original. An advice of one gets 00 all the same. */
  default void unmatchedReversal() {}
}
