package io.tallystick.cards.app.demo;

import io.tallystick.cards.app.demo.DemoNetwork.Bank;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileWriter;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.iso8583.Luhn;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.random.RandomGenerator;

/** Writes members' clearing files: mostly sales, some refunds and cash, and a few wrong records. */
final class DemoFiles {
  private static final int CARDS = 100_000;
  private static final int SHARES = 1_000;

  /** Shares of refunds, cash and invalid records, per thousand. */
  private static final int REFUNDS = 20;

  private static final int CASH = 30;
  private static final int WRONG = 2;

  private static final int AMOUNT_MAX = 20_000;
  private static final List<String> MCCS = List.of("5411", "5812", "5541", "5732", "4111");
  private static final List<String> ENTRIES = List.of("chip", "contactless", "ecom");

  private final RandomGenerator random;
  private final Instant created;
  private final LocalDate day;
  private final int wrongPerThousand;

  /**
   * Files of a day.
   *
   * @param random determines the records
   * @param created creation time in the headers
   */
  DemoFiles(RandomGenerator random, Instant created) {
    this(random, created, WRONG);
  }

  DemoFiles(RandomGenerator random, Instant created, int wrongPerThousand) {
    this.wrongPerThousand = wrongPerThousand;
    this.random = random;
    this.created = created;
    this.day = created.atZone(ZoneOffset.UTC).toLocalDate();
  }

  /**
   * Writes a member's file.
   *
   * @param firstNumber of the ARNs; must be above those of the member's earlier files of the day
   */
  void write(Path file, Bank sender, int sequence, long firstNumber, int records)
      throws IOException {
    try (FileWriter writer = open(file, sender, sequence, created)) {
      for (int at = 0; at < records; at++) {
        writer.add(record(sender, firstNumber + at));
      }
    }
  }

  /** Writes a file with one valid sale, in minor units. */
  void writeSale(Path file, Bank sender, int sequence, long number, Bank issuer, long amount)
      throws IOException {
    try (FileWriter writer = open(file, sender, sequence, created)) {
      writer.add(valid(sender, number, issuer, "sale").set(Field.AMOUNT, Long.toString(amount)));
    }
  }

  void writeDisputes(Path file, Bank sender, int sequence, List<DisputeRecord> records)
      throws IOException {
    try (FileWriter writer = open(file, sender, sequence, created)) {
      for (DisputeRecord record : records) {
        writer.add(record);
      }
    }
  }

  static FileWriter open(Path file, Bank sender, int sequence, Instant created) throws IOException {
    FileHeader header = new FileHeader(sender.code(), sequence, created);
    return new FileWriter(new BufferedOutputStream(Files.newOutputStream(file)), header);
  }

  String arn(Bank sender, long number) {
    return Arn.of(sender.bin(), day, number);
  }

  private RecordDraft record(Bank sender, long number) {
    int share = random.nextInt(SHARES);
    Bank issuer = DemoNetwork.BANKS.get(random.nextInt(DemoNetwork.BANKS.size()));
    while (issuer.equals(sender)) {
      issuer = DemoNetwork.BANKS.get(random.nextInt(DemoNetwork.BANKS.size()));
    }
    String kind = share < REFUNDS ? "refund" : share < REFUNDS + CASH ? "cash" : "sale";
    RecordDraft record = valid(sender, number, issuer, kind);
    return share >= SHARES - wrongPerThousand ? spoilt(record, sender) : record;
  }

  private RecordDraft valid(Bank sender, long number, Bank issuer, String kind) {
    return new RecordDraft()
        .set(Field.ARN, arn(sender, number))
        .set(Field.KIND, kind)
        .set(Field.CARD, card(issuer.bin()))
        .set(Field.AMOUNT, Integer.toString(1 + random.nextInt(AMOUNT_MAX)))
        .set(Field.CURRENCY, DemoNetwork.CURRENCY)
        .set(Field.DATE, day.toString())
        .set(Field.MCC, MCCS.get(random.nextInt(MCCS.size())))
        .set(Field.MERCHANT, "M-" + random.nextInt(SHARES))
        .set(Field.TERMINAL, "T-1")
        .set(Field.NAME, "Shop " + random.nextInt(SHARES))
        .set(Field.CITY, "Town")
        .set(Field.COUNTRY, sender.country())
        .set(Field.ENTRY, ENTRIES.get(random.nextInt(ENTRIES.size())));
  }

  private RecordDraft spoilt(RecordDraft record, Bank sender) {
    return switch (random.nextInt(4)) {
      case 0 -> record.set(Field.CARD, card(sender.bin()));
      case 1 -> record.set(Field.CARD, card("400000"));
      case 2 -> record.set(Field.DATE, day.plusDays(2).toString());
      default -> record.set(Field.MCC, "58");
    };
  }

  private String card(String bin) {
    String digits = bin + String.format("%09d", random.nextInt(CARDS));
    byte[] bytes = digits.getBytes(StandardCharsets.US_ASCII);
    return digits + Luhn.checkDigit(bytes, 0, bytes.length);
  }
}
