package io.tallystick.cards.clearing.dispute;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.ReasonRow;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds cases for operators. Not thread-safe. */
public final class DisputeReads {
  private static final long DAY_NS = Duration.ofDays(1).toNanos();

  /** Arbitrations have no deadline, so they come last. */
  private static final Comparator<CaseState> BY_DEADLINE =
      Comparator.comparing((CaseState one) -> one.lastDay().orElse(LocalDate.MAX))
          .thenComparingLong(CaseState::bookedNs);

  private final Ledger ledger;
  private final Catalogue catalogue;

  public DisputeReads(Ledger ledger) {
    this.ledger = ledger;
    this.catalogue = new Catalogue(ledger);
  }

  /**
   * A cleared record with its cases.
   *
   * @throws TallystickException {@code original_not_found}
   */
  public Sale sale(String arn) {
    return Optional.ofNullable(
            new Sales(ledger).read(new Originals(ledger).find(List.of(arn))).get(arn))
        .orElseThrow(
            () ->
                ClearingError.ORIGINAL_NOT_FOUND.error("nothing was cleared under the ARN " + arn));
  }

  /**
   * The cases that are open on a day, by deadline. Reads the steps of the longest deadline, and
   * arbitrations back to the oldest open one.
   */
  public List<CaseState> open(LocalDate day, Predicate<CaseState> isWanted) {
    long toNs = ledger.newestNs();
    long dayNs = day.toEpochDay() * DAY_NS;
    List<CaseState> open = arbitrations(toNs);
    Set<String> seen = new HashSet<>();
    ledger.forEach(
        Query.of(Code.DISPUTE_STEP).between(Math.max(0, dayNs - longestDays(dayNs) * DAY_NS), toNs),
        step -> {
          CaseState state = CaseState.of(step);
          if (isLatest(state, seen)
              && !state.isInArbitration()
              && state.isOpen(day)
              && isWanted.test(state)) {
            open.add(state);
          }
        });
    open.removeIf(isWanted.negate());
    open.sort(BY_DEADLINE);
    return open;
  }

  /** For steps that arrive newest first. A case is forgotten at its first step. */
  private static boolean isLatest(CaseState state, Set<String> seen) {
    String name = state.step().caseName();
    return state.step().stage() == Stage.CHARGEBACK ? !seen.remove(name) : seen.add(name);
  }

  /** A step keeps the days of the table that it was judged by, so earlier versions count. */
  private int longestDays(long dayNs) {
    int longest = 0;
    Optional<Settled> version = catalogue.inForce(TableName.REASONS, Long.MAX_VALUE);
    while (version.isPresent()) {
      long sinceNs = version.get().timestampNs();
      longest =
          Math.max(longest, catalogue.asOf(Set.of(TableName.REASONS), sinceNs).reasons().longest());
      version =
          sinceNs < dayNs - ReasonRow.DAYS_MAX * DAY_NS
              ? Optional.empty()
              : catalogue.inForce(TableName.REASONS, sinceNs - 1);
    }
    return longest;
  }

  /** The decisions of a period, oldest first. */
  public List<DisputeStep> decisions(long fromNs, long toNs) {
    return ledger
        .find(Query.of(Code.DISPUTE_STEP).with(DisputeChains.OF_ARBITRATION).between(fromNs, toNs))
        .stream()
        .map(step -> CaseState.of(step).step())
        .filter(step -> step.stage() == Stage.DECISION)
        .toList();
  }

  /** The cases that wait for a decision, oldest first. */
  public List<CaseState> arbitrations() {
    return arbitrations(ledger.newestNs());
  }

  private List<CaseState> arbitrations(long toNs) {
    List<CaseState> open = new ArrayList<>();
    if (catalogue.inForce(TableName.REASONS, toNs).isEmpty()) {
      return open;
    }
    long count =
        ledger.balances(List.of(Accounts.ARBITRATIONS), toNs).get(Accounts.ARBITRATIONS).net();
    Set<String> ended = new HashSet<>();
    long endNs = toNs;
    for (long spanNs = DAY_NS; open.size() < count && endNs > 0; spanNs *= 2) {
      long fromNs = Math.max(0, endNs - spanNs);
      ledger.forEach(
          Query.of(Code.DISPUTE_STEP).with(DisputeChains.OF_ARBITRATION).between(fromNs, endNs),
          step -> {
            CaseState state = CaseState.of(step);
            if (!state.isInArbitration()) {
              ended.add(state.step().caseName());
            } else if (!ended.remove(state.step().caseName())) {
              open.add(state);
            }
          });
      endNs = fromNs - 1;
    }
    Collections.reverse(open);
    return open;
  }
}
