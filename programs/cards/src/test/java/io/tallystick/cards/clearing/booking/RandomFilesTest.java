package io.tallystick.cards.clearing.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.memory.InMemoryLedger;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Random files result in the same balances as a plain model that processes records one by one. */
class RandomFilesTest {
  private static final int FILES = 4;
  private static final int RECORDS_MAX = 40;

  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final Map<String, Long> positions = new HashMap<>();
  private final Map<String, RecordDraft> cleared = new HashMap<>();
  private final Set<String> reversed = new HashSet<>();

  @Property(tries = 150, seed = "33", shrinking = ShrinkingMode.OFF)
  void membersEndWhereTheirPresentmentsPutThem(@ForAll long seed) {
    // The test runner uses one instance for all tries.
    new RandomFilesTest().run(new Random(seed));
  }

  private void run(Random random) {
    Clearer.load(ledger);
    int accepted = 0;
    for (int sequence = 1; sequence <= FILES; sequence++) {
      List<RecordDraft> records = new ArrayList<>();
      for (int count = random.nextInt(RECORDS_MAX); count >= 0; count--) {
        records.add(record(random));
      }
      int before = accepted;
      accepted += expect(records);
      assertThat(Clearer.clear(ledger, Samples.file("A", sequence, records)))
          .contains("\nT|" + (accepted - before) + '|');
    }
    for (String member : List.of("A", "B", "C", "NETWORK")) {
      assertThat(ledger.net("pos:" + member + ":EUR"))
          .as("position of %s", member)
          .isEqualTo(positions.getOrDefault(member, 0L));
    }
  }

  private static RecordDraft record(Random random) {
    String[] kinds = {"sale", "sale", "refund", "cash"};
    // Few numbers and amounts, so that duplicates and reversals occur.
    RecordDraft record =
        Samples.sale(random.nextInt(30), Integer.toString((1 + random.nextInt(3)) * 1_250))
            .set(Field.KIND, kinds[random.nextInt(kinds.length)])
            .set(Field.REVERSAL, random.nextInt(4) == 0 ? "R" : "");
    return random.nextBoolean() ? record.set(Field.CARD, Samples.CARD_15) : record;
  }

  /**
   * The same rules in the model: first everything but reversals, then reversals, then the scheme
   * fee.
   */
  private int expect(List<RecordDraft> records) {
    int accepted = 0;
    long cleared100 = 0;
    for (RecordDraft record : records) {
      String arn = record.get(Field.ARN);
      if (record.get(Field.REVERSAL).isEmpty() && cleared.putIfAbsent(arn, record) == null) {
        move(record, 1);
        cleared100 += amount(record);
        accepted++;
      }
    }
    for (RecordDraft record : records) {
      RecordDraft original = cleared.get(record.get(Field.ARN));
      if (!record.get(Field.REVERSAL).isEmpty()
          && original != null
          && original.get(Field.KIND).equals(record.get(Field.KIND))
          && amount(original) == amount(record)
          && reversed.add(record.get(Field.ARN))) {
        move(original, -1);
        accepted++;
      }
    }
    long schemeFee = millionths(cleared100, 130);
    add("A", -schemeFee);
    add("NETWORK", schemeFee);
    return accepted;
  }

  private void move(RecordDraft record, int sign) {
    long amount = amount(record);
    long toAcquirer =
        switch (record.get(Field.KIND)) {
          case "sale" -> amount - Math.min(millionths(amount, 2_000) + 5, 500);
          case "refund" -> millionths(amount, 1_000) - amount;
          default -> amount + 100;
        };
    add("A", sign * toAcquirer);
    add(record.get(Field.CARD).equals(Samples.CARD) ? "B" : "C", -sign * toAcquirer);
  }

  private void add(String member, long amount) {
    positions.merge(member, amount, Long::sum);
  }

  private static long amount(RecordDraft record) {
    return Long.parseLong(record.get(Field.AMOUNT));
  }

  private static long millionths(long amount, long ppm) {
    return BigDecimal.valueOf(amount)
        .multiply(BigDecimal.valueOf(ppm, 6))
        .setScale(0, RoundingMode.HALF_EVEN)
        .longValueExact();
  }
}
