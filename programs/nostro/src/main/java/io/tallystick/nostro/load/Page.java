package io.tallystick.nostro.load;

import io.tallystick.base.ErrorKind;
import io.tallystick.nostro.booking.PackedEntry;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.ReportFormat;
import io.tallystick.nostro.message.ReportHead;
import io.tallystick.nostro.message.ReportKind;
import io.tallystick.nostro.message.StatementBalances;
import io.tallystick.nostro.message.StatementBalances.Balance;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.file.IsoText;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.tables.TableError;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * A notice, a statement or some of its pages, as read from a file.
 *
 * @param entries the booked ones, {@linkplain PackedEntry packed}
 * @param sum of the entries, in minor units
 */
record Page(
    Nostro nostro, ReportHead head, StatementBalances balances, List<byte[]> entries, long sum) {
  /** Far above any account, and low enough that no sum of amounts and balances overflows. */
  private static final long AMOUNT_MAX = Long.MAX_VALUE / 8;

  /** Adds an amount to a sum, or refuses the file. */
  static long add(long sum, long amount) {
    if (Math.abs(amount) > AMOUNT_MAX || Math.abs(sum + amount) > AMOUNT_MAX) {
      throw TableError.AMOUNT_TOO_LARGE
          .as(ErrorKind.UNPROCESSABLE)
          .error(
              "amounts and their sums are limited to %s minor units: ask the bank for a correct file"
                  .formatted(AMOUNT_MAX));
    }
    return sum + amount;
  }

  /** Consecutive pages as one. */
  static Page join(List<Page> pages) {
    Page first = pages.get(0);
    Page last = pages.get(pages.size() - 1);
    ReportHead head = first.head;
    return new Page(
        first.nostro,
        new ReportHead(
            head.kind(),
            head.id(),
            head.account(),
            head.currency(),
            head.page(),
            head.number(),
            last.head.hasMorePages(),
            head.format()),
        new StatementBalances(
            pages.stream().flatMap(page -> page.balances.opening().stream()).findFirst(),
            pages.stream()
                .flatMap(page -> page.balances.closing().stream())
                .reduce((earlier, later) -> later),
            first.balances.isOpeningIntermediate(),
            last.balances.isClosingIntermediate()),
        pages.stream().flatMap(page -> page.entries.stream()).toList(),
        pages.stream().mapToLong(Page::sum).reduce(0, Page::add));
  }

  /** For messages only. */
  String name() {
    String number = head.number().replaceFirst("^0+(?=.)", "");
    return "statement " + (number.isEmpty() ? head.id() : number);
  }

  /** The amounts of its entries, negative for debits. */
  LongStream amounts() {
    return entries.stream().map(PackedEntry::unpack).mapToLong(BankEntry::signed);
  }

  /** Whether its header says that it is one of several pages. */
  boolean isPaged() {
    return head.isIso() && (head.page() > 1 || head.hasMorePages());
  }

  /** Whether its entries lead from its opening to its closing balance. */
  boolean addsUp() {
    return balances.opening().isPresent()
        && balances.closing().isPresent()
        && balances.opening().get().amount() + sum == balances.closing().get().amount();
  }

  /**
   * Refuses a statement that does not {@linkplain #addsUp add up}.
   *
   * @param amounts formats minor units
   */
  void checkSum(LongFunction<String> amounts) {
    if (balances.opening().isEmpty() || balances.closing().isEmpty()) {
      String missing = balances.opening().isEmpty() ? "opening" : "closing";
      throw BankError.STATEMENT_INCOMPLETE.error(name() + " lacks its " + missing + " balance");
    }
    if (!addsUp()) {
      String opening = amounts.apply(balances.opening().get().amount());
      String closing = amounts.apply(balances.closing().get().amount());
      throw BankError.STATEMENT_SUM_WRONG.error(
          "%s opens with %s and its entries add up to %s, but it closes with %s: ask the bank for a correct one; none of its entries was booked"
              .formatted(name(), opening, amounts.apply(sum), closing));
    }
  }

  /** The closing day of a statement that is checked. */
  LocalDate closed() {
    return balances.closing().orElseThrow().date();
  }

  /** Identifies it by its content. */
  String key() {
    String text =
        new Page(nostro, head, balances, entries.stream().map(PackedEntry::identity).toList(), sum)
            .text();
    return nostro.name() + "/page/" + KeyedIds.hex(new KeyedIds("").digest(text));
  }

  /** The page as it waits in the ledger. */
  String text() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeUTF(IsoText.of(head.id(), IsoText.NAME_MAX));
      out.writeUTF(IsoText.of(head.number(), IsoText.NAME_MAX));
      out.writeInt(head.page());
      out.writeBoolean(head.hasMorePages());
      for (Optional<Balance> balance : List.of(balances.opening(), balances.closing())) {
        out.writeInt(Report.day(balance.map(Balance::date)));
        out.writeLong(balance.map(Balance::amount).orElse(0L));
      }
      out.writeLong(sum);
      out.writeInt(entries.size());
      for (byte[] entry : entries) {
        out.writeInt(entry.length);
        out.write(entry);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  /** The page of a {@link #text}. */
  static Page read(Nostro nostro, String text) {
    try (DataInputStream in =
        new DataInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
      String id = in.readUTF();
      String number = in.readUTF();
      int page = in.readInt();
      ReportHead head =
          new ReportHead(
              ReportKind.STATEMENT,
              id,
              nostro.account(),
              nostro.currency(),
              page,
              number,
              in.readBoolean(),
              ReportFormat.ISO);
      StatementBalances balances =
          new StatementBalances(balance(in, nostro), balance(in, nostro), false, false);
      long sum = in.readLong();
      List<byte[]> entries = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        entries.add(in.readNBytes(in.readInt()));
      }
      return new Page(nostro, head, balances, entries, sum);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<Balance> balance(DataInputStream in, Nostro nostro) throws IOException {
    Optional<LocalDate> date = Report.date(in.readInt());
    long amount = in.readLong();
    return date.map(day -> new Balance(amount, nostro.currency(), day));
  }
}
