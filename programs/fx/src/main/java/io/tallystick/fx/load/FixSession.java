package io.tallystick.fx.load;

import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;

/**
 * A bank's FIX session.
 *
 * @param compId the bank's SenderCompID
 * @param certificate {@linkplain FixSessionTable#fingerprint(X509Certificate) fingerprint} of the
 *     only client certificate that the port accepts
 * @param statedVenue empty if the session is a venue of its own
 */
public record FixSession(
    String member,
    String compId,
    int port,
    String certificate,
    Dialect dialect,
    Optional<String> statedVenue,
    Optional<DailyReset> reset) {
  /** The currency that Side (54) buys or sells. Venues differ. */
  public enum SideOf {
    /** The first currency of Symbol (55). */
    BASE,
    /** The dealt currency, Currency (15). */
    CURRENCY
  }

  /**
   * How the bank's venue and engine use FIX.
   *
   * @param counterpartyRole the PartyRole (452) or RootPartyRole (1119) of the counterparty
   * @param isPlain whether the desk sends only fields of FIX 4.4, and so no UTI
   */
  public record Dialect(SideOf sideOf, int counterpartyRole, boolean isPlain) {
    /** The standard's role of the counterparty. */
    static final int CONTRA_FIRM = 17;
  }

  /** The time at which both sides' sequence numbers restart at 1. */
  public record DailyReset(LocalTime time, ZoneId zone) {}

  /** A session without the optional columns. */
  public FixSession(String member, String compId, int port, String certificate, SideOf sideOf) {
    this(
        member,
        compId,
        port,
        certificate,
        new Dialect(sideOf, Dialect.CONTRA_FIRM, false),
        Optional.empty(),
        Optional.empty());
  }

  /** The CompID in upper case, as it is stored with trades. */
  public String name() {
    return compId.toUpperCase(Locale.ROOT);
  }

  /** The venue within which its reports' ids hold, in upper case. */
  public String venue() {
    return statedVenue.orElse(compId).toUpperCase(Locale.ROOT);
  }
}
