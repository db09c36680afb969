package io.tallystick.base.tls;

import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Certificates and private keys in PEM. Errors are INVALID, {@code tls_file_malformed}. */
public final class PemFiles {
  private static final Pattern KEY =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

  /** PKCS #8 contains the algorithm, but the JDK requires it as an argument. */
  private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");

  private PemFiles() {}

  /** All certificates in a file, at least one. */
  public static List<X509Certificate> certificates(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      List<X509Certificate> all = new ArrayList<>();
      for (var one : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        all.add((X509Certificate) one);
      }
      if (all.isEmpty()) {
        throw malformed(file, "it contains no certificate", null);
      }
      return all;
    } catch (IOException | GeneralSecurityException problem) {
      throw malformed(file, "it contains no certificate: " + problem.getMessage(), problem);
    }
  }

  public static PrivateKey privateKey(Path file) {
    byte[] encoded = encodedKey(file);
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
      } catch (InvalidKeySpecException other) {
        // Try the next algorithm.
        continue;
      } catch (GeneralSecurityException problem) {
        throw malformed(file, problem.getMessage(), problem);
      }
    }
    throw malformed(file, "its key has none of the algorithms " + ALGORITHMS, null);
  }

  private static byte[] encodedKey(Path file) {
    try {
      Matcher key = KEY.matcher(Files.readString(file, StandardCharsets.US_ASCII));
      if (key.find()) {
        return Base64.getMimeDecoder().decode(key.group(1));
      }
    } catch (IOException | IllegalArgumentException problem) {
      throw malformed(file, "it is not readable: " + problem.getMessage(), problem);
    }
    throw malformed(file, "it contains no unencrypted PKCS #8 key (BEGIN PRIVATE KEY)", null);
  }

  public static TallystickException malformed(Path file, String why, Throwable cause) {
    return CommonError.TLS_FILE_MALFORMED.error("The TLS file " + file + ": " + why, cause);
  }
}
