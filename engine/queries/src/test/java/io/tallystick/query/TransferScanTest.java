package io.tallystick.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.SeedSource;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.AmountRange;
import io.tallystick.settlement.SumGrouping;
import io.tallystick.settlement.SumRow;
import io.tallystick.settlement.TransferFilter;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.TransferRow;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares sums and searches by amount with plain loops over all records. */
class TransferScanTest {
  private static final long[] BOUNDS = {0, 1, 3_820, 5_000, 5_001, Long.MAX_VALUE};

  /** Account n belongs to owner n. */
  private static final TransferScan.Owners OWNERS =
      steps ->
          steps.stream()
              .map(
                  step ->
                      new TransferRow(
                          step.record(),
                          step.number(),
                          0,
                          null,
                          null,
                          (int) TransferRequest.debitAccountIdLow(step.record(), 0),
                          0))
              .toList();

  @TempDir Path folder;

  private record Total(long count, BigInteger sum) {
    Total plus(Total other) {
      return new Total(count + other.count, sum.add(other.sum));
    }
  }

  @ParameterizedTest
  @SeedSource(few = 4, many = 20)
  void pagesAddUpToThoseOfAPlainLoopWhileTransfersArrive(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    try (SettledByChance settled = new SettledByChance(folder, random)) {
      settled.add(900);
      try (TransferColumns columns = open(settled)) {
        int groups = 0;
        for (int i = 0; i < 150; i++) {
          TransferFilter filter = filter(settled.filter(), random);
          TransferPages pages =
              pages(columns, settled, 1 + random.nextInt(random.nextBoolean() ? 12 : 999));
          Map<Long, byte[]> expected = plain(settled, filter);
          assertThat(numbers(pages, filter))
              .as("%s", filter)
              .containsExactlyElementsOf(expected.keySet());
          SumGrouping grouping = SumGrouping.values()[random.nextInt(SumGrouping.values().length)];
          assertThat(sums(pages, filter, grouping, () -> settled.add(random.nextInt(2))))
              .as("%s %s", grouping, filter)
              .isEqualTo(plainSums(expected.values(), grouping));
          groups += plainSums(expected.values(), grouping).size();
        }
        assertThat(groups).isGreaterThan(100);
      }
    }
  }

  @Test
  void cursorsRevealNothingAboutHiddenTransfers() {
    try (SettledByChance settled = new SettledByChance(folder, new SplittableRandom(1))) {
      settled.add(900);
      try (TransferColumns columns = open(settled)) {
        Set<String> cursors = new HashSet<>();
        for (long least : BOUNDS) {
          for (int code = 1; code <= 3; code++) {
            TransferFilter filter =
                new TransferFilter(
                    null,
                    null,
                    null,
                    code,
                    null,
                    null,
                    null,
                    0,
                    Long.MAX_VALUE,
                    null,
                    5,
                    row -> false,
                    new AmountRange(least, Long.MAX_VALUE));
            cursors.add(pages(columns, settled, 10).findByAmount(filter, OWNERS).cursor());
          }
        }
        assertThat(cursors).hasSize(1).doesNotContainNull();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "DAY, UTC, 2026-03-28T23:30:00Z 2026-03-29T22:30:00Z, 2026-03-28 2026-03-29",
    "DAY, Europe/Prague, 2026-03-28T23:00:00Z 2026-03-29T21:59:59.999999999Z, 2026-03-29",
    "DAY, Europe/Prague, 2026-03-29T21:59:59Z 2026-03-29T22:00:00Z, 2026-03-29 2026-03-30",
    "MONTH, -05:00, 2026-03-01T04:59:59Z 2026-03-01T05:00:00Z 2026-04-01T04:00:00Z, 2026-02 2026-03"
  })
  void periodsAreThoseOfTheZone(SumGrouping grouping, String zone, String times, String groups) {
    SumTable table = new SumTable(grouping, ZoneId.of(zone));
    byte[] record = new byte[StoredRecord.BYTES];
    for (String time : times.split(" ", -1)) {
      TransferRequest.timestamp(
          record, 0, Duration.between(Instant.EPOCH, Instant.parse(time)).toNanos());
      table.take(0, record, 0);
    }
    assertThat(table.groups())
        .map(group -> table.row(group, null).group())
        .containsExactly(groups.split(" ", -1));
  }

  @Test
  void moreThanTenThousandGroupsAreRefused() {
    SumTable table = new SumTable(SumGrouping.CODE, ZoneOffset.UTC);
    byte[] record = new byte[StoredRecord.BYTES];
    for (int code = 1; code <= SumTable.GROUPS_MAX; code++) {
      TransferRequest.code(record, 0, code);
      table.take(0, record, 0);
    }
    TransferRequest.code(record, 0, 65_535);
    assertThatThrownBy(() -> table.take(0, record, 0))
        .hasFieldOrPropertyWithValue("code", "groups_too_many");
  }

  private TransferColumns open(SettledByChance settled) {
    return TransferColumns.open(
        folder.resolve("columns"), settled.records()::read, 300, 1, settled, FileAccess.standard());
  }

  private static TransferPages pages(
      TransferColumns columns, SettledByChance settled, int workMax) {
    return new TransferPages(
        columns,
        new SettledRecords(settled.records()::read),
        settled::recordCount,
        () -> settled::keyOf,
        workMax);
  }

  /** Drops conditions, so that more transfers match, and adds amounts and visibility. */
  private static TransferFilter filter(TransferFilter f, SplittableRandom random) {
    boolean narrow = random.nextInt(3) == 0;
    int least = random.nextInt(4);
    return new TransferFilter(
        narrow ? f.userData64() : null,
        narrow ? f.userData32() : null,
        narrow ? f.userData128() : null,
        f.code(),
        f.ledger(),
        f.submitter(),
        f.key(),
        f.fromTimestamp(),
        f.toTimestamp(),
        null,
        f.limit(),
        random.nextBoolean() ? null : row -> row.debitOwner() <= 2,
        new AmountRange(BOUNDS[least], BOUNDS[random.nextInt(least, BOUNDS.length)]));
  }

  private static TransferFilter at(TransferFilter f, String cursor) {
    return new TransferFilter(
        f.userData64(),
        f.userData32(),
        f.userData128(),
        f.code(),
        f.ledger(),
        f.submitter(),
        f.key(),
        f.fromTimestamp(),
        f.toTimestamp(),
        cursor,
        f.limit(),
        f.visible(),
        f.amounts());
  }

  private static Map<Long, byte[]> plain(SettledByChance settled, TransferFilter filter) {
    Map<Long, byte[]> found = new LinkedHashMap<>();
    for (long number : settled.naive(filter)) {
      byte[] record = new SettledRecords(settled.records()::read).effective(number);
      long amount = StoredRecord.actualAmount(record, 0);
      boolean seen = filter.visible() == null || TransferRequest.debitAccountIdLow(record, 0) <= 2;
      if (seen && amount >= filter.amounts().min() && amount <= filter.amounts().max()) {
        found.put(number, record);
      }
    }
    return found;
  }

  private static Map<SumTable.Group, Total> plainSums(
      Collection<byte[]> records, SumGrouping grouping) {
    Map<SumTable.Group, Total> sums = new HashMap<>();
    for (byte[] record : records) {
      int flags = TransferRequest.flags(record, 0);
      LocalDate day =
          LocalDate.ofInstant(
              Instant.EPOCH.plusNanos(StoredRecord.timestamp(record, 0)), ZoneOffset.UTC);
      long low =
          switch (grouping) {
            case NONE -> 0;
            case CODE -> TransferRequest.code(record, 0);
            case DAY -> day.toEpochDay();
            case MONTH -> day.withDayOfMonth(1).toEpochDay();
            case DEBIT_ACCOUNT -> TransferRequest.debitAccountIdLow(record, 0);
            case CREDIT_ACCOUNT -> TransferRequest.creditAccountIdLow(record, 0);
          };
      if (flags == 0 || flags == TransferFlags.POST_PENDING_TRANSFER) {
        sums.merge(
            new SumTable.Group(
                TransferRequest.ledger(record, 0),
                grouping == SumGrouping.CREDIT_ACCOUNT ? -1 : 0,
                low),
            new Total(1, BigInteger.valueOf(StoredRecord.actualAmount(record, 0))),
            Total::plus);
      }
    }
    return sums;
  }

  private static List<Long> numbers(TransferPages pages, TransferFilter filter) {
    List<Long> numbers = new ArrayList<>();
    String cursor = null;
    do {
      Page<HistoryWalk.Step> page = pages.findByAmount(at(filter, cursor), OWNERS);
      assertThat(page.rows()).hasSizeLessThanOrEqualTo(filter.limit());
      page.rows().forEach(step -> numbers.add(step.number()));
      cursor = page.cursor();
    } while (cursor != null);
    return numbers;
  }

  private static Map<SumTable.Group, Total> sums(
      TransferPages pages, TransferFilter filter, SumGrouping grouping, Runnable between) {
    Map<SumTable.Group, Total> sums = new HashMap<>();
    String cursor = null;
    do {
      SumTable table = new SumTable(grouping, ZoneOffset.UTC);
      cursor = pages.scan(at(filter, cursor), OWNERS, table);
      for (SumTable.Group group : table.groups()) {
        SumRow row = table.row(group, null);
        sums.merge(group, new Total(row.count(), row.sum()), Total::plus);
      }
      between.run();
    } while (cursor != null);
    return sums;
  }
}
