package io.tallystick.query;

import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SideNames;
import io.tallystick.batch.SideReader;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds names, notes, fulfilments and submitting keys to records. Thread-safe.
 *
 * <p>They are in a batch's side section, whose checksum covers all of it. So the first read of a
 * batch takes the whole section, and keeps a {@link SideIndex} for later ones.
 */
final class AnnotatedRows {
  /** A part takes 12 bytes: 12 MiB for the indexes of about 30 million records. */
  private static final int PARTS_KEPT = 1 << 20;

  /** Memory of an index without parts, in parts. */
  private static final int INDEX_OVERHEAD = 16;

  private final SealedBatchStore store;

  /** By height, least recently used first. Guarded by itself. */
  private final Map<Long, SideIndex> recent = new LinkedHashMap<>(16, 0.75f, true);

  /** Guarded by {@link #recent}. */
  private int partsKept;

  /** The items of {@link SideIndex#PART_RECORDS} records. */
  private record Part(long height, SideIndex index, int number, byte[] items) {
    boolean has(TransferRow row) {
      return row.height() == height
          && index.position(row.number()) / SideIndex.PART_RECORDS == number;
    }
  }

  AnnotatedRows(SealedBatchStore store) {
    this.store = store;
  }

  List<TransferRow> of(List<TransferRow> rows) {
    List<TransferRow> annotated = new ArrayList<>(rows.size());
    Part part = null;
    for (TransferRow row : rows) {
      int type = StoredRecord.type(row.record(), 0);
      if (type == RecordType.PARTICIPANT_CHANGED || type == RecordType.KEY_CHANGED) {
        annotated.add(row.with(null, null, (int) StoredRecord.incarnation(row.record(), 0)));
      } else {
        part = part != null && part.has(row) ? part : partOf(row);
        annotated.add(annotated(row, type, part));
      }
    }
    return annotated;
  }

  private static TransferRow annotated(TransferRow row, int type, Part part) {
    int position = part.index().position(row.number());
    int key = part.index().keyBefore(part.number());
    String name = null;
    String note = null;
    TransferRow complete = row;
    SideReader side = SideReader.ofChecked(part.items());
    while (side.nextBelow(position + 1)) {
      if (side.kind() == SideKind.SUBMITTER) {
        key = SideNames.submitterAt(side);
      } else if (side.index() == position && side.kind() == SideKind.NAME) {
        name = side.text();
      } else if (side.index() == position && side.kind() == SideKind.NOTE) {
        note = side.text();
      } else if (side.index() == position && side.kind() == SideKind.FULFILMENT) {
        complete = row.withFulfilment(side.value());
      }
    }
    boolean transfer = type == RecordType.TRANSFER_CREATED || type == RecordType.TRANSFER_REFUSED;
    boolean signed = transfer && StoredRecord.submitter(row.record(), 0) != 0;
    return complete.with(transfer ? name : null, note, signed ? key : 0);
  }

  private Part partOf(TransferRow row) {
    long height = row.height();
    SideIndex index = index(height);
    int part = index.position(row.number()) / SideIndex.PART_RECORDS;
    byte[] items = store.readSideUnchecked(height, index.offset(part), index.length(part));
    // The store checks the whole section, and names the damaged file.
    return new Part(
        height,
        index,
        part,
        index.isIntact(part, items) ? items : index.cut(part, store.readSide(height)));
  }

  private SideIndex index(long height) {
    synchronized (recent) {
      SideIndex known = recent.get(height);
      if (known != null) {
        return known;
      }
    }
    BatchHeader header = BatchHeader.decode(store.readHeader(height), 0);
    byte[] section = header.isAnnotated() ? store.readSide(height) : new byte[0];
    SideIndex index = new SideIndex(header.firstRecord(), header.recordCount(), section);
    keep(height, index);
    return index;
  }

  private void keep(long height, SideIndex index) {
    synchronized (recent) {
      if (recent.putIfAbsent(height, index) == null) {
        partsKept += INDEX_OVERHEAD + index.parts();
      }
      Iterator<SideIndex> oldestFirst = recent.values().iterator();
      while (partsKept > PARTS_KEPT) {
        partsKept -= INDEX_OVERHEAD + oldestFirst.next().parts();
        oldestFirst.remove();
      }
    }
  }
}
