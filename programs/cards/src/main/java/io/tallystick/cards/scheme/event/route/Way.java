package io.tallystick.cards.scheme.event.route;

/**
 * How the issuer identifies the messages of an authorisation. Its first step decides, so that an
 * issuer's book always finds the original. The names are stored.
 */
public enum Way {
  /** By the switch's own element 11. Begun up to 0.8, or for an issuer that has not switched. */
  REBUILT,
  /** By the step. Only 0.8 began such authorisations. */
  STEPPED,
  /** By the step. */
  FORWARDED;

  public boolean hasSteps() {
    return this != REBUILT;
  }
}
