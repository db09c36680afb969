package io.tallystick.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import io.tallystick.config.CassandraChoice;
import io.tallystick.node.NodeFixture;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Keyspace;
import io.tallystick.system.Launcher;
import io.tallystick.system.NodeSetup;
import io.tallystick.system.Patience;
import io.tallystick.system.Ran;
import io.tallystick.system.Running;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an operator runs: signed ledger nodes with Cassandra, an archive and its copy in S3, and the
 * servers of cards and the desk. Node 1 keeps the archive, and has a fixed address.
 */
final class DrillSite implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Path folder;
  private final SeaweedFs s3;
  private final Keyspace firstKeyspace = SharedCassandra.keyspace();
  private final SigningKey operator = SigningKey.generate();
  private final int port = FreePorts.next();
  private final SignedClient client =
      new SignedClient(URI.create("http://127.0.0.1:" + port), operator);
  private final Path operatorKey;
  private final Path othersConfig;
  private final TestCluster group;
  private final List<Running> programs = new ArrayList<>();
  private Path config;
  private Optional<TestNode> single = Optional.empty();
  private int trades;

  DrillSite(Path folder) throws IOException {
    this.folder = folder;
    this.s3 = SeaweedFs.start(folder.resolve("s3"));
    this.operatorKey = client.writeKey(folder.resolve("operator.pem"));
    TestNode.command("log", "key", "create", folder + "/keys", "--origin", "drill/main").ok();
    this.othersConfig = folder.resolve("others.conf");
    Files.writeString(
        othersConfig, firstKeyspace.hocon() + include(folder.resolve("keys/log.conf")));
    Map<String, String> archive = new HashMap<>(s3.settings());
    archive.put("archive.folder", folder.resolve("archive").toString());
    archive.put("archive.interval", "300ms");
    archive.put("archive.copy", s3.address("ledger"));
    String own = ConfigFactory.parseMap(archive).root().render(ConfigRenderOptions.concise());
    this.config =
        Files.writeString(
            folder.resolve("first.conf"),
            Files.readString(othersConfig) + "tallystick = " + own + '\n');
    this.group = TestCluster.embed(folder, 3, this::setUp);
  }

  /** Node 1 then has everything that is answered. */
  void leadByFirst() {
    await().atMost(PATIENCE).untilAsserted(() -> run("node transfer-leadership 1").ok());
  }

  static String include(Path file) {
    return "include required(file(\"" + file + "\"))\n";
  }

  private NodeSetup setUp(int number, NodeSetup node) {
    node.cassandra(CassandraChoice.child()).signed(operator);
    return number == 1 ? node.port(port).config(config) : node.config(othersConfig);
  }

  TestCluster group() {
    return group;
  }

  Keyspace firstKeyspace() {
    return firstKeyspace;
  }

  SignedClient client() {
    return client;
  }

  Path config() {
    return config;
  }

  TestNode first() {
    return single.orElseGet(() -> group.node(1));
  }

  /** Node 1 without its peers. */
  NodeSetup alone() {
    return setUp(1, TestNode.in(group.data(1)));
  }

  void start(NodeSetup node) {
    single = Optional.of(node.embed());
  }

  void stopNodes() {
    single.ifPresent(TestNode::close);
    single = Optional.empty();
    group.stopAll();
  }

  /** The command with a node's options; those of the cluster are up to the caller. */
  Ran recover(int node, Object... more) {
    Stream<Object> usual =
        Stream.of(
            "recover", "--data", group.data(node), "--config", node == 1 ? config : othersConfig);
    return TestNode.command(
        Stream.concat(usual, Stream.of(more)).map(Object::toString).toArray(String[]::new));
  }

  Ran recoverInCluster(int node, Object... more) {
    Stream<Object> place = Stream.of("--node", node, "--peers", group.peers());
    return recover(node, Stream.concat(place, Stream.of(more)).toArray());
  }

  /** On node 1, with both other nodes given up. */
  Ran beginEpoch(Object... more) {
    return recoverInCluster(
        1, Stream.concat(Stream.of("--new-epoch", "--give-up", "2,3"), Stream.of(more)).toArray());
  }

  /** Step 3: takes over the settings that {@code recover} has written. */
  void useSettingsOf(long epoch) throws IOException {
    Path kept = folder.resolve("etc-" + epoch);
    NodeFixture.copyTree(group.data(1).resolve("epoch-" + epoch), kept);
    config = kept.resolve("node.conf");
    Files.writeString(othersConfig, include(kept.resolve("group.conf")), StandardOpenOption.APPEND);
  }

  void startPrograms() {
    programs.add(tallystick().start("cards", "serve"));
    programs.add(tallystick().start("fx", "serve"));
  }

  void stopPrograms() {
    programs.parallelStream().forEach(Running::close);
    programs.clear();
  }

  /** Both servers are alive, and the desk books a bank's file. */
  void assertProgramsWork() throws IOException {
    String today = LocalDate.now(ZoneOffset.UTC).toString();
    String later = LocalDate.now(ZoneOffset.UTC).plusDays(3).toString();
    String id = "drill-" + ++trades;
    Path file =
        Files.writeString(
            folder.resolve(id + ".csv"),
            "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date\n"
                + "%s,A,B,buy,SGD,HKD,%d.00,%d.00,6,%s,%s\n"
                    .formatted(id, trades, 6 * trades, today, later));
    Path in = Files.createDirectories(folder.resolve("data/fx/in/A"));
    Files.move(file, in.resolve(file.getFileName()));
    Path listed = folder.resolve("data/fx/out/A/trades.csv");
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(listed)
                    .as(programs.get(1).out() + programs.get(1).err())
                    .content()
                    .contains(id));
    programs.forEach(program -> assertThat(program.isAlive()).as(program.err()).isTrue());
  }

  Launcher tallystick() {
    return s3.given(Launcher.in(folder))
        .with("TALLYSTICK_CARDS_PASSWORD", "drill")
        .at(client.url())
        .signedBy(operatorKey);
  }

  Ran run(String arguments) {
    String[] words = (arguments + " --key " + operatorKey).split(" ");
    return Patience.command(() -> first().client(words));
  }

  JsonNode get(String path) throws IOException, InterruptedException {
    return SignedClient.json(Patience.answer(() -> client.get(path)));
  }

  @Override
  public void close() {
    stopPrograms();
    stopNodes();
    group.close();
    s3.close();
  }
}
