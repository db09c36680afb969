package io.tallystick.nostro.event.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.Checks;
import io.tallystick.nostro.event.order.OrderNote;
import io.tallystick.nostro.match.Payer;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.ReferenceSet;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.Source;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.message.Side;
import io.tallystick.program.file.IsoText;
import io.tallystick.program.ledger.Posting;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The note of a transfer that records a report of a payment.
 *
 * @param key identifies the payment
 * @param reported closing day of the statement, or the day on which the notice was read
 * @param statement the number of the statement that has it as a line, or that follows the gap which
 *     it books; 0 for none
 * @param line its position in that statement, from 1; 0 if the statement does not store its lines
 * @param batch key of the batch whose detail it is; empty for none
 */
public record EntryNote(
    String key,
    Placement placement,
    Report report,
    LocalDate reported,
    int statement,
    int line,
    String batch,
    Wording wording) {
  private static final int FIELD_MAX = 70;
  private static final int TEXT_MAX = 140;

  /** How a new entry was booked, as {@code bank import} counts it. */
  public enum Purpose {
    PAY_IN,
    /** Equals a pay-in entered by an operator, who must decide whether it is the same payment. */
    PERHAPS_TYPED,
    ORDER_EXECUTED,
    ORDER_RETURNED,
    PAY_IN_TAKEN_BACK,
    /** Several payments, each booked as an entry of its own. */
    BATCH,
    OPEN,
    /** Cancels out with an entry that was not a member's credit. */
    REVERSAL,
    /** Possibly booked under another report, so it moves no money yet. */
    HELD,
    /** A pay-in or an order's return that waits for its value date. */
    FORWARD_DATED,
    SWEEP
  }

  /**
   * The texts of an entry that operators see.
   *
   * @param references what the entry quotes beyond the stored part of its text; may be empty
   */
  public record Wording(String bankReference, Counterparty party, String text, String references) {
    public static final Wording NONE = new Wording("", Counterparty.UNKNOWN, "");

    public Wording(String bankReference, Counterparty party, String text) {
      this(bankReference, party, text, "");
    }

    /** With all that may name a trade. */
    public static Wording withReferences(BankEntry entry) {
      String text = text(entry);
      String stored = line(text, TEXT_MAX);
      String references =
          Stream.concat(Stream.of(entry.supplement()), entry.references().stream())
              .filter(one -> !stored.contains(one) && !one.equals(entry.bankReference()))
              .distinct()
              .collect(Collectors.joining(" "));
      return new Wording(entry.bankReference(), entry.counterparty(), text, references);
    }

    public static Wording of(BankEntry entry) {
      return new Wording(entry.bankReference(), entry.counterparty(), text(entry));
    }

    /** A debit often has no text, and only its reference says whose it is. */
    private static String text(BankEntry entry) {
      if (entry.side() != Side.DEBIT) {
        return entry.text();
      }
      Stream<String> references =
          Stream.concat(Stream.of(entry.endToEndId()), entry.references().stream())
              .filter(one -> !entry.text().contains(one) && !one.equals(entry.bankReference()))
              .distinct();
      return Stream.concat(references, Stream.of(entry.text()))
          .collect(Collectors.joining(" "))
          .strip();
    }
  }

  /** A payment that is no entry of the bank, and has no statement to wait for. */
  public static EntryNote internal(
      String key, long amount, Placement placement, LocalDate day, Wording wording) {
    Report report = Report.of(Source.INTERNAL, amount, day, Payer.of(wording.party(), ""));
    return new EntryNote(key, placement, report, day, 0, 0, "", wording);
  }

  /** Text that a note can hold: one line, cut off after so many characters. */
  public static String line(String text, int charactersMax) {
    StringBuilder line = new StringBuilder();
    IsoText.of(text, charactersMax)
        .codePoints()
        .forEach(one -> line.appendCodePoint(Character.isISOControl(one) ? ' ' : one));
    return line.toString();
  }

  /** Shortens the wording as far as the limit of a note requires, whatever its script. */
  String write() {
    for (int divisor = 1; ; divisor *= 2) {
      ObjectNode note = write(divisor);
      String plain = note.toString();
      if (Notes.fits(plain)) {
        String full = wording.party().address().isEmpty() ? plain : withAddress(note).orElse(plain);
        return withReferences(full);
      }
      Checks.that(divisor <= TEXT_MAX, "a note without wording fits");
    }
  }

  /**
   * Adds as many whole words as the note has room for, since a part of a reference may be another.
   */
  private String withReferences(String note) {
    String words = line(wording.references(), Posting.NOTE_BYTES_MAX);
    while (!words.isEmpty()) {
      String longer = ((ObjectNode) Notes.read(note)).put("quotes", words).toString();
      if (Notes.fits(longer)) {
        return longer;
      }
      words = words.substring(0, Math.max(0, words.lastIndexOf(' ')));
    }
    return note;
  }

  /** An address may shorten the text, but never the payer's name or account. */
  private Optional<String> withAddress(ObjectNode note) {
    ArrayNode address = note.putArray("address");
    wording.party().address().parts().forEach(part -> address.add(line(part, TEXT_MAX)));
    if (!Notes.fits(note.toString())) {
      Notes.put(note, "text", line(wording.text(), TEXT_MAX / 4));
    }
    return Optional.of(note.toString()).filter(Notes::fits);
  }

  private ObjectNode write(int divisor) {
    ObjectNode note = Notes.object().put("entry", key).put("amount", report.amount());
    Notes.put(note, placement, divisor);
    note.put("source", report.source().name()).put("reported", reported.toString());
    Notes.put(note, "booking_date", date(report.bookingDay()));
    Notes.put(note, "value_date", date(report.valueDay()));
    Notes.put(note, "batch", batch);
    Notes.put(note, "member", report.payer().member());
    if (statement != 0) {
      note.put("statement", statement);
    }
    if (line != 0) {
      note.put("line", line);
    }
    if (report.isReversal()) {
      note.put("reversal", true);
    }
    note.put("hashes", hex(hashes()));
    int fieldMax = FIELD_MAX / divisor;
    Notes.put(note, "bank_reference", line(wording.bankReference(), fieldMax));
    Notes.put(note, "name", line(wording.party().name(), fieldMax));
    Notes.put(note, "bic", line(wording.party().bic(), fieldMax));
    Notes.put(note, "account", line(wording.party().account(), fieldMax));
    Notes.put(note, "agent", line(wording.party().agent(), fieldMax));
    Notes.put(note, "text", line(wording.text(), TEXT_MAX / divisor));
    if (wording.party().isCompany()) {
      note.put("company", true);
    }
    return note;
  }

  /**
   * Fingerprint, payer's account and bank, the bank's reference, the UETR, then other references.
   */
  private LongStream hashes() {
    ReferenceSet references = report.references();
    Payer payer = report.payer();
    return LongStream.concat(
        LongStream.of(
            report.fingerprint(),
            payer.account(),
            payer.bank(),
            references.bank(),
            references.uetr()),
        references.all().filter(one -> one != references.bank() && one != references.uetr()));
  }

  private static String hex(LongStream numbers) {
    return numbers.mapToObj(Long::toHexString).collect(Collectors.joining(" "));
  }

  private static long[] numbers(JsonNode hex) {
    return Arrays.stream(hex.asText().split(" ", -1))
        .mapToLong(number -> Long.parseUnsignedLong(number, 16))
        .toArray();
  }

  private static String date(int day) {
    return Report.date(day).map(LocalDate::toString).orElse("");
  }

  /** Reads what {@link #write} has written; {@code payers} may replace a payer by an equal one. */
  static EntryNote read(JsonNode note, UnaryOperator<Payer> payers) {
    long[] hashes = numbers(note.path("hashes"));
    Wording wording = wording(note);
    Report report =
        new Report(
            Source.valueOf(note.path("source").asText()),
            note.path("amount").asLong(),
            Report.day(Notes.date(note, "booking_date")),
            Report.day(Notes.date(note, "value_date")),
            Report.day(Notes.date(note, "reported")),
            new ReferenceSet(hashes[3], hashes[4], Arrays.stream(hashes).skip(5)),
            payers.apply(
                new Payer(
                    hashes[1], hashes[2], wording.party().name(), note.path("member").asText())),
            note.path("reversal").asBoolean(),
            hashes[0]);
    return new EntryNote(
        note.path("entry").asText(),
        Notes.placement(note),
        report,
        Notes.date(note, "reported").orElseThrow(),
        note.path("statement").asInt(),
        note.path("line").asInt(),
        note.path("batch").asText(),
        wording);
  }

  /** The wording in the note of an entry, of any release. */
  static Wording wording(JsonNode note) {
    return new Wording(
        note.path("bank_reference").asText(),
        new Counterparty(
            note.path("account").asText(),
            note.path("bic").asText(),
            note.path("name").asText(),
            note.path("agent").asText(),
            OrderNote.address(note),
            note.path("company").asBoolean()),
        note.path("text").asText(),
        note.path("quotes").asText());
  }
}
