package io.tallystick.persistence.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.TemporaryFolder;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;

/** An id index in its own folder; {@link #low} derives the ids of its records. */
abstract class IndexCase {
  final TemporaryFolder folder = new TemporaryFolder();
  final AtomicReference<String> dropped = new AtomicReference<>();
  final AtomicReference<TallystickException> failed = new AtomicReference<>();
  final AtomicInteger refusals = new AtomicInteger();
  volatile long bytesFree = Long.MAX_VALUE;
  final IndexEvents events =
      new IndexEvents() {
        @Override
        public void dropped(long coveredThrough, String reason) {
          dropped.set(coveredThrough + ": " + reason);
        }

        @Override
        public void failed(TallystickException failure) {
          failed.set(failure);
        }

        @Override
        public boolean hasRoom(long bytes) {
          boolean room = bytes <= bytesFree;
          refusals.addAndGet(room ? 0 : 1);
          return room;
        }
      };

  @AfterEach
  void removeFolder() {
    folder.close();
  }

  IdIndex open(int table, long records, DurableRecords durable, FileAccess files) {
    return IdIndex.open(
        folder.path(), new IndexSettings(table, 4, 100, true), records, durable, events, files);
  }

  IdIndex open(int table, long records) {
    return open(table, records, number -> {}, FileAccess.standard());
  }

  /** The id of a record in these tests. */
  static long low(long number) {
    return EntryFormat.mix(number + 1);
  }

  static boolean matches(int kind, long number, long high, long low) {
    return kind == 0 && low(number) == low && high == number;
  }

  static void insert(IdIndex index, long from, long to) {
    for (long number = from; number < to; number++) {
      index.insert(0, number, low(number), number);
    }
  }

  static void assertHas(IdIndex index, long from, long to) {
    for (long number = from; number < to; number++) {
      assertEquals(number, index.find(0, number, low(number), Long.MAX_VALUE, IndexCase::matches));
    }
  }
}
