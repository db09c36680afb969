package io.tallystick.fx.app.cli;

import io.tallystick.fx.trades.calendar.DateMovers;
import io.tallystick.fx.trades.calendar.DateMovers.Holiday;
import io.tallystick.fx.trades.calendar.Tenor;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.options.HelpOption;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.cli.ProgramCommand;
import io.tallystick.tables.TextTable;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calendar}. Works without a server, from the holidays in the desk's folder. */
@Command(
    description = "Show the value dates for a trade date, and the holidays that moved them.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 2026-11-09 EUR/JPY"})
final class CalendarCommand extends ProgramCommand {
  private static final List<String> TENORS = List.of("SP", "1M");

  @Parameters(paramLabel = "DATE", description = "The trade date, such as 2026-11-09.")
  LocalDate date;

  @Parameters(paramLabel = "PAIR", description = "Such as EUR/USD.")
  String pair;

  @Option(
      names = "--tenor",
      paramLabel = "TENOR",
      split = ",",
      description = "TOD, TOM, SP, SN, or weeks, months, years such as 2W (default: SP,1M).")
  List<String> tenors = TENORS;

  @Option(names = "--json", description = "Print JSON.")
  boolean json;

  @Mixin final HelpOption help = new HelpOption();

  @Mixin final DeskFolder place = new DeskFolder();

  private record Answer(LocalDate tradeDate, String pair, List<Dated> dates) {}

  private record Dated(String tenor, LocalDate valueDate, List<Mover> movedBy) {}

  private record Mover(LocalDate date, String currency) {}

  @Override
  public Integer call() throws IOException {
    CurrencyPair currencies = CurrencyPair.parse(pair.toUpperCase(Locale.ROOT));
    Calendars calendars = ShippedCalendars.read().with(place.holidays());
    List<Dated> dates = new ArrayList<>();
    TextTable table = new TextTable("tenor", "value date", "moved by holidays");
    for (String text : tenors) {
      Tenor tenor = Tenor.parse(text);
      LocalDate value = new ValueDates(calendars).of(currencies, date, tenor);
      List<Holiday> movers =
          new DateMovers(calendars)
              .of(currencies, date, valueDates -> valueDates.of(currencies, date, tenor));
      String name = text.toUpperCase(Locale.ROOT);
      List<Mover> shown =
          movers.stream().map(one -> new Mover(one.date(), one.currency())).toList();
      dates.add(new Dated(name, value, shown));
      table.row(
          name, value, movers.stream().map(Holiday::toString).collect(Collectors.joining(", ")));
    }
    printJson(new Answer(date, currencies.toString(), dates));
    print(table);
    return DONE;
  }
}
