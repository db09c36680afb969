package io.tallystick.nostro.item;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.entry.ItemDecided;
import io.tallystick.nostro.match.BookingDay;
import io.tallystick.nostro.match.DayDecision;
import io.tallystick.nostro.match.DayDifference;
import io.tallystick.nostro.match.DayPart;
import io.tallystick.nostro.match.Findings;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.ReversalRule;
import io.tallystick.nostro.match.StoredLine;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.PaymentOutcome;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out what a decision about a booking day books and reverses, and words it for both people.
 */
final class DayDecisions {
  /** Beyond these, the totals by member stand for the lines. */
  private static final int LINES_SHOWN_MAX = 20;

  private final BankLedger bank;
  private final NostroBooks books;
  private final BookingDay day;
  private final int scale;

  DayDecisions(BankLedger bank, LocalDate date) {
    this.bank = bank;
    String currency = bank.nostro().currency();
    this.scale = bank.account().ledger().scales(Set.of(currency)).get(currency);
    this.books = bank.standing(date).books();
    this.day = books.days().on(date).orElseThrow();
    if (books.hasDue()) {
      throw BankError.ITEM_ENDS_OTHERWISE.error(
          "entries of " + bank.nostro().name() + " are not booked yet: run bank import first");
    }
  }

  /**
   * @param labels of the statements that make up the day; empty to accept the newcomer
   */
  DayDifference accepting(List<String> labels) {
    if (labels.isEmpty()) {
      DayPart newcomer =
          books
              .days()
              .question(day.date())
              .flatMap(BookingDay.Question::newcomer)
              .orElseThrow(() -> notNamed("name the statements that make up " + day.date()));
      return DayDifference.of(day, day.accepting(newcomer));
    }
    Set<DayPart> named = labels.stream().map(this::part).collect(Collectors.toSet());
    return DayDifference.of(day, day.parts().stream().filter(named::contains).toList());
  }

  PaymentOutcome dismiss(ItemRequests requests) {
    return request(requests, DayDifference.none(day));
  }

  private DayPart part(String label) {
    return day.parts().stream()
        .filter(part -> part.statement().label().equalsIgnoreCase(label))
        .findFirst()
        .orElseThrow(() -> notNamed(label + " is no statement of " + day.date()));
  }

  private TallystickException notNamed(String cause) {
    return BankError.STATEMENTS_NOT_NAMED.error(
        "%s: choose among %s. bank statement list %s %s shows them"
            .formatted(cause, list(day.parts()), bank.nostro().currency(), day.date()));
  }

  PaymentOutcome request(ItemRequests requests, DayDifference difference) {
    String item = bank.account().ids().itemName(books.dayKey(day.date()));
    DayDecision decision = difference.decision(books, DayDecision.Effect.REVERSE);
    return requests.submit(
        new ItemDecided(ItemDecided.Kind.DECIDE_DAY, item, day.date().toString(), requests.who()),
        Evidence.ofLines(describe(difference)),
        rows -> rows.decide(decision));
  }

  List<String> describe(DayDifference difference) {
    List<String> lines = new ArrayList<>();
    List<DayPart> others =
        day.parts().stream().filter(part -> !difference.named().contains(part)).toList();
    lines.add(
        "%s, %s: the day consists of %s."
            .formatted(bank.nostro().name(), day.date(), list(difference.named())));
    if (!others.isEmpty()) {
      lines.add("Not counted: " + list(others) + '.');
    }
    lines.addAll(warnings(difference));
    List<Change> changes =
        Stream.concat(
                difference.toReverse().stream().flatMap(DayDecisions::reversed),
                difference.toBook().stream().flatMap(DayDecisions::booked))
            .toList();
    changes.stream()
        .limit(LINES_SHOWN_MAX)
        .forEach(
            change ->
                lines.add(
                    "%s a %s of %s: %s."
                        .formatted(
                            change.isReversed ? "Reverses" : "Books",
                            change.amount < 0 ? "debit" : "credit",
                            text(Math.abs(change.amount)),
                            change.what)));
    if (changes.size() > LINES_SHOWN_MAX) {
      lines.add("Further entries that change: " + (changes.size() - LINES_SHOWN_MAX) + '.');
    }
    Map<String, Long> totals = new TreeMap<>();
    changes.forEach(
        one -> totals.merge(one.member, one.isReversed ? -one.amount : one.amount, Long::sum));
    totals.entrySet().removeIf(total -> total.getKey().isEmpty() || total.getValue() == 0);
    totals.forEach((member, sum) -> lines.add(total(member, sum)));
    if (changes.isEmpty()) {
      lines.add("Nothing is booked or reversed.");
    }
    return lines;
  }

  private String total(String member, long sum) {
    return sum < 0
        ? "The day has %s less for %s. Any part that its balance does not cover becomes a debt."
            .formatted(text(-sum), member)
        : "The day has %s more for %s.".formatted(text(sum), member);
  }

  private List<String> warnings(DayDifference difference) {
    List<String> lines = new ArrayList<>();
    books
        .days()
        .question(day.date())
        .filter(question -> onlyAdds(difference, question))
        .ifPresent(question -> lines.add("Warning: " + question.what() + '.'));
    if (difference.named().stream().map(part -> part.statement().format()).distinct().count() > 1
        && !difference.toBook().isEmpty()) {
      lines.add(
          "Warning: statements of different formats are added together. If they report the same payments, these are booked twice.");
    }
    if (difference.hasContradiction()) {
      lines.add(
          "Warning: statements that contradict each other are added together. If one corrects the other, name only the right one.");
    }
    if (!difference.toReverse().isEmpty() && difference.lacksPage(day)) {
      lines.add(
          "Warning: a named statement lacks pages that are stored. A page that a correction leaves unchanged is stored only once: name it too.");
    }
    return lines;
  }

  /** Whether it books the lines in question beside all others, which doubles any repeat. */
  private static boolean onlyAdds(DayDifference difference, BookingDay.Question question) {
    Set<StoredLine> toBook = Set.copyOf(difference.toBook());
    return difference.toReverse().isEmpty()
        && question.newcomer().stream()
            .flatMap(part -> part.lines().stream())
            .anyMatch(toBook::contains);
  }

  /**
   * @param member whose money it is; empty for none
   */
  private record Change(boolean isReversed, long amount, String member, String what) {}

  private static Stream<Change> reversed(StoredLine line) {
    return ReversalRule.holders(line.payment().orElseThrow()).stream()
        .map(
            one ->
                new Change(
                    true,
                    one.amount(),
                    one.place().isOfMember() ? one.placement().subject() : "",
                    Findings.describe(one)));
  }

  private static Stream<Change> booked(StoredLine line) {
    String where =
        "line %d of %s".formatted(line.position() + 1, line.statement().label())
            + line.report()
                .forwardTo(line.statement().head().closed())
                .map(date -> " with the value date " + date)
                .orElse("");
    return (line.details().isEmpty() ? List.of(line.report()) : line.details())
        .stream()
            .map(
                report -> {
                  String member =
                      report.amount() > 0 || report.isReversal() ? report.payer().member() : "";
                  return new Change(
                      false,
                      report.amount(),
                      member,
                      member.isEmpty() ? where : where + ", which names " + member);
                });
  }

  private static String list(List<DayPart> parts) {
    return parts.isEmpty()
        ? "no statement"
        : parts.stream()
            .map(DayPart::statement)
            .map(one -> parts.size() > LINES_SHOWN_MAX ? one.label() : one.describe())
            .collect(Collectors.joining(", "));
  }

  private String text(long amount) {
    return Money.format(amount, scale) + ' ' + bank.nostro().currency();
  }
}
