package io.tallystick.node.launch;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The requests of a warm-up: mostly single transfers, and a few of the other common kinds, since
 * the compiler discards code that takes a branch for the first time.
 */
final class WarmUpLoad implements AutoCloseable {
  private static final int CONNECTIONS = 64;

  /** A cold JVM takes seconds for all TLS handshakes, and only whole rounds can be stopped. */
  private static final int OPENED_PER_ROUND_MAX = 8;

  private static final int OK = 200;

  /** Nodes that share a cold process may lose their leader for a moment. */
  private static final Set<Integer> EXPECTED = Set.of(OK, 503, 504);

  private static final int ACCOUNTS = 1_000;
  private static final int LIST_ROWS = 20;
  private static final int FIRST_ACCOUNT = 1_000_000_000;
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int POLLS_MAX = 160;
  private static final String TRANSFERS = "/v1/transfers";

  private final List<URI> nodes;
  private final WarmUpSecurity security;
  private final List<WarmUpConnection> connections = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(1);
  private long requests;
  private long opened;

  /** The id of a hold that the next round posts; empty if there is none. */
  private String hold = "";

  WarmUpLoad(List<URI> nodes, WarmUpSecurity security) {
    this.nodes = nodes;
    this.security = security;
  }

  long requests() {
    return requests;
  }

  void openAccounts() throws IOException {
    List<String> rows = new ArrayList<>();
    for (int i = 0; i < ACCOUNTS; i++) {
      rows.add("{\"id\":\"" + account(i) + "\",\"ledger\":\"EUR\",\"code\":1}");
    }
    // At each node, which shows that it has a leader and knows the operator's key.
    for (URI node : nodes) {
      repeatUntilAccepted(node, "/v1/ledgers", "{\"code\":\"EUR\"}");
    }
    repeatUntilAccepted(nodes.get(0), "/v1/accounts", "[" + String.join(",", rows) + "]");
  }

  private void repeatUntilAccepted(URI node, String path, String json) throws IOException {
    try (WarmUpConnection connection = new WarmUpConnection(node, security)) {
      int status = 0;
      // A single node is ready when it has started, so its refusal is final.
      for (int poll = nodes.size() == 1 ? 1 : POLLS_MAX; poll > 0; poll--) {
        connection.post(path, json);
        status = connection.receive();
        if (status == OK) {
          return;
        }
        LockSupport.parkNanos(POLL_NANOS);
      }
      throw new IOException("POST " + path + " got HTTP " + status);
    }
  }

  /** Sends a request on each of several connections, and awaits the responses. */
  void round() throws IOException {
    if (connections.size() == CONNECTIONS && random.nextInt(8) == 0) {
      connections.remove(0).close();
    }
    for (int i = 0; i < OPENED_PER_ROUND_MAX && connections.size() < CONNECTIONS; i++) {
      URI node = nodes.get((int) (opened % nodes.size()));
      boolean even = opened++ % 2 == 0;
      connections.add(
          new WarmUpConnection(node, even ? security.preferringCertificate() : security));
    }
    // Every round waits for an fsync, so only a few have the single request of light load.
    int count = random.nextInt(8) == 0 ? 1 : connections.size();
    sendOther(connections.get(0));
    for (int i = 1; i < count; i++) {
      String row = transfer(newId(), "");
      connections.get(i).post(TRANSFERS, random.nextInt(4) == 0 ? row : "[" + row + "]");
    }
    for (int i = 0; i < count; i++) {
      int status = connections.get(i).receive();
      if (!EXPECTED.contains(status)) {
        throw new IOException("a request got HTTP " + status);
      }
      requests += status == OK ? 1 : 0;
    }
  }

  private void sendOther(WarmUpConnection connection) throws IOException {
    if (!hold.isEmpty()) {
      connection.post(
          TRANSFERS,
          "[{\"id\":\""
              + newId()
              + "\",\"pending_id\":\""
              + hold
              + "\",\"flags\":[\"post_pending_transfer\"]}]");
      hold = "";
      return;
    }
    switch (random.nextInt(16)) {
      case 0 -> {
        hold = newId();
        connection.post(TRANSFERS, transfer(hold, ",\"flags\":[\"pending\"],\"timeout\":60"));
      }
      case 1 -> connection.post(TRANSFERS, list());
      case 2 -> connection.get("/v1/accounts/" + account(random.nextInt(ACCOUNTS)));
      case 3 -> connection.get(random.nextInt(8) == 0 ? "/v1/status" : "/health/ready");
      default -> connection.post(TRANSFERS, "[" + transfer(newId(), "") + "]");
    }
  }

  private String list() {
    List<String> rows = new ArrayList<>();
    for (int i = 0; i < LIST_ROWS; i++) {
      rows.add(transfer(newId(), i == 0 ? ",\"flags\":[\"linked\"]" : ",\"note\":\"warm-up\""));
    }
    return "[" + String.join(",", rows) + "]";
  }

  private String transfer(String id, String moreFields) {
    int debit = random.nextInt(ACCOUNTS);
    int credit = (debit + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
    return "{\"id\":\""
        + id
        + "\",\"debit_account_id\":\""
        + account(debit)
        + "\",\"credit_account_id\":\""
        + account(credit)
        + "\",\"amount\":\""
        + (1 + random.nextInt(9_999))
        + "\",\"ledger\":\"EUR\",\"code\":1"
        + moreFields
        + "}";
  }

  /** A UUID or a name. */
  private String newId() {
    return random.nextInt(4) == 0
        ? "payment:" + random.nextLong(Long.MAX_VALUE)
        : new UUID(random.nextLong(), random.nextLong()).toString();
  }

  /** A number or a name. */
  private static String account(int index) {
    return index % 4 == 0 ? "customer:" + index : Integer.toString(FIRST_ACCOUNT + index);
  }

  @Override
  public void close() throws IOException {
    for (WarmUpConnection connection : connections) {
      connection.close();
    }
  }
}
