package io.tallystick.cards.table;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Admits an acquirer to the acceptors.
 *
 * @param certificate SHA-256 of its client certificate in lower-case hex; empty for plain TCP on
 *     loopback
 * @param isVerified whether the acquirer has verified the PIN and chip data that it sends
 */
public record LinkRow(String member, String certificate, boolean isVerified) {
  private static final Pattern FINGERPRINT = Pattern.compile("|[0-9a-f]{64}");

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
    return new LinkRow(row.member("member"), certificate, row.isYes("verified"));
  }

  String[] texts() {
    return new String[] {member, certificate, isVerified ? "yes" : "no"};
  }
}
