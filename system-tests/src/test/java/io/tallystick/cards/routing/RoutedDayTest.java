package io.tallystick.cards.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileWriter;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.LedgerClient;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.system.Keyspace;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import io.tallystick.traffic.card.AcquirerLink;
import io.tallystick.traffic.card.SimulatedIssuer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A day of two acquirers and two issuers in four dialects, on two acceptors and three nodes. What
 * is expected follows from the acquirers' responses alone, so a 91 on a busy machine is no failure.
 */
@Tag("programs")
final class RoutedDayTest {
  private static final int SALES_OF_A_PAIR = 12;
  private static final int KILLED = 0;
  private static final int SURVIVOR = 1;
  private static final List<String> CARD_PREFIXES =
      Bank.ISSUERS.stream().map(Bank::cardPrefix).toList();

  private final List<Sale> sales = new ArrayList<>();
  private int stan;
  private int windows;
  private Scheme scheme;
  private Ledger ledger;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void positionsAreExactThroughOutagesOfIssuersFolderAndAcceptors() throws Exception {
    Path nodes = folder.resolve("nodes");
    // An import reads the policy of control, which a cluster stores in Cassandra.
    Keyspace journal = SharedCassandra.keyspace();
    try (TestCluster group =
        TestCluster.launch(nodes, 3, (number, node) -> node.journal(journal))) {
      TestNode leader = group.node(group.awaitLeader());
      Launcher tallystick =
          Launcher.in(folder).at(leader.url()).with("TALLYSTICK_CARDS_PASSWORD", "test");
      try (Scheme started = new Scheme(folder, tallystick);
          LedgerClient client = leader.ledger()) {
        scheme = started;
        ledger = new RemoteLedger(client, Code::isOurs);
        authorise(group);
        assertThat(scheme.issuersThatGotSteps()).containsExactlyInAnyOrderElementsOf(Bank.ISSUERS);
        assertThat(scheme.routesOfSecurityCode())
            .hasSize(Bank.ACQUIRERS.size() * Bank.ISSUERS.size());
        clear();
        assertPositions();
        assertThat(holdsInFiles(Bank.ISS1)).isEmpty();
        assertThat(holdsInFiles(Bank.ISS2)).isEmpty();
      }
      Files.write(
          folder.resolve("nodes.log"),
          group.nodes().values().stream()
              .map(node -> node.process().out() + node.process().err())
              .toList());
    }
    assertThat(folder.resolve("card-numbers")).isDirectoryContaining("glob:**.numbers");
    assertThat(FileSearch.containing(nodes, List.of(CARD_PREFIXES.get(0).substring(0, 8))))
        .as("the search sees the digits that tokens show")
        .isNotEmpty();
    assertThat(FileSearch.containing(folder, CARD_PREFIXES)).isEmpty();
    assertThat(FileSearch.containing(folder, List.of(Sale.SECURITY_CODE))).isEmpty();
  }

  private void authorise(TestCluster group) throws IOException {
    Running victim = scheme.startAcceptor(KILLED, group.node(1).url());
    Running survivor = scheme.startAcceptor(SURVIVOR, group.node(2).url());
    for (Bank issuer : Bank.ISSUERS) {
      change(sell(issuer, KILLED, 2_000, "00"), SURVIVOR);
      sell(issuer, SURVIVOR, SimulatedIssuer.TEST_AMOUNTS + 10, "10");
      sell(issuer, SURVIVOR, SimulatedIssuer.TEST_AMOUNTS + 5, "05");
    }
    List<Sale> beforeSilence = sell(Bank.ISS2, SURVIVOR, 3_100, "00");
    awaitAgreement();

    closeWindow();
    scheme.silence(Bank.ISS2);
    sell(Bank.ISS2, KILLED, 4_300, "91");
    sell(Bank.ISS1, KILLED, 4_700, "00");
    change(beforeSilence, KILLED);
    killDuringRequests(victim);
    assertThat(OwedMessages.of(ledger).catchUp().backlogs()).containsKey(Bank.ISS2.name());
    assertThat(scheme.holds(Bank.ISS2)).hasSizeGreaterThan(approvals(Bank.ISS2).size());

    // Only the shared folder gives the survivor the card numbers for what the other one owed.
    scheme.restore(Bank.ISS2);
    awaitAgreement();

    scheme.startAcceptor(KILLED, group.node(3).url());
    Bank.ISSUERS.forEach(issuer -> change(sell(issuer, KILLED, 7_900, "00"), KILLED));
    stall(Bank.ISS1);
    survivor.kill();
    // A new acceptor has no open file, so its first write has to open the folder, and blocks.
    Running restarted = scheme.startAcceptor(SURVIVOR, group.node(2).url());
    try (Closeable blocked = scheme.blockFolder()) {
      Bank.ISSUERS.forEach(issuer -> change(sell(issuer, SURVIVOR, 9_100, "00"), SURVIVOR));
      awaitAgreement();
      assertThat(restarted.out() + restarted.err()).contains("card_numbers_blocked");
    }
    stall(Bank.ISS2);
    closeWindow();
  }

  private void stall(Bank issuer) throws IOException {
    List<Sale> before = sell(issuer, KILLED, 8_300, "00");
    try (Closeable stalled = scheme.stall(issuer)) {
      sell(issuer, SURVIVOR, 8_500, "91");
      change(before, SURVIVOR);
    }
    Instant resumed = Instant.now();
    sell(issuer, SURVIVOR, 8_700, "00");
    assertThat(Instant.now()).isBefore(resumed.plusSeconds(15));
    awaitAgreement();
  }

  /** Each issuer then rebuilds its holds from its files. */
  private void closeWindow() throws IOException {
    scheme.run("cards window close");
    scheme.run("cards window report " + ++windows);
    for (Bank issuer : Bank.ISSUERS) {
      assertThat(holdsInFiles(issuer)).isEqualTo(scheme.holds(issuer));
    }
  }

  private Map<Long, Long> holdsInFiles(Bank issuer) throws IOException {
    Map<Long, Long> holds = new HashMap<>();
    for (int window = 1; window <= windows; window++) {
      Path file =
          folder.resolve(
              "data/cards/out/%s/%1$s-window-%d.authorisations.csv".formatted(issuer, window));
      List<List<String>> rows =
          Files.readAllLines(file).stream().map(line -> List.of(line.split(",", -1))).toList();
      int id = rows.get(0).indexOf("network_id");
      int held = rows.get(0).indexOf("held");
      rows.stream()
          .filter(row -> row.get(0).equals("authorisation"))
          .forEach(row -> holds.put(Long.valueOf(row.get(id)), Long.valueOf(row.get(held))));
    }
    holds.values().removeIf(amount -> amount == 0);
    return holds;
  }

  private Map<Sale, CompletableFuture<ReceivedMessage>> send(
      Bank issuer, int acceptor, long amount) {
    Map<Sale, CompletableFuture<ReceivedMessage>> sent = new LinkedHashMap<>();
    for (int at = 0; at < SALES_OF_A_PAIR; at++) {
      stan++;
      for (Bank acquirer : Bank.ACQUIRERS) {
        // Distinct amounts expose a response that went to the wrong sale.
        Sale sale =
            new Sale(
                acquirer,
                issuer,
                stan,
                amount < SimulatedIssuer.TEST_AMOUNTS ? amount + sales.size() : amount);
        sales.add(sale);
        sent.put(sale, request(sale, 100, acceptor));
      }
    }
    return sent;
  }

  private CompletableFuture<ReceivedMessage> request(Sale sale, int type, int acceptor) {
    return scheme
        .link(sale.acquirer, acceptor)
        .send(sale.stan, sale.message(type, sale.stan, sale.amount));
  }

  /** Sends rounds of sales until all of one get the code, and returns those. */
  private List<Sale> sell(Bank issuer, int acceptor, long amount, String code) {
    return await()
        .pollInSameThread()
        .until(
            () -> {
              var sent = send(issuer, acceptor, amount);
              sent.forEach((sale, response) -> sale.answered(response.join()));
              assertThat(sent.keySet()).extracting(sale -> sale.code).isSubsetOf(code, "91");
              return List.copyOf(sent.keySet());
            },
            round -> round.stream().allMatch(sale -> sale.code.equals(code)));
  }

  /** Raises, completes, lowers and reverses one sale of each acquirer. */
  private void change(List<Sale> approved, int acceptor) {
    for (Bank acquirer : Bank.ACQUIRERS) {
      List<Sale> own = approved.stream().filter(sale -> sale.acquirer == acquirer).toList();
      AcquirerLink link = scheme.link(acquirer, acceptor);
      Sale raised = own.get(0);
      MessageDraft increment =
          raised.message(100, ++stan, 550).set(Elements.NETWORK_ID, raised.networkId);
      raised.answered(link.send(stan, increment).join());
      assertThat(raised.code).isIn("00", "91");

      Sale completed = own.get(1);
      completed.authorised = 1_234;
      advise(
          link,
          completed
              .message(120, ++stan, completed.authorised)
              .set(Elements.AUTHORISATION_CODE, "123456")
              .set(Elements.NETWORK_ID, completed.networkId));
      reverse(link, own.get(2), 999);
      reverse(link, own.get(3), 0);
    }
  }

  private void reverse(AcquirerLink link, Sale sale, long remaining) {
    sale.authorised = remaining;
    advise(link, sale.reversal(++stan, remaining));
  }

  /** Repeats the latest message while it gets 91, as an acquirer must. */
  private void advise(AcquirerLink link, MessageDraft advice) {
    String code =
        await()
            .pollInSameThread()
            .until(
                () -> link.send(stan, advice).join().text(Elements.RESPONSE_CODE),
                one -> !one.equals("91"));
    assertThat(code).isEqualTo("00");
  }

  /**
   * The acquirers repeat their open requests at the survivor. ACQ2 forgets those for the silent
   * issuer, so the survivor has to find them on the ledger.
   */
  private void killDuringRequests(Running victim) {
    Map<Sale, CompletableFuture<ReceivedMessage>> sent = new LinkedHashMap<>();
    for (Bank issuer : List.of(Bank.ISS2, Bank.ISS1)) {
      Set<Long> before = scheme.holds(issuer).keySet();
      sent.putAll(send(issuer, KILLED, 5_900));
      await()
          .pollInterval(Duration.ofMillis(1))
          .until(() -> !before.containsAll(scheme.holds(issuer).keySet()));
    }
    victim.kill();
    sent.keySet().removeIf(sale -> sale.acquirer == Bank.ACQ2 && sale.issuer == Bank.ISS2);
    sent.replaceAll(
        (sale, response) -> response.exceptionallyCompose(lost -> request(sale, 101, SURVIVOR)));
    sent.forEach((sale, response) -> sale.answered(response.join()));
    assertThat(sent.keySet()).extracting(sale -> sale.code).isSubsetOf("00", "91");
  }

  /** Acquirers, issuers and ledger agree on what is held, and nothing is owed. */
  private void awaitAgreement() {
    await()
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(
            () -> {
              for (Bank issuer : Bank.ISSUERS) {
                Map<Long, Long> approvals = approvals(issuer);
                assertThat(scheme.holds(issuer)).containsExactlyInAnyOrderEntriesOf(approvals);
                assertThat(reserved(issuer))
                    .isEqualTo(approvals.values().stream().mapToLong(Long::longValue).sum());
              }
              assertThat(OwedMessages.of(ledger).catchUp().all()).isEmpty();
            });
  }

  private Stream<Sale> standing(Bank member) {
    return sales.stream()
        .filter(sale -> sale.authorised > 0 && (sale.acquirer == member || sale.issuer == member));
  }

  private Map<Long, Long> approvals(Bank issuer) {
    return standing(issuer)
        .collect(Collectors.toMap(sale -> Long.parseLong(sale.networkId), sale -> sale.authorised));
  }

  private long reserved(Bank issuer) {
    return scheme
        .run("account show routed:" + issuer + ":EUR --json")
        .json()
        .required("debits_pending")
        .asLong();
  }

  private void clear() throws IOException {
    for (Bank acquirer : Bank.ACQUIRERS) {
      scheme.run(
          "cards table import "
              + scheme.reconciliation.writeFees(acquirer.ordinal()).getFileName());
      Path file = folder.resolve(acquirer + ".tcf");
      FileHeader header =
          new FileHeader(acquirer.name(), 1, Instant.now().truncatedTo(ChronoUnit.SECONDS));
      try (FileWriter writer = new FileWriter(Files.newOutputStream(file), header)) {
        for (Sale sale : standing(acquirer).toList()) {
          writer.add(sale.presentment());
        }
      }
      assertThat(FileSearch.containing(file, CARD_PREFIXES)).containsExactly(file);
      assertThat(scheme.run("cards file import " + file.getFileName()).out())
          .contains(" 0 rejected");
    }
    for (Bank issuer : Bank.ISSUERS) {
      assertThat(matchedNetworkIds(issuer))
          .containsExactlyInAnyOrderElementsOf(scheme.holds(issuer).keySet());
      assertThat(reserved(issuer)).isZero();
    }
  }

  private List<Long> matchedNetworkIds(Bank issuer) throws IOException {
    List<Long> networkIds = new ArrayList<>();
    for (Bank acquirer : Bank.ACQUIRERS) {
      Path matches =
          folder.resolve("data/cards/out/%s/%s-1.matches.csv".formatted(issuer, acquirer));
      Pattern.compile(",matched,([0-9]{15}),")
          .matcher(Files.readString(matches))
          .results()
          .forEach(match -> networkIds.add(Long.parseLong(match.group(1))));
    }
    return networkIds;
  }

  private void assertPositions() {
    Map<String, Long> positions = new HashMap<>();
    scheme
        .run("cards position list --json")
        .json()
        .forEach(
            row ->
                positions.put(row.required("member").asText(), row.required("position").asLong()));
    assertThat(positions.values().stream().mapToLong(Long::longValue).sum()).isZero();
    assertThat(scheme.run("cards window close").out()).contains("window 3 EUR NETTED");
    scheme.run("cards window report " + ++windows);
    scheme.reconciliation.assertJournals();
    for (Bank bank : Bank.values()) {
      scheme.reconciliation.assertBooks(
          bank,
          standing(bank)
              .collect(
                  Collectors.toMap(
                      sale -> sale.presentment().get(Field.ARN), sale -> sale.authorised)),
          positions.get(bank.name()));
    }
    scheme.run("cards posting check");
  }
}
