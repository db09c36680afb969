package io.tallystick.nostro.event.entry;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.Checks;
import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.match.Payer;
import io.tallystick.nostro.match.ReferenceSet;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.Source;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.protocol.Id;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;

/** The next lines of a statement, with what the rules compare. It books none of them. */
public record LinesStored(int statement, List<Line> lines) implements Event {
  static final String TYPE = "lines";

  /** In Base64, these fit a note with its other fields. */
  private static final int BYTES_MAX = 720;

  private static final int NAME_MAX = 70;

  /**
   * @param isDetail whether it is a payment of the last line's batch
   */
  public record Line(Report report, boolean isDetail) {}

  /** As many of the lines, from the first, as fit a note. */
  public static LinesStored first(int statement, List<Line> lines) {
    int count = 0;
    for (int bytes = 0; count < lines.size(); count++) {
      bytes += write(List.of(lines.get(count))).length;
      if (bytes > BYTES_MAX) {
        break;
      }
    }
    Checks.that(count > 0, "a line fits a note");
    return new LinesStored(statement, lines.subList(0, count));
  }

  static LinesStored of(JsonNode note, UnaryOperator<Payer> payers) {
    List<Line> lines = new ArrayList<>();
    try (DataInputStream in =
        new DataInputStream(
            new ByteArrayInputStream(Base64.getDecoder().decode(note.path("lines").asText())))) {
      while (in.available() > 0) {
        lines.add(read(in, payers));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new LinesStored(note.path("statement").asInt(), lines);
  }

  private static Line read(DataInputStream in, UnaryOperator<Payer> payers) throws IOException {
    boolean isDetail = in.readBoolean();
    boolean isReversal = in.readBoolean();
    long amount = in.readLong();
    int bookingDay = in.readInt();
    int valueDay = in.readInt();
    int reportedDay = in.readInt();
    Payer payer = payers.apply(new Payer(in.readLong(), in.readLong(), in.readUTF(), in.readUTF()));
    long[] all = new long[in.readByte()];
    for (int at = 0; at < all.length; at++) {
      all[at] = in.readLong();
    }
    ReferenceSet references = new ReferenceSet(in.readLong(), in.readLong(), Arrays.stream(all));
    return new Line(
        new Report(
            Source.STATEMENT,
            amount,
            bookingDay,
            valueDay,
            reportedDay,
            references,
            payer,
            isReversal,
            0),
        isDetail);
  }

  private static byte[] write(List<Line> lines) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      for (Line line : lines) {
        write(out, line);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static void write(DataOutputStream out, Line line) throws IOException {
    Report report = line.report;
    out.writeBoolean(line.isDetail);
    out.writeBoolean(report.isReversal());
    out.writeLong(report.amount());
    out.writeInt(report.bookingDay());
    out.writeInt(report.valueDay());
    out.writeInt(report.reportedDay());
    out.writeLong(report.payer().account());
    out.writeLong(report.payer().bank());
    out.writeUTF(EntryNote.line(report.payer().name(), NAME_MAX));
    out.writeUTF(report.payer().member());
    ReferenceSet references = report.references();
    long[] others =
        references
            .all()
            .filter(one -> one != references.bank() && one != references.uetr())
            .toArray();
    out.writeByte(others.length);
    for (long reference : others) {
      out.writeLong(reference);
    }
    out.writeLong(references.bank());
    out.writeLong(references.uetr());
  }

  public Id id(BankIds ids, String rowKey) {
    return ids.of("lines/" + rowKey);
  }

  @Override
  public int code() {
    return Codes.BANK_RECORD;
  }

  @Override
  public String note() {
    return Notes.object()
        .put("type", TYPE)
        .put("statement", statement)
        .put("lines", Base64.getEncoder().encodeToString(write(lines)))
        .toString();
  }

  @Override
  public String text() {
    return "Stores lines of the statement S" + statement + '.';
  }
}
