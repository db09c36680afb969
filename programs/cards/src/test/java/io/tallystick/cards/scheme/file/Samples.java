package io.tallystick.cards.scheme.file;

import io.tallystick.cards.scheme.table.TableSamples;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** A valid file and its records, which tests modify. */
public final class Samples {
  public static final Instant TAKEN = Instant.parse("2026-12-21T18:00:00Z");
  public static final LocalDate DAY = LocalDate.parse("2026-12-21");

  /** A card of member B, and one of member C with 15 digits. */
  public static final String CARD = "4111111111111111";

  public static final String CARD_15 = "378282246310005";

  public static final CardRanges BINS = TableSamples.tables("", "").bins();

  private Samples() {}

  public static FileSummary firstPass(InputStream in) throws IOException {
    return FirstPass.read(in, () -> BINS);
  }

  public static RecordDraft sale(long number, String amount) {
    return new RecordDraft()
        .set(Field.ARN, Arn.of("541333", DAY, number))
        .set(Field.KIND, "sale")
        .set(Field.CARD, CARD)
        .set(Field.AMOUNT, amount)
        .set(Field.CURRENCY, "EUR")
        .set(Field.DATE, DAY.toString())
        .set(Field.MCC, "5812")
        .set(Field.MERCHANT, "M-1")
        .set(Field.TERMINAL, "T-1")
        .set(Field.NAME, "Café Müller")
        .set(Field.CITY, "Wien")
        .set(Field.COUNTRY, "AT")
        .set(Field.ENTRY, "chip");
  }

  public static byte[] file(String member, int sequence, List<RecordDraft> records) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (FileWriter writer = new FileWriter(out, new FileHeader(member, sequence, TAKEN))) {
      for (RecordDraft record : records) {
        writer.add(record);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  public static String text(byte[] file) {
    return new String(file, StandardCharsets.UTF_8);
  }

  public static InputStream stream(byte[] file) {
    return new ByteArrayInputStream(file);
  }

  /** Every record of a file, presentments first, with a seal that contains no digits. */
  public static List<Judged> judged(byte[] file) {
    List<Judged> all = new ArrayList<>();
    RecordRules rules =
        new RecordRules((digits, from, to) -> new SealedCard("TOKEN", "", "411111"), BINS, TAKEN);
    for (SecondPass.Part part : SecondPass.Part.values()) {
      try (SecondPass pass = new SecondPass(stream(file), rules, part)) {
        all.addAll(pass.next(Integer.MAX_VALUE));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return all;
  }
}
