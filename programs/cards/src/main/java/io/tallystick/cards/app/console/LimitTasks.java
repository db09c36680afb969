package io.tallystick.cards.app.console;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.currency.Money;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The tasks of unstated limits, and of original credits that have expired unpresented. */
final class LimitTasks {
  /** Of expired credits. The others appear as these end. */
  private static final int TASKS_MAX = 20;

  private final ClearingDay day;

  LimitTasks(ClearingDay day) {
    this.day = day;
  }

  List<Task> all() {
    List<Task> tasks = new ArrayList<>();
    day.tables().caps().missing().map(LimitTasks::unstated).ifPresent(tasks::add);
    List<String> currencies =
        day.tables().members().values().stream()
            .map(Member::currencies)
            .flatMap(Collection::stream)
            .distinct()
            .toList();
    List<RoutedAuthorisation> expired = day.kept().credits().read(currencies, day.newestNs());
    expired.stream().limit(TASKS_MAX).map(LimitTasks::expired).forEach(tasks::add);
    if (expired.size() > TASKS_MAX) {
      tasks.add(
          new Task(
              Tone.BAD,
              (expired.size() - TASKS_MAX) + " more original credits have expired unpresented",
              "They are listed as the earlier ones end."));
    }
    return tasks;
  }

  private static Task unstated(String missing) {
    return new Task(
            Tone.BAD,
            "No limit is stated for " + missing,
            "Their cards are authorised without a limit, and they can refund only what their funds and sales cover. Give each a stop_at in caps.csv: an amount in minor units, or none.")
        .command("Import the folder with caps.csv", List.of("cards", "table", "import", "tables"));
  }

  private static Task expired(RoutedAuthorisation credit) {
    String acquirer = credit.key().acquirer();
    long networkId = credit.key().networkId();
    return new Task(
            Tone.BAD,
            "%s has not presented an original credit of %s"
                .formatted(acquirer, credit.message().money(credit.unpresentedCredit())),
            "%1$s has paid it out, and it still uses the limit of %2$s. Ask %2$s to present it. Otherwise release it first, so that its record no longer clears. Once the release is approved, repay %1$s with: cards position correct %2$s %3$s %4$s --credit %1$s --reference credit-%5$s"
                .formatted(
                    credit.issuer(),
                    acquirer,
                    credit.currency(),
                    Money.format(credit.unpresentedCredit(), credit.currency()),
                    networkId))
        .see(Links.authorisation(networkId))
        .command(
            "If it will not be presented, release it before the correction",
            List.of("cards", "authorisation", "release", Long.toString(networkId)));
  }
}
