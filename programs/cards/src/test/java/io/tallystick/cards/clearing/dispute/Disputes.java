package io.tallystick.cards.clearing.dispute;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.program.memory.InMemoryLedger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Members A (acquirer), B (issuer) and C that send files to an in-memory ledger. */
public final class Disputes {
  public static final String REASONS =
      """
      4837,chargeback,120,0,
      4837,representment,45,0,
      4837,pre-arbitration,30,0,
      4837,arbitration,30,0,
      paid,chargeback,120,100,EUR
      paid,representment,45,200,EUR
      paid,pre-arbitration,30,300,EUR
      paid,arbitration,30,5000,EUR
      final,chargeback,10,0,
      final,representment,none,0,
      """;

  final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  private final Map<String, Integer> sequences = new HashMap<>();

  /** Clears sale 1 of 100.00 with 0.25 of interchange, refund 2, and cash 3 with 1.00. */
  Disputes() {
    Clearer.load(
        ledger,
        Map.of(
            TableName.MEMBERS,
            TableSamples.MEMBERS,
            TableName.BINS,
            TableSamples.BINS,
            TableName.INTERCHANGE,
            "sale,,,,,,,2500,0,,\nrefund,,,,,,,0,0,,\ncash,,,,,,,0,100,,",
            TableName.REASONS,
            REASONS));
    present(
        Samples.sale(1, "10000"),
        Samples.sale(2, "10000").set(Field.KIND, "refund"),
        Samples.sale(3, "10000").set(Field.KIND, "cash"));
  }

  public static String arn(long number) {
    return Arn.of("541333", Samples.DAY, number);
  }

  /** A file whose trailer follows the format's description, not our writer. */
  public static byte[] file(String member, int sequence, String totals, List<String> lines) {
    StringBuilder text =
        new StringBuilder("H|TCF1|" + member + '|' + sequence + "|2026-12-21T18:00:00Z\n");
    long hash = 0;
    for (String line : lines) {
      text.append(line).append('\n');
      String arn = line.split("\\|", -1)[1];
      hash += arn.matches("[0-9]{23}") ? Long.parseLong(arn.substring(7, 22)) : 0;
    }
    try {
      byte[] digest =
          java.security.MessageDigest.getInstance("SHA-256")
              .digest(text.toString().getBytes(StandardCharsets.UTF_8));
      text.append(
          "T|%d|%s|%d|%s\n"
              .formatted(
                  lines.size(),
                  totals,
                  hash % 1_000_000_000_000_000L,
                  java.util.HexFormat.of().formatHex(digest)));
    } catch (java.security.NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** A record from {@code SALE CASE STAGE AMOUNT [REASON [CURRENCY]]}. */
  public static String record(String words) {
    String[] word = words.strip().split(" +");
    String reason = word.length > 4 ? word[4] : word[2].equals("chargeback") ? "4837" : "";
    return String.join(
        "|",
        "D",
        arn(Long.parseLong(word[0])),
        word[1],
        word[2],
        word[3],
        word.length > 5 ? word[5] : "EUR",
        reason,
        "",
        "");
  }

  int next(String member) {
    return sequences.merge(member, 1, Integer::sum);
  }

  byte[] nextFile(String member, String... records) {
    return file(member, next(member), "", Arrays.stream(records).map(Disputes::record).toList());
  }

  /** The result's line for each record. */
  List<String> send(String member, String... records) {
    return lines(Clearer.clear(ledger, nextFile(member, records)));
  }

  List<String> present(RecordDraft... records) {
    return lines(Clearer.clear(ledger, Samples.file("A", next("A"), List.of(records))));
  }

  static List<String> lines(String result) {
    return result.lines().filter(line -> line.matches("[AR]\\|.*")).toList();
  }

  long position(String member) {
    return ledger.net("pos:" + member + ":EUR");
  }
}
