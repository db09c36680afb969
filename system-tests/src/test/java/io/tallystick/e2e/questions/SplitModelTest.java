package io.tallystick.e2e.questions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.Seeds;
import io.tallystick.base.TallystickException;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Submission;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferFlag;
import io.tallystick.client.TransferId;
import io.tallystick.system.TestNode;
import io.tallystick.toolkit.split.RemoteSplitLedger;
import io.tallystick.toolkit.split.Share;
import io.tallystick.toolkit.split.Split;
import io.tallystick.toolkit.split.SplitLedger;
import io.tallystick.toolkit.split.SplitOutcome;
import io.tallystick.toolkit.split.SplitPlan;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs of one split overlap, crash and return money between any two requests, while payees close
 * and reopen. In the end each share is in exactly one place, and that is where the command says it
 * is.
 */
@Tag("models")
class SplitModelTest {
  @TempDir static Path folder;
  private static TestNode node;
  private static LedgerClient client;
  private static LedgerInfo eur;

  @BeforeAll
  static void start() throws Exception {
    node = TestNode.in(folder.resolve("data")).embed();
    client = node.ledger();
    eur = client.createLedger("EUR");
    client.createAccounts(List.of(NewAccount.of("bank", "EUR", 1)));
  }

  @AfterAll
  static void stop() {
    client.close();
    node.close();
  }

  private static long balance(String account) {
    return client.account(account).map(found -> found.balances().net()).orElse(0L);
  }

  private static Transfer.Builder fromBank(String to, long amount) {
    return Transfer.withId(UUID.randomUUID().toString())
        .debit("bank")
        .credit(to)
        .amount(amount)
        .ledger("EUR")
        .code(1);
  }

  private static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /**
   * One split, and a ledger that lets something else happen before and after each of its requests.
   */
  private static final class Scenario implements SplitLedger {
    final SplitLedger real = new RemoteSplitLedger(client);
    final Random random;
    final String payer;
    final List<String> payees = new ArrayList<>();
    final List<Integer> weights = new ArrayList<>();
    final Map<String, TransferId> closed = new HashMap<>();
    final List<SplitOutcome.Payment> reported = new ArrayList<>();
    final int amount;
    final SplitPlan plan;
    long funds;
    int events = 8;

    Scenario(int seed) {
      random = new Random(seed * 7_919L);
      payer = "payer-" + seed;
      amount = 100 + random.nextInt(900);
      List<Share> shares = new ArrayList<>();
      for (int count = 1 + random.nextInt(4); count > 0; count--) {
        payees.add("payee-" + seed + "-" + count);
        weights.add(1 + random.nextInt(5));
        shares.add(
            new Share(payees.get(shares.size()), BigDecimal.valueOf(weights.get(shares.size()))));
      }
      plan = SplitPlan.of("s" + seed, payer, eur, 5, amount, shares);
      client.createAccounts(
          Stream.concat(Stream.of(payer), payees.stream())
              .map(
                  name ->
                      NewAccount.of(name, "EUR", 1)
                          .with(AccountFlag.DEBITS_MUST_NOT_EXCEED_CREDITS))
              .toList());
      fund(random.nextInt(3) == 0 ? amount - 1 : 3L * amount);
      payees.stream().filter(payee -> random.nextInt(3) == 0).forEach(this::closeOrReopen);
    }

    void fund(long more) {
      client.submit(List.of(fromBank(payer, more).build()));
      funds += more;
    }

    void closeOrReopen(String payee) {
      TransferId hold = closed.remove(payee);
      Transfer row =
          hold == null
              ? fromBank(payee, 0)
                  .pending(Duration.ofHours(1))
                  .flag(TransferFlag.CLOSING_CREDIT)
                  .build()
              : fromBank(payee, 0).voids(hold).build();
      assertThat(client.submit(List.of(row)).isSettled()).isTrue();
      if (hold == null) {
        closed.put(payee, row.id());
      }
    }

    void run(boolean returns) {
      try {
        Split split = new Split(this, plan, done -> {});
        reported.addAll(
            (returns ? split.giveBack() : split.pay(random.nextInt(4) == 0)).payments());
      } catch (Crash crash) {
        // The next run continues.
      } catch (TallystickException refused) {
        assertThat(refused.code()).isIn("exceeds_credits", "split_not_booked");
      }
    }

    void interfere() {
      if (events > 0 && random.nextInt(5) == 0) {
        events--;
        switch (random.nextInt(6)) {
          case 0, 1 -> run(false);
          case 2 -> run(true);
          case 3 -> closeOrReopen(payees.get(random.nextInt(payees.size())));
          case 4 -> fund(amount);
          default -> throw new Crash();
        }
      }
    }

    <T> T disturbed(Supplier<T> request) {
      interfere();
      T answer = request.get();
      interfere();
      return answer;
    }

    @Override
    public boolean isGuarded(String account) {
      return false;
    }

    @Override
    public Optional<SettledTransfer> transfer(String id) {
      return disturbed(() -> real.transfer(id));
    }

    @Override
    public List<String> refusals(List<String> ids) {
      return disturbed(() -> real.refusals(ids));
    }

    @Override
    public RowResult open(NewAccount account) {
      return disturbed(() -> real.open(account));
    }

    @Override
    public Submission submitChain(List<Transfer> rows) {
      return disturbed(() -> real.submitChain(rows));
    }

    /** Row by row, as if each were in another list of a long split. */
    @Override
    public List<RowResult> submitList(List<Transfer> rows) {
      return rows.stream()
          .map(row -> disturbed(() -> real.submitList(List.of(row))).get(0))
          .toList();
    }

    /** Hands out one minor unit after another, each to the first share that is owed most. */
    long[] plainShares() {
      int sum = weights.stream().mapToInt(Integer::intValue).sum();
      long[] shares = new long[weights.size()];
      for (int unit = 0; unit < amount; unit++) {
        int most = 0;
        for (int at = 1; at < shares.length; at++) {
          most =
              (long) amount * weights.get(at) - shares[at] * sum
                      > (long) amount * weights.get(most) - shares[most] * sum
                  ? at
                  : most;
        }
        shares[most]++;
      }
      return shares;
    }
  }

  @Test
  void eachShareIsPaidOrReturnedOnce() {
    Set<String> seen = new HashSet<>();
    for (int seed : Seeds.from(1, 30, 60)) {
      Scenario one = new Scenario(seed);
      one.run(false);
      one.run(one.random.nextBoolean());
      one.events = 0;
      one.fund(one.amount);
      SplitOutcome last = new Split(one, one.plan, done -> {}).pay(false);
      check(one, last, "seed " + seed);
      last.payments().forEach(payment -> seen.add(last.isStaged() + " " + payment.state()));
    }
    assertThat(seen)
        .containsExactlyInAnyOrder("false PAID", "true PAID", "true RETURNED", "true REFUSED");
  }

  private static void check(Scenario one, SplitOutcome last, String seed) {
    long[] shares = one.plainShares();
    long returned = 0;
    long refused = 0;
    for (int at = 0; at < shares.length; at++) {
      SplitOutcome.Payment payment = last.payments().get(at);
      assertThat(balance(one.payees.get(at)))
          .as(seed)
          .isEqualTo(payment.state() == SplitOutcome.State.PAID ? shares[at] : 0);
      returned += payment.state() == SplitOutcome.State.RETURNED ? shares[at] : 0;
      if (payment.state() == SplitOutcome.State.REFUSED) {
        assertThat(one.closed).as(seed).containsKey(one.payees.get(at));
        refused += shares[at];
      }
    }
    assertThat(balance(one.plan.stagingAccount())).as(seed).isEqualTo(refused);
    assertThat(balance(one.payer)).as(seed).isEqualTo(one.funds - one.amount + returned);
    one.reported.removeIf(payment -> payment.state() == SplitOutcome.State.REFUSED);
    assertThat(one.reported)
        .as("no run reported what a later one contradicts, %s", seed)
        .isSubsetOf(last.payments());
  }

  @Test
  void aSplitBeyondOneChainIsStagedAndKeepsItsShares() {
    List<Share> shares =
        IntStream.rangeClosed(0, LedgerClient.ROWS_MAX)
            .mapToObj(at -> new Share("holder-" + at % 2, BigDecimal.ONE))
            .toList();
    client.createAccounts(
        List.of(NewAccount.of("holder-0", "EUR", 1), NewAccount.of("holder-1", "EUR", 1)));
    Function<List<Share>, SplitOutcome> pay =
        some ->
            new Split(
                    new RemoteSplitLedger(client),
                    SplitPlan.of("large", "bank", eur, 5, 8_191, some),
                    done -> {})
                .pay(false);
    for (int run = 0; run < 2; run++) {
      assertThat(pay.apply(shares).in(SplitOutcome.State.PAID)).hasSize(8_191);
    }
    assertThatThrownBy(() -> pay.apply(shares.subList(0, 2)))
        .hasFieldOrPropertyWithValue("code", "split_differs");
    assertThat(List.of(balance("holder-0"), balance("holder-1"), balance("split:large")))
        .containsExactly(4_096L, 4_095L, 0L);
    assertThat(client.account("split:large")).isPresent();
  }
}
