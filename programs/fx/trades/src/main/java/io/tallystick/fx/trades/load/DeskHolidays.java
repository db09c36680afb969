package io.tallystick.fx.trades.load;

import io.tallystick.base.ErrorKind;
import io.tallystick.program.calendar.HolidayTable;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.calendar.StatedDay;
import io.tallystick.program.error.ProgramError;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** A desk's {@link HolidayTable}. */
public final class DeskHolidays {
  private DeskHolidays() {}

  /** The corrections in a desk's tables; empty without this table. */
  public static List<StatedDay> of(TableFiles files) throws IOException {
    return files.readIfThere(TableFiles.HOLIDAYS, HolidayTable.COLUMNS, new HolidayTable()::day);
  }

  /**
   * Fails with {@code currency_unknown} if neither the desk nor the shipped calendars have a row's
   * currency: it would have no effect.
   *
   * @param currencies of the desk
   */
  static void requireKnown(TableFiles files, Set<String> currencies) throws IOException {
    files.read(
        TableFiles.HOLIDAYS,
        HolidayTable.COLUMNS,
        row -> {
          String currency = row.required("currency");
          if (!currencies.contains(currency) && !ShippedCalendars.CURRENCIES.contains(currency)) {
            throw ProgramError.CURRENCY_UNKNOWN
                .as(ErrorKind.INVALID)
                .field(
                    "currency",
                    currency,
                    files.fileName("currencies") + " does not list this currency");
          }
          return currency;
        });
  }
}
