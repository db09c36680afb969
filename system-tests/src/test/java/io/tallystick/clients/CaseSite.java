package io.tallystick.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.config.tls.ClientTls;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.participant.certificate.TestCertificates;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.FreePorts;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import io.tallystick.testkit.TestLedger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes, keys and certificates that the cases refer to by name. */
final class CaseSite implements AutoCloseable {
  /** Test 1 of RFC 8032, 7.1. */
  private static final String RFC_8032_SECRET =
      "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60";

  private static final String ACCOUNTS =
      """
      [{"id":"main","ledger":"EUR","code":1}, {"id":"shop","ledger":"EUR","code":1},
       {"id":"vault","ledger":"EUR","code":1,"flags":["guarded"]},
       {"id":"treasury","ledger":"EUR","code":1,"flags":["guarded"]}]""";

  private final Path folder;
  private final SignedBanks banks;
  private final FaultyProxy proxy;
  private final URI nowhere = URI.create("http://127.0.0.1:" + FreePorts.next());
  private int participants;
  private TestCluster cluster;

  // Null at a site of the test kit.
  private TestNode node;
  private TestNode tlsNode;

  /** The participant of one case; {@code keys} is the folder of its key files. */
  record Bank(SignedClient maker, Path keys) {
    Path key(String name) {
      return keys.resolve(name + ".pem");
    }

    void awaitExpiry(String hold) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> maker.get("/v1/transfers/" + hold).body().contains("pending_expired"));
    }

    String paidTo(String account) throws Exception {
      JsonNode found = SignedClient.json(maker.get("/v1/accounts/" + account));
      return found.required("credits_posted").asText();
    }
  }

  private CaseSite(Path folder, URI url, SigningKey operator) throws Exception {
    this.folder = folder;
    KeyFile.write(folder.resolve("operator.pem"), operator);
    KeyFile.write(folder.resolve("stranger.pem"), SigningKey.generate());
    KeyFile.write(
        folder.resolve("rfc-8032.pem"), SigningKey.of(HexFormat.of().parseHex(RFC_8032_SECRET)));
    banks = new SignedBanks(new SignedClient(url, operator));
    banks.open();
    proxy = new FaultyProxy(url);
  }

  /** A site for all cases. */
  static CaseSite ofNodes(Path folder) throws Exception {
    SigningKey operator = SigningKey.generate();
    TestNode node = TestNode.in(folder.resolve("data")).signed(operator).embed();
    CaseSite site = new CaseSite(folder, node.url(), operator);
    site.node = node;
    site.startTlsNode(operator);
    return site;
  }

  /** A site for the cases that require neither TLS nor a cluster. */
  static CaseSite ofKit(Path folder, TestLedger ledger) throws Exception {
    ledger.requireSignatures();
    return new CaseSite(
        folder, ledger.url(), ledger.client().options().signer().orElseThrow().key());
  }

  private void startTlsNode(SigningKey operator) throws Exception {

    Path tls = folder.resolve("tls");
    new DevCertificates().make(tls, 1, List.of());
    new TestCertificates(tls).folder(tls.resolve("operator"), operator);
    new TestCertificates(tls).folder(tls.resolve("stranger"), SigningKey.generate());
    Files.copy(tls.resolve("ca.crt"), Files.createDirectory(tls.resolve("ca")).resolve("ca.crt"));
    tlsNode =
        TestNode.in(folder.resolve("tls-data"))
            .signed(operator)
            .set("security.client-certificates", "on")
            .set("http.tls.enabled", true)
            .set("http.tls.certificate", tls.resolve("node-1/tls.crt"))
            .set("http.tls.key", tls.resolve("node-1/tls.key"))
            .set("http.tls.client-ca", tls.resolve("ca.crt"))
            .embed();
  }

  FaultyProxy proxy() {
    return proxy;
  }

  URI nodeUrl() {
    return banks.operator().url();
  }

  Bank newBank() throws Exception {
    String code = "bank-" + ++participants;
    SignedClient maker = banks.participant(code, "submit", "read", "admin", "approve");
    SignedClient approver = banks.key(code, "read", "approve");
    assertThat(SignedClient.json(maker.post("/v1/accounts", ACCOUNTS)).findValuesAsText("result"))
        .containsExactly("created", "created", "created", "created");
    SignedClient second = banks.key(code, "read", "approve");
    guard(maker, "vault", approver);
    guard(maker, "treasury", approver, second);
    Bank bank = new Bank(maker, Files.createDirectory(folder.resolve(code)));
    maker.writeKey(bank.key("maker"));
    approver.writeKey(bank.key("approver"));
    second.writeKey(bank.key("second"));
    return bank;
  }

  /** Makes the account's debits wait for all these approvers. */
  private static void guard(SignedClient owner, String account, SignedClient... approvers)
      throws Exception {
    List<String> keys =
        Stream.of(approvers).map(one -> '"' + KeyIds.text(one.key.id()) + '"').toList();
    String policy =
        "{\"version\":0,\"approvals\":%d,\"approvers\":%s}".formatted(keys.size(), keys);
    assertThat(owner.post("/v1/accounts/" + account + "/policy", policy).statusCode())
        .isEqualTo(200);
  }

  /** A step as drivers take it: with defaults, and with addresses and paths for names. */
  JsonNode resolve(JsonNode written, Bank bank) throws Exception {
    ObjectNode step = written.deepCopy();
    step.put("retry", written.path("retry").asInt(0));
    step.put("timeout", written.path("timeout").asInt(60));
    step.put("url", urls(written.path("server")));
    String key = written.path("key").asText("maker");
    switch (key) {
      case "none" -> step.remove("key");
      case "maker", "approver", "second" -> step.put("key", bank.key(key).toString());
      default -> step.put("key", folder.resolve(key + ".pem").toString());
    }
    if (written.has("key_mode")) {
      Files.setPosixFilePermissions(
          bank.key(key), PosixFilePermissions.fromString(written.get("key_mode").asText()));
    }
    if (written.has("tls")) {
      String name = written.get("tls").asText();
      Path tls = name.equals("maker") ? certificateOf(bank) : folder.resolve("tls").resolve(name);
      step.put("tls", tls.toString());
    }
    if (written.path("with").has("times")) {
      ArrayNode rows = step.withObjectProperty("with").putArray("rows");
      ObjectNode row = (ObjectNode) written.at("/with/rows/0");
      for (int copy = 0; copy < written.at("/with/times").asInt(); copy++) {
        rows.add(row.deepCopy().put("id", row.get("id").asText() + "-" + copy));
      }
    }
    return step;
  }

  /** On first use, issues the certificate and adds the participant to the node with TLS. */
  private Path certificateOf(Bank bank) throws Exception {
    Path own = bank.keys().resolve("tls");
    if (Files.notExists(own)) {
      Path tls = folder.resolve("tls");
      String code = bank.keys().getFileName().toString();
      ObjectMapper json = new ObjectMapper();
      ClientOptions options =
          ClientOptions.of(tlsNode.url()).byCertificate(ClientTls.of(tls.resolve("operator")));
      try (LedgerClient operator = LedgerClient.connect(options)) {
        ObjectNode participant = json.createObjectNode().put("code", code).put("name", code);
        participant.putArray("roles").add("submit").add("read").add("admin");
        operator.api().post("/v1/participants", participant);
        String key = SignedBanks.add(bank.maker().key, "submit", "read", "admin");
        operator.api().post("/v1/participants/" + code + "/keys", json.readTree(key));
      }
      new TestCertificates(tls).folder(own, bank.maker().key);
    }
    return own;
  }

  /** Does what a step's {@code before} names. */
  void prepare(String event, Bank bank) throws Exception {
    switch (event) {
      case "" -> {}
      case "late_copy" -> assertThat(proxy.forwardKept()).isEqualTo(200);
      case "hold_expires" -> bank.awaitExpiry("h-4");
      case "leader_stops" -> cluster.stop(cluster.awaitLeader());
      default -> throw new IllegalArgumentException("unknown event " + event);
    }
  }

  /** Stops what only the last case used. */
  void endCase() {
    if (cluster != null) {
      cluster.close();
      cluster = null;
    }
  }

  private String urls(JsonNode servers) {
    List<URI> urls = new ArrayList<>();
    if (servers.asText().equals("cluster")) {
      cluster = TestCluster.embed(folder.resolve("cluster-" + participants), 3);
      URI leader = cluster.node(cluster.awaitLeader()).url();
      cluster.nodes().values().forEach(member -> urls.add(member.url()));
      Collections.swap(urls, 0, urls.indexOf(leader));
    } else if (servers.isArray()) {
      servers.forEach(server -> urls.add(url(server.asText())));
    } else {
      urls.add(url(servers.asText("proxy")));
    }
    return urls.stream().map(URI::toString).collect(Collectors.joining(","));
  }

  private URI url(String server) {
    return switch (server) {
      case "proxy" -> proxy.url();
      case "prefixed" -> URI.create(proxy.url() + FaultyProxy.PREFIX);
      case "tls" -> tlsNode.url();
      case "nowhere" -> nowhere;
      default -> throw new IllegalArgumentException("unknown server " + server);
    };
  }

  @Override
  public void close() {
    proxy.close();
    Stream.of(tlsNode, node).flatMap(Stream::ofNullable).forEach(TestNode::close);
  }
}
