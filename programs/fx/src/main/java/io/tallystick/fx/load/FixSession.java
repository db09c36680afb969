package io.tallystick.fx.load;

/**
 * A bank's FIX session.
 *
 * @param compId the bank's SenderCompID
 * @param certificate {@linkplain FixSessionTable#fingerprint(X509Certificate) fingerprint} of the
 *     only client certificate that the port accepts
 */
public record FixSession(
    String member, String compId, int port, String certificate, SideOf sideOf) {
  /** The currency that Side (54) buys or sells. Venues differ. */
  public enum SideOf {
    /** The first currency of Symbol (55). */
    BASE,
    /** The dealt currency, Currency (15). */
    CURRENCY
  }
}
