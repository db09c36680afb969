package io.tallystick.nostro.booking;

import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.message.PostalAddress;
import io.tallystick.nostro.message.Side;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A bank's entry as bytes, a quarter of its size as objects. A file is checked whole before any of
 * it is booked, and pages wait in the ledger in this form, so the layout only ever grows.
 */
public final class PackedEntry {
  /** {@link DataOutputStream#writeUTF} takes 65,535 bytes, and a character at most three. */
  private static final int TEXT_MAX = 20_000;

  private static final int REVERSAL = 1;

  private static final int SUPPLEMENTED = 4;

  private PackedEntry() {}

  public static byte[] pack(BankEntry entry) {
    return pack(entry, /* isWhole= */ true);
  }

  /** Without addresses and the supplement, so that a page has the same key in every release. */
  public static byte[] identity(byte[] packed) {
    return pack(unpack(packed), /* isWhole= */ false);
  }

  private static byte[] pack(BankEntry entry, boolean isWhole) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
    try {
      write(new DataOutputStream(bytes), entry, isWhole);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  public static BankEntry unpack(byte[] bytes) {
    try {
      return read(new DataInputStream(new ByteArrayInputStream(bytes)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void write(DataOutputStream out, BankEntry entry, boolean isWhole)
      throws IOException {
    List<String> seen = new ArrayList<>();
    out.writeBoolean(entry.side() == Side.CREDIT);
    out.writeLong(entry.amount());
    boolean hasSupplement = isWhole && !entry.supplement().isEmpty();
    out.writeByte((entry.isReversal() ? REVERSAL : 0) | (hasSupplement ? SUPPLEMENTED : 0));
    out.writeInt(Report.day(entry.bookingDate()));
    out.writeInt(Report.day(entry.valueDate()));
    Counterparty party = entry.counterparty();
    List<String> fields = new ArrayList<>(List.of(entry.bankReference(), entry.uetr()));
    fields.addAll(List.of(party.account(), party.bic(), party.name(), party.agent()));
    fields.addAll(List.of(entry.text(), entry.endToEndId()));
    if (isWhole && (party.isCompany() || !party.address().isEmpty())) {
      fields.add(Boolean.toString(party.isCompany()));
      fields.addAll(party.address().parts());
    }
    write(out, fields, seen);
    write(out, entry.references(), seen);
    write(out, entry.identifiers(), seen);
    write(out, entry.returnReason().stream().toList(), seen);
    if (hasSupplement) {
      write(out, List.of(entry.supplement()), seen);
    }
    out.writeInt(entry.details().size());
    for (BankEntry detail : entry.details()) {
      write(out, detail, isWhole);
    }
  }

  /**
   * An entry repeats its texts in several fields; a repeat is the position of the first, from 1.
   */
  private static void write(DataOutputStream out, List<String> texts, List<String> seen)
      throws IOException {
    out.writeInt(texts.size());
    for (String text : texts) {
      int known = seen.indexOf(text);
      out.writeByte(known + 1);
      if (known < 0) {
        out.writeUTF(text.substring(0, Math.min(text.length(), TEXT_MAX)));
        remember(text, seen);
      }
    }
  }

  private static void remember(String text, List<String> seen) {
    if (seen.size() < Byte.MAX_VALUE) {
      seen.add(text);
    }
  }

  private static BankEntry read(DataInputStream in) throws IOException {
    List<String> seen = new ArrayList<>();
    Side side = in.readBoolean() ? Side.CREDIT : Side.DEBIT;
    long amount = in.readLong();
    int flags = in.readByte();
    boolean isReversal = (flags & REVERSAL) != 0;
    Optional<LocalDate> bookingDate = Report.date(in.readInt());
    Optional<LocalDate> valueDate = Report.date(in.readInt());
    List<String> fields = texts(in, seen);
    List<String> references = texts(in, seen);
    List<String> identifiers = texts(in, seen);
    Optional<String> returnReason = texts(in, seen).stream().findFirst();
    String supplement = (flags & SUPPLEMENTED) != 0 ? texts(in, seen).get(0) : "";
    List<BankEntry> details = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      details.add(read(in));
    }
    return new BankEntry(
        side,
        amount,
        /* isBooked= */ true,
        isReversal,
        bookingDate,
        valueDate,
        fields.get(0),
        fields.get(1),
        references,
        party(fields),
        fields.get(6),
        details,
        identifiers,
        fields.get(7),
        returnReason,
        supplement);
  }

  private static Counterparty party(List<String> fields) {
    List<String> more = fields.subList(8, fields.size());
    return new Counterparty(
        fields.get(2),
        fields.get(3),
        fields.get(4),
        fields.get(5),
        more.isEmpty() ? PostalAddress.NONE : PostalAddress.of(more.subList(1, more.size())),
        !more.isEmpty() && Boolean.parseBoolean(more.get(0)));
  }

  private static List<String> texts(DataInputStream in, List<String> seen) throws IOException {
    List<String> texts = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      int known = in.readByte();
      String text = known == 0 ? in.readUTF() : seen.get(known - 1);
      if (known == 0) {
        remember(text, seen);
      }
      texts.add(text);
    }
    return texts;
  }
}
