package io.tallystick.nostro.match;

import io.tallystick.nostro.message.ReportFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The open items of releases up to 0.7 that end when a file is imported again: a statement in
 * dispute, and an interrupted load. Those releases did not store the lines that they did not book.
 */
public final class FormerDisputes {
  private final NostroBooks books;
  private final StatementHead head;
  private final Optional<Dispute> dispute;

  public FormerDisputes(NostroBooks books, StatementHead head, List<StatementLine> lines) {
    this.books = books;
    this.head = head;
    String byAmounts = books.disputeKey(head);
    long number = Hashes.of(Hashes.of(head.name()), head.page());
    long content = fingerprint(lines.stream().map(StatementLine::report));
    boolean isBooked =
        equal()
            .filter(Statement::isComplete)
            .anyMatch(
                one ->
                    one.head().name().equals(head.name())
                        && one.head().page() == head.page()
                        && fingerprint(one.lines().stream().map(StoredLine::report)) == content);
    this.dispute =
        Stream.of(
                byAmounts + '/' + Long.toHexString(Hashes.of(number, content)),
                isBooked ? "" : byAmounts)
            .filter(books::isDisputed)
            .findFirst()
            .flatMap(books::dispute);
  }

  private Stream<Statement> equal() {
    return books.statements().stream()
        .filter(one -> one.isFormer() && one.head().hasSameEntries(head));
  }

  /** It is a part of stored keys, so it never changes. */
  private static long fingerprint(Stream<Report> lines) {
    return lines
        .mapToLong(
            line ->
                Hashes.of(
                    Hashes.of(line.amount(), line.valueDay()),
                    Hashes.of(
                        Hashes.of(line.references().bank(), line.references().uetr()),
                        Hashes.of(line.payer().member()))))
        .sum();
  }

  /** Whether the statement still waits for a decision on its item. */
  public boolean isUndecided() {
    return dispute.filter(one -> books.endOf(one.key()).isEmpty()).isPresent();
  }

  private Stream<Statement> interrupted() {
    return equal().filter(books::isInterrupted);
  }

  /** The keys of the items that booking the statement ends. */
  public List<String> ended() {
    return Stream.concat(dispute.stream().map(Dispute::key), interrupted().map(books::loadKey))
        .toList();
  }

  /** Books the statement in the place of those that it contradicts or completes. */
  public List<DayDecision> decisions(Statement accepted) {
    Set<Integer> replaced =
        Stream.concat(
                dispute.stream().flatMap(one -> one.rivals().stream()),
                interrupted().map(Statement::number))
            .collect(Collectors.toSet());
    List<DayDecision> decisions = new ArrayList<>();
    for (BookingDay day : books.days().all()) {
      if (day.has(ReportFormat.UNKNOWN)
          && day.parts().stream().anyMatch(part -> part.statement() == accepted)) {
        List<DayPart> booking = DayDifference.none(day).named();
        List<DayPart> named =
            day.parts().stream()
                .filter(
                    part ->
                        part.statement() == accepted
                            || (booking.contains(part)
                                && !replaced.contains(part.statement().number())))
                .toList();
        decisions.add(DayDifference.of(day, named).decision(books, DayDecision.Effect.DROP));
      }
    }
    return decisions;
  }
}
