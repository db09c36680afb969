package io.tallystick.fx.trades.load;

import java.security.cert.X509Certificate;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A bank's FIX session.
 *
 * @param compId the SenderCompID of the bank, or of its venue
 * @param certificate {@linkplain FixSessionTable#fingerprint(X509Certificate) fingerprint} of the
 *     other end's certificate; empty if the session trusts {@link Link#authorities}
 * @param nextCertificate of its successor, which is accepted too during a renewal
 * @param statedVenue empty only in a stored row, whose session is then a venue of its own
 * @param schedule empty if the session is always open, and its numbers never restart
 */
public record FixSession(
    String member,
    String compId,
    int port,
    String certificate,
    Optional<String> nextCertificate,
    Dialect dialect,
    Optional<String> statedVenue,
    Optional<Schedule> schedule,
    Link link) {

  /** A session of FIX 4.4 on a port of the desk. */
  public FixSession(
      String member,
      String compId,
      int port,
      String certificate,
      Dialect dialect,
      Optional<String> statedVenue,
      Optional<Schedule> schedule) {
    this(
        member,
        compId,
        port,
        certificate,
        Optional.empty(),
        dialect,
        statedVenue,
        schedule,
        new Link(false, Optional.empty(), Optional.empty()));
  }

  /**
   * @param isFix5 FIX 5.0 SP2 over FIXT 1.1, instead of FIX 4.4
   * @param host to which the desk connects; empty if the desk listens
   * @param ownCompId the desk's CompID on this session, if it is not the server's
   * @param authorities empty if the other end's certificate is pinned
   */
  public record Link(
      boolean isFix5,
      Optional<String> host,
      Optional<String> ownCompId,
      Logon logon,
      Optional<Authorities> authorities,
      Subscribe subscribe) {
    public Link(boolean isFix5, Optional<String> host, Optional<String> ownCompId) {
      this(isFix5, host, ownCompId, Logon.PLAIN, Optional.empty(), Subscribe.UNSTATED);
    }
  }

  /**
   * The issuers of a venue's certificate.
   *
   * @param certificates none for the public ones that Java trusts
   */
  public record Authorities(List<X509Certificate> certificates) {}

  /**
   * Whether the desk requests the venue's trades (35=AD) after each logon.
   *
   * @param tags further fields of the request
   * @param parties the fields of each of its parties
   */
  public record Subscribe(
      boolean isStated,
      boolean isOn,
      Map<Integer, String> tags,
      List<Map<Integer, String>> parties) {
    static final Subscribe UNSTATED = new Subscribe(false, false, Map.of(), List.of());
  }

  /**
   * How the desk logs on to a venue. It holds no secret.
   *
   * @param tags further fields of the Logon, including the user (553)
   * @param serverName for SNI
   */
  public record Logon(Map<Integer, String> tags, Optional<String> serverName, ResetFlag resetFlag) {
    static final Logon PLAIN = new Logon(Map.of(), Optional.empty(), ResetFlag.NEVER);
  }

  /** The logons that have ResetSeqNumFlag (141=Y). */
  public enum ResetFlag {
    NEVER,
    /** The first of each period. */
    FIRST,
    EVERY
  }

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
   * @param statedMultiplier empty only in a stored row
   * @param counterparty of drop copies that name none
   */
  public record Dialect(
      SideOf sideOf,
      int counterpartyRole,
      boolean isPlain,
      OptionalLong statedMultiplier,
      Optional<SwapSide> swapSide,
      Optional<String> counterparty) {
    public Dialect(SideOf sideOf, int counterpartyRole, boolean isPlain) {
      this(
          sideOf,
          counterpartyRole,
          isPlain,
          OptionalLong.empty(),
          Optional.empty(),
          Optional.empty());
    }

    /** Units of currency for each unit of a quantity. */
    public long multiplier() {
      return statedMultiplier.orElse(1);
    }

    /** The standard's role of the counterparty. */
    static final int CONTRA_FIRM = 17;
  }

  /**
   * The periods of a session. Both sides' sequence numbers restart at 1 in each.
   *
   * @param startDays on which a period begins; exactly one if it is weekly
   * @param endDay empty if periods are daily
   */
  public record Schedule(
      Set<DayOfWeek> startDays,
      LocalTime start,
      Optional<DayOfWeek> endDay,
      LocalTime end,
      ZoneId zone) {}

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

  /** Names it in commands and files, such as {@code EBS}, or {@code EBS.A-DROP}. */
  public String label() {
    return name() + link.ownCompId().map(own -> '.' + own.toUpperCase(Locale.ROOT)).orElse("");
  }

  public boolean connectsOut() {
    return link.host().isPresent();
  }

  public boolean subscribes() {
    return link.subscribe().isOn();
  }

  /** A sentence, without its full stop, for each required column that its row leaves empty. */
  public List<String> unstated() {
    List<String> remedies = new ArrayList<>();
    if (dialect.statedMultiplier().isEmpty()) {
      remedies.add(
          "The column multiplier is required: state 1 if quantities are units of currency, or 1000000 if they are millions");
    }
    if (statedVenue.isEmpty()) {
      remedies.add(
          "The column venue is required: give all of a bank's sessions with one venue the same name");
    }
    if (connectsOut() && !link.subscribe().isStated()) {
      remedies.add(
          "The column subscribe is required: state yes if the venue sends trades only after a subscription (35=AD), or else no");
    }
    return remedies;
  }

  /** The venue within which its reports' ids hold, in upper case. */
  public String venue() {
    return statedVenue.orElse(name()).toUpperCase(Locale.ROOT);
  }
}
