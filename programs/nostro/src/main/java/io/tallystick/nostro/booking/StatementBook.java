package io.tallystick.nostro.booking;

import io.tallystick.base.Lazy;
import io.tallystick.nostro.event.entry.LinesStored;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.BookingDay;
import io.tallystick.nostro.match.BookingDays;
import io.tallystick.nostro.match.DayDecision;
import io.tallystick.nostro.match.DayPart;
import io.tallystick.nostro.match.Dispute;
import io.tallystick.nostro.match.FormerDisputes;
import io.tallystick.nostro.match.LineRule;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Statement;
import io.tallystick.nostro.match.StatementContent;
import io.tallystick.nostro.match.StatementLine;
import io.tallystick.nostro.match.StoredLine;
import io.tallystick.nostro.match.Verdict;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.table.Nostro;
import java.time.LocalDate;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Stores the statements of one nostro account, and books what {@link BookingDays} decides. */
final class StatementBook {
  private final EntryBatch batch;
  private final EntryBook entries;
  private final StoredTexts texts;
  private final NostroBooks books;
  private final Nostro nostro;
  private final OrderBook orders;

  /** The days of the gaps that were open before this load, and whose requests still stand. */
  private final Lazy<NavigableSet<LocalDate>> gaps;

  StatementBook(EntryBatch batch, EntryBook entries, StoredTexts texts) {
    this.batch = batch;
    this.entries = entries;
    this.texts = texts;
    this.books = batch.books();
    this.gaps = new Lazy<>(() -> books.days().gapDays());
    this.nostro = batch.register().account().nostro();
    this.orders = OrderBook.of(batch.register().account().money());
  }

  EntryBatch batch() {
    return batch;
  }

  EntryBook entries() {
    return entries;
  }

  /**
   * Returns the stored statement or its exact copy; empty while an earlier release's item holds it.
   */
  Optional<Statement> store(ReadStatement read) {
    FormerDisputes former = new FormerDisputes(books, read.head(), read.lines());
    if (former.isUndecided()) {
      return Optional.empty();
    }
    long digest = read.digest();
    List<LinesStored.Line> reports = read.reports();
    Statement statement =
        books.statements().stream()
            .filter(one -> one.head().content().digest() == digest)
            .findFirst()
            .orElseGet(
                () ->
                    begin(
                        read,
                        new StatementContent(
                            digest,
                            reports.size(),
                            texts.writeEntries(read.entries()),
                            /* isSettled= */ false)));
    while (!statement.isComplete()) {
      LinesStored next =
          LinesStored.first(
              statement.number(), reports.subList(statement.reports(), reports.size()));
      batch.record(key -> batch.records().lines(next, key));
      batch.flushIfFull();
    }
    end(former, statement);
    batch.flush();
    return Optional.of(statement);
  }

  private Statement begin(ReadStatement read, StatementContent content) {
    // A waiting assignment of a gap that this statement may fill would credit its money again.
    Set<LocalDate> mayFill = gaps.get().tailSet(read.firstDay());
    mayFill.forEach(this::change);
    mayFill.clear();
    int number = books.nextStatement();
    batch.record(key -> batch.records().statement(read.head().with(read.sequence(), content), key));
    return books.statement(number);
  }

  private void end(FormerDisputes former, Statement statement) {
    List<String> items = former.ended();
    if (!items.isEmpty()) {
      for (DayDecision decision : former.decisions(statement)) {
        batch
            .records()
            .decision(batch.register(), decision, "loaded again")
            .forEach(row -> batch.record(row, EntryBatch.NO_ENTRY));
      }
      items.forEach(
          item ->
              batch.record(
                  key -> batch.records().end(item, Dispute.End.BOOKED, key, "loaded again")));
    }
  }

  /**
   * Reverses what people have excluded, and then books all lines that are due.
   *
   * @param loaded statements whose days may have learnt more about their payments
   */
  void bookDue(Collection<Statement> loaded) {
    new LinkedHashMap<>(books.decided().toReverse()).forEach(entries::reverse);
    boolean hasNews = !loaded.isEmpty() || !books.days().due().isEmpty();
    while (!books.days().due().isEmpty()) {
      books.days().due().forEach(this::book);
    }
    BookingDays days = books.days();
    for (BookingDay day : days.all()) {
      if (day.parts().size() > 1
          && days.question(day.date()).isEmpty()
          && day.parts().stream().map(DayPart::statement).anyMatch(loaded::contains)) {
        day.confirmations().forEach(this::complete);
      }
    }
    if (hasNews) {
      entries.releaseLines();
    }
    batch.flush();
  }

  /** Fails the decisions about a day that still wait for approval. */
  private void change(LocalDate day) {
    batch.record(
        batch.records().change(batch.register(), day, "by the bank's report"), EntryBatch.NO_ENTRY);
  }

  private void book(BookingDays.Due due) {
    if (due.day().parts().size() > 1) {
      change(due.day().date());
    }
    entries.caution(
        due.isInAssignedGap()
            ? Optional.of("operators have booked the gap that its statement fills")
            : Optional.empty());
    book(due.lines(), StoredLine::payment);
    entries.caution(Optional.empty());
  }

  /**
   * @param halfBooked gives the batch of a line whose booking was interrupted
   */
  private void book(
      List<StoredLine> lines, Function<StoredLine, Optional<BankPayment>> halfBooked) {
    List<Verdict> known =
        lines.stream()
            .map(line -> halfBooked.apply(line).map(Verdict::repeats).orElse(Verdict.NEW))
            .toList();
    LineRule verdicts = new LineRule(books, lines.stream().map(this::withOrders).toList(), known);
    for (int at = 0; at < lines.size(); at++) {
      int index = at;
      StoredLine line = lines.get(at);
      IntFunction<Verdict> details = detail -> verdicts.detail(index, detail);
      Optional<BankPayment> begun = known.get(at).payment();
      if (begun.isPresent()) {
        entries.split(begun.get(), entry(line), details);
      } else {
        entries.book(
            entry(line),
            verdicts.line(at),
            new EntryBook.Position(line.statement().number(), line.position() + 1, ""),
            details);
      }
      batch.flushIfFull();
    }
  }

  private StatementLine withOrders(StoredLine line) {
    return new StatementLine(
        line.report(),
        line.details(),
        line.amount() < 0 ? orders.debitedBy(nostro, texts.entry(line)) : List.of());
  }

  private ReportedEntry entry(StoredLine line) {
    return ReportedEntry.of(line, orders.withUetr(nostro, texts.entry(line)));
  }

  /**
   * Adds what a second statement knows about booked payments: the payer that an MT950 lacks, or the
   * rest of a batch. Once people have placed one of several equal payments, the others are theirs
   * to place too, since the pairs may be swapped.
   */
  private void complete(Map<StoredLine, StoredLine> confirmations) {
    Set<Long> placed =
        confirmations.values().stream()
            .flatMap(line -> line.payment().stream())
            .filter(
                one -> one.isMoved() && one.place() != Place.PAID_IN && one.place() != Place.ORDER)
            .map(BankPayment::amount)
            .collect(Collectors.toSet());
    confirmations.forEach(
        (line, booked) -> {
          BankPayment payment = booked.payment().orElseThrow();
          if (payment.unsplit() != 0) {
            book(List.of(line), any -> booked.payment());
          } else if (payment.isIdentifiedBy(line.report()) && !placed.contains(line.amount())) {
            entries.identify(payment, entry(line));
          }
        });
  }

  /** Opens a dispute, unless it is open. */
  void dispute(Dispute dispute) {
    if (!books.isDisputed(dispute.key())) {
      batch.record(key -> batch.records().dispute(dispute, key));
    }
  }
}
