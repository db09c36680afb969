package io.tallystick.fx.trades.load;

import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A bank's FIX session.
 *
 * @param compId the SenderCompID of the bank, or of its venue
 * @param certificate {@linkplain FixSessionTable#fingerprint(X509Certificate) fingerprint} of the
 *     other end's certificate
 * @param nextCertificate of its successor, which is accepted too during a renewal
 * @param statedVenue empty if the session is a venue of its own
 */
public record FixSession(
    String member,
    String compId,
    int port,
    String certificate,
    Optional<String> nextCertificate,
    Dialect dialect,
    Optional<String> statedVenue,
    Optional<DailyReset> reset,
    Link link) {

  /** A session of FIX 4.4 on a port of the desk. */
  public FixSession(
      String member,
      String compId,
      int port,
      String certificate,
      Dialect dialect,
      Optional<String> statedVenue,
      Optional<DailyReset> reset) {
    this(
        member,
        compId,
        port,
        certificate,
        Optional.empty(),
        dialect,
        statedVenue,
        reset,
        new Link(false, Optional.empty(), Optional.empty()));
  }

  /**
   * @param isFix5 FIX 5.0 SP2 over FIXT 1.1, instead of FIX 4.4
   * @param host to which the desk connects; empty if the desk listens
   * @param ownCompId the desk's CompID on this session, if it is not the server's
   */
  public record Link(boolean isFix5, Optional<String> host, Optional<String> ownCompId) {}

  /** The leg of a swap that Side (54) describes. Venues differ. */
  public enum SwapSide {
    NEAR,
    FAR
  }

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
   * @param multiplier units of currency for each unit of a quantity
   * @param counterparty of drop copies that name none
   */
  public record Dialect(
      SideOf sideOf,
      int counterpartyRole,
      boolean isPlain,
      long multiplier,
      Optional<SwapSide> swapSide,
      Optional<String> counterparty) {
    public Dialect(SideOf sideOf, int counterpartyRole, boolean isPlain) {
      this(sideOf, counterpartyRole, isPlain, 1, Optional.empty(), Optional.empty());
    }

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

  /** The fingerprints of all certificates that the other end may present. */
  public List<String> certificates() {
    return Stream.concat(Stream.of(certificate), nextCertificate.stream()).toList();
  }

  /** The CompID in upper case, as it is stored with trades. */
  public String name() {
    return compId.toUpperCase(Locale.ROOT).replace(' ', '_');
  }

  /** The venue within which its reports' ids hold, in upper case. */
  public String venue() {
    return statedVenue.orElse(name()).toUpperCase(Locale.ROOT);
  }
}
