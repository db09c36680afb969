package io.tallystick.cards.clearing.refund;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.memory.InMemoryLedger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A acquires for the cards of B, and C is another acquirer. There is no interchange on sales, and 1
 * % on refunds. A file is a text of these records, joined by {@code +}:
 *
 * <pre>
 * sale|cash|refund NUMBER AMOUNT [of=NUMBER] [in=CURRENCY] [card=PAN] [reversed]
 * </pre>
 *
 * Numbers from 9,000 on are ARNs of C.
 */
final class Refunds {
  private static final int FIRST_OF_C = 9_000;

  final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  private final Map<String, Integer> sequences = new HashMap<>();

  Refunds() {
    Clearer.load(
        ledger,
        Map.of(
            TableName.MEMBERS,
            TableSamples.MEMBERS,
            TableName.BINS,
            TableSamples.BINS,
            TableName.INTERCHANGE,
            ",,,,,,,0,0,,\nrefund,,,,,,,10000,0,,",
            TableName.REASONS,
            Disputes.REASONS));
  }

  void stopAt(long minorUnits) {
    Clearer.load(ledger, Map.of(TableName.CAPS, "A,EUR," + minorUnits));
  }

  void payIn(long amount) {
    new CardPayments(ledger)
        .payIn(new Payment("A", "EUR", amount, "r" + ledger.size()), Nostro.Use.SETTLEMENT, "anna");
    ledger.approveAll();
  }

  static String arn(long number) {
    return Arn.of(number < FIRST_OF_C ? "541333" : "378282", Samples.DAY, number);
  }

  private RecordDraft record(String text) {
    List<String> words = List.of(text.strip().split(" +", -1));
    long number = Long.parseLong(words.get(1));
    LocalDate today = CaseState.day(Instant.ofEpochSecond(0, ledger.newestNs()));
    RecordDraft record =
        Samples.sale(number, words.get(2))
            .set(Field.ARN, arn(number))
            .set(Field.DATE, today.toString())
            .set(Field.KIND, words.get(0));
    for (String word : words.subList(3, words.size())) {
      String[] pair = word.split("=", -1);
      switch (pair[0]) {
        case "of" -> record.set(Field.ORIGINAL_ARN, arn(Long.parseLong(pair[1])));
        case "card" -> record.set(Field.CARD, pair[1]);
        case "in" -> record.set(Field.CURRENCY, pair[1]);
        default -> record.set(Field.REVERSAL, "R");
      }
    }
    return record;
  }

  /** A member's next file. */
  byte[] file(String member, String records) {
    return Samples.file(
        member, next(member), Stream.of(records.split("\\+", -1)).map(this::record).toList());
  }

  /** A member's next file, of one record as {@link Disputes#record} takes it. */
  byte[] dispute(String member, String record) {
    return Disputes.file(member, next(member), "", List.of(Disputes.record(record)));
  }

  private int next(String member) {
    return sequences.merge(member, 1, Integer::sum);
  }

  /** For each line of a result, {@code ok} or the code of its rejection. */
  static List<String> codes(String result) {
    return result
        .lines()
        .filter(line -> line.matches("[AR]\\|.*"))
        .map(line -> line.startsWith("A") ? "ok" : line.split("\\|", -1)[4])
        .toList();
  }

  /** Clears A's next file. */
  List<String> clear(String records) {
    return codes(Clearer.clear(ledger, file("A", records)));
  }

  long position(String member) {
    return ledger.net("pos:" + member + ":EUR");
  }
}
