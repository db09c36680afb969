package io.tallystick.nostro.match;

import java.io.DataOutput;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the books of a nostro account for a snapshot, which {@link BooksReader} reads. A payment
 * is written once and then named by its position. So are payers and placements, which most payments
 * share.
 */
public final class BooksWriter {
  private final DataOutput out;
  private final Map<BankPayment, Integer> payments = new IdentityHashMap<>();
  private final Map<Payer, Integer> payers = new HashMap<>();
  private final Map<Placement, Integer> placements = new HashMap<>();

  /** Writes one value. */
  public interface Writer<T> {
    void write(T value) throws IOException;
  }

  public BooksWriter(DataOutput out) {
    this.out = out;
  }

  DataOutput out() {
    return out;
  }

  /** Gives a payment its position. */
  void add(BankPayment payment) {
    payments.put(payment, payments.size());
  }

  /** Writes the number of some values, then each. */
  <T> void all(Collection<T> values, Writer<T> writer) throws IOException {
    out.writeInt(values.size());
    for (T value : values) {
      writer.write(value);
    }
  }

  /** Names payments of the books, which must have been written before. */
  public void payments(Collection<BankPayment> some) throws IOException {
    all(some, payment -> out.writeInt(payments.get(payment)));
  }

  void statements(List<Statement> some) throws IOException {
    all(some, statement -> out.writeInt(statement.number()));
  }

  /** Writes texts in their order. */
  public void texts(Collection<String> texts) throws IOException {
    all(texts, out::writeUTF);
  }

  /** Writes all keys, then all values. */
  public <T> void map(Map<String, T> map, Writer<T> writer) throws IOException {
    texts(map.keySet());
    for (T value : map.values()) {
      writer.write(value);
    }
  }

  void report(Report report) throws IOException {
    out.writeByte(BooksReader.SOURCES.indexOf(report.source()));
    out.writeLong(report.amount());
    out.writeInt(report.bookingDay());
    out.writeInt(report.valueDay());
    out.writeInt(report.reportedDay());
    report.references().write(out);
    Payer payer = report.payer();
    if (isFirstUse(payers, payer)) {
      out.writeLong(payer.account());
      out.writeLong(payer.bank());
      out.writeUTF(payer.name());
      out.writeUTF(payer.member());
    }
    out.writeBoolean(report.isReversal());
    out.writeLong(report.fingerprint());
  }

  void placement(Placement placement) throws IOException {
    if (isFirstUse(placements, placement)) {
      out.writeUTF(placement.place().name());
      out.writeUTF(placement.subject());
      out.writeUTF(placement.remark());
      out.writeBoolean(placement.isAlarm());
      out.writeInt(Report.day(placement.valueDate()));
    }
  }

  void head(StatementHead head) throws IOException {
    out.writeUTF(head.name());
    out.writeInt(head.page());
    out.writeLong(head.opened().toEpochDay());
    out.writeLong(head.opening());
    out.writeLong(head.closed().toEpochDay());
    out.writeLong(head.closing());
    out.writeInt(head.count());
    out.writeLong(head.digest());
    out.writeLong(head.splitDigest());
  }

  void dispute(Dispute dispute) throws IOException {
    out.writeUTF(dispute.key());
    out.writeUTF(dispute.kind().name());
    out.writeLong(dispute.day().toEpochDay());
    out.writeLong(dispute.amount());
    out.writeUTF(dispute.what());
    all(dispute.rivals(), out::writeInt);
  }

  /** Writes the position of a value. */
  private <T> boolean isFirstUse(Map<T, Integer> positions, T value) throws IOException {
    Integer known = positions.putIfAbsent(value, positions.size());
    out.writeInt(known == null ? positions.size() - 1 : known);
    return known == null;
  }
}
