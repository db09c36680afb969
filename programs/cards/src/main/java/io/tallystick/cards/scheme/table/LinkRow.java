package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.iso8583.Dialect;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Admits a member to the acceptors.
 *
 * @param certificate SHA-256 of its client certificate in lower-case hex; empty for plain TCP on
 *     loopback
 * @param isVerified whether the acquirer has verified the PIN and chip data that it sends
 */
public record LinkRow(
    String member, String certificate, boolean isVerified, Role role, Dialect dialect) {
  private static final Pattern FINGERPRINT = Pattern.compile("|[0-9a-f]{64}");

  /** Whether the member sends requests on the link, answers them, or does both. */
  public enum Role {
    ACQUIRER,
    ISSUER,
    BOTH
  }

  static LinkRow of(Row row) {
    // OpenSSL prints "sha256 Fingerprint=AB:CD:…".
    String certificate =
        row.text("certificate").toLowerCase(Locale.ROOT).replaceAll("^.*=|[: ]", "");
    if (!FINGERPRINT.matcher(certificate).matches()) {
      throw row.malformed(
          "certificate",
          "the SHA-256 fingerprint (openssl x509 -noout -fingerprint -sha256 -in FILE), or empty for"
              + " loopback");
    }
    return new LinkRow(
        row.member("member"), certificate, row.isYes("verified"), readRole(row), readDialect(row));
  }

  private static Role readRole(Row row) {
    return switch (row.text("role").toLowerCase(Locale.ROOT)) {
      case "acquirer", "" -> Role.ACQUIRER;
      case "issuer" -> Role.ISSUER;
      case "both" -> Role.BOTH;
      default -> throw row.malformed("role", "acquirer, issuer, both, or empty for acquirer");
    };
  }

  private static Dialect readDialect(Row row) {
    try {
      return Dialect.parse(row.text("dialect"));
    } catch (IllegalArgumentException e) {
      throw row.malformed("dialect", e.getMessage());
    }
  }

  public boolean isAcquirer() {
    return role != Role.ISSUER;
  }

  public boolean isIssuer() {
    return role != Role.ACQUIRER;
  }

  /** Whether the columns {@code role} and {@code dialect} both have their defaults. */
  boolean hasDefaults() {
    return role == Role.ACQUIRER && dialect.equals(Dialect.DEFAULT);
  }

  String[] texts() {
    return new String[] {
      member, certificate, isVerified ? "yes" : "no", WireNames.of(role), dialect.toString()
    };
  }
}
