package io.tallystick.testkit;

import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A value in one of JUnit's stores, which runs {@code end} when the store's context ends. Before
 * JUnit 5.13, a store closes only a {@code CloseableResource}.
 */
@SuppressWarnings("deprecation")
record Stored<T>(T value, Runnable end)
    implements AutoCloseable, ExtensionContext.Store.CloseableResource {
  @Override
  public void close() {
    end.run();
  }
}
