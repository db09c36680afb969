package io.tallystick.testkit;

import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives each test an empty {@link TestLedger} at a URL of its own. The test and its {@code
 * BeforeEach} and {@code AfterEach} methods get the same one. Tests may run in parallel.
 *
 * <pre>{@code
 * @ExtendWith(TallystickExtension.class)
 * class WalletTest {
 *   @Test
 *   void pays(TestLedger ledger) {
 *     ledger.client().createLedger("EUR");
 *   }
 * }
 * }</pre>
 *
 * <p>If the service under test outlives a test, use {@link SharedTallystickExtension}.
 */
public final class TallystickExtension implements ParameterResolver {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(TallystickExtension.class);

  /** JUnit calls it. */
  public TallystickExtension() {}

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return LedgerParameter.isOne(parameter);
  }

  @Override
  public TestLedger resolveParameter(ParameterContext parameter, ExtensionContext context) {
    LedgerParameter.requireWithinTest(parameter, context);
    NodeSupply supply = stored(context.getRoot(), NodeSupply.class, TallystickExtension::supply);
    return stored(context, TestLedger.class, () -> ledger(supply));
  }

  private static <T> T stored(ExtensionContext context, Class<T> type, Supplier<Stored<T>> create) {
    Object found = context.getStore(NAMESPACE).getOrComputeIfAbsent(type, key -> create.get());
    return type.cast(((Stored<?>) found).value());
  }

  private static Stored<NodeSupply> supply() {
    NodeSupply supply = new NodeSupply(TallystickExtension::start, TallystickExtension::stop);
    return new Stored<>(supply, supply::close);
  }

  private static Stored<TestLedger> ledger(NodeSupply supply) {
    SiteNode node = supply.take();
    node.port().select();
    TestLedger ledger = new TestLedger(node);
    return new Stored<>(
        ledger,
        () -> {
          try {
            ledger.end();
          } finally {
            supply.discard(node);
          }
        });
  }

  private static SiteNode start() {
    Site site = new Site();
    try {
      return SiteNode.start(site);
    } catch (RuntimeException | Error problem) {
      site.close();
      throw problem;
    }
  }

  private static void stop(SiteNode node) {
    try (Site site = node.site()) {
      // First, so that no connection arrives at a node that has stopped.
      site.port().close().toCompletableFuture().join();
      node.connections().hangUp();
      node.close();
    }
  }
}
