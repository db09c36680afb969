package io.tallystick.ledger;

import io.tallystick.ledger.model.NaiveNotes;
import io.tallystick.protocol.Names;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.member.ValueKind;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A test's settled history: sealed batches, the index over them, and balance entries. */
public final class MemoryLog implements TransferLookup {
  record Sealed(
      long timestamp,
      long firstNumber,
      byte[] records,
      Map<Integer, String> names,
      List<ValuesBeside.Value> beside) {
    int count() {
      return records.length / StoredRecord.BYTES;
    }

    Names nameSource() {
      return namesOf(names, beside);
    }
  }

  private final List<byte[]> records = new ArrayList<>();
  private final Map<List<Long>, Long> index = new HashMap<>();
  private final List<byte[]> balanceEntries = new ArrayList<>();
  final List<Sealed> batches = new ArrayList<>();

  static Names namesOf(Map<Integer, String> names) {
    return namesOf(names, List.of());
  }

  private static Names namesOf(Map<Integer, String> names, List<ValuesBeside.Value> beside) {
    return new Names() {
      @Override
      public int length(int row) {
        return names.getOrDefault(row, "").length();
      }

      @Override
      public void copy(int row, byte[] into, int offset) {
        byte[] name = names.get(row).getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        System.arraycopy(name, 0, into, offset, name.length);
      }

      @Override
      public byte[] value(int row, int kind) {
        return MemberBench.besides(beside).value(row, kind);
      }
    };
  }

  /** Notes by row, in the form in which a body of transfers contains them. */
  static Names notesOf(Map<Integer, String> notes, List<ValuesBeside.Value> others) {
    List<ValuesBeside.Value> values = new ArrayList<>(others);
    notes.forEach(
        (row, note) ->
            values.add(
                new ValuesBeside.Value(
                    row, ValueKind.NOTE, note.getBytes(StandardCharsets.UTF_8))));
    values.sort(
        Comparator.comparingInt(ValuesBeside.Value::row)
            .thenComparingInt(ValuesBeside.Value::kind));
    Map<Integer, String> names = new HashMap<>();
    notes.forEach((row, note) -> names.put(row, NaiveNotes.nameOf(note)));
    return namesOf(names, values);
  }

  /** Names of transfers in all batches, by their ids. */
  Map<BigInteger, String> namesOfTransfers() {
    Map<BigInteger, String> names = new HashMap<>();
    for (Sealed batch : batches) {
      batch.names().forEach((position, name) -> nameOf(batch.records(), position, name, names));
    }
    return names;
  }

  private static void nameOf(byte[] r, int position, String name, Map<BigInteger, String> names) {
    int at = position * StoredRecord.BYTES;
    if (StoredRecord.type(r, at) != RecordType.ACCOUNT_CREATED) {
      names.put(Harness.number(TransferRequest.idHigh(r, at), TransferRequest.idLow(r, at)), name);
    }
  }

  /** Notes of all batches, by transfer id. */
  Map<BigInteger, String> notes() {
    Map<BigInteger, String> notes = new HashMap<>();
    for (Sealed batch : batches) {
      for (ValuesBeside.Value value : batch.beside()) {
        if (value.kind() == ValueKind.NOTE) {
          byte[] r = batch.records();
          int at = value.row() * StoredRecord.BYTES;
          notes.put(
              Harness.number(TransferRequest.idHigh(r, at), TransferRequest.idLow(r, at)),
              new String(value.bytes(), StandardCharsets.UTF_8));
        }
      }
    }
    return notes;
  }

  public void seal(long timestamp, ApplyOutput out) {
    byte[] bytes = Arrays.copyOf(out.records(), out.recordCount() * StoredRecord.BYTES);
    Map<Integer, String> names = new HashMap<>();
    for (int i = 0; i < out.recordCount(); i++) {
      if (out.length(i) > 0) {
        byte[] name = new byte[out.length(i)];
        out.copy(i, name, 0);
        names.put(i, new String(name, java.nio.charset.StandardCharsets.US_ASCII));
      }
      add(Arrays.copyOfRange(bytes, i * StoredRecord.BYTES, (i + 1) * StoredRecord.BYTES));
    }
    for (int i = 0; i < out.balanceEntryCount(); i++) {
      int at = i * BalanceEntry.BYTES;
      balanceEntries.add(Arrays.copyOfRange(out.balanceEntries(), at, at + BalanceEntry.BYTES));
    }
    batches.add(new Sealed(timestamp, out.firstNumber(), bytes, names, List.copyOf(out.beside())));
  }

  private void add(byte[] r) {
    long number = records.size();
    records.add(r);
    int type = StoredRecord.type(r, 0);
    if (type == RecordType.TRANSFER_CREATED || type == RecordType.TRANSFER_REFUSED) {
      put(TRANSFER, TransferRequest.idHigh(r, 0), TransferRequest.idLow(r, 0), number);
    }
    int flags = TransferRequest.flags(r, 0);
    boolean resolves =
        type == RecordType.PENDING_EXPIRED
            || (type == RecordType.TRANSFER_CREATED
                && (flags
                        & (TransferFlags.POST_PENDING_TRANSFER
                            | TransferFlags.VOID_PENDING_TRANSFER))
                    != 0);
    if (resolves) {
      put(
          RESOLUTION,
          TransferRequest.pendingIdHigh(r, 0),
          TransferRequest.pendingIdLow(r, 0),
          number);
    }
  }

  private void put(long kind, long high, long low, long number) {
    Long before = index.put(List.of(kind, high, low), number);
    if (before != null) {
      throw new AssertionError("an id has two records: " + before + " and " + number);
    }
  }

  @Override
  public long find(int kind, long idHigh, long idLow) {
    return index.getOrDefault(List.of((long) kind, idHigh, idLow), NONE);
  }

  @Override
  public void read(long number, byte[] into, int offset) {
    System.arraycopy(records.get((int) number), 0, into, offset, StoredRecord.BYTES);
  }

  public byte[] record(long number) {
    return records.get((int) number);
  }

  public int size() {
    return records.size();
  }

  void readBalanceEntry(long entry, byte[] into, int offset) {
    System.arraycopy(balanceEntries.get((int) entry), 0, into, offset, BalanceEntry.BYTES);
  }

  int balanceEntries() {
    return balanceEntries.size();
  }
}
