package io.tallystick.query;

import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SideKind;
import io.tallystick.batch.SideNames;
import io.tallystick.batch.SideReader;
import io.tallystick.batch.SubmittingKeys;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.settlement.Views.TransferRow;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds names, notes, fulfilments and submitting keys to records. Thread-safe.
 *
 * <p>They are in a batch's side section, which can only be checked and parsed as a whole: up to 1
 * MiB for one note. Lookups of neighbouring transfers therefore share the recently read sections.
 */
final class AnnotatedRows {
  /** A parsed section takes at most 3 MiB. */
  private static final int SECTIONS_KEPT = 8;

  private final SealedBatchStore store;

  /** By height, least recently used first. Guarded by itself. */
  private final Map<Long, Section> recent = new LinkedHashMap<>(2 * SECTIONS_KEPT, 1, true);

  /** Never changed once it has been read; both parts are empty if the batch is not annotated. */
  private record Section(BatchHeader header, SideNames side, SubmittingKeys keys) {}

  AnnotatedRows(SealedBatchStore store) {
    this.store = store;
  }

  List<TransferRow> of(List<TransferRow> rows) {
    return rows.stream().map(this::annotated).toList();
  }

  private TransferRow annotated(TransferRow row) {
    int type = StoredRecord.type(row.record(), 0);
    if (type == RecordType.PARTICIPANT_CHANGED || type == RecordType.KEY_CHANGED) {
      return row.with(null, null, (int) StoredRecord.incarnation(row.record(), 0));
    }
    Section section = section(row.height());
    if (!section.header.isAnnotated()) {
      return row;
    }
    int position = (int) (row.number() - section.header.firstRecord());
    byte[] note = section.side.value(position, SideKind.NOTE);
    boolean transfer = type == RecordType.TRANSFER_CREATED || type == RecordType.TRANSFER_REFUSED;
    boolean signed = transfer && StoredRecord.submitter(row.record(), 0) != 0;
    byte[] fulfilment = section.side.value(position, SideKind.FULFILMENT);
    return (fulfilment == null ? row : row.withFulfilment(fulfilment))
        .with(
            transfer ? name(section.side, position) : null,
            note == null ? null : new String(note, StandardCharsets.UTF_8),
            signed ? section.keys.at(position) : 0);
  }

  private Section section(long height) {
    synchronized (recent) {
      Section known = recent.get(height);
      if (known != null) {
        return known;
      }
    }
    Section section = read(height);
    synchronized (recent) {
      recent.put(height, section);
      if (recent.size() > SECTIONS_KEPT) {
        recent.remove(recent.keySet().iterator().next());
      }
    }
    return section;
  }

  private Section read(long height) {
    BatchHeader header = BatchHeader.decode(store.readHeader(height), 0);
    Section section = new Section(header, new SideNames(), new SubmittingKeys());
    if (header.isAnnotated()) {
      byte[] bytes = store.readSide(height);
      section.side.take(SideReader.ofChecked(bytes), 0, header.recordCount());
      section.keys.read(SideReader.ofChecked(bytes));
    }
    return section;
  }

  private static String name(SideNames side, int position) {
    byte[] name = new byte[side.length(position)];
    if (name.length == 0) {
      return null;
    }
    side.copy(position, name, 0);
    return new String(name, StandardCharsets.UTF_8);
  }
}
