package io.tallystick.e2e.questions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.Seeds;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.HistoryQuery;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.Pages;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Sum;
import io.tallystick.client.SumQuery;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.client.TransferQuery;
import io.tallystick.system.TestNode;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sums and traces on a random history with holds, voids and expiries equal those of plain loops.
 */
@Tag("models")
class HistoryModelTest {
  private static final int ACCOUNTS = 9;
  private static final int ROWS = 1_500;

  /** Money that the test has posted; {@code id} is that of the transfer or of its hold. */
  private record Posted(String id, String debit, String credit, long amount, int code) {}

  @TempDir static Path folder;
  private static TestNode node;
  private static LedgerClient client;
  private static List<Posted> posted;

  @BeforeAll
  static void settle() throws Exception {
    node = TestNode.in(folder.resolve("data")).embed();
    client = node.ledger();
    client.createLedger("EUR");
    client.createAccounts(
        IntStream.range(0, ACCOUNTS)
            .mapToObj(
                at ->
                    at % 2 == 0
                        ? NewAccount.of("a" + at, "EUR", 1)
                        : NewAccount.of("a" + at, "EUR", 1).with(AccountFlag.HISTORY))
            .toList());
    posted = new ArrayList<>();
    Random random = new Random(Seeds.or(58));
    Deque<Transfer> open = new ArrayDeque<>();
    for (int half = 0; half < 2; half++) {
      List<Transfer> rows = new ArrayList<>();
      while (rows.size() < ROWS / 2) {
        rows.add(next("t" + half + "-" + rows.size(), random, open));
      }
      assertThat(client.submit(rows).isSettled()).isTrue();
      String expiring =
          rows.stream()
              .filter(row -> row.timeoutSeconds() > 0)
              .reduce((first, last) -> last)
              .orElseThrow()
              .id()
              .text();
      Awaitility.await()
          .until(
              () ->
                  client
                      .transfer(TransferId.of(expiring))
                      .orElseThrow()
                      .pendingState()
                      .equals("expired"));
    }
  }

  private static Transfer next(String id, Random random, Deque<Transfer> open) {
    int kind = random.nextInt(10);
    if (kind < 2 && !open.isEmpty()) {
      Transfer hold = open.remove();
      if (random.nextInt(3) == 0) {
        return Transfer.withId(id).voids(hold.id()).build();
      }
      long amount = random.nextLong(hold.amount() + 1);
      posted.add(
          new Posted(
              hold.id().text(), hold.debitAccount(), hold.creditAccount(), amount, hold.code()));
      return Transfer.withId(id).posts(hold.id()).amount(amount).build();
    }
    // a0 pays more than it receives, so most other accounts are in credit.
    int debit = random.nextInt(8) == 0 ? 0 : random.nextInt(ACCOUNTS);
    Posted one =
        new Posted(
            id,
            "a" + debit,
            "a" + (debit + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS,
            random.nextInt(10_000),
            1 + random.nextInt(11));
    Transfer.Builder row =
        Transfer.withId(id)
            .debit(one.debit())
            .credit(one.credit())
            .amount(one.amount())
            .ledger("EUR")
            .code(one.code());
    switch (kind) {
      case 2, 3 -> open.add(row.pending(Duration.ZERO).build());
      case 4 -> row.pending(Duration.ofSeconds(1));
      default -> posted.add(one);
    }
    return row.build();
  }

  @AfterAll
  static void stop() {
    client.close();
    node.close();
  }

  private static void assertSums(
      SumQuery query, Predicate<Posted> wanted, Function<Posted, String> group) {
    Map<String, Sum> plain = new HashMap<>();
    for (Posted one : posted.stream().filter(wanted).toList()) {
      Sum before = plain.getOrDefault(group.apply(one), new Sum("EUR", "", 0, BigInteger.ZERO));
      plain.put(
          group.apply(one),
          new Sum(
              "EUR",
              group.apply(one),
              before.count() + 1,
              before.amount().add(BigInteger.valueOf(one.amount()))));
    }
    assertThat(client.sums(query)).isNotEmpty().containsExactlyInAnyOrderElementsOf(plain.values());
  }

  @Test
  void sumsCountOnlyPostedMoney() {
    SumQuery all = SumQuery.of(TransferQuery.ALL);
    assertSums(all, one -> true, one -> "");
    assertSums(all.groupBy(SumQuery.Group.CODE), one -> true, one -> Integer.toString(one.code()));
    assertSums(
        SumQuery.of(TransferQuery.ALL.code(3).amountMin(2_000).amountMax(7_000))
            .groupBy(SumQuery.Group.CREDIT_ACCOUNT),
        one -> one.code() == 3 && one.amount() >= 2_000 && one.amount() <= 7_000,
        Posted::credit);
    for (String account : List.of("a1", "a2")) {
      assertSums(
          all.account(account).groupBy(SumQuery.Group.DEBIT_ACCOUNT),
          one -> one.debit().equals(account) || one.credit().equals(account),
          Posted::debit);
      assertSums(
          SumQuery.of(TransferQuery.ALL.amountMin(5_000)).account(account).credits(),
          one -> one.credit().equals(account) && one.amount() >= 5_000,
          one -> "");
    }
  }

  @Test
  void bothListsFilterByTheAmountThatTheyShow() {
    Predicate<SettledTransfer> within =
        row -> row.transfer().amount() >= 10 && row.transfer().amount() <= 9_000;
    assertThat(client.transfers(TransferQuery.ALL.amountMin(10).amountMax(9_000)).toList())
        .hasSizeGreaterThan(Pages.PAGE_ROWS)
        .isEqualTo(client.transfers(TransferQuery.ALL).filter(within).toList());
    assertThat(client.transfersOf("a2", HistoryQuery.ALL.amountMin(10).amountMax(9_000)).toList())
        .isEqualTo(client.transfersOf("a2", HistoryQuery.ALL).filter(within).toList());
  }

  @Test
  void tracesAreThoseOfOnePassOverAllPayments() {
    Set<String> states = new HashSet<>();
    for (int first = 0; first < posted.size(); first += 29) {
      if (posted.get(first).amount() > 0) {
        int hops = 1 + first % 4;
        Map<String, Long> found = new HashMap<>();
        for (JsonNode holding :
            node.client("transfer", "trace", posted.get(first).id(), "--hops", "" + hops, "--json")
                .ok()
                .json()
                .path("holdings")) {
          found.merge(holding.path("account").asText(), holding.path("amount").asLong(), Long::sum);
          states.add(holding.path("state").asText());
        }
        assertThat(found)
            .as("%s, %d hops", posted.get(first), hops)
            .isEqualTo(plainTrace(first, hops));
      }
    }
    assertThat(states).containsExactlyInAnyOrder("held", "overdrawn", "hop_limit");
  }

  @Test
  void aTruncatedTraceSaysSoAndStillAddsUp() {
    JsonNode trace =
        node.client("transfer", "trace", posted.get(0).id(), "--transfers-max", "10", "--json")
            .exits(1)
            .json();
    assertThat(trace.path("truncated").asBoolean()).isTrue();
    assertThat(trace.at("/holdings/0/amount").asLong()).isEqualTo(posted.get(0).amount());
  }

  private static Map<String, Long> plainTrace(int first, int hops) {
    Map<String, Long> balance = new HashMap<>();
    Map<String, Long> movable = new HashMap<>();
    Map<String, Long> found = new HashMap<>();
    Map<String, Integer> hop = new HashMap<>();
    for (int at = 0; at < posted.size(); at++) {
      Posted one = posted.get(at);
      long traced = movable.getOrDefault(one.debit(), 0L);
      long carried =
          traced == 0 ? 0 : Math.min(traced, traced * one.amount() / balance.get(one.debit()));
      movable.merge(one.debit(), -carried, Long::sum);
      found.merge(one.debit(), -carried, Long::sum);
      balance.merge(one.debit(), -one.amount(), Long::sum);
      long after = balance.merge(one.credit(), one.amount(), Long::sum);
      long arrives = at == first ? one.amount() : carried;
      if (arrives > 0) {
        found.merge(one.credit(), arrives, Long::sum);
        if (hop.merge(one.credit(), at == first ? 0 : hop.get(one.debit()) + 1, Math::min) < hops) {
          movable.merge(
              one.credit(),
              arrives * Math.max(0, Math.min(after, one.amount())) / one.amount(),
              Long::sum);
        }
      }
    }
    found.values().removeIf(amount -> amount == 0);
    return found;
  }
}
