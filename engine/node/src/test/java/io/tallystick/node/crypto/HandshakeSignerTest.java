package io.tallystick.node.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
final class HandshakeSignerTest {
  private static final byte[] MESSAGE = {1, 2, 3};

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # key      | digest  | salt, bytes | signer
      RSA        | SHA-256 | 32          | TallystickHandshakeSigner
      RSA        | SHA-384 | 48          | TallystickHandshakeSigner
      RSA        | SHA-512 | 64          | TallystickHandshakeSigner
      RSASSA-PSS | SHA-256 | 32          | SunRsaSign
      """)
  void theJdkVerifiesEachSignatureThatTlsUses(String key, String digest, int salt, String provider)
      throws GeneralSecurityException {
    HandshakeSigner.install();
    KeyPairGenerator generator = KeyPairGenerator.getInstance(key);
    generator.initialize(2_048);
    KeyPair keys = generator.generateKeyPair();
    PSSParameterSpec scheme =
        new PSSParameterSpec(digest, "MGF1", new MGF1ParameterSpec(digest), salt, 1);

    Signature signer = Signature.getInstance("RSASSA-PSS");
    signer.initSign(keys.getPrivate());
    signer.setParameter(scheme);
    signer.update(MESSAGE);
    Signature verifier = Signature.getInstance("RSASSA-PSS");
    verifier.initVerify(keys.getPublic());
    verifier.setParameter(scheme);
    verifier.update(MESSAGE);

    assertThat(verifier.verify(signer.sign())).isTrue();
    assertThat(signer.getProvider().getName()).isEqualTo(provider);
    assertThat(verifier.getProvider().getName()).isEqualTo("SunRsaSign");
  }
}
