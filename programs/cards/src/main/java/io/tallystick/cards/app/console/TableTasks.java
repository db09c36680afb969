package io.tallystick.cards.app.console;

import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import java.util.ArrayList;
import java.util.List;

/** The tasks of rows that the tables in force lack. */
final class TableTasks {
  private TableTasks() {}

  static List<Task> of(ClearingDay day) {
    Tables tables = day.tables();
    List<Task> tasks = new ArrayList<>();
    tables.caps().missing().map(TableTasks::unstatedLimits).ifPresent(tasks::add);
    tables.reasons().withoutRepresentment().map(TableTasks::finalChargebacks).ifPresent(tasks::add);
    tables.withoutFurtherDays(day.clock().now()).forEach(currency -> tasks.add(lastDay(currency)));
    return tasks;
  }

  private static Task unstatedLimits(String missing) {
    return task(
        TableName.CAPS,
        "No limit is stated for " + missing,
        "Their cards are authorised without a limit, and they can refund only what their funds and sales cover. Give each a stop_at in caps.csv: an amount in minor units, or none.");
  }

  private static Task finalChargebacks(String missing) {
    return task(
        TableName.REASONS,
        "No acquirer can contest a chargeback for " + missing,
        "Add a row for representment to reasons.csv, with the same reason and currency. If the chargeback is to be final, write none in its days.");
  }

  private static Task lastDay(String currency) {
    return task(
        TableName.DAYS,
        "No further funding deadline is stated for " + currency,
        "A window that closes from now on waits for cards window settle. Add rows to days.csv, or give the currency a row in funding.csv.");
  }

  private static Task task(TableName table, String title, String text) {
    return new Task(Tone.BAD, title, text)
        .command(
            "Import the folder with " + table.fileName(),
            List.of("cards", "table", "import", "tables"));
  }
}
