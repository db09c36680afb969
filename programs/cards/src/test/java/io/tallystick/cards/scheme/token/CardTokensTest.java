package io.tallystick.cards.scheme.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.file.SealedCard;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A card has one token per key, and the token reveals only the card number's first and last digits.
 */
class CardTokensTest {
  private static final byte[] ISSUER_KEY =
      "a key that the issuer chose".getBytes(StandardCharsets.UTF_8);
  private final CardKeys keys = CardKeys.create(new Random(1)).with("B", ISSUER_KEY);

  @ParameterizedTest(name = "{0}: {1}…{2}")
  @CsvSource({"4111111111111111, 41111111, 1111", "378282246310005, 378282, 0005"})
  void aTokenShowsTheEndsOfACard(String card, String first, String last) {
    SealedCard sealed = seal(keys, card);
    assertThat(sealed.token()).matches("tok:" + first + ":[0-9a-f]{32}:" + last);
    assertThat(sealed.first()).isEqualTo(first);
    assertThat(seal(keys, card)).isEqualTo(sealed);
  }

  @Test
  void anIssuerWithAKeyHasTokensOfItsOwn() {
    assertThat(seal(keys, "4111111111111111").issuerToken())
        .startsWith("tok:41111111:")
        .isNotEqualTo(seal(keys, "4111111111111111").token());
    assertThat(seal(keys, "378282246310005").issuerToken()).isEmpty();
  }

  @Test
  void keysAreKeptInAFile() throws IOException {
    char[] password = "secret".toCharArray();
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    keys.write(file, password);
    CardKeys read = CardKeys.read(new ByteArrayInputStream(file.toByteArray()), password);
    assertThat(seal(read, "4111111111111111")).isEqualTo(seal(keys, "4111111111111111"));
    assertThatThrownBy(
            () -> CardKeys.read(new ByteArrayInputStream(file.toByteArray()), "x".toCharArray()))
        .isInstanceOf(TallystickException.class);
  }

  private static SealedCard seal(CardKeys keys, String card) {
    byte[] digits = card.getBytes(StandardCharsets.US_ASCII);
    return new CardTokens(keys, first -> first.startsWith("4") ? "B" : null)
        .seal(digits, 0, digits.length);
  }

  /** The example in the reference, which was computed with Python's hmac. */
  @Test
  void anIssuerCanComputeItsOwnTokens() {
    CardKeys own = CardKeys.create(new Random(1)).with("B", new byte[CardKeys.KEY_BYTES]);
    byte[] digits = "4111111111111111".getBytes(StandardCharsets.US_ASCII);
    assertThat(new CardTokens(own, first -> "B").seal(digits, 0, digits.length).issuerToken())
        .isEqualTo("tok:41111111:3acce036e24fa90a0b060b5655621b33:1111");
  }
}
