package io.tallystick.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Keyspace;
import io.tallystick.system.Launcher;
import io.tallystick.system.Patience;
import io.tallystick.system.Ran;
import io.tallystick.system.Running;
import io.tallystick.system.SettlementBank;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.ShiftedClock;
import io.tallystick.system.TcpProxy;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/**
 * Two {@code serve} processes of a program on one folder, and three nodes. Each server reaches a
 * node of its own through a proxy, which can hold back the request at which the server is to be
 * paused.
 */
final class ServerPair implements AutoCloseable {
  private static final Duration TAKEOVER_MAX = Duration.ofSeconds(30);

  /** A lease that is not released has at least this long to run. */
  private static final Duration HANDOVER_MAX = Duration.ofSeconds(10);

  private static final Duration WORK_MAX = Duration.ofMinutes(2);

  final Clock clock;

  private final ShiftedClock date;
  private final String program;
  private final Path folder;
  private final List<TcpProxy> proxies = new ArrayList<>();
  private final List<Server> servers = new ArrayList<>();
  private final TestCluster cluster;
  private final Launcher launcher;
  private int active;

  private record Server(Running process, int healthPort) {}

  /** A request that has not reached the ledger, and does so once {@code passage} opens. */
  record Trap(CompletableFuture<Void> sprung, CountDownLatch passage) {
    void release() {
      passage.countDown();
    }
  }

  ServerPair(String program, Path folder) throws IOException {
    this.date = ShiftedClock.in(folder);
    this.clock = date.clock();
    this.program = program;
    this.folder = folder;
    // A group keeps the policy of control in Cassandra.
    Keyspace journal = SharedCassandra.keyspace();
    int firstPort = FreePorts.range(3);
    for (int node = 0; node < 2; node++) {
      proxies.add(new TcpProxy(new InetSocketAddress("127.0.0.1", firstPort + node)));
      proxies.get(node).listen();
    }
    cluster =
        TestCluster.embed(
            folder.resolve("ledger"),
            3,
            (number, node) ->
                node.port(firstPort + number - 1)
                    .clock(clock)
                    .journal(journal)
                    .set("http.allowed-hosts.0", "127.0.0.1")
                    .set("http.allowed-hosts.1", authority(0))
                    .set("http.allowed-hosts.2", authority(1)));
    cluster.awaitLeader();
    launcher =
        Launcher.in(folder).at(cluster.node(3).url()).with("TALLYSTICK_CARDS_PASSWORD", "secret");
  }

  private String authority(int server) {
    return "127.0.0.1:" + proxies.get(server).address().getPort();
  }

  /** A path in the servers' {@code --folder}. */
  Path shared(String name) {
    return folder.resolve("data").resolve(program).resolve(name);
  }

  Ran command(String line, Object... more) {
    return Patience.command(() -> launcher.inThisJvm(clock, line, more));
  }

  /** Writes a table for the next {@link #importTables}. */
  void table(String name, String... lines) throws IOException {
    Files.write(
        Files.createDirectories(folder.resolve("tables")).resolve(name + ".csv"), List.of(lines));
  }

  void importTables() {
    command(program + " table import", folder.resolve("tables")).ok();
  }

  /** Writes its tables. */
  SettlementBank bank(Nostro.Use use, String... currencies) throws IOException {
    return new SettlementBank(
        shared(""), folder.resolve("tables"), LocalDate.now(clock), use, 0, currencies);
  }

  /** All that was paid in must have left again, in the bank's books and the program's. */
  void closeDay(SettlementBank bank) throws IOException {
    assertThat(bank.closingBalances().values()).containsOnly(0L);
    bank.sendStatements();
    until("the statements", () -> MemberFolders.visible(shared("bank/in")).isEmpty());
    for (String currency : bank.closingBalances().keySet()) {
      assertThat(command(program + " bank reconcile", currency, LocalDate.now(clock)).ok().out())
          .contains("Everything matches.");
    }
  }

  /** Starts both servers at once. */
  void start() throws Exception {
    command("policy set control --no-approvals").ok();
    for (int server = 0; server < 2; server++) {
      int port = FreePorts.next();
      Running process =
          launcher
              .with(date.environment())
              .at(URI.create("http://" + authority(server)))
              .start(program, "serve", "--health-port", port);
      servers.add(new Server(process, port));
    }
    for (int server = 0; server < 2; server++) {
      if (servers
          .get(server)
          .process
          .awaitOutput(" (active|standby): ")
          .group(1)
          .equals("active")) {
        active = server;
      }
    }
    awaitRoles();
  }

  /** Holds back the active server's next request with these bytes. */
  Trap trapActive(byte[] content) {
    return trap(active, content);
  }

  /** The same for work that the standby begins as soon as it takes over. */
  Trap trapStandby(byte[] content) {
    return trap(1 - active, content);
  }

  private Trap trap(int server, byte[] content) {
    CountDownLatch passage = new CountDownLatch(1);
    return new Trap(proxies.get(server).holdRequestWith(content, 1, passage), passage);
  }

  /** Pauses the active server before the ledger gets its request, and waits for the takeover. */
  void pauseBefore(Trap trap) {
    pause(trap, () -> {});
  }

  /** The same, but the request settles, and the server does not get to read the response. */
  void pauseAfter(Trap trap) {
    pause(trap, trap::release);
  }

  private void pause(Trap trap, Runnable meanwhile) {
    until("the trapped request", trap.sprung::isDone);
    servers.get(active).process.pause();
    long pausedNs = System.nanoTime();
    meanwhile.run();
    awaitTakeover(pausedNs, TAKEOVER_MAX);
  }

  /** Lets the paused server continue, which must find itself a standby. */
  void wake() throws Exception {
    Server woken = servers.get(1 - active);
    int logged = woken.process.out().length();
    woken.process.resume();
    assertThat(health(woken, "active")).as("the first probe after the pause").isEqualTo(503);
    until("its new role", () -> woken.process.out().substring(logged).contains(" standby: "));
    awaitRoles();
  }

  /** Sends SIGTERM to the active server. */
  void stopActive() {
    long stoppedNs = System.nanoTime();
    servers.get(active).process.handle().destroy();
    awaitTakeover(stoppedNs, HANDOVER_MAX);
    servers.get(1 - active).process.awaitEnd();
  }

  private void awaitTakeover(long sinceNs, Duration longest) {
    active = 1 - active;
    until("a takeover", () -> health(servers.get(active), "active") == 200);
    Duration took = Duration.ofNanos(System.nanoTime() - sinceNs);
    System.out.printf("%s: takeover after %d ms%n", program, took.toMillis());
    assertThat(took).isLessThan(longest);
    assertStatusNamesActive();
  }

  private void awaitRoles() throws Exception {
    for (Server server : servers) {
      until("readiness", () -> health(server, "ready") == 200);
    }
    assertThat(health(servers.get(active), "active")).isEqualTo(200);
    assertThat(health(servers.get(1 - active), "active")).isEqualTo(503);
    assertStatusNamesActive();
  }

  private void assertStatusNamesActive() {
    JsonNode listed = command("status --json").json().path("servers");
    assertThat(listed).hasSize(1);
    assertThat(listed.at("/0/program").asText()).isEqualTo(program);
    assertThat(listed.at("/0/active").asBoolean()).isTrue();
    assertThat(listed.at("/0/pid").asLong()).isEqualTo(servers.get(active).process.handle().pid());
  }

  private static int health(Server server, String path) throws IOException, InterruptedException {
    URI url = URI.create("http://127.0.0.1:" + server.healthPort + "/health/" + path);
    return TestNode.HTTP
        .send(HttpRequest.newBuilder(url).build(), BodyHandlers.discarding())
        .statusCode();
  }

  void until(String what, Callable<Boolean> condition) {
    await(what).atMost(WORK_MAX).pollInterval(Duration.ofMillis(200)).until(condition);
  }

  /** What both servers have logged. */
  String logs() {
    StringBuilder text = new StringBuilder();
    for (Server server : servers) {
      text.append("--- pid ").append(server.process.handle().pid()).append('\n');
      text.append(server.process.out()).append(server.process.err());
    }
    return text.toString();
  }

  @Override
  public void close() throws IOException {
    System.out.print(logs());
    servers.forEach(server -> server.process.close());
    for (TcpProxy proxy : proxies) {
      proxy.close();
    }
    cluster.close();
  }
}
