package io.tallystick.participant.certificate;

import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyInfo;
import io.tallystick.protocol.key.SigningKey;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Issues certificates for tests, with a CA created by {@code tls create}. */
public final class TestCertificates {
  private final Path authority;
  private final X509Certificate ca;
  private final PrivateKey caKey;

  /**
   * @param authority folder with ca.crt and ca.key
   */
  public TestCertificates(Path authority) throws Exception {
    this.authority = authority;
    this.ca = certificate(authority.resolve("ca.crt"));
    this.caKey =
        KeyFactory.getInstance("RSA")
            .generatePrivate(new PKCS8EncodedKeySpec(pem(authority.resolve("ca.key"))));
  }

  /** A certificate that is valid for an hour. */
  public X509Certificate of(PublicKey key, KeyPurposeId... usages) throws Exception {
    Instant now = Instant.now();
    return of(key, now.minusSeconds(60), now.plusSeconds(3_600), usages);
  }

  /** A certificate; without usages it can be used for anything. */
  public X509Certificate of(PublicKey key, Instant from, Instant until, KeyPurposeId... usages)
      throws Exception {
    JcaX509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
            X500Name.getInstance(ca.getSubjectX500Principal().getEncoded()),
            BigInteger.valueOf(System.nanoTime()),
            Date.from(from),
            Date.from(until),
            new X500Name("CN=test"),
            key);
    if (usages.length > 0) {
      builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(usages));
    }
    builder.addExtension(
        Extension.subjectAlternativeName,
        false,
        new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1")));
    return new JcaX509CertificateConverter()
        .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withRSA").build(caKey)));
  }

  /** Creates a folder for {@code ClientTls}: the certificate with its private key, and the CA. */
  public Path folder(Path out, X509Certificate certificate, PrivateKey key) throws Exception {
    return folder(out, certificate, pem("PRIVATE KEY", key.getEncoded()));
  }

  /** The same for a participant's key. */
  public Path folder(Path out, X509Certificate certificate, SigningKey key) throws Exception {
    Path file = Files.createTempDirectory("key").resolve("key.pem");
    KeyFile.write(file, key);
    return folder(out, certificate, Files.readString(file));
  }

  /** The same, with a client certificate that is valid for an hour. */
  public Path folder(Path out, SigningKey key) throws Exception {
    return folder(out, of(PublicKeyInfo.of(key.publicKey()), KeyPurposeId.id_kp_clientAuth), key);
  }

  private Path folder(Path out, X509Certificate certificate, String key) throws Exception {
    Files.createDirectories(out);
    Files.writeString(out.resolve("tls.crt"), pem("CERTIFICATE", certificate.getEncoded()));
    Files.writeString(out.resolve("tls.key"), key);
    Files.copy(authority.resolve("ca.crt"), out.resolve("ca.crt"));
    return out;
  }

  /** A new key pair of a kind that participants cannot have. */
  public static KeyPair keys(String algorithm) throws Exception {
    return KeyPairGenerator.getInstance(algorithm).generateKeyPair();
  }

  /** Reads a certificate from a file. */
  public static X509Certificate certificate(Path file) throws Exception {
    try (InputStream in = Files.newInputStream(file)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  private static byte[] pem(Path file) throws Exception {
    return Base64.getMimeDecoder().decode(Files.readString(file).replaceAll("-----[^-]+-----", ""));
  }

  private static String pem(String what, byte[] bytes) {
    return "-----BEGIN "
        + what
        + "-----\n"
        + Base64.getMimeEncoder().encodeToString(bytes)
        + "\n-----END "
        + what
        + "-----\n";
  }
}
