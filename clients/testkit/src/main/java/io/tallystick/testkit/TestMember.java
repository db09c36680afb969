package io.tallystick.testkit;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.protocol.key.SigningKey;
import java.nio.file.Path;

/**
 * A participant with one key, which has the roles {@code submit}, {@code read}, {@code admin} and
 * {@code approve}. Its names are in its own scope, and it can debit only its own accounts.
 */
public final class TestMember {
  private final String name;
  private final Site.MemberKey key;
  private final LazyClient client;

  TestMember(Site site, String name) {
    this.name = name;
    this.key = site.keyOf(name);
    this.client =
        new LazyClient(ClientOptions.of(site.url()).signedBy(key.key()).participant(name));
  }

  /** The participant's code. Other members name its accounts {@code @NAME/ACCOUNT}. */
  public String name() {
    return name;
  }

  /** A client that signs with the member's key. The kit closes it. */
  public LedgerClient client() {
    return client.get();
  }

  /** The private key, for {@link ClientOptions#signedBy(SigningKey)}. */
  public SigningKey key() {
    return key.key();
  }

  /** The private key as a PEM file, for a service's configuration. The kit removes it. */
  public Path keyFile() {
    return key.file();
  }

  void close() {
    client.close();
  }
}
