package io.tallystick.protocol.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.member.KeyIds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyFileTest {
  @TempDir Path folder;

  private void refused(String code, Path file) {
    assertThatThrownBy(() -> KeyFile.read(file))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  @Test
  void aKeyIsReadBackAndOnlyItsOwnerCanReadIt() throws IOException {
    SigningKey key = SigningKey.generate();
    Path file = folder.resolve("key.pem");
    KeyFile.write(file, key);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    SigningKey again = KeyFile.read(file);
    assertThat(again.publicKey()).isEqualTo(key.publicKey());
    assertThat(again.sign(new byte[] {1})).isEqualTo(key.sign(new byte[] {1}));
    assertThatThrownBy(() -> KeyFile.write(file, SigningKey.generate()))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("key_file_exists"));
    assertThat(KeyFile.read(file).id()).isEqualTo(key.id());
  }

  @ParameterizedTest
  @CsvSource({
    "r--------, true",
    "rwx------, true",
    "r--r-----, true",
    "rw-r-----, true",
    "rw-rw----, false",
    "rw---x---, false",
    "rw----r--, false",
    "rw-----w-, false",
    "rw------x, false"
  })
  void besidesItsOwnerOnlyTheGroupMayReadAKey(String mode, boolean isAccepted) throws IOException {
    Path file = folder.resolve("key.pem");
    SigningKey key = SigningKey.generate();
    KeyFile.write(file, key);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    // Kubernetes mounts each file of a secret behind a link, whose own mode does not count.
    Path link = Files.createSymbolicLink(folder.resolve("link.pem"), file);
    if (isAccepted) {
      assertThat(KeyFile.read(link).id()).isEqualTo(key.id());
    } else {
      refused("key_file_exposed", link);
    }
  }

  @Test
  void aKeyOfTheJdkIsTaken() throws Exception {
    byte[] pkcs8 =
        KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
    Path file = folder.resolve("jdk.pem");
    Files.writeString(
        file,
        "-----BEGIN PRIVATE KEY-----\n"
            + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(pkcs8)
            + "\n-----END PRIVATE KEY-----\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    assertThat(KeyFile.read(file).publicKey()).hasSize(32);
  }

  @Test
  void aPublicKeyOfOpensslIsTakenIfItIsOneEd25519Key() throws IOException {
    String pem = "-----BEGIN PUBLIC KEY-----\r\n%s\r\n-----END PUBLIC KEY-----\r\n";
    String ed25519 = pem.formatted("MCowBQYDK2VwAyEABMsn0IX11MTDMLC09o45xzsVI/KTip/e7XWhyJgdMGk=");
    String x25519 = pem.formatted("MCowBQYDK2VuAyEAp23rJ2XKg9eGp5ucTbPNcHrgmk331oZtOfMDHTFsvx4=");
    Path file = folder.resolve("bank.pub");

    assertThat(KeyFile.readPublic(Files.writeString(file, ed25519)))
        .asHexString()
        .isEqualToIgnoringCase("04cb27d085f5d4c4c330b0b4f68e39c73b1523f2938a9fdeed75a1c8981d3069");
    assertThatThrownBy(() -> KeyFile.readPublic(Files.writeString(file, x25519)))
        .hasMessageContaining("not an Ed25519 key");
    assertThatThrownBy(() -> KeyFile.readPublic(Files.writeString(file, ed25519 + ed25519)))
        .hasMessageContaining("several public keys");
  }

  @Test
  void aFolderAndAnEncryptedKeyAreNamedAsSuch() throws IOException {
    assertThatThrownBy(() -> KeyFile.read(folder)).hasMessageContaining("it is a folder");
    Path encrypted =
        Files.writeString(
            folder.resolve("encrypted.pem"),
            "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n");
    assertThatThrownBy(() -> KeyFile.readShared(encrypted)).hasMessageContaining("is encrypted");
  }

  @Test
  void whatIsNoKeyIsRefusedWithoutQuotingIt() throws IOException {
    refused("key_file_missing", folder.resolve("none"));
    String secret = "c2VjcmV0c2VjcmV0";
    for (String text :
        new String[] {
          "",
          secret,
          "-----BEGIN PRIVATE KEY-----\n" + secret + "\n-----END PRIVATE KEY-----\n",
          "-----BEGIN PRIVATE KEY-----\n!!!\n-----END PRIVATE KEY-----\n",
          "-----END PRIVATE KEY----------BEGIN PRIVATE KEY-----"
        }) {
      Path file = folder.resolve("bad.pem");
      Files.deleteIfExists(file);
      Files.writeString(file, text, StandardCharsets.US_ASCII);
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
      assertThatThrownBy(() -> KeyFile.read(file))
          .isInstanceOfSatisfying(
              TallystickException.class,
              e -> {
                assertThat(e.code()).isEqualTo("key_file_malformed");
                assertThat(e).hasMessageNotContaining(secret).hasNoCause();
              });
    }
  }

  @Test
  void aKeysTextIsItsId() {
    SigningKey key = SigningKey.generate();
    assertThat(key).hasToString("key " + KeyIds.text(key.id()));
  }

  @Test
  void publicKeysAreReadAsBase64AndHexAndOnlyIfTheyAreOne() {
    byte[] key = SigningKey.generate().publicKey();
    assertThat(PublicKeyText.parse(PublicKeyText.write(key), "f")).isEqualTo(key);
    assertThat(PublicKeyText.parse(HexFormat.of().formatHex(key), "f")).isEqualTo(key);
    String zero = PublicKeyText.write(new byte[32]);
    for (String wrong : new String[] {"", "AAAA", "!!", "zz".repeat(32), zero}) {
      assertThatThrownBy(() -> PublicKeyText.parse(wrong, "f"))
          .isInstanceOfSatisfying(
              TallystickException.class,
              e -> assertThat(e.code()).isEqualTo("public_key_malformed"));
    }
  }
}
