package io.tallystick.cards.app.console;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The tasks of original credits that have expired unpresented. */
final class CreditTasks {
  /** The others appear as these end. */
  private static final int TASKS_MAX = 20;

  private final ClearingDay day;

  CreditTasks(ClearingDay day) {
    this.day = day;
  }

  List<Task> all() {
    List<Task> tasks = new ArrayList<>();
    List<String> currencies =
        day.tables().members().values().stream()
            .map(Member::currencies)
            .flatMap(Collection::stream)
            .distinct()
            .toList();
    List<RoutedAuthorisation> expired = day.kept().credits().read(currencies, day.newestNs());
    expired.stream().limit(TASKS_MAX).map(CreditTasks::expired).forEach(tasks::add);
    if (expired.size() > TASKS_MAX) {
      tasks.add(
          new Task(
              Tone.BAD,
              (expired.size() - TASKS_MAX) + " more original credits have expired unpresented",
              "They are listed as the earlier ones end."));
    }
    return tasks;
  }

  private static Task expired(RoutedAuthorisation credit) {
    String acquirer = credit.key().acquirer();
    long networkId = credit.key().networkId();
    return new Task(
            Tone.BAD,
            "%s has not presented an original credit of %s"
                .formatted(acquirer, credit.message().money(credit.unpresentedCredit())),
            "%1$s has paid it out, and it still uses the limit of %2$s. Ask %2$s to present it."
                .formatted(credit.issuer(), acquirer))
        .see(Links.authorisation(networkId))
        .command(
            "If it will not be presented, repay the issuer from the acquirer's position",
            List.of("cards", "authorisation", "release", Long.toString(networkId)));
  }
}
