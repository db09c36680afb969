package io.tallystick.cards.authorisation.routed;

/** What {@link RequestFlow} does next with a request. */
enum RequestState {
  /** Reads the log of the message's key. */
  READ,
  /** Takes it for a first copy, and finds its issuer. */
  NEW,
  /** Compares it with the message that has taken its key. */
  REPEAT,
  /** Checks that its original can be raised now. */
  INCREMENT,
  /** Pauses while its original has an undecided request or an owed message. */
  WAIT,
  /** Leaves it to the rules for kept cards. */
  UNROUTED,
  /** Records the switch's own decline. */
  REFUSE,
  /** Declines a first copy without a record, since another acceptor may forward its repeat. */
  TURN_AWAY,
  /** Records it with its reservation. */
  RESERVE,
  /**
   * Checks the issuer's {@code stop_at} on the ledger, or for an original credit the acquirer's.
   */
  CHECK_LIMIT,
  /** Asks the issuer. */
  FORWARD,
  /** Records a decision, unless another writer has. */
  RECORD,
  /** Derives the response from the recorded decision. */
  RESPOND,
  /** The response is final. */
  DONE
}
