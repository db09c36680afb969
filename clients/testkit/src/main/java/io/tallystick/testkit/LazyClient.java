package io.tallystick.testkit;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;

/** A client that is created, with its threads, only if a test uses it. */
final class LazyClient implements AutoCloseable {
  private final ClientOptions options;
  private LedgerClient client;
  private boolean isClosed;

  LazyClient(ClientOptions options) {
    this.options = options;
  }

  synchronized LedgerClient get() {
    if (isClosed) {
      throw new IllegalStateException(TestLedger.ENDED);
    }
    if (client == null) {
      client = LedgerClient.connect(options);
    }
    return client;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (client != null) {
      client.close();
    }
  }
}
