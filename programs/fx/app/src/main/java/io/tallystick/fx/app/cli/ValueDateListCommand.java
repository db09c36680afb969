package io.tallystick.fx.app.cli;

import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.cli.Listing;
import java.time.LocalDate;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code value-date list}. Reads no history: a closed value date has no trade left to settle. */
@Command(
    description =
        "List the value dates that are open, closed, or not opened although they have trades; newest first. Counts the unmatched trades of each, and the matched pairs that are still to settle.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
final class ValueDateListCommand extends ClubCommand {
  private record Answer(Listing<LocalDate> valueDates) {}

  @Override
  int runAtClub(ClubDesk desk, DeskRules rules) {
    Map<LocalDate, Long> unmatched =
        count(desk.book().trades(TradeState.ALLEGED).map(trade -> trade.terms().valueDate()));
    Map<LocalDate, Long> matched = count(desk.book().matched().map(MatchedTrade::valueDate));
    NavigableSet<LocalDate> dates = new TreeSet<>(desk.closedDays());
    dates.addAll(desk.openDays());
    dates.addAll(unmatched.keySet());
    dates.addAll(matched.keySet());
    Listing<LocalDate> rows =
        Listing.of(dates.descendingSet())
            .column("value date", date -> date)
            .column("state", date -> state(desk, date))
            .column("unmatched", date -> unmatched.getOrDefault(date, 0L))
            .column("to settle", date -> matched.getOrDefault(date, 0L));
    printJson(new Answer(rows));
    print(rows.table());
    return DONE;
  }

  private static Map<LocalDate, Long> count(Stream<LocalDate> dates) {
    return dates.collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
  }

  private static String state(ClubDesk desk, LocalDate date) {
    if (desk.isClosed(date)) {
      return "closed";
    }
    return desk.openDays().contains(date) ? "open" : "not opened";
  }
}
