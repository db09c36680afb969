package io.tallystick.persistence.cassandra;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Provides one Cassandra child process per test JVM, which ends with it. Each test uses its own
 * keyspace.
 */
public final class CassandraExtension implements ParameterResolver {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(CassandraExtension.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == CassandraChild.class;
  }

  @Override
  public CassandraChild resolveParameter(ParameterContext parameter, ExtensionContext context) {
    // Surefire runs the classes of a JVM one after another, each with its own root context in the
    // same session.
    return context
        .getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, NAMESPACE)
        .getOrComputeIfAbsent(Shared.class, key -> new Shared(), Shared.class)
        .child;
  }

  /** Settings for tests: a small heap. */
  public static CassandraChildSettings settings(Path folder) {
    return new CassandraChildSettings(
        folder, Optional.empty(), 128, 640, 0, 0, 120_000, 20_000, true, true);
  }

  private static final class Shared
      implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    private final CassandraChild child;
    private final Path folder;

    Shared() {
      folder = Path.of("target", "test-cassandra-" + ProcessHandle.current().pid());
      CassandraChild.removeFolder(folder);
      child = CassandraChild.start(settings(folder), StartProgress.SILENT);
    }

    @Override
    public void close() throws IOException {
      child.close();
      CassandraChild.removeFolder(folder);
    }
  }
}
