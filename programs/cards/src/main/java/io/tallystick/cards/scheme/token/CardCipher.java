package io.tallystick.cards.scheme.token;

import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.CardError;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts card numbers with AES-256-GCM, under a key that is derived from the network's key and a
 * salt. Nonces are random, so one salt must serve fewer than 2^32 numbers. Not thread-safe.
 */
public final class CardCipher {
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;

  /** The number of digits, then up to 19 digits. The padding hides a number's length. */
  private static final int PLAIN_BYTES = 20;

  /** Size of an encrypted number. */
  public static final int BYTES = NONCE_BYTES + PLAIN_BYTES + TAG_BYTES;

  private final SecretKey key;
  private final Cipher cipher;
  private final SecureRandom random = new SecureRandom();

  public CardCipher(CardKeys keys, String salt) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(keys.network());
      // Tokens are made of digits alone, so none reveals a part of this key.
      this.key =
          new SecretKeySpec(
              mac.doFinal(("card numbers/" + salt).getBytes(StandardCharsets.UTF_8)), "AES");
      this.cipher = Cipher.getInstance("AES/GCM/NoPadding");
    } catch (GeneralSecurityException e) {
      throw unusable(e);
    }
  }

  /** The result can only be decrypted for the same token. */
  public byte[] encrypt(String token, byte[] digits) {
    Checks.inRange(digits.length, 1, PLAIN_BYTES - 1, "digits of a card number");
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    byte[] encrypted = Arrays.copyOf(nonce, BYTES);
    byte[] plain = ByteBuffer.allocate(PLAIN_BYTES).put((byte) digits.length).put(digits).array();
    try {
      begin(Cipher.ENCRYPT_MODE, encrypted, token);
      cipher.doFinal(plain, 0, PLAIN_BYTES, encrypted, NONCE_BYTES);
      return encrypted;
    } catch (GeneralSecurityException e) {
      throw unusable(e);
    } finally {
      Arrays.fill(plain, (byte) 0);
    }
  }

  /** The digits, which the caller erases; empty if the bytes are damaged or another token's. */
  public Optional<byte[]> decrypt(String token, byte[] encrypted) {
    try {
      begin(Cipher.DECRYPT_MODE, encrypted, token);
      byte[] plain = cipher.doFinal(encrypted, NONCE_BYTES, BYTES - NONCE_BYTES);
      byte[] digits = Arrays.copyOfRange(plain, 1, 1 + plain[0]);
      Arrays.fill(plain, (byte) 0);
      return Optional.of(digits);
    } catch (AEADBadTagException damaged) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw unusable(e);
    }
  }

  private void begin(int mode, byte[] encrypted, String token) throws GeneralSecurityException {
    cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, encrypted, 0, NONCE_BYTES));
    cipher.updateAAD(token.getBytes(StandardCharsets.UTF_8));
  }

  private static TallystickException unusable(GeneralSecurityException cause) {
    return CardError.CARD_KEY_UNUSABLE.error("a key of tokens cannot be used", cause);
  }
}
