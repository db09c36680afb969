package io.tallystick.e2e.transfers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.BulkReads;
import io.tallystick.client.HistoryQuery;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bulk reads return what single reads return, for each party, on a node with signed requests. */
@Tag("ci")
class BulkReadsOnNodeTest {
  private static final int TRANSFERS = 120;
  private static final List<String> ACCOUNTS =
      List.of("@a/main", "@a/empty", "@b/main", "@c/main", "@a/missing");

  @TempDir static Path folder;
  private static TestNode node;
  private static SignedClient payer;
  private static List<LedgerClient> readers;

  @BeforeAll
  static void start() throws Exception {
    node = TestNode.in(folder.resolve("data")).signed().embed();
    payer = node.banks().participant("a", "submit", "read");
    SignedClient payee = node.banks().participant("b", "submit", "read");
    SignedClient other = node.banks().participant("c", "submit", "read");
    node.banks().open(payer, payee, other);
    readers = Stream.of(payer, payee, other, node.operator()).map(SignedClient::ledger).toList();
    LedgerClient ledger = readers.get(0);
    ledger.createAccounts(
        List.of(NewAccount.of("empty", "EUR", 1).with(AccountFlag.DEBITS_MUST_NOT_EXCEED_CREDITS)));
    Random random = new Random(67);
    ledger.submit(IntStream.range(0, TRANSFERS).mapToObj(number -> any(number, random)).toList());
  }

  private static String note(int number) {
    return number % 3 == 0 ? "note é " + number : "";
  }

  /** Payments, refusals, holds and their ends, some with notes. */
  private static Transfer any(int number, Random random) {
    Transfer.Builder row = Transfer.withId("t-" + number).note(note(number));
    if (number % 4 == 1 && random.nextInt(3) > 0) {
      TransferId hold = TransferId.of("t-" + (number - 1));
      return (random.nextBoolean() ? row.posts(hold) : row.voids(hold)).build();
    }
    row.debit(number % 4 == 3 ? "empty" : "main")
        .credit(random.nextBoolean() ? "@b/main" : "@c/main")
        .amount(1L + number)
        .ledger("EUR")
        .code(1);
    return (number % 4 == 0 ? row.pending(Duration.ofHours(1)) : row).build();
  }

  @AfterAll
  static void stop() {
    readers.forEach(LedgerClient::close);
    node.close();
  }

  private static List<TransferId> ids() {
    return IntStream.rangeClosed(0, TRANSFERS).mapToObj(n -> TransferId.of("@a/t-" + n)).toList();
  }

  private static List<SettledTransfer> found(LedgerClient reader) {
    return reader.bulk().transfers(ids()).stream().flatMap(Optional::stream).toList();
  }

  @Test
  void transfersAndAccountsAreThoseOfSingleReads() {
    for (LedgerClient reader : readers) {
      assertThat(reader.bulk().transfers(ids()))
          .isEqualTo(ids().stream().map(reader::transfer).toList());
      assertThat(reader.bulk().accounts(ACCOUNTS))
          .isEqualTo(ACCOUNTS.stream().map(reader::account).toList());
    }
    List<SettledTransfer> ofPayer = found(readers.get(0));
    assertThat(ofPayer).hasSize(TRANSFERS);
    assertThat(ofPayer)
        .extracting(SettledTransfer::pendingState)
        .contains("open", "posted", "voided");
    assertThat(ofPayer)
        .filteredOn(SettledTransfer::isCreated)
        .allMatch(
            one -> one.transfer().note().equals(note(Integer.parseInt(one.name().substring(2)))))
        .noneMatch(one -> one.key().isEmpty());
    assertThat(found(readers.get(1)))
        .isNotEmpty()
        .allMatch(one -> one.isCreated() && one.transfer().creditAccount().equals("main"));
  }

  @Test
  void theLatestTransfersAreTheFirstPageOfEachVisibleHistory() {
    for (LedgerClient reader : readers) {
      assertThat(reader.bulk().latestTransfers(ACCOUNTS, 0, 7))
          .isEqualTo(
              ACCOUNTS.stream()
                  .map(name -> reader.account(name).map(visible -> firstPage(reader, name, 7)))
                  .toList());
    }
  }

  private static BulkReads.Latest firstPage(LedgerClient reader, String account, int limit) {
    List<SettledTransfer> all = reader.transfersOf(account, HistoryQuery.ALL).toList();
    return new BulkReads.Latest(all.stream().limit(limit).toList(), all.size() > limit);
  }

  @Test
  void aResponseOfHistoriesEndsEarlyAndTheClientAsksForTheRest() throws Exception {
    List<String> many = Collections.nCopies(200, "main");
    String body = "{\"limit\":90,\"ids\":[\"" + String.join("\",\"", many) + "\"]}";
    assertThat(SignedClient.json(payer.post("/v1/accounts/transfers", body)).path("results"))
        .hasSize(16_380 / 90);
    assertThat(readers.get(0).bulk().latestTransfers(many, 0, 90))
        .hasSize(200)
        .allMatch(latest -> latest.orElseThrow().transfers().size() == 90);
  }

  @Test
  void theOpenHoldsAreThoseThatSingleReadsShowAsOpen() throws Exception {
    for (LedgerClient reader : readers) {
      List<SettledTransfer> open = new ArrayList<>(found(reader));
      open.removeIf(one -> !one.pendingState().equals("open"));
      Collections.reverse(open);
      assertThat(open).isNotEmpty();
      assertThat(reader.holdsIn("EUR")).isEqualTo(open);
      assertThat(reader.holdsOf("@a/main")).isEqualTo(open);
      assertThat(reader.bulk().openHolds(ACCOUNTS)).isEqualTo(open);
      assertThat(reader.bulk().openHolds(List.of("@a/empty", "@a/missing"))).isEmpty();
    }
    JsonNode first = holds("\"limit\":2");
    assertThat(first.path("holds")).hasSize(2);
    assertThat(2L + holds("\"cursor\":" + first.get("cursor")).path("holds").size())
        .isEqualTo(readers.get(0).holdsOf("main").count());
  }

  private static JsonNode holds(String field) throws Exception {
    return SignedClient.json(
        payer.post("/v1/accounts/holds", "{\"ids\":[\"main\"]," + field + "}"));
  }

  @Test
  void oneRequestTakesAsManyIdsAsASubmissionAndTheClientAnyNumber() throws Exception {
    String body = "{\"ids\":[%s\"t-0\"]}";
    assertThat(payer.post("/v1/transfers/lookup", body.formatted("1,".repeat(8_189))).statusCode())
        .isEqualTo(200);
    assertThat(payer.post("/v1/transfers/lookup", body.formatted("1,".repeat(8_190))).body())
        .contains("rows_too_many");
    assertThat(readers.get(0).bulk().accounts(Collections.nCopies(8_191, "main")))
        .hasSize(8_191)
        .allMatch(Optional::isPresent);
  }
}
