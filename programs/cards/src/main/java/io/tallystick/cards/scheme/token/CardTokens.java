package io.tallystick.cards.scheme.token;

import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.file.CardSeal;
import io.tallystick.cards.scheme.file.CardTokenForm;
import io.tallystick.cards.scheme.file.SealedCard;
import io.tallystick.protocol.Id;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.SecretKey;

/** Creates tokens: HMAC-SHA-256 of the card number, truncated to 128 bits. Not thread-safe. */
public final class CardTokens implements CardSeal {
  private static final String HEX = "0123456789abcdef";

  private final Mac network;
  private final Map<String, Mac> issuers = new HashMap<>();
  private final Function<String, String> issuerOf;

  /**
   * Tokens under these keys.
   *
   * @param keys of the network and its issuers
   * @param issuerOf the issuer of a card by its first digits, or null if there is none
   */
  public CardTokens(CardKeys keys, Function<String, String> issuerOf) {
    this.network = mac(keys.network());
    keys.issuers().forEach((issuer, key) -> issuers.put(issuer, mac(key)));
    this.issuerOf = issuerOf;
  }

  @Override
  public SealedCard seal(byte[] digits, int from, int to) {
    int firstDigits =
        to - from >= CardTokenForm.LONG_CARD_DIGITS
            ? CardTokenForm.FIRST_DIGITS_OF_LONG
            : CardTokenForm.FIRST_DIGITS;
    String first = text(digits, from, from + firstDigits);
    String last = text(digits, to - CardTokenForm.LAST_DIGITS, to);
    Mac issuer = issuers.isEmpty() ? null : issuers.get(issuerOf.apply(first));
    return new SealedCard(
        CardTokenForm.write(first, hmac(network, digits, from, to), last),
        issuer == null ? "" : CardTokenForm.write(first, hmac(issuer, digits, from, to), last),
        first,
        text(digits, from + firstDigits, from + CardTokenForm.FIRST_DIGITS_OF_LONG));
  }

  /** Identifies the network's key without revealing it. No card number is this text. */
  public static Id checkValue(CardKeys keys) {
    byte[] text = "key check value".getBytes(StandardCharsets.UTF_8);
    ByteBuffer hash = ByteBuffer.wrap(mac(keys.network()).doFinal(text));
    return new Id(hash.getLong(), hash.getLong());
  }

  private static String text(byte[] bytes, int from, int to) {
    return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
  }

  private static String hmac(Mac mac, byte[] digits, int from, int to) {
    mac.update(digits, from, to - from);
    byte[] hash = mac.doFinal();
    byte[] hex = new byte[CardTokenForm.HMAC_DIGITS];
    for (int at = 0; at < hex.length; at++) {
      int half = at % 2 == 0 ? hash[at / 2] >> 4 : hash[at / 2];
      hex[at] = (byte) HEX.charAt(half & 0xF);
    }
    return new String(hex, StandardCharsets.ISO_8859_1);
  }

  private static Mac mac(SecretKey key) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(key);
      return mac;
    } catch (GeneralSecurityException e) {
      throw CardError.CARD_KEY_UNUSABLE.error("a key of tokens cannot be used", e);
    }
  }
}
