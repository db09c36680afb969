package io.tallystick.cards.authorisation.routed;

/** The number of requests that have failed for one cause on an issuer's side. */
public record IssuerFailure(String issuer, Cause cause, long count) {
  /** Why a request got 91 or 96 although the ledger was available. */
  public enum Cause {
    NOT_SWITCHED(
        "it has not switched to forwarded messages: once its host takes them, import the table members again"),
    NO_LINK("it has no link to this acceptor"),
    SILENT("it has stopped answering, and gets only probes"),
    TOO_MANY_WAITING("too many requests are waiting for it"),
    OWED_TOO_MUCH("it is owed too many messages"),
    TIME_OUT("it did not answer in time"),
    UNAVAILABLE("it answered 91 or 96"),
    MALFORMED_ANSWER("its answer was malformed"),
    OTHER_AMOUNT("it approved an amount that the request did not allow"),
    OTHER_CURRENCY("it approved another currency");

    private final String text;

    Cause(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }
}
