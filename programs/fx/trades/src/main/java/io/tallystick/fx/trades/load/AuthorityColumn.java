package io.tallystick.fx.trades.load;

import io.tallystick.base.tls.PemFiles;
import io.tallystick.fx.trades.load.FixSession.Authorities;
import io.tallystick.tables.Row;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The column {@code ca} of {@code fix-sessions}. A venue need not send its root certificate, so the
 * table stores the whole certificates, and not their fingerprints.
 */
final class AuthorityColumn {
  static final String NAME = "ca";

  private static final String PUBLIC = "public";
  private static final String PREFIX = "x509:";

  /** Enough for a change of root, and within the length of a cell. */
  private static final int CERTIFICATES_MAX = 4;

  private AuthorityColumn() {}

  static Optional<Authorities> read(Row row, Path table) {
    String text = row.text(NAME);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    if (row.text("host").isEmpty()) {
      throw Lines.invalid(NAME, text, "it is only for a session with a host");
    }
    if (!(row.text(FixSessionTable.CERTIFICATE) + row.text(FixSessionTable.NEXT_CERTIFICATE))
        .isEmpty()) {
      throw Lines.invalid(
          NAME, text, "it replaces certificate and next_certificate: leave them empty");
    }
    if (text.equalsIgnoreCase(PUBLIC)) {
      return Optional.of(new Authorities(List.of()));
    }
    return Optional.of(
        new Authorities(text.startsWith(PREFIX) ? decoded(text) : inFile(text, table)));
  }

  private static List<X509Certificate> inFile(String name, Path table) {
    if (name.chars().anyMatch(Character::isISOControl)
        || !Files.isRegularFile(table.resolveSibling(name))) {
      throw Lines.invalid(
          NAME,
          name,
          "no such file: name a PEM file relative to the table's folder, or state public");
    }
    List<X509Certificate> certificates = PemFiles.certificates(table.resolveSibling(name));
    if (certificates.size() > CERTIFICATES_MAX) {
      throw Lines.invalid(
          NAME,
          name,
          "up to " + CERTIFICATES_MAX + " certificates: keep only the venue's CA, or state public");
    }
    return List.copyOf(certificates);
  }

  private static List<X509Certificate> decoded(String text) {
    List<X509Certificate> certificates = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (String one : text.substring(PREFIX.length()).split(" ", -1)) {
        certificates.add(
            (X509Certificate)
                factory.generateCertificate(
                    new ByteArrayInputStream(Base64.getDecoder().decode(one))));
      }
    } catch (CertificateException | IllegalArgumentException damaged) {
      throw Lines.invalid(NAME, PREFIX, "the stored certificate is damaged: name its PEM file");
    }
    return List.copyOf(certificates);
  }

  /** The cell as it is stored. */
  static String text(Authorities authorities) {
    return authorities.certificates().isEmpty()
        ? PUBLIC
        : authorities.certificates().stream()
            .map(one -> Base64.getEncoder().encodeToString(FixSessionTable.encoded(one)))
            .collect(Collectors.joining(" ", PREFIX, ""));
  }
}
