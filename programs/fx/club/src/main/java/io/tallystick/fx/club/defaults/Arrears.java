package io.tallystick.fx.club.defaults;

import io.tallystick.fx.club.position.Positions;
import io.tallystick.program.event.standing.StandingChanged;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds short banks whose pay-in is overdue. It needs no record of a close, so it also covers
 * reversed pay-ins, and dates that an earlier release left open.
 */
final class Arrears {
  private final DefaultContext desk;

  Arrears(DefaultContext desk) {
    this.desk = desk;
  }

  /** Those of the banks that are overdue. Reads nothing unless one of them is short. */
  List<String> among(List<String> banks, Positions positions) {
    List<String> shorts = banks.stream().filter(bank -> desk.isShort(positions, bank)).toList();
    if (shorts.isEmpty()) {
      return List.of();
    }
    boolean hasTimes = desk.currencies().stream().anyMatch(this::hasTimes);
    Set<String> late = hasTimes ? desk.late().get() : Set.of();
    boolean isOver = isSettlementOver();
    return shorts.stream()
        .filter(
            bank ->
                late.contains(bank) || (isOver && isShortUntimed(bank, positions)) || owes(bank))
        .toList();
  }

  /** The notes of the overdue banks that the book does not know as such. */
  Entries unrecorded() {
    List<String> unknown =
        desk.members().stream()
            .filter(bank -> !desk.defaulters().contains(bank))
            .filter(bank -> !desk.book().overdue().contains(bank))
            .toList();
    Entries entries = new Entries();
    among(unknown, desk.balances().posted())
        .forEach(bank -> entries.record(StandingChanged.overdue(bank)));
    return entries;
  }

  private boolean hasTimes(String currency) {
    return !desk.tables().instalments().get(currency).times().isEmpty();
  }

  private boolean isShortUntimed(String bank, Positions positions) {
    return desk.currencies().stream()
        .anyMatch(currency -> !hasTimes(currency) && positions.of(bank).balance(currency) < 0);
  }

  /** A short limit only bridges the settlement of a value date. */
  private boolean isSettlementOver() {
    Optional<LocalDate> current = desk.runningDays().findFirst();
    return current.isEmpty() || current.get().isBefore(desk.today().get());
  }

  private boolean owes(String bank) {
    return desk.debts(bank).values().stream().anyMatch(debt -> debt.net() < 0);
  }
}
