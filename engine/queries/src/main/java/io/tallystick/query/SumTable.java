package io.tallystick.query;

import io.tallystick.base.TallystickException;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.SumGrouping;
import io.tallystick.settlement.SumRow;
import io.tallystick.settlement.Views.AccountRow;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Adds up posted transfers by ledger and group. Holds and voids move no money and are left out. */
final class SumTable implements TransferScan.Visitor {
  static final int GROUPS_MAX = 10_000;

  private static final int MOVES_NOTHING =
      TransferFlags.PENDING | TransferFlags.VOID_PENDING_TRANSFER;

  /**
   * An account's id, or in {@code low} a code or the first day of a period as days since 1970.
   * Comparable, so that ids chosen to collide do not slow the hash table.
   */
  record Group(int ledger, long high, long low) implements Comparable<Group> {
    @Override
    public int compareTo(Group other) {
      int order = Integer.compareUnsigned(ledger, other.ledger);
      order = order != 0 ? order : Long.compareUnsigned(high, other.high);
      return order != 0 ? order : Long.compareUnsigned(low, other.low);
    }
  }

  /** A sum as {@code carries} * 2^63 + {@code rest}. */
  private static final class Total {
    long count;
    long carries;
    long rest;

    void add(long amount) {
      count++;
      long sum = rest + amount;
      carries += sum >>> 63;
      rest = sum & Long.MAX_VALUE;
    }

    BigInteger sum() {
      return BigInteger.valueOf(carries).shiftLeft(63).add(BigInteger.valueOf(rest));
    }
  }

  private final SumGrouping grouping;
  private final ZoneId zone;
  private final Map<Group, Total> totals = new HashMap<>();

  /** The period of the previous transfer, which most transfers share; its end is exclusive. */
  private long periodFromSecond;

  private long periodToSecond;
  private long periodDay;

  SumTable(SumGrouping grouping, ZoneId zone) {
    this.grouping = grouping;
    this.zone = zone;
  }

  /**
   * Adds a created transfer.
   *
   * @throws TallystickException {@code groups_too_many} (UNPROCESSABLE)
   */
  @Override
  public boolean take(long number, byte[] bytes, int at) {
    if ((TransferRequest.flags(bytes, at) & MOVES_NOTHING) == 0) {
      totals
          .computeIfAbsent(group(bytes, at), absent -> new Total())
          .add(StoredRecord.actualAmount(bytes, at));
    }
    if (totals.size() > GROUPS_MAX) {
      throw ProtocolError.GROUPS_TOO_MANY.error(
          "The sums have more than "
              + GROUPS_MAX
              + " groups. Narrow the conditions or choose another group_by.");
    }
    return true;
  }

  private Group group(byte[] bytes, int at) {
    int ledger = TransferRequest.ledger(bytes, at);
    return switch (grouping) {
      case NONE -> new Group(ledger, 0, 0);
      case CODE -> new Group(ledger, 0, TransferRequest.code(bytes, at));
      case DAY, MONTH -> new Group(ledger, 0, period(StoredRecord.timestamp(bytes, at)));
      case DEBIT_ACCOUNT ->
          new Group(
              ledger,
              TransferRequest.debitAccountIdHigh(bytes, at),
              TransferRequest.debitAccountIdLow(bytes, at));
      case CREDIT_ACCOUNT ->
          new Group(
              ledger,
              TransferRequest.creditAccountIdHigh(bytes, at),
              TransferRequest.creditAccountIdLow(bytes, at));
    };
  }

  private long period(long timestampNs) {
    long second = TimeUnit.NANOSECONDS.toSeconds(timestampNs);
    if (second < periodFromSecond || second >= periodToSecond) {
      LocalDate day = LocalDate.ofInstant(Instant.ofEpochSecond(second), zone);
      LocalDate first = grouping == SumGrouping.DAY ? day : day.withDayOfMonth(1);
      LocalDate next = grouping == SumGrouping.DAY ? first.plusDays(1) : first.plusMonths(1);
      periodFromSecond = first.atStartOfDay(zone).toEpochSecond();
      periodToSecond = next.atStartOfDay(zone).toEpochSecond();
      periodDay = first.toEpochDay();
    }
    return periodDay;
  }

  /** All groups, by ledger and then ascending. */
  List<Group> groups() {
    return totals.keySet().stream().sorted().toList();
  }

  /** The sum of one group; {@code account} is null unless the group is one. */
  SumRow row(Group group, AccountRow account) {
    String text =
        switch (grouping) {
          case CODE -> Long.toString(group.low());
          case DAY -> LocalDate.ofEpochDay(group.low()).toString();
          case MONTH -> YearMonth.from(LocalDate.ofEpochDay(group.low())).toString();
          case NONE, DEBIT_ACCOUNT, CREDIT_ACCOUNT -> null;
        };
    Total total = totals.get(group);
    return new SumRow(group.ledger(), text, account, total.count, total.sum());
  }
}
