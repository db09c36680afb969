package io.tallystick.config;

import io.tallystick.config.NodeSettings.Security;
import io.tallystick.config.NodeSettings.Tls;

/** Reads the settings for signatures and client certificates. */
final class SecuritySettings {
  private static final String CERTIFICATES = "tallystick.security.client-certificates = on ";

  private SecuritySettings() {}

  static Security security(SettingsReader read) {
    return new Security(
        read.oneOf("security.mode", "development", "signed").equals("signed"),
        read.flag("security.mode-required") && !read.isStated("security.mode"),
        read.flag("security.client-certificates"),
        read.text("security.operator-key"),
        read.durationMs("security.signature-age-max", 1_000, 3_600_000),
        read.durationMs("security.signature-ahead-max", 0, 3_600_000),
        (int) read.number("security.nonces-max", 1, 1 << 26),
        (int) read.number("security.nonces-per-key-max", 1, 1 << 26),
        (int) read.number("security.signatures-waiting-max", 1, 1 << 20));
  }

  /** Checks these settings for consistency with each other and with the HTTP settings. */
  static void check(SettingsReader read, NodeSettings settings) {
    Security security = settings.security();
    read.require(
        security.noncesPerKeyMax() <= security.noncesMax(),
        "tallystick.security.nonces-per-key-max must not exceed tallystick.security.nonces-max");
    if (!security.clientCertificates()) {
      return;
    }
    read.require(
        security.signed(),
        CERTIFICATES
            + "needs tallystick.security.mode = signed: a certificate replaces a signature, and without"
            + " signatures callers are not identified");
    read.require(
        settings.http().tls().flatMap(Tls::clientCa).isPresent(),
        CERTIFICATES
            + "needs tallystick.http.tls.client-ca (and tallystick.http.tls.enabled): the CAs of callers' certificates");
    read.require(
        settings.gateway().ledgerUrls().isEmpty(),
        CERTIFICATES
            + "is only for ledger nodes: a gateway (tallystick.gateway.ledger-urls, --ledger-url) terminates its"
            + " callers' TLS and cannot pass on their certificates");
  }
}
