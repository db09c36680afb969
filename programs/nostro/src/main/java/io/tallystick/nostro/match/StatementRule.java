package io.tallystick.nostro.match;

import io.tallystick.base.Checks;
import io.tallystick.base.Lazy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides by balances and days whether a statement is a repeat, continues the loaded ones, overlaps
 * them or contradicts them. Numbers and references count only where the balances leave a doubt.
 */
public final class StatementRule {
  private final NostroBooks books;
  private final StatementHead head;
  private final List<Report> lines;
  private final int firstDay;
  private final int lastDay;
  private final Overlap overlap;
  private final List<Statement> near;
  private final Lazy<StatementChain> chain;
  private final OtherPages otherPages;
  private final EqualStatements equal;

  public StatementRule(NostroBooks books, StatementHead head, List<StatementLine> lines) {
    this.books = books;
    this.chain = new Lazy<>(books::chain);
    this.head = head;
    this.lines = lines.stream().map(StatementLine::report).toList();
    this.firstDay = this.lines.stream().mapToInt(Report::day).min().orElse(Integer.MAX_VALUE);
    this.lastDay = this.lines.stream().mapToInt(Report::day).max().orElse(Integer.MIN_VALUE);
    this.overlap = new Overlap(head, this.lines);
    this.near =
        books.statements().stream()
            .filter(one -> one.head().mayShareDay(head) || sharesLines(one))
            .toList();
    this.otherPages = new OtherPages(head, near);
    this.equal = new EqualStatements(books, head, this.lines, near, chain);
  }

  /** The pages of a download of several days have their balances dated on its last day. */
  private boolean sharesLines(Statement other) {
    return other.mayHaveDay(firstDay, lastDay)
        && overlap.meets(other)
        && !overlap.with(other).isEmpty();
  }

  /** The key under which the statement is disputed, or would be. */
  public String disputeKey() {
    return equal.disputeKey();
  }

  /** Whether the statement is in dispute, although a copy of it has been booked since. */
  public boolean hasObsoleteDispute() {
    return equal.hasObsoleteDispute();
  }

  public StatementPlan decide() {
    Optional<Statement> resumed =
        near.stream()
            .filter(one -> !one.isComplete() && one.head().digest() == head.digest())
            .findFirst();
    if (resumed.isPresent() && books.wasAccepted(disputeKey())) {
      return accepted(resumed);
    }
    if (equal.hasOriginal()) {
      return StatementPlan.REPEAT;
    }
    if (books.endOf(disputeKey()).equals(Optional.of(Dispute.End.ACCEPTED))) {
      return accepted(resumed);
    }
    if (books.replacedStatements().stream().anyMatch(one -> one.head().hasSameEntries(head))) {
      return StatementPlan.REPEAT;
    }
    if (!equal.isEmpty() && resumed.isEmpty()) {
      return equal.plan(otherPages);
    }
    Reload reload = new Reload(head, lines, overlap, near);
    return reload.applies() ? reload.plan(resumed) : among(resumed);
  }

  /** Its rivals' lines that it has too stay booked. */
  private StatementPlan accepted(Optional<Statement> resumed) {
    List<Statement> rivals =
        books.dispute(disputeKey()).orElseThrow().rivals().stream().map(books::statement).toList();
    Pairing pairs = new Pairing(lines).resuming(resumed);
    rivals.forEach(rival -> pairs.withLines(rival.lines()));
    for (Statement other : near) {
      pairs.withLines(rivals.isEmpty() ? bookedSinceDispute(other) : overlap.with(other));
    }
    return book(pairs, rivals, resumed);
  }

  /**
   * Operators have decided that the statement repeats nothing that was booked when the doubt arose.
   * A statement that overlaps it may have booked its lines since.
   */
  private List<BankPayment> bookedSinceDispute(Statement other) {
    int first = books.firstStatementAfter(disputeKey());
    if (other.number() < first
        || other.head().hasSameEntries(head)
        || otherPages.include(other)
        || overlap.with(other).isEmpty()) {
      return List.of();
    }
    List<BankPayment> since =
        other.lines().stream()
            .filter(line -> line.statements().stream().allMatch(one -> one.number() >= first))
            .toList();
    // A wider statement in another format may have other references, but it has earlier lines too.
    boolean isSeparate = since.size() == other.lines().size() && differsInBankReference(since);
    return isSeparate ? List.of() : since;
  }

  private StatementPlan among(Optional<Statement> resumed) {
    Set<BankPayment> shared = new LinkedHashSet<>();
    resumed.ifPresent(own -> shared.addAll(own.lines()));
    List<Statement> rivals = new ArrayList<>();
    boolean followsLast = followsLastLoaded();
    boolean mayFollow = false;
    for (Statement other : near) {
      if (resumed.equals(Optional.of(other)) || (followsLast && !overlap.meets(other))) {
        continue;
      }
      List<BankPayment> common = overlap.with(other);
      if (common.isEmpty()) {
        if (resumed.isEmpty() && contradicts(other) && !isBeside(other)) {
          rivals.add(other);
        }
      } else if (resumed.isEmpty() && otherPages.include(other)) {
        // The bank may give all statements one number, although no loaded one shows it yet.
        if (!differsInBankReference(common)) {
          return StatementPlan.DOUBTFUL;
        }
      } else if (!isBeside(other, resumed)) {
        shared.addAll(common);
      } else if (!differsInBankReference(common)) {
        // By its balances it may overlap the other as well as follow it.
        // Lines that cancel out leave no gap, whether they are repeated or new.
        boolean cancelOut = common.stream().mapToLong(BankPayment::amount).sum() == 0;
        if ((cancelOut || common.size() == other.lines().size()) && lines.size() > common.size()) {
          shared.addAll(common);
          mayFollow |= chain().links().get(chain().position(other)).gap() == 0;
        } else if (resumed.isEmpty()) {
          return StatementPlan.DOUBTFUL;
        }
      } else if (resumed.isEmpty() && head.isPageOrWholeOf(other.head())) {
        // Each format may have its own references.
        return StatementPlan.DOUBTFUL;
      }
    }
    rivals.removeIf(one -> isRepeated(one, shared) || isBeforeExtended(one, shared));
    Pairing pairs = new Pairing(lines).resuming(resumed);
    pairs.withLines(inBanksOrder(shared));
    boolean hasNoRoom = mayFollow && needsRoomBefore(pairs);
    if (resumed.isEmpty()
        && (hasNoRoom || skipsLines(shared) || mayFitBetween(pairs) || mayFollowDoubt(pairs))) {
      return StatementPlan.DOUBTFUL;
    }
    if (rivals.isEmpty() && pairs.paired() < shared.size() && resumed.isEmpty()) {
      near.stream()
          .filter(one -> one.lines().stream().anyMatch(shared::contains))
          .forEach(rivals::add);
    }
    return rivals.isEmpty() ? book(pairs, List.of(), resumed) : StatementPlan.conflict(rivals);
  }

  /**
   * Whether new lines come before the shared ones. Those that cancel out need no gap in the chain,
   * but then only the bank's references show that the others are shared.
   */
  private boolean needsRoomBefore(Pairing pairs) {
    long[] before =
        IntStream.range(0, lines.size())
            .takeWhile(at -> pairs.partner(at).isEmpty())
            .mapToLong(at -> lines.get(at).amount())
            .toArray();
    return before.length > 0
        && (Arrays.stream(before).sum() != 0
            || !pairs.anyPair(BankPayment::isStatedWithBankReference));
  }

  /**
   * Whether it opens with the closing balance of a loaded statement, and seems to repeat lines from
   * before that statement but none of its own. An overlap cannot leave those out.
   */
  private boolean skipsLines(Set<BankPayment> shared) {
    if (shared.stream().mapToLong(BankPayment::amount).sum() == 0) {
      return false;
    }
    return chain().links().stream()
        .limit(chain().continuedBy(head) + 1)
        .map(link -> link.statement().lines())
        .dropWhile(own -> Collections.disjoint(shared, own))
        .anyMatch(own -> !own.isEmpty() && Collections.disjoint(shared, own));
  }

  /** Equal lines are paired in turn, and statements may have been loaded in any order. */
  private List<BankPayment> inBanksOrder(Set<BankPayment> shared) {
    if (shared.isEmpty()) {
      return List.of();
    }
    List<BankPayment> ordered =
        chain().links().stream()
            .flatMap(link -> link.statement().lines().stream())
            .filter(shared::contains)
            .distinct()
            .toList();
    Checks.that(ordered.size() == shared.size(), "every loaded line is in the chain");
    return ordered;
  }

  /**
   * A statement that leaves the balance as it was fits between any two that meet at that balance.
   * If the lines that it seems to share do not cancel out, they may be new: their value dates or
   * the bank's references differ, or the chain has no room before them for the lines that offset
   * them.
   */
  private boolean mayFitBetween(Pairing pairs) {
    if (head.opening() != head.closing()
        || pairs.partners().stream().mapToLong(BankPayment::amount).sum() == 0) {
      return false;
    }
    return pairs.anyPair(BankPayment::isStatedWithOtherValueDate)
        || pairs.anyPair(BankPayment::differsInBankReference)
        || chain().links().stream()
            .filter(link -> link.gap() == 0 && link.statement().closing() == head.closing())
            .anyMatch(link -> link.statement().lines().stream().anyMatch(pairs::isTaken));
  }

  /**
   * A statement in doubt is missing from the chain, so the next one can seem to overlap earlier
   * lines. The balances then do not outweigh the bank's references.
   */
  private boolean mayFollowDoubt(Pairing pairs) {
    return pairs.anyPair(BankPayment::differsInBankReference)
        && books.openDisputes().stream()
            .filter(one -> one.kind() == ItemKind.CONFLICT && one.rivals().isEmpty())
            .anyMatch(one -> head.covers(one.day()) && !one.key().equals(disputeKey()));
  }

  private boolean differsInBankReference(List<BankPayment> common) {
    return new Pairing(lines).withLines(common).anyPair(BankPayment::differsInBankReference);
  }

  /** Whether a statement precedes another in which the new one begins. */
  private boolean isBeforeExtended(Statement earlier, Set<BankPayment> shared) {
    return near.stream()
        .filter(one -> one.lines().stream().anyMatch(shared::contains))
        .filter(one -> Arrays.stream(one.balances()).anyMatch(at -> at == head.opening()))
        .anyMatch(one -> chain().position(earlier) < chain().position(one));
  }

  private static boolean isRepeated(Statement other, Set<BankPayment> shared) {
    return !other.lines().isEmpty() && shared.containsAll(other.lines());
  }

  /** The usual case, which is decided without ordering all statements. */
  private boolean followsLastLoaded() {
    return !near.isEmpty()
        && near.get(near.size() - 1).closing() == head.opening()
        && near.stream().noneMatch(one -> one.head().closed().isAfter(head.opened()));
  }

  /** The lines of an interrupted load are the chain's loose end, so its own opening is not. */
  private boolean isBeside(Statement other, Optional<Statement> resumed) {
    return resumed.isPresent()
        ? other.number() < resumed.get().number()
            && chain().position(other) < chain().position(resumed.get())
            && chain().links().get(chain().position(resumed.get())).before() == head.opening()
        : isBeside(other);
  }

  /**
   * Whether the new statement joins the chain at a place that leaves the other wholly on one side.
   */
  private boolean isBeside(Statement other) {
    int position = chain().position(other);
    return position <= chain().continuedBy(head) || position >= chain().reachedBy(head);
  }

  /** Whether two statements that do not overlap claim the same stretch of the account. */
  private boolean contradicts(Statement other) {
    StatementHead theirs = other.head();
    if (theirs.hasSameBalances(head)) {
      // Lines that cancel out may stand beside a statement without any, or on adjacent pages.
      return !head.isNextPageTo(theirs) && (theirs.count() > 0 || lines.isEmpty());
    }
    if (lines.isEmpty() || other.lines().isEmpty()) {
      return false;
    }
    if (reachesAcross(head, lines.stream(), theirs)
        || reachesAcross(theirs, other.lines().stream().map(BankPayment::first), head)) {
      return true;
    }
    if (theirs.adjoins(head)) {
      return false;
    }
    Pairing pairs = overlap.pairs(other);
    boolean isOtherPage =
        head.isOtherPageOf(theirs)
            && (!pairs.anyPair(BankPayment::isStatedWithBankReference)
                || near.stream().anyMatch(one -> head.isNextPageTo(one.head())));
    if (isOtherPage || (head.page() != 0 && pairs.paired() == 0)) {
      // Balances and amounts may recur between the pages of a day.
      return false;
    }
    boolean isAlike =
        pairs.anyPair(BankPayment::isStatedWithBankReference)
            || (pairs.paired() == Math.min(lines.size(), other.lines().size())
                && !pairs.anyPair(BankPayment::differsInBankReference));
    return isAlike
        || (theirs.closed().equals(head.closed())
            && (theirs.opening() == head.opening() || theirs.closing() == head.closing()));
  }

  /** Some banks date an opening balance days too early, so a line must confirm the date. */
  private static boolean reachesAcross(
      StatementHead later, Stream<Report> laterLines, StatementHead earlier) {
    return later.spans(earlier.closed())
        && laterLines.anyMatch(line -> line.day() <= earlier.closed().toEpochDay());
  }

  private StatementChain chain() {
    return chain.get();
  }

  private static StatementPlan book(
      Pairing pairs, List<Statement> replaces, Optional<Statement> resumed) {
    return pairs.plan(line -> Verdict.NEW, replaces, resumed);
  }
}
