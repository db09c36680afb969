package io.tallystick.cards.clearing.refund;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.SeedSource;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.settlement.audit.Audit;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Random files against a reference model. Each file is cleared by a program that crashes, and then
 * by one that a second program overtakes just before one of its requests.
 */
class RefundModelTest {
  private static final long STOP_AT = 1_500;

  private final Refunds scheme = new Refunds();
  private final Map<Integer, Long> remainders = new HashMap<>();

  /** By number, the refunds that are not reversed. */
  private final Map<Integer, Refund> refunds = new TreeMap<>();

  private final Map<Integer, Long> prices = new HashMap<>();
  private long unfunded;
  private int numbers;

  /**
   * @param sale 0 for none
   */
  private record Refund(int number, int sale, long amount) {
    long debit() {
      return amount - amount / 100;
    }
  }

  @ParameterizedTest
  @SeedSource(first = 0, few = 10, many = 100)
  void resultsAndPositionsAreThoseOfTheModel(int seed) {
    Random random = new Random(seed);
    scheme.stopAt(STOP_AT);
    long paidIn = 0;
    for (int round = 0; round < 10; round++) {
      List<String> records = new ArrayList<>();
      List<String> expected = draw(random, records);
      byte[] file = scheme.file("A", String.join("+", records));

      assertThat(Refunds.codes(clearTroubled(file, random))).as("%s", records).isEqualTo(expected);
      assertThat(-scheme.position("A") - paidIn).isEqualTo(unfunded).isLessThanOrEqualTo(STOP_AT);
      if (random.nextBoolean()) {
        scheme.payIn(1_000);
        paidIn += 1_000;
        unfunded -= 1_000;
      }
    }
    assertThat(new Audit(scheme.ledger).unbacked()).isEmpty();
  }

  /** Adds the records of a file, and returns their results. */
  private List<String> draw(Random random, List<String> records) {
    int sale = ++numbers;
    long price = 100L * (1 + random.nextInt(10));
    remainders.put(sale, price);
    prices.put(sale, price);
    unfunded -= price;
    List<Integer> sales = List.copyOf(new TreeSet<>(remainders.keySet()));
    List<String> expected = new ArrayList<>();
    for (int left = 1 + random.nextInt(6); left > 0; left--) {
      int named = random.nextInt(3) == 0 ? 0 : sales.get(random.nextInt(sales.size()));
      Refund refund = new Refund(++numbers, named, 100L * (1 + random.nextInt(8)));
      records.add("refund " + numbers + ' ' + refund.amount() + (named == 0 ? "" : " of=" + named));
      expected.add(refund(refund));
    }
    int place = random.nextInt(records.size());
    records.add(place, "sale " + sale + ' ' + price);
    expected.add(place, "ok");
    if (!refunds.isEmpty() && random.nextBoolean()) {
      Refund reversed = List.copyOf(refunds.values()).get(random.nextInt(refunds.size()));
      refunds.remove(reversed.number());
      remainders.computeIfPresent(reversed.sale(), (any, rest) -> rest + reversed.amount());
      unfunded -= reversed.debit();
      records.add("refund " + reversed.number() + ' ' + reversed.amount() + " reversed");
      expected.add("ok");
    }
    if (random.nextBoolean()) {
      int reversed = sales.get(random.nextInt(sales.size()));
      records.add("sale " + reversed + ' ' + prices.get(reversed) + " reversed");
      expected.add(reverse(reversed));
    }
    return expected;
  }

  private String reverse(int sale) {
    long price = prices.get(sale);
    if (remainders.get(sale) < price) {
      return "refunded_before";
    }
    if (unfunded + price > STOP_AT) {
      return "acquirer_over_limit";
    }
    remainders.remove(sale);
    unfunded += price;
    return "ok";
  }

  private String refund(Refund refund) {
    if (refund.amount() > remainders.getOrDefault(refund.sale(), Long.MAX_VALUE)) {
      return "amount_exceeds_original";
    }
    if (unfunded + refund.debit() > STOP_AT) {
      return "acquirer_over_limit";
    }
    remainders.computeIfPresent(refund.sale(), (any, rest) -> rest - refund.amount());
    unfunded += refund.debit();
    refunds.put(refund.number(), refund);
    return "ok";
  }

  private String clearTroubled(byte[] file, Random random) {
    if (random.nextBoolean()) {
      scheme.ledger.loseAnswerAfter(random.nextInt(3));
      assertThatThrownBy(() -> Clearer.clear(scheme.ledger, file))
          .isInstanceOf(InMemoryLedger.AnswerLostException.class);
    }
    AtomicInteger untilOvertaken = new AtomicInteger(random.nextInt(6));
    List<String> results = new ArrayList<>();
    Ledger overtaken =
        new ForwardingLedger(scheme.ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            if (untilOvertaken.getAndDecrement() == 0) {
              results.add(Clearer.clear(scheme.ledger, file));
            }
            return super.submit(rows);
          }
        };
    results.add(Clearer.clear(overtaken, file));
    assertThat(results).containsOnly(results.get(0));
    return results.get(0);
  }
}
