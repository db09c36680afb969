package io.tallystick.fx.trades.load;

import io.tallystick.fx.trades.calendar.CutOff;
import io.tallystick.tables.Row;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * When a bank's own desk pays a currency.
 *
 * @param runs the times of day at which payment runs are requested; none to request them at once
 * @param leaving no order is booked before this time on its settlement date
 */
public record PaymentTimes(List<CutOff> runs, Optional<CutOff> leaving) {
  static final String RUNS_AT = "runs_at";
  static final String ORDERS_AT = "orders_at";

  /** By currency, from the table {@code currencies}. */
  static Map<String, PaymentTimes> read(TableFiles files) throws IOException {
    return files
        .read(
            "currencies",
            TableColumns.CURRENCIES,
            row -> Map.entry(row.required("currency"), of(row)))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static PaymentTimes of(Row row) {
    List<CutOff> leaving = times(row, ORDERS_AT);
    LocalTime cutOff = DeskTables.cutOff(row).time();
    if (leaving.size() > 1 || leaving.stream().anyMatch(one -> !one.time().isBefore(cutOff))) {
      throw Lines.invalid(ORDERS_AT, row.text(ORDERS_AT), "one time before the cut-off " + cutOff);
    }
    return new PaymentTimes(times(row, RUNS_AT), leaving.stream().findFirst());
  }

  private static List<CutOff> times(Row row, String column) {
    return DeskTables.times(
        row, column, column.equals(RUNS_AT) ? "times such as 08:00/13:00" : "a time such as 14:00");
  }

  /** The latest time of a run that has come on the day of a moment. */
  public Optional<Instant> lastRun(Instant now) {
    return runsOn(now, 0).filter(time -> !time.isAfter(now)).max(Comparator.naturalOrder());
  }

  public Optional<Instant> nextRun(Instant now) {
    return Stream.concat(runsOn(now, 0), runsOn(now, 1))
        .filter(now::isBefore)
        .min(Comparator.naturalOrder());
  }

  private Stream<Instant> runsOn(Instant now, int daysLater) {
    return runs.stream()
        .map(time -> time.on(LocalDate.ofInstant(now, time.zone()).plusDays(daysLater)));
  }
}
