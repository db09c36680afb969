package io.tallystick.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodePeers;
import io.tallystick.node.NodeFixture;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.recovery.mirror.MirrorFiles;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.system.Launcher;
import io.tallystick.system.NodeSetup;
import io.tallystick.system.Patience;
import io.tallystick.system.Ran;
import io.tallystick.system.Running;
import io.tallystick.system.SettlementBank;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.ShiftedClock;
import io.tallystick.system.TcpProxy;
import io.tallystick.system.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/operate/disaster-recovery.md. The site is lost while both programs pay out: the
 * mirror lacks each program's last two orders, and the bank has paid only the first of them. The
 * copy of the cards' folder is newer than the mirror, and that of the desk's is older than the
 * loss.
 */
@Tag("recovery")
class SiteLossTest {
  private static final String TRADES =
      """
      trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date
      T0,A,B,buy,SGD,HKD,5.00,30.00,6,%1$s,%1$s
      T1,A,B,buy,SGD,HKD,100.00,600.00,6,%1$s,%1$s
      T2,A,B,buy,SGD,HKD,20.00,120.00,6,%1$s,%1$s
      """;

  @TempDir Path folder;
  private ShiftedClock date;
  private SeaweedFs s3;
  private SettlementBank cardBank;
  private SettlementBank fxBank;

  @Test
  void theSecondSiteTakesOverAndTheBankPaysEachOrderOnce() throws Exception {
    date = ShiftedClock.in(folder);
    try (SeaweedFs store = SeaweedFs.start(folder.resolve("s3"));
        TcpProxy upload = new TcpProxy(store.socket())) {
      s3 = store;
      upload.listen();
      Path second = Files.createDirectories(folder.resolve("second"));
      Path config = settings(second, s3.settings());
      try (Site first = firstSite(upload)) {
        openForBusiness(first);
        // Step 2 stops it with a kill, which it must survive too.
        try (Running mirror =
            Launcher.in(second)
                .start("archive", "mirror", "--data", "node-1", "--config", config)) {
          awaitMirror(first, second.resolve("node-1"));
          NodeFixture.copyTree(first.folder.resolve("data/fx"), second.resolve("data/fx"));
          upload.close();
          payHalf(first);
          NodeFixture.copyTree(first.folder.resolve("data/cards"), second.resolve("data/cards"));
          mirror.kill();
        }
      }
      try (Site site = new Site(second, config, peers -> promote(second, config, peers))) {
        resume(site);
      }
    }
  }

  private Site firstSite(TcpProxy upload) throws IOException {
    Path first = Files.createDirectories(folder.resolve("first"));
    Map<String, String> access = new HashMap<>(s3.settings());
    access.put("archive.s3.endpoint", "http://127.0.0.1:" + upload.address().getPort());
    return new Site(first, settings(first, access), peers -> {});
  }

  /**
   * Each site has its own Cassandra and archive's folder. Node 1 adds the archive to group.conf.
   */
  private Path settings(Path site, Map<String, String> access) throws IOException {
    Path group = SharedCassandra.keyspace().writeConfig(site.resolve("group.conf"));
    Map<String, String> archive = new HashMap<>(access);
    archive.put("archive.folder", site.resolve("archive").toString());
    archive.put("archive.interval", "300ms");
    archive.put("archive.copy", s3.address("ledger"));
    String own = ConfigFactory.parseMap(archive).root().render(ConfigRenderOptions.concise());
    return Files.writeString(
        site.resolve("node.conf"), DrillSite.include(group) + "tallystick = " + own + '\n');
  }

  private void openForBusiness(Site site) throws IOException {
    LocalDate today = LocalDate.now(date.clock());
    Path cards = CardTables.write(folder.resolve("cards"));
    cardBank =
        new SettlementBank(
            site.folder.resolve("data/cards"), cards, today, Nostro.Use.SETTLEMENT, 0, "EUR");
    Files.writeString(
        cards.resolve("members.csv"), "B,Bank B,BBBBATWW,EUR\n", StandardOpenOption.APPEND);
    Files.writeString(cards.resolve("caps.csv"), "B,EUR,none\n", StandardOpenOption.APPEND);
    Path desk = CardTables.writeOwnDesk(folder.resolve("desk"));
    fxBank =
        new SettlementBank(
            site.folder.resolve("data/fx"), desk, today, Nostro.Use.FX, 1_000, "SGD", "HKD");
    site.run("cards table import", cards).ok();
    site.run("policy set control --no-approvals").ok();
    site.run("fx table import", desk).ok();
    site.run(
            "fx trade import",
            Files.writeString(folder.resolve("trades.csv"), TRADES.formatted(today)))
        .ok();
    site.startPrograms();
    cardBank.receive("A", "EUR", 100_000);
    site.run("fx trade affirm A/T0").ok();
    site.awaitDeskOrder();
    site.awaitBankFiles();
  }

  private static void awaitMirror(Site site, Path mirror) throws Exception {
    long height = site.nodes.node(1).status().path("settled_height").asLong();
    MirrorFiles files = new MirrorFiles(new NodeFolder(mirror));
    until(
        "the mirror",
        () -> files.state().filter(state -> state.end().head().height() >= height).isPresent());
  }

  private void payHalf(Site site) {
    site.run("cards member pay-out A EUR 400 --reference out-1").ok();
    site.run("fx trade affirm A/T1").ok();
    until(
        "the first orders", () -> cardBank.fetchOrders().size() + fxBank.fetchOrders().size() == 3);
    site.run("cards member pay-out A EUR 100 --reference out-2").ok();
    site.run("fx trade affirm A/T2").ok();
    site.awaitDeskOrder();
  }

  /** Step 3. */
  private void promote(Path site, Path config, NodePeers peers) {
    String recover =
        "recover --data node-1 --config %s --node 1 --peers %s --new-epoch --apply --give-up "
            .formatted(config, peers);
    assertThat(Launcher.in(site).line(recover + "2,3").exits(1).out()).contains("--give-up 1,2,3");
    assertThat(Launcher.in(site).line(recover + "1,2,3").ok().out())
        .contains("The mirror becomes", "Pay-outs are held", s3.address("ledger/epoch-1000"));
  }

  /** Steps 7 to 14. */
  private void resume(Site site) throws IOException {
    site.startPrograms();
    assertThat(site.run("cards member pay-out A EUR 400 --reference out-1").exits(1).err())
        .contains("pay-out resume");
    site.run("fx trade affirm A/T1").ok();
    site.run("fx trade affirm A/T2").ok();
    clearCopiedOrders(site);
    cardBank.linkTo(site.folder.resolve("data/cards"));
    fxBank.linkTo(site.folder.resolve("data/fx"));
    cardBank.sendStatements();
    fxBank.sendStatements();
    site.awaitBankFiles();
    decideOrders(site);

    // The operator repeats both pay-outs, since the ledger has forgotten them.
    assertThat(site.run("cards member pay-out A EUR 400 --reference out-1").ok().out())
        .contains("nothing moved again");
    site.run("cards member pay-out A EUR 100 --reference out-2").ok();
    until(
        "the second orders",
        () -> cardBank.fetchOrders().size() + fxBank.fetchOrders().size() >= 5);
    assertThat(site.run("fx fixing run").ok().out()).doesNotContain("is not paid");
    assertThat(site.run("cards member pay-out A EUR 501 --reference out-3").exits(1).err())
        .contains("500.00");
    assertThat(cardBank.fetchOrders()).containsExactly("EUR A 40000", "EUR A 10000");
    assertThat(fxBank.fetchOrders())
        .containsExactlyInAnyOrder("HKD B 3000", "HKD B 60000", "HKD B 12000");
  }

  /** Step 8. The desk's older copy still has the order that the bank has fetched since. */
  private static void clearCopiedOrders(Site site) throws IOException {
    assertThat(site.run("cards bank reconcile").err()).doesNotContain("from before the recovery");
    assertThat(site.run("fx bank reconcile").err()).contains("from before the recovery (1)");
    for (Path order : MemberFolders.visible(site.folder.resolve("data/fx/bank/out"))) {
      Files.delete(order);
    }
  }

  /** The bank has paid the orders that it has debited, and confirms that it has no others. */
  private static void decideOrders(Site site) {
    site.run("cards bank item assign", onlyItem(site, "cards"), "A").ok();
    assertThat(site.run("cards bank reconcile").out()).contains("A/EUR/out-2");
    assertThat(site.run("cards bank order release --all").ok().err())
        .contains("another reason (1)");
    site.run("cards bank order release A/EUR/out-2").ok();
    assertThat(site.run("pay-out resume").ok().text()).doesNotContain("warning");
    site.run("fx fixing run").ok();
    site.run("fx receipt apply", onlyItem(site, "fx"), "B/T1-1").ok();
    assertThat(site.run("fx bank reconcile").out()).contains("B/HKD/T2-1-B");
    site.run("fx bank order release B/HKD/T2-1-B").ok();
  }

  private static String onlyItem(Site site, String program) {
    List<String> rows = site.run(program + " bank item list").out().lines().skip(1).toList();
    assertThat(rows).singleElement().asString().contains("debit without an order");
    return rows.get(0).split(" ", 2)[0];
  }

  private static void until(String what, Callable<Boolean> condition) {
    await(what).atMost(DrillSite.PATIENCE).pollInterval(Duration.ofMillis(200)).until(condition);
  }

  /** Three nodes, and the servers of cards and a bank's own desk. */
  private final class Site implements AutoCloseable {
    private final Path folder;
    private final TestCluster nodes;
    private final Launcher launcher;
    private final List<Running> programs = new ArrayList<>();

    /** Starts the nodes once their addresses are known and {@code prepare} has run. */
    Site(Path folder, Path config, Consumer<NodePeers> prepare) {
      this.folder = folder;
      this.nodes =
          TestCluster.stopped(
              folder,
              3,
              (number, node) ->
                  node.clock(date.clock())
                      .cassandra(CassandraChoice.child())
                      .config(number == 1 ? config : folder.resolve("group.conf")),
              NodeSetup::embed);
      prepare.accept(nodes.peers());
      nodes.startAll();
      List.of(1, 2, 3).forEach(nodes::awaitVote);
      this.launcher =
          Launcher.in(folder).at(nodes.node(1).url()).with("TALLYSTICK_CARDS_PASSWORD", "secret");
    }

    Ran run(String line, Object... more) {
      return Patience.command(() -> launcher.inThisJvm(date.clock(), line, more));
    }

    void startPrograms() {
      for (String program : List.of("cards", "fx")) {
        programs.add(launcher.with(date.environment()).start(program, "serve"));
      }
      programs.forEach(program -> program.awaitOutput(" active: "));
    }

    void awaitDeskOrder() {
      until(
          "the desk's order",
          () -> !MemberFolders.visible(folder.resolve("data/fx/bank/out")).isEmpty());
    }

    void awaitBankFiles() {
      for (String program : List.of("cards", "fx")) {
        Path in = folder.resolve("data/" + program + "/bank/in");
        until("the bank's files", () -> MemberFolders.visible(in).isEmpty());
      }
    }

    @Override
    public void close() {
      programs.forEach(program -> System.out.print(program.kill().text()));
      nodes.close();
    }
  }
}
