package io.tallystick.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.SeedSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class UnitBatcherTest {
  private static final HistoryRow HISTORY = TestJournal.group("batcher");

  private static JournalPosition after(MadeHistory local, long unit) {
    return unit == 0
        ? HISTORY.start()
        : new JournalPosition(unit, local.unit(unit).lastHeight(), local.unit(unit).lastHash());
  }

  @Test
  void aWriteHoldsAtMost4MibOfEncodedUnitsAndALargerUnitGoesAlone() {
    // Each unit has 1 MiB, and about 0.6 MiB once it is encoded.
    MadeHistory megabytes = new MadeHistory(HISTORY, 349_522, 20);
    List<EncodedUnit> write = new UnitBatcher(megabytes).next(after(megabytes, 0));
    assertThat(write).hasSize(6);
    assertThat(write.stream().mapToInt(unit -> unit.bytes().length).sum())
        .isLessThanOrEqualTo(4 << 20);
    for (EncodedUnit unit : write) {
      assertThat(JournalUnitCodec.decode(unit.bytes())).isEqualTo(megabytes.unit(unit.number()));
    }
    MadeHistory large = new MadeHistory(HISTORY, 3_500_000, 3);
    assertThat(new UnitBatcher(large).next(after(large, 0))).hasSize(1);
  }

  @Test
  void theWriterHasNotCaughtUpWhileItsWritesAreFull() {
    MadeHistory local = new MadeHistory(HISTORY, 349_522, 10);
    UnitBatcher batcher = new UnitBatcher(local);
    assertThat(batcher.next(after(local, 0))).hasSize(6);
    assertThat(batcher.hasCaughtUp()).isFalse();
    assertThat(batcher.next(after(local, 6))).hasSize(4);
    assertThat(batcher.hasCaughtUp()).isTrue();
  }

  /** Reading and building a unit of one megabyte takes milliseconds. */
  @Test
  void aUnitThatWasReadForOneWriteIsNotReadAgainForTheNext() {
    MadeHistory local = new MadeHistory(HISTORY, 349_522, 20);
    List<Long> read = new ArrayList<>();
    UnitBatcher batcher =
        new UnitBatcher(
            new UnitSource() {
              @Override
              public Optional<JournalUnit> unitAfter(long lastHeight, long nextUnitNumber) {
                read.add(nextUnitNumber);
                return local.unitAfter(lastHeight, nextUnitNumber);
              }

              @Override
              public Optional<byte[]> hashAt(long height) {
                return local.hashAt(height);
              }
            });
    List<Long> written = new ArrayList<>();
    JournalPosition position = after(local, 0);
    for (int write = 0; write < 4; write++) {
      for (EncodedUnit unit : batcher.next(position)) {
        written.add(unit.number());
        position = position.advance(unit);
      }
    }
    assertThat(written).hasSize(20).isSorted().doesNotHaveDuplicates();
    assertThat(read.subList(0, 20)).isEqualTo(written);
  }

  @ParameterizedTest
  @SeedSource(few = 100, many = 500)
  void writesFollowEachOtherWithoutGapAndNeverCrossAPartition(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    check(random.nextInt(451), random.nextInt(451));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "0, 450",
    "450, 0",
    "450, 450",
    "99, 100",
    "100, 100",
    "100, 200",
    "199, 201"
  })
  void theSameHoldsAtTheEdges(int from, int closed) {
    check(from, closed);
  }

  private static void check(int from, int closed) {
    MadeHistory local = new MadeHistory(HISTORY, 10, Math.max(from, closed));
    UnitBatcher batcher = new UnitBatcher(local);
    var units = batcher.next(after(local, from));
    long until = Math.min(Math.max(from, closed), (from / 100 + 1) * 100L);
    assertThat(units).hasSize((int) (until - from));
    assertThat(batcher.hasCaughtUp()).isEqualTo(until < (from / 100 + 1) * 100L);
    JournalPosition position = after(local, from);
    for (EncodedUnit unit : units) {
      position = position.advance(unit);
      assertThat(MessagesTable.partitionOf(unit.number())).isEqualTo(from / 100);
    }
  }
}
