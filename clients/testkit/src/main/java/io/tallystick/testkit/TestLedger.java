package io.tallystick.testkit;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * The ledger of one test: a real node in this process, which starts without currencies or accounts.
 * Thread-safe. After the test, its methods throw an {@link IllegalStateException}.
 */
public final class TestLedger {
  static final String ENDED =
      "This ledger's test has ended. Take the TestLedger parameter again in each test.";

  /** Timestamps are nanoseconds in 63 bits, which end in 2262, and holds expire after theirs. */
  private static final Instant LATEST = Instant.parse("2100-01-01T00:00:00Z");

  private final SiteNode running;
  private final LazyClient operator;
  private final Map<String, TestMember> members = new HashMap<>();
  private volatile boolean hasEnded;

  TestLedger(SiteNode running) {
    this.running = running;
    this.operator =
        new LazyClient(
            ClientOptions.of(running.site().url()).signedBy(running.node().operatorKey()));
  }

  /** A client of the operator, who may do everything. The kit closes it. */
  public LedgerClient client() {
    return operator.get();
  }

  /**
   * The address of the HTTP API, such as {@code http://127.0.0.1:40123}. A request without a
   * signature counts as the operator's, as on a development node.
   */
  public URI url() {
    return running().site().url();
  }

  /**
   * The member with this participant code, which the first call creates.
   *
   * @param name 1 to 32 of {@code A-Z a-z 0-9 -}
   * @throws io.tallystick.base.TallystickException INVALID: {@code participant_code_malformed};
   *     {@code member_refused} if the code is that of another participant, such as {@code operator}
   */
  public synchronized TestMember member(String name) {
    SiteNode node = running();
    return members.computeIfAbsent(name, node::newMember);
  }

  /**
   * Refuses requests without a signature for the rest of the test, as a production node does. Use
   * it to show that a service signs.
   */
  public void requireSignatures() {
    running().node().requireSignatures();
  }

  /** The ledger's time: the real time, plus all that {@link #advance} has added. */
  public Instant now() {
    return running().node().now();
  }

  /**
   * Moves the ledger's time forward. When this returns, reads and the change feed show the expiry
   * of every hold that is due. Signatures still carry the real time, so clients require no change.
   *
   * @throws IllegalArgumentException if the time is negative, or leads beyond the year 2099
   */
  public synchronized void advance(Duration time) {
    if (time.isNegative() || time.compareTo(Duration.between(now(), LATEST)) >= 0) {
      throw new IllegalArgumentException(
          "Cannot advance by " + time + ": the ledger's time only moves forward, up to " + LATEST);
    }
    running().node().advance(time);
  }

  /**
   * Loses the response to the next write of any client: the ledger processes the request, and then
   * closes the connection. Reads are not affected. Each call loses one more response.
   */
  public void loseNextResponse() {
    running().connections().loseNextResponse();
  }

  private SiteNode running() {
    if (hasEnded) {
      throw new IllegalStateException(ENDED);
    }
    return running;
  }

  synchronized void end() {
    hasEnded = true;
    operator.close();
    members.values().forEach(TestMember::close);
  }
}
