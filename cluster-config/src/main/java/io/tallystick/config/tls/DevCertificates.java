package io.tallystick.config.tls;

import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.base.tls.PemFiles;
import io.tallystick.config.error.ConfigError;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Creates certificates for development: a CA, one for each node, one for callers, and those for
 * participants' keys. Keys created here are RSA, which every client supports. Each folder contains
 * {@code tls.crt}, {@code tls.key} and {@code ca.crt}, like a Kubernetes Secret; only the owner can
 * access keys and folders.
 */
public final class DevCertificates {
  /** Name in all nodes' certificates, by which nodes recognise each other. */
  public static final String SHARED_NAME = "tallystick";

  /** Validity of all certificates, including the CA's. */
  public static final Duration VALID = Duration.ofDays(730);

  /** Allows for clock differences between machines. */
  private static final Duration VALID_BEFORE = Duration.ofHours(1);

  private static final int KEY_BITS = 2_048;
  private static final int SHORT_KEY_BITS = 1_024;
  private static final int SERIAL_BITS = 127;
  private static final int LINE = 64;
  private static final String OF = ",O=Tallystick development";

  private final SecureRandom random;
  private final Clock clock;
  private final int keyBits;

  public DevCertificates() {
    this(new SecureRandom(), Clock.systemUTC());
  }

  /** For tests only: its keys are too short to be safe, and take a tenth of the time to create. */
  public static DevCertificates withShortKeys() {
    return new DevCertificates(new SecureRandom(), Clock.systemUTC(), SHORT_KEY_BITS);
  }

  /** The clock gives the time of issue. */
  public DevCertificates(SecureRandom random, Clock clock) {
    this(random, clock, KEY_BITS);
  }

  private DevCertificates(SecureRandom random, Clock clock, int keyBits) {
    this.random = random;
    this.clock = clock;
    this.keyBits = keyBits;
  }

  private record Authority(X509Certificate certificate, KeyPair keys) {}

  /**
   * @param out folder for them, created if missing
   * @param nodes number of nodes, numbered from 1
   * @param names further host names and IP addresses of the nodes
   * @return the new folders
   * @throws TallystickException UNPROCESSABLE, {@code tls_exists}: the folder already contains a
   *     CA; UNAVAILABLE, {@code tls_not_written}
   */
  public List<Path> make(Path out, int nodes, List<String> names) {
    if (Files.exists(out.resolve("ca.key"))) {
      throw ConfigError.TLS_EXISTS.error(
          out + " already contains a CA: remove the folder first, or choose another with --out");
    }
    try {
      folder(out);
      Authority ca = authority();
      write(out.resolve("ca.crt"), pem("CERTIFICATE", ca.certificate().getEncoded()), false);
      write(out.resolve("ca.key"), pem("PRIVATE KEY", ca.keys().getPrivate().getEncoded()), true);
      List<Path> made = new ArrayList<>();
      for (int node = 1; node <= nodes; node++) {
        made.add(leaf(ca, out.resolve("node-" + node), nodeNames(node, names), true));
      }
      made.add(leaf(ca, out.resolve("client"), Set.of("client"), false));
      return made;
    } catch (IOException | GeneralSecurityException | OperatorCreationException problem) {
      throw notWritten(out, problem);
    }
  }

  private static TallystickException notWritten(Path out, Exception problem) {
    return ConfigError.TLS_NOT_WRITTEN.error(
        "Cannot create certificates in " + out + ": " + problem.getMessage(), problem);
  }

  /**
   * Issues a certificate for a caller's existing key, signed by the CA of {@link #make}. It is only
   * valid for clients and has none of the names of nodes.
   *
   * @param authority the CA's folder, with {@code ca.crt} and {@code ca.key}
   * @param key the caller's public key
   * @param name the certificate's name; servers ignore it
   * @param out the file to write
   * @throws TallystickException UNPROCESSABLE: {@code tls_ca_missing}, {@code tls_exists} (nothing
   *     is overwritten); INVALID, {@code tls_file_malformed}; UNAVAILABLE, {@code tls_not_written}
   */
  public void issue(Path authority, PublicKey key, String name, Path out) {
    Checks.that(
        !name.startsWith(SHARED_NAME), "a caller's certificate must not have a name of nodes");
    Path ca = authority.resolve("ca.crt");
    Path caKey = authority.resolve("ca.key");
    if (!Files.exists(ca) || !Files.exists(caKey)) {
      throw ConfigError.TLS_CA_MISSING.error(
          authority
              + " does not contain ca.crt and ca.key: create them with tls create, or choose another"
              + " folder");
    }
    if (Files.exists(out)) {
      throw ConfigError.TLS_EXISTS.error(
          out + " already exists: remove it first, or choose another file");
    }
    X509Certificate issuer = PemFiles.certificates(ca).get(0);
    KeyPair issuers = new KeyPair(issuer.getPublicKey(), PemFiles.privateKey(caKey));
    try {
      X509Certificate made = certificate(new Authority(issuer, issuers), key, Set.of(name), false);
      write(out, pem("CERTIFICATE", made.getEncoded()), false);
    } catch (IOException | GeneralSecurityException | OperatorCreationException problem) {
      throw notWritten(out, problem);
    }
  }

  /** The node's own name, then the name shared by all nodes, then its addresses. */
  private static Set<String> nodeNames(int node, List<String> names) {
    Set<String> all = new LinkedHashSet<>();
    all.add("node-" + node);
    all.add(SHARED_NAME);
    all.add(SHARED_NAME + "-" + (node - 1));
    all.add(SHARED_NAME + "-" + (node - 1) + "." + SHARED_NAME);
    all.addAll(List.of("localhost", "127.0.0.1", "::1"));
    all.addAll(names);
    return all;
  }

  private Authority authority()
      throws GeneralSecurityException, OperatorCreationException, CertIOException {
    KeyPair keys = keys();
    JcaX509v3CertificateBuilder builder =
        builder(new X500Name("CN=CA" + OF), new X500Name("CN=CA" + OF), keys.getPublic());
    builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
    builder.addExtension(
        Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
    builder.addExtension(
        Extension.subjectKeyIdentifier,
        false,
        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
    return new Authority(sign(builder, keys), keys);
  }

  private Path leaf(Authority ca, Path out, Set<String> names, boolean server)
      throws IOException, GeneralSecurityException, OperatorCreationException {
    KeyPair keys = keys();
    X509Certificate certificate = certificate(ca, keys.getPublic(), names, server);
    folder(out);
    write(out.resolve("tls.crt"), pem("CERTIFICATE", certificate.getEncoded()), false);
    write(out.resolve("tls.key"), pem("PRIVATE KEY", keys.getPrivate().getEncoded()), true);
    write(out.resolve("ca.crt"), pem("CERTIFICATE", ca.certificate().getEncoded()), false);
    return out;
  }

  private X509Certificate certificate(
      Authority ca, PublicKey key, Set<String> names, boolean server)
      throws IOException, GeneralSecurityException, OperatorCreationException {
    String subject = "CN=" + names.iterator().next() + OF;
    JcaX509v3CertificateBuilder builder =
        builder(
            X500Name.getInstance(ca.certificate().getSubjectX500Principal().getEncoded()),
            new X500Name(subject),
            key);
    JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
    builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
    builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    builder.addExtension(Extension.extendedKeyUsage, false, usage(server));
    builder.addExtension(
        Extension.authorityKeyIdentifier,
        false,
        ids.createAuthorityKeyIdentifier(ca.certificate()));
    builder.addExtension(
        Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(key));
    builder.addExtension(Extension.subjectAlternativeName, false, alternatives(names));
    return sign(builder, ca.keys());
  }

  /** A node acts as server for some connections and as client for others. */
  private static ExtendedKeyUsage usage(boolean server) {
    return server
        ? new ExtendedKeyUsage(
            new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth})
        : new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth);
  }

  private static GeneralNames alternatives(Set<String> names) {
    return new GeneralNames(
        names.stream()
            .map(
                name ->
                    new GeneralName(
                        isAddress(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
            .toArray(GeneralName[]::new));
  }

  private static boolean isAddress(String name) {
    return name.indexOf(':') >= 0 || name.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
  }

  private JcaX509v3CertificateBuilder builder(X500Name issuer, X500Name subject, PublicKey key) {
    Instant now = clock.instant();
    return new JcaX509v3CertificateBuilder(
        issuer,
        new BigInteger(SERIAL_BITS, random).add(BigInteger.ONE),
        Date.from(now.minus(VALID_BEFORE)),
        Date.from(now.plus(VALID)),
        subject,
        key);
  }

  private KeyPair keys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(keyBits, random);
    return generator.generateKeyPair();
  }

  private static X509Certificate sign(JcaX509v3CertificateBuilder builder, KeyPair issuer)
      throws GeneralSecurityException, OperatorCreationException {
    return new JcaX509CertificateConverter()
        .getCertificate(
            builder.build(new JcaContentSignerBuilder("SHA256withRSA").build(issuer.getPrivate())));
  }

  private static String pem(String what, byte[] bytes) {
    String text =
        Base64.getMimeEncoder(LINE, "\n".getBytes(StandardCharsets.US_ASCII)).encodeToString(bytes);
    return "-----BEGIN " + what + "-----\n" + text + "\n-----END " + what + "-----\n";
  }

  private static void folder(Path path) throws IOException {
    if (path.getParent() != null) {
      Files.createDirectories(path.getParent());
    }
    if (!Files.isDirectory(path)) {
      Files.createDirectory(path, owner(path, "rwx------"));
    }
  }

  private static void write(Path file, String text, boolean secret) throws IOException {
    // Set the permissions when creating the file: otherwise others could open it before they are
    // set.
    Files.deleteIfExists(file);
    Files.createFile(file, owner(file, secret ? "rw-------" : "rw-r--r--"));
    Files.writeString(file, text, StandardCharsets.US_ASCII, StandardOpenOption.WRITE);
  }

  private static FileAttribute<?>[] owner(Path path, String rights) {
    Set<PosixFilePermission> permissions = PosixFilePermissions.fromString(rights);
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)}
        : new FileAttribute<?>[0];
  }
}
