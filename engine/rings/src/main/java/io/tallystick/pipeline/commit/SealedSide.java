package io.tallystick.pipeline.commit;

import io.tallystick.base.LittleEndian;
import io.tallystick.batch.EntryReader;
import io.tallystick.batch.SideNames;
import io.tallystick.batch.SideReader;
import io.tallystick.batch.SideWriter;
import io.tallystick.batch.SubmittingKeys;
import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.ValuesBeside;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.BodyKind;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;

/** Builds the side section of a sealed batch from its entry and the results. Reused. */
final class SealedSide {
  private final SideWriter side = new SideWriter();
  private final SubmittingKeys submitters = new SubmittingKeys();
  private final byte[] name = new byte[Id.NAME_CHARS_MAX];
  private final byte[] key = new byte[SideKind.SUBMITTER_BYTES];
  private boolean annotated;

  byte[] bytes() {
    return side.bytes();
  }

  int length() {
    return side.length();
  }

  /** Whether it contains items that format version 1 does not support. */
  boolean isAnnotated() {
    return annotated;
  }

  /** Builds the section. The entry's readers must be at their start, and are reset afterwards. */
  void gather(EntryReader entry, ApplyOutput output) {
    submitters.clear();
    if (entry.isAnnotated()) {
      findSubmitters(entry, output);
      entry.rewind();
    }
    side.clear();
    entry.salt().ifPresent(side::addSalt);
    annotated = submitters.count() > 0;
    int run = 0;
    Iterator<ValuesBeside.Value> values = output.beside().iterator();
    ValuesBeside.Value next = values.hasNext() ? values.next() : null;
    for (int position = 0; position < output.recordCount(); position++) {
      addName(output, position);
      if (run < submitters.count() && submitters.position(run) == position) {
        LittleEndian.putInt(key, 0, submitters.key(run++));
        side.add(SideKind.SUBMITTER, position, key, 0, key.length);
      }
      while (next != null && next.row() == position) {
        side.add(next.kind(), position, next.bytes(), 0, next.bytes().length);
        annotated |= next.kind() == SideKind.NOTE;
        next = values.hasNext() ? values.next() : null;
      }
    }
  }

  private void findSubmitters(EntryReader entry, ApplyOutput output) {
    SideReader items = entry.side();
    while (entry.nextBody()) {
      int first = entry.bodyFirstEvent();
      int below = first + entry.bodyRows();
      int submitter = 0;
      while (items.nextBelow(below)) {
        if (items.index() == first && items.kind() == SideKind.SUBMITTER) {
          submitter = SideNames.submitterAt(items);
        }
      }
      if (submitter != 0 && entry.bodyKind() == BodyKind.TRANSFERS.wireNumber()) {
        addSubmitter(output, first, below, submitter);
      }
    }
  }

  /** Adds the key from the first record that the body created, if any. */
  private void addSubmitter(ApplyOutput output, int firstEvent, int belowEvent, int submitter) {
    for (int event = firstEvent; event < belowEvent; event++) {
      if (!output.withoutNumber(event)) {
        submitters.add((int) (output.numbers()[event] - output.firstNumber()), submitter);
        return;
      }
    }
  }

  private void addName(ApplyOutput output, int position) {
    int length = output.length(position);
    if (length > 0) {
      output.copy(position, name, 0);
      side.add(SideKind.NAME, position, name, 0, length);
      int type = StoredRecord.type(output.records(), position * StoredRecord.BYTES);
      annotated |= type != RecordType.ACCOUNT_CREATED || !isEarly(length);
    }
  }

  private boolean isEarly(int length) {
    return Id.isEarlyName(new String(name, 0, length, StandardCharsets.UTF_8));
  }
}
