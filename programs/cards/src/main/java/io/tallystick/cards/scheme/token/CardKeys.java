package io.tallystick.cards.scheme.token;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.error.CardError;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * Keys for tokens: the network's, and one for each issuer that has chosen its own. They are stored
 * as secret keys in a PKCS#12 file with the names {@code network} and {@code issuer:NAME}.
 */
public final class CardKeys {
  /** Length of a new key: that of SHA-256's output. */
  public static final int KEY_BYTES = 32;

  private static final String FORMAT = "PKCS12";
  private static final String ALGORITHM = "HmacSHA256";
  private static final String NETWORK = "network";
  private static final String ISSUER = "issuer:";

  private final SecretKey network;
  private final Map<String, SecretKey> issuers;

  private CardKeys(SecretKey network, Map<String, SecretKey> issuers) {
    this.network = network;
    this.issuers = issuers;
  }

  /** Creates the network's key. Requires a secure random generator. */
  public static CardKeys create(RandomGenerator random) {
    byte[] key = new byte[KEY_BYTES];
    random.nextBytes(key);
    return new CardKeys(new SecretKeySpec(key, ALGORITHM), new TreeMap<>());
  }

  /** Returns a copy with an issuer's own key, replacing an earlier one. */
  public CardKeys with(String issuer, byte[] key) {
    Checks.that(key.length >= KEY_BYTES / 2, "a key of tokens has at least 16 bytes");
    Map<String, SecretKey> all = new TreeMap<>(issuers);
    all.put(issuer, new SecretKeySpec(key, ALGORITHM));
    return new CardKeys(network, all);
  }

  /** Reads the keys of a PKCS#12 file. */
  public static CardKeys read(InputStream in, char[] password) {
    try {
      KeyStore store = KeyStore.getInstance(FORMAT);
      store.load(in, password);
      Map<String, SecretKey> issuers = new TreeMap<>();
      SecretKey network = null;
      for (String name : Collections.list(store.aliases())) {
        Key key = store.getKey(name, password);
        if (key instanceof SecretKey secret && name.equals(NETWORK)) {
          network = secret;
        } else if (key instanceof SecretKey secret && name.startsWith(ISSUER)) {
          // A key store converts names to lower case.
          issuers.put(name.substring(ISSUER.length()).toUpperCase(Locale.ROOT), secret);
        }
      }
      if (network == null) {
        throw CardError.CARD_KEY_MISSING.error("the key file holds no key named " + NETWORK);
      }
      return new CardKeys(network, issuers);
    } catch (GeneralSecurityException | IOException e) {
      throw CardError.CARD_KEY_UNREADABLE.error(
          "the key file cannot be read: another password, or no PKCS#12 file", e);
    }
  }

  /** Writes the keys as a PKCS#12 file. */
  public void write(OutputStream out, char[] password) throws IOException {
    try {
      KeyStore store = KeyStore.getInstance(FORMAT);
      store.load(null, password);
      store.setKeyEntry(NETWORK, network, password, null);
      for (Map.Entry<String, SecretKey> issuer : issuers.entrySet()) {
        store.setKeyEntry(ISSUER + issuer.getKey(), issuer.getValue(), password, null);
      }
      store.store(out, password);
    } catch (GeneralSecurityException e) {
      throw CardError.CARD_KEY_NOT_WRITTEN.error("the key file cannot be written", e);
    }
  }

  SecretKey network() {
    return network;
  }

  Map<String, SecretKey> issuers() {
    return Collections.unmodifiableMap(issuers);
  }
}
