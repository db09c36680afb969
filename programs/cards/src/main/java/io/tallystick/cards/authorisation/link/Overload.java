package io.tallystick.cards.authorisation.link;

/** Why an acceptor has answered a message without a decision. */
public enum Overload {
  DEADLINE(
      "got 91 because they still waited for the ledger, an issuer or their card's previous message at the deadline"),
  LEDGER_BUSY(
      "got 96 because more requests arrived than the acceptor and the ledger could decide in time"),
  LINK_FULL("got 96, or 91 for a routed card, because their link had too many messages in flight"),
  TOO_MANY_UNFINISHED("got 96 because " + Deadlines.UNFINISHED_MAX + " others were unfinished");

  private final String text;

  Overload(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }
}
