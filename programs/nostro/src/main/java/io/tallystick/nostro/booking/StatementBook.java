package io.tallystick.nostro.booking;

import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Dispute;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.LineRule;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.Statement;
import io.tallystick.nostro.match.StatementHead;
import io.tallystick.nostro.match.StatementLine;
import io.tallystick.nostro.match.StatementPlan;
import io.tallystick.nostro.match.StatementRule;
import io.tallystick.nostro.match.Verdict;
import io.tallystick.nostro.money.NostroAccount;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/** Books statements of one nostro account, or records why one is not booked. */
final class StatementBook {
  private final EntryBatch batch;
  private final EntryBook entries;

  StatementBook(EntryBatch batch, EntryBook entries) {
    this.batch = batch;
    this.entries = entries;
  }

  EntryBatch batch() {
    return batch;
  }

  EntryBook entries() {
    return entries;
  }

  /**
   * Books what is new in a statement.
   *
   * @param source reads the entry of a line
   */
  StatementPlan.Kind book(
      StatementHead head, List<StatementLine> lines, IntFunction<ReportedEntry> source) {
    StatementRule rule = new StatementRule(batch.books(), head, lines);
    StatementPlan plan = rule.decide();
    String disputeKey = rule.disputeKey();
    if (plan.kind() == StatementPlan.Kind.CONFLICT) {
      dispute(conflict(disputeKey, head, lines, plan.others()));
    } else if (plan.kind() == StatementPlan.Kind.BOOK) {
      endDispute(disputeKey);
      book(head, plan, new LineRule(batch.books(), lines, plan), source);
      entries.releaseLines();
    } else if (rule.hasObsoleteDispute()) {
      endDispute(disputeKey);
    }
    batch.flush();
    return plan.kind();
  }

  private void book(
      StatementHead head,
      StatementPlan plan,
      LineRule verdicts,
      IntFunction<ReportedEntry> source) {
    entries.caution(
        fillsBookedGap(head)
            ? Optional.of("operators have booked the gap that its statement fills")
            : Optional.empty());
    int number = plan.resumed().map(Statement::number).orElse(batch.books().nextStatement());
    Set<BankPayment> done = new HashSet<>(plan.resumed().map(Statement::lines).orElse(List.of()));
    if (plan.resumed().isEmpty()) {
      batch.record(key -> batch.records().statement(head, plan.others(), key));
    }
    for (int at = 0; at < head.count(); at++) {
      int line = at;
      Verdict verdict = verdicts.line(line);
      IntFunction<Verdict> details = detail -> verdicts.detail(line, detail);
      Optional<BankPayment> booked = verdict.payment().filter(done::contains);
      if (booked.isEmpty()) {
        entries.book(source.apply(line), verdict, new EntryBook.Position(number, ""), details);
      } else if (booked.get().unsplit() != 0) {
        entries.split(booked.get(), source.apply(line), details);
      }
      batch.flushIfFull();
    }
    entries.caution(Optional.empty());
  }

  /** Members may have the money of such a statement already. */
  private boolean fillsBookedGap(StatementHead head) {
    return batch.books().statements().stream().anyMatch(one -> !one.gapBookings().isEmpty())
        && batch.books().chain().isInBookedGap(head);
  }

  private void endDispute(String dispute) {
    if (batch.books().isDisputed(dispute)) {
      batch.record(key -> batch.records().end(dispute, Dispute.End.BOOKED, key, "loaded again"));
    }
  }

  private Dispute conflict(
      String key, StatementHead head, List<StatementLine> lines, List<Statement> rivals) {
    Optional<Statement> last =
        rivals.stream().max(Comparator.comparing(one -> one.head().closed()));
    return new Dispute(
        key,
        ItemKind.CONFLICT,
        head.closed(),
        head.closing() - last.map(Statement::closing).orElse(head.opening()),
        head.name()
            + (head.page() == 0 ? "" : ", page " + head.page() + ',')
            + " is not booked: it "
            + last.map(one -> "contradicts " + one.head().name() + " of " + one.head().closed())
                .orElseGet(
                    () ->
                        "may repeat earlier entries of its day; its credits total "
                            + credits(lines)),
        rivals.stream().map(Statement::number).sorted().toList());
  }

  /** The item's own amount is 0 if the lines cancel out. */
  private String credits(List<StatementLine> lines) {
    NostroAccount account = batch.register().account();
    long total = lines.stream().mapToLong(line -> Math.max(0, line.report().amount())).sum();
    return account.money().text(total, account.nostro().currency());
  }

  /** Opens a dispute, unless it is open with the same rivals. */
  void dispute(Dispute dispute) {
    NostroBooks books = batch.books();
    Optional<Dispute> same =
        books.dispute(dispute.key()).filter(one -> one.rivals().equals(dispute.rivals()));
    if (same.isEmpty() || books.endOf(dispute.key()).isPresent()) {
      batch.record(key -> batch.records().dispute(dispute, key));
    }
  }
}
