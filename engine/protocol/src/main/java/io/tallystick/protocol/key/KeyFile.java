package io.tallystick.protocol.key;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes private keys in PKCS#8 PEM files (RFC 5958, RFC 8410), the format of {@code
 * openssl genpkey -algorithm ed25519}. Besides its owner, only its group may read such a file.
 */
public final class KeyFile {
  private static final String BEGIN = "-----BEGIN PRIVATE KEY-----";
  private static final String END = "-----END PRIVATE KEY-----";
  private static final Pattern PUBLIC_KEY =
      Pattern.compile("-----BEGIN PUBLIC KEY-----([A-Za-z0-9+/=\\s]*)-----END PUBLIC KEY-----");

  /** The encoding before the 32 bytes of a public key (RFC 8410, 4), in base64. */
  private static final String PUBLIC_PREFIX = "MCowBQYDK2VwAyEA";

  private static final long FILE_BYTES_MAX = 16 << 10;
  private static final int PEM_LINE_CHARS = 64;

  /** The encoding before the 32 secret bytes (RFC 8410, 7). */
  private static final byte[] PREFIX = {
    0x30, 0x2e, 0x02, 0x01, 0x00, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x04, 0x22, 0x04, 0x20
  };

  private static final EnumSet<PosixFilePermission> OWNER_ONLY =
      EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

  /** The group may read: Kubernetes mounts a secret as root's file, for the pod's group. */
  private static final Set<PosixFilePermission> ALLOWED =
      Set.copyOf(PosixFilePermissions.fromString("rwxr-----"));

  private KeyFile() {}

  /** The key in PKCS#8. */
  static byte[] document(SigningKey key) {
    byte[] secret = key.secret();
    byte[] document = Arrays.copyOf(PREFIX, PREFIX.length + secret.length);
    System.arraycopy(secret, 0, document, PREFIX.length, secret.length);
    return document;
  }

  /**
   * Creates a file that only its owner can read and write.
   *
   * @throws TallystickException {@code key_file_exists} (INVALID); existing files are never
   *     overwritten
   */
  public static void write(Path file, SigningKey key) throws IOException {
    String body =
        Base64.getMimeEncoder(PEM_LINE_CHARS, new byte[] {'\n'}).encodeToString(document(key));
    byte[] pem = (BEGIN + "\n" + body + "\n" + END + "\n").getBytes(StandardCharsets.US_ASCII);
    FileAttribute<?>[] attributes =
        isPosix(file)
            ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(OWNER_ONLY)}
            : new FileAttribute<?>[0];
    try (SeekableByteChannel out =
        Files.newByteChannel(
            file,
            EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            attributes)) {
      ByteBuffer bytes = ByteBuffer.wrap(pem);
      while (bytes.hasRemaining()) {
        out.write(bytes);
      }
    } catch (FileAlreadyExistsException e) {
      throw refused(ProtocolError.KEY_FILE_EXISTS, file, "a file with that name already exists", e);
    }
  }

  /**
   * Reads a key.
   *
   * @throws TallystickException {@code key_file_missing}, {@code key_file_exposed} (the group can
   *     do more than read the file, or others have any access) or {@code key_file_malformed}
   *     (INVALID)
   */
  public static SigningKey read(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw refused(ProtocolError.KEY_FILE_MALFORMED, file, "it is a folder", null);
    }
    try {
      if (isPosix(file) && !ALLOWED.containsAll(Files.getPosixFilePermissions(file))) {
        throw refused(
            ProtocolError.KEY_FILE_EXPOSED,
            file,
            "its group may only read it, and others may have no access: run chmod 600 " + file,
            null);
      }
      return readShared(file);
    } catch (NoSuchFileException e) {
      throw refused(ProtocolError.KEY_FILE_MISSING, file, "the file does not exist", e);
    }
  }

  /**
   * Reads a key that other users may read too, such as a load test's key in a checkout.
   *
   * @throws TallystickException {@code key_file_malformed} (INVALID)
   */
  public static SigningKey readShared(Path file) throws IOException {
    if (Files.size(file) > FILE_BYTES_MAX) {
      throw malformed(file, null);
    }
    return parse(file, Files.readString(file, StandardCharsets.US_ASCII));
  }

  /**
   * Reads a public key as {@code openssl pkey -pubout} writes it, or that of a private key file.
   *
   * @throws TallystickException {@code public_key_malformed} (INVALID), and as {@link #read}
   */
  public static byte[] readPublic(Path file) throws IOException {
    if (!Files.isRegularFile(file) || Files.size(file) > FILE_BYTES_MAX) {
      return read(file).publicKey();
    }
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    Matcher block = PUBLIC_KEY.matcher(text);
    if (text.contains("PRIVATE KEY") || !block.find()) {
      return read(file).publicKey();
    }
    String encoded = block.group(1).replaceAll("\\s", "");
    if (!encoded.startsWith(PUBLIC_PREFIX)) {
      throw refused(
          ProtocolError.PUBLIC_KEY_MALFORMED, file, "its public key is not an Ed25519 key", null);
    }
    if (block.find()) {
      throw refused(
          ProtocolError.PUBLIC_KEY_MALFORMED, file, "it contains several public keys", null);
    }
    return PublicKeyText.parse(encoded.substring(PUBLIC_PREFIX.length()), file.toString());
  }

  private static SigningKey parse(Path file, String text) {
    if (text.contains("BEGIN ENCRYPTED PRIVATE KEY")) {
      throw refused(
          ProtocolError.KEY_FILE_MALFORMED,
          file,
          "it is encrypted; openssl pkey writes a plain copy",
          null);
    }
    int begin = text.indexOf(BEGIN);
    int end = text.indexOf(END);
    if (begin < 0 || end < begin) {
      throw malformed(file, null);
    }
    try {
      byte[] document =
          Base64.getMimeDecoder().decode(text.substring(begin + BEGIN.length(), end).strip());
      PrivateKey key =
          KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(document));
      return SigningKey.of(((EdECPrivateKey) key).getBytes().orElseThrow());
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      // The cause could quote the file's content.
      throw malformed(file, null);
    }
  }

  private static boolean isPosix(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  private static TallystickException malformed(Path file, Throwable cause) {
    return refused(
        ProtocolError.KEY_FILE_MALFORMED,
        file,
        "it does not contain an Ed25519 private key in PKCS#8 PEM",
        cause);
  }

  private static TallystickException refused(
      ErrorCode code, Path file, String why, Throwable cause) {
    String message = "The key file " + file + " cannot be used: " + why + ".";
    return cause == null ? code.error(message) : code.error(message, cause);
  }
}
