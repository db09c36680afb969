package io.tallystick.cards.scheme.event.route;

/** How the messages of an authorisation travel. Its first step decides. */
public enum Way {
  /** A fixed list of elements travels, and the switch's own element 11 identifies a message. */
  REBUILT,
  /** Only the issuer has chosen forwarding: the same list, but the step identifies a message. */
  STEPPED,
  /** Both members have chosen it: every element travels, and the step identifies a message. */
  FORWARDED;

  public boolean hasSteps() {
    return this != REBUILT;
  }
}
