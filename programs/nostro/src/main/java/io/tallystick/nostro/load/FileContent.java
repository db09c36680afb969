package io.tallystick.nostro.load;

import io.tallystick.base.ErrorKind;
import io.tallystick.nostro.booking.PackedEntry;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.BankMessages;
import io.tallystick.nostro.message.OrderReturn;
import io.tallystick.nostro.message.OrderStatus;
import io.tallystick.nostro.message.RecallAnswer;
import io.tallystick.nostro.message.ReportHead;
import io.tallystick.nostro.message.ReportKind;
import io.tallystick.nostro.message.StatementBalances;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.orderbook.OrderAnswers;
import io.tallystick.nostro.orderbook.OrderAnswers.OrderAnswer;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.error.ProgramError;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All messages of a file, read before any is booked. Refuses accounts that the table does not name.
 */
final class FileContent implements BankMessages {
  /** Heap for the reports, indexes and books of one payment, with room for the collector. */
  private static final int PAYMENT_BYTES = 1_200;

  private final BankTables tables;
  private final long heapBytesMax = Runtime.getRuntime().maxMemory();
  private final Map<Nostro, List<Page>> statements = new LinkedHashMap<>();
  private final Map<Nostro, List<Page>> notices = new LinkedHashMap<>();
  private final List<Function<OrderAnswers, OrderAnswer>> answers = new ArrayList<>();
  private Optional<Begun> current = Optional.empty();
  private final List<byte[]> entries = new ArrayList<>();
  private long sum;
  private long heapBytes;

  /** The report whose entries are being read. */
  private record Begun(ReportHead head, Nostro nostro) {}

  FileContent(BankTables tables) {
    this.tables = tables;
  }

  Map<Nostro, List<Page>> statements() {
    return statements;
  }

  Map<Nostro, List<Page>> notices() {
    return notices;
  }

  /** Each records one answer to an order. */
  List<Function<OrderAnswers, OrderAnswer>> answers() {
    return answers;
  }

  @Override
  public void begin(ReportHead report) {
    current = Optional.of(new Begun(report, tables.ofAccount(report.account(), report.currency())));
    entries.clear();
    sum = 0;
  }

  @Override
  public ZoneId zone() {
    return current.orElseThrow().nostro().zone();
  }

  @Override
  public void entry(BankEntry entry) {
    if (entry.isBooked()) {
      sum = Page.add(sum, entry.signed());
      byte[] packed = PackedEntry.pack(entry);
      entries.add(packed);
      heapBytes += packed.length + PAYMENT_BYTES * (1L + entry.details().size());
      if (heapBytes > heapBytesMax) {
        throw ProgramError.FILE_TOO_LARGE
            .as(ErrorKind.TOO_LARGE)
            .error(
                "the file has more entries than fit a heap of "
                    + (heapBytesMax >> 20)
                    + " MiB: load its statements one by one, or raise -Xmx in TALLYSTICK_JAVA_OPTS");
      }
    }
  }

  @Override
  public void end(StatementBalances balances) {
    Stream.concat(balances.opening().stream(), balances.closing().stream())
        .forEach(balance -> Page.add(0, balance.amount()));
    Begun report = current.orElseThrow();
    (report.head().kind() == ReportKind.STATEMENT ? statements : notices)
        .computeIfAbsent(report.nostro(), one -> new ArrayList<>())
        .add(new Page(report.nostro(), report.head(), balances, List.copyOf(entries), sum));
  }

  @Override
  public void status(OrderStatus status) {
    answers.add(orders -> orders.record(status));
  }

  @Override
  public void returned(OrderReturn money) {
    answers.add(orders -> orders.record(money));
  }

  @Override
  public void resolved(RecallAnswer answer) {
    answers.add(orders -> orders.record(answer));
  }
}
