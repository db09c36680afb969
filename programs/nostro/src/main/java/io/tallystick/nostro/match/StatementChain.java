package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The statements of an account in the bank's order, each checked against its closing balance. A
 * statement that lies wholly within another is left out.
 */
public final class StatementChain {
  private final List<Link> links = new ArrayList<>();
  private final Map<Statement, Statement> containers = new HashMap<>();
  private final Set<BankPayment> shared = new HashSet<>();
  private long balance;

  /**
   * A statement in the chain. Amounts are minor units.
   *
   * @param before the closing balance of the one before it
   * @param gap what its closing balance has beyond that and its new lines
   * @param booked what operators have booked for the gap
   */
  public record Link(Statement statement, long before, long gap, long booked) {
    public long open() {
      return gap - booked;
    }
  }

  StatementChain(long openingBalance, List<Statement> statements) {
    balance = openingBalance;
    statements.forEach(one -> container(one, statements).ifPresent(it -> containers.put(one, it)));
    Map<Statement, Long> booked = new HashMap<>();
    Map<LocalDate, List<Statement>> days = new TreeMap<>();
    for (Statement one : statements) {
      long sum = one.gapBookings().stream().mapToLong(BankPayment::amount).sum();
      booked.merge(outermost(one), sum, Long::sum);
      if (!containers.containsKey(one)) {
        days.computeIfAbsent(one.head().closed(), day -> new ArrayList<>()).add(one);
      }
    }
    for (List<Statement> day : days.values()) {
      while (!day.isEmpty()) {
        Statement first = next(earliest(day));
        Statement next = gap(first) == 0 ? first : postdatedPage(days.values()).orElse(first);
        days.get(next.head().closed()).remove(next);
        links.add(new Link(next, balance, gap(next), booked.get(next)));
        next.lines().stream().filter(line -> line.statements().size() > 1).forEach(shared::add);
        balance = next.closing();
      }
    }
  }

  public List<Link> links() {
    return Collections.unmodifiableList(links);
  }

  /** The last closing balance; the account's opening balance without a statement. */
  public long closing() {
    return balance;
  }

  /** The statement in the chain that includes this one, or the statement itself. */
  public Statement outermost(Statement statement) {
    Statement container = containers.get(statement);
    return container == null ? statement : outermost(container);
  }

  /** The position in {@link #links} of a statement, or of the one that includes it. */
  int position(Statement statement) {
    Statement outermost = outermost(statement);
    return IntStream.range(0, links.size())
        .filter(at -> links.get(at).statement() == outermost)
        .findFirst()
        .orElseThrow();
  }

  /**
   * The last position that a new statement continues; -1 if there is none. That must be a loose
   * end, unless the statement leaves the balance as it was.
   */
  int continuedBy(StatementHead head) {
    for (int at = links.size() - 1; at >= 0; at--) {
      Statement one = links.get(at).statement();
      boolean isLoose = at == links.size() - 1 || links.get(at + 1).gap() != 0;
      if ((isLoose || head.opening() == head.closing())
          && one.isComplete()
          && one.closing() == head.opening()
          && !one.head().closed().isAfter(head.opened())) {
        return at;
      }
    }
    return -1;
  }

  /** The first position after a gap that a new statement leads to; the chain's length if none. */
  int reachedBy(StatementHead head) {
    return IntStream.range(0, links.size())
        .filter(at -> links.get(at).gap() != 0)
        .filter(at -> links.get(at).statement().head().opening() == head.closing())
        .filter(at -> !head.closed().isAfter(links.get(at).statement().head().opened()))
        .findFirst()
        .orElse(links.size());
  }

  /** Whether a new statement is dated within a gap that operators have booked. */
  public boolean isInBookedGap(StatementHead head) {
    return IntStream.range(0, links.size())
        .filter(at -> links.get(at).booked() != 0 && links.get(at).gap() != 0)
        .filter(
            at -> at == 0 || !links.get(at - 1).statement().head().closed().isAfter(head.closed()))
        .mapToObj(at -> links.get(at).statement())
        .anyMatch(
            after ->
                !head.opened().isAfter(after.head().opened()) && after.closing() != head.opening());
  }

  private static Optional<Statement> container(Statement inner, List<Statement> all) {
    if (inner.lines().isEmpty()) {
      return all.stream().filter(outer -> passes(outer, inner)).findFirst();
    }
    return inner.lines().get(0).statements().stream()
        .filter(outer -> isWider(outer, inner))
        .filter(outer -> inner.lines().stream().allMatch(it -> it.statements().contains(outer)))
        .findFirst();
  }

  /** Whether a statement passes through the balance of one without lines, on that one's day. */
  private static boolean passes(Statement outer, Statement empty) {
    LocalDate day = empty.head().closed();
    return !outer.lines().isEmpty()
        && (empty.isComplete() || outer.number() > empty.number())
        && outer.head().covers(day)
        && Arrays.stream(outer.balances()).anyMatch(one -> one == empty.closing());
  }

  /** A strict order, so that no two statements contain each other. */
  private static boolean isWider(Statement outer, Statement inner) {
    return Comparator.<Statement>comparingInt(one -> one.lines().size())
            .thenComparing(Statement::isComplete)
            .thenComparing(one -> one.head().closed())
            .thenComparingInt(Statement::number)
            .compare(outer, inner)
        > 0;
  }

  private long gap(Statement statement) {
    long added =
        statement.lines().stream()
            .filter(line -> !shared.contains(line))
            .mapToLong(BankPayment::amount)
            .sum();
    return statement.closing() - balance - added;
  }

  /**
   * A page that continues the chain, whatever its day. A page without booking dates is dated by its
   * value dates, which may lie after the pages that follow it.
   */
  private Optional<Statement> postdatedPage(Collection<List<Statement>> days) {
    return days.stream()
        .flatMap(List::stream)
        .filter(one -> one.head().page() != 0 && one.head().opening() == balance && gap(one) == 0)
        .findFirst();
  }

  /** Leaves out the statements that begin in the middle of another one. */
  private static List<Statement> earliest(List<Statement> day) {
    List<Statement> earliest = day.stream().filter(one -> !beginsWithin(one, day)).toList();
    return earliest.isEmpty() ? day : earliest;
  }

  private static boolean beginsWithin(Statement statement, List<Statement> day) {
    return !statement.lines().isEmpty()
        && statement.lines().get(0).statements().stream()
            .anyMatch(
                other ->
                    !other.lines().get(0).statements().contains(statement) && day.contains(other));
  }

  /** Statements of one day arrive in any order, and their balances may recur. */
  private Statement next(List<Statement> day) {
    List<Statement> fitting = day.stream().filter(this::mayComeNext).toList();
    if (fitting.size() == 1 && gap(fitting.get(0)) == 0) {
      return fitting.get(0);
    }
    return fitting.stream()
        .filter(one -> gap(one) == 0 && leadsBack(one, day))
        .findFirst()
        .or(() -> day.stream().filter(one -> gap(one) == 0).findFirst())
        .or(() -> fitting.stream().findFirst())
        .or(() -> day.stream().filter(one -> !hasPredecessor(one, day)).findFirst())
        .orElse(day.get(0));
  }

  /** One that overlaps the chain opens earlier, and its new lines may cancel out. */
  private boolean mayComeNext(Statement statement) {
    return statement.head().opening() == balance
        || (statement.closing() == balance && gap(statement) == 0);
  }

  private static boolean hasPredecessor(Statement statement, List<Statement> day) {
    return day.stream()
        .anyMatch(other -> other != statement && other.closing() == statement.head().opening());
  }

  /** Whether the day's other statements lead from this one back to the current balance. */
  private boolean leadsBack(Statement first, List<Statement> day) {
    Set<Long> reached = new HashSet<>(Set.of(first.closing()));
    int before = 0;
    while (before < reached.size() && !reached.contains(balance)) {
      before = reached.size();
      for (Statement one : day) {
        if (one != first && reached.contains(one.head().opening())) {
          reached.add(one.closing());
        }
      }
    }
    return reached.contains(balance);
  }
}
