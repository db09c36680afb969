package io.tallystick.nostro.match;

import java.io.DataInput;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads what {@link BooksWriter} has written, in the same order. */
public final class BooksReader {
  /** Snapshots name a source by its position here. */
  static final List<Source> SOURCES = List.of(Source.values());

  private final DataInput in;
  private final List<BankPayment> payments = new ArrayList<>();
  private final Map<Integer, Statement> statements = new HashMap<>();
  private final List<Payer> payers = new ArrayList<>();
  private final List<Placement> placements = new ArrayList<>();

  /** Reads one value. */
  public interface Reader<T> {
    T read() throws IOException;
  }

  public BooksReader(DataInput in) {
    this.in = in;
  }

  DataInput in() {
    return in;
  }

  BankPayment add(BankPayment payment) {
    payments.add(payment);
    return payment;
  }

  Statement add(Statement statement) {
    statements.put(statement.number(), statement);
    return statement;
  }

  /** The list cannot be changed if it is empty. */
  <T> List<T> all(Reader<T> reader) throws IOException {
    int count = in.readInt();
    List<T> all = count == 0 ? List.of() : new ArrayList<>(count);
    for (int at = 0; at < count; at++) {
      all.add(reader.read());
    }
    return all;
  }

  public List<BankPayment> payments() throws IOException {
    return all(() -> payments.get(in.readInt()));
  }

  List<Statement> statements() throws IOException {
    List<Statement> some = all(() -> statements.get(in.readInt()));
    return some.size() == 1 ? some.get(0).alone() : List.copyOf(some);
  }

  /** Texts in their order. */
  public List<String> texts() throws IOException {
    return all(in::readUTF);
  }

  public <T> void fill(Map<String, T> map, Reader<T> reader) throws IOException {
    for (String key : texts()) {
      map.put(key, reader.read());
    }
  }

  Report report() throws IOException {
    return new Report(
        SOURCES.get(in.readByte()),
        in.readLong(),
        in.readInt(),
        in.readInt(),
        in.readInt(),
        ReferenceSet.read(in),
        payer(),
        in.readBoolean(),
        in.readLong());
  }

  private Payer payer() throws IOException {
    int position = in.readInt();
    if (position == payers.size()) {
      payers.add(new Payer(in.readLong(), in.readLong(), in.readUTF(), in.readUTF()));
    }
    return payers.get(position);
  }

  Placement placement() throws IOException {
    int position = in.readInt();
    if (position == placements.size()) {
      placements.add(
          new Placement(
              Place.valueOf(in.readUTF()),
              in.readUTF(),
              in.readUTF(),
              in.readBoolean(),
              Report.date(in.readInt())));
    }
    return placements.get(position);
  }

  StatementHead head() throws IOException {
    return new StatementHead(
        in.readUTF(),
        in.readInt(),
        date(),
        in.readLong(),
        date(),
        in.readLong(),
        in.readInt(),
        in.readLong(),
        in.readLong());
  }

  Dispute dispute() throws IOException {
    return new Dispute(
        in.readUTF(),
        ItemKind.valueOf(in.readUTF()),
        date(),
        in.readLong(),
        in.readUTF(),
        all(in::readInt));
  }

  private LocalDate date() throws IOException {
    return LocalDate.ofEpochDay(in.readLong());
  }
}
