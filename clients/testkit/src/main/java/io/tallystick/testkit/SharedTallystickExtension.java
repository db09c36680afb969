package io.tallystick.testkit;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives each test an empty {@link TestLedger} at the same URL, for a service that outlives a test,
 * such as one in Spring's cached application context. Its tests run one at a time, even if JUnit
 * runs others in parallel.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final SharedTallystickExtension TALLYSTICK = new SharedTallystickExtension();
 *
 * @DynamicPropertySource
 * static void ledger(DynamicPropertyRegistry properties) {
 *   properties.add("ledger.url", TALLYSTICK::url);
 *   properties.add("ledger.key", () -> TALLYSTICK.member("bank-a").keyFile().toString());
 * }
 * }</pre>
 *
 * <p>From the first use until the JVM ends, a ledger answers at the URL, also between tests.
 */
public final class SharedTallystickExtension
    implements BeforeEachCallback, ParameterResolver, AutoCloseable {
  private final ExtensionContext.Namespace namespace = ExtensionContext.Namespace.create(this);
  private final Semaphore turn = new Semaphore(1, true);
  private final Map<String, TestMember> members = new HashMap<>();
  private final Thread onExit = new Thread(this::stop, "tallystick-testkit-exit");

  // Null before the first use, and after closing.
  private Site site;
  private NodeSupply supply;
  private SiteNode current;

  /** Starts nothing yet. */
  public SharedTallystickExtension() {}

  /** The address of every test's ledger; see {@link TestLedger#url}. */
  public synchronized URI url() {
    return current().site().url();
  }

  /**
   * A member that exists with the same key in the current ledger and in all later ones. Its
   * accounts do not: each test opens them again. See {@link TestLedger#member}.
   */
  public synchronized TestMember member(String name) {
    SiteNode node = current();
    return members.computeIfAbsent(name, node::newMember);
  }

  @Override
  public void beforeEach(ExtensionContext context) throws InterruptedException {
    ExtensionContext.Store store = context.getStore(namespace);
    turn.acquire();
    // A store closes its values in reverse order, so the turn ends after the ledger.
    store.put(Semaphore.class, new Stored<>(turn, turn::release));
    TestLedger ledger = new TestLedger(replace());
    store.put(TestLedger.class, new Stored<>(ledger, ledger::end));
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return LedgerParameter.isOne(parameter);
  }

  @Override
  public TestLedger resolveParameter(ParameterContext parameter, ExtensionContext context) {
    LedgerParameter.requireWithinTest(parameter, context);
    return (TestLedger) context.getStore(namespace).get(TestLedger.class, Stored.class).value();
  }

  private SiteNode current() {
    return current == null ? replace() : current;
  }

  private synchronized SiteNode replace() {
    if (site == null) {
      Site opened = new Site();
      site = opened;
      supply = new NodeSupply(() -> SiteNode.start(opened), SiteNode::close);
      Runtime.getRuntime().addShutdownHook(onExit);
    }
    SiteNode previous = current;
    current = supply.take();
    members.keySet().forEach(current::enrol);
    current.port().select();
    if (previous != null) {
      previous.connections().hangUp();
      supply.discard(previous);
    }
    return current;
  }

  /**
   * Stops the ledger, and frees its port and files before the JVM ends. Call it only if no cached
   * service uses the URL any longer. A later use starts at a new URL.
   */
  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(onExit);
    stop();
  }

  private synchronized void stop() {
    members.values().forEach(TestMember::close);
    members.clear();
    try (Site closing = site;
        NodeSupply nodes = supply) {
      if (current != null) {
        closing.port().close().toCompletableFuture().join();
        current.connections().hangUp();
        nodes.discard(current);
      }
    } finally {
      site = null;
      supply = null;
      current = null;
    }
  }
}
