package io.tallystick.node.crypto;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.util.Optional;

/**
 * Amazon Corretto Crypto Provider, whose native Ed25519 takes about a third of Bouncy Castle's
 * time. It is not installed as a provider of the JVM, so it changes no hashing, and TLS only
 * through {@link HandshakeSigner}.
 *
 * @param provider empty if it does not load: on a platform other than its jar's, or from a
 *     temporary folder that is mounted with {@code noexec}
 * @param description the library in use, and the reason if that is Bouncy Castle
 */
public record NativeCrypto(Optional<Provider> provider, String description) {
  private static final String PROPERTY = "com.amazon.corretto.crypto.provider.";
  private static final NativeCrypto OF_PROCESS = load();

  /** The first call loads the library. */
  public static NativeCrypto get() {
    return OF_PROCESS;
  }

  /** A signer that uses the native library if it has loaded. */
  public RequestSigner signer(SigningKey key) {
    return new RequestSigner(provider.map(key::using).orElse(key));
  }

  private static NativeCrypto load() {
    try {
      // After a failure, the provider would leave its unpacked library of 9 MiB behind.
      Path unpacked = Files.createTempDirectory("tallystick-crypto-");
      try {
        System.setProperty(PROPERTY + "tmpdir", unpacked.toString());
        // Without its own key factory, it would decode the key for each signature.
        System.setProperty(PROPERTY + "registerEdKeyFactory", "true");
        AmazonCorrettoCryptoProvider provider = AmazonCorrettoCryptoProvider.INSTANCE;
        if (provider.getLoadingError() != null) {
          return without(provider.getLoadingError());
        }
        provider.assertHealthy();
        return new NativeCrypto(Optional.of(provider), provider.getInfo());
      } finally {
        FileTree.remove(unpacked);
      }
    } catch (IOException | RuntimeException | LinkageError problem) {
      return without(problem);
    }
  }

  private static NativeCrypto without(Throwable reason) {
    return new NativeCrypto(
        Optional.empty(), "Bouncy Castle, since the faster native library did not load: " + reason);
  }
}
