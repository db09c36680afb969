package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** The booking days that people have decided, and what is left to book of their differences. */
public final class DecidedDays {
  private final Map<LocalDate, DayDecision> decisions = new TreeMap<>();

  /** Lines that people have decided to book; those booked since are pruned. */
  private final Set<StoredLine> approved = new LinkedHashSet<>();

  /** Payments that people have decided to reverse, with their days; pruned likewise. */
  private final Map<BankPayment, LocalDate> revoked = new LinkedHashMap<>();

  /**
   * @param isContinued whether it has further steps of the day's last decision
   */
  public void add(DayDecision decision, boolean isContinued, IntFunction<Statement> statements) {
    LocalDate day = decision.day();
    List<DayDecision.Step> steps =
        new ArrayList<>(isContinued ? decisions.get(day).steps() : List.of());
    steps.addAll(decision.steps());
    decisions.put(day, new DayDecision(day, decision.seen(), steps));
    for (DayDecision.Step step : decision.steps()) {
      List<StoredLine> lines =
          statements.apply(step.statement()).lines().subList(step.from(), step.to());
      switch (step.effect()) {
        case NAME -> {}
        case BOOK -> lines.stream().filter(line -> line.payment().isEmpty()).forEach(approved::add);
        case DROP -> unlink(lines);
        case REVERSE ->
            unlink(lines).stream()
                .flatMap(one -> ReversalRule.holders(one).stream())
                .forEach(one -> revoked.put(one, day));
      }
    }
  }

  /** Takes the payments of these lines off all statements, and returns them. */
  private static Set<BankPayment> unlink(List<StoredLine> lines) {
    Set<BankPayment> dropped =
        lines.stream()
            .flatMap(line -> line.payment().stream())
            .collect(Collectors.toCollection(LinkedHashSet::new));
    for (Statement statement :
        dropped.stream().flatMap(one -> one.statements().stream()).distinct().toList()) {
      statement.lines().stream()
          .filter(line -> line.payment().filter(dropped::contains).isPresent())
          .forEach(StoredLine::unlink);
    }
    return dropped;
  }

  Optional<DayDecision> decision(LocalDate day) {
    return Optional.ofNullable(decisions.get(day));
  }

  boolean isApproved(StoredLine line) {
    return approved.contains(line);
  }

  /** The payments that decisions have yet to reverse, with their days. */
  public Map<BankPayment, LocalDate> toReverse() {
    revoked.keySet().removeIf(one -> one.place() == Place.VOID || one.isStated());
    return Collections.unmodifiableMap(revoked);
  }

  void booked(StoredLine line) {
    approved.remove(line);
  }

  void forget(LocalDate day) {
    decisions.remove(day);
  }
}
