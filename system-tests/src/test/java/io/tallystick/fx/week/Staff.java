package io.tallystick.fx.week;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Anna and Ben. They act on the desk's tasks, and every command and approval is counted. A step is
 * routine work unless an {@link Incident} accounts for it.
 */
final class Staff {
  /** Remedies that Anna runs once for all tasks of a counterparty. */
  private static final Set<String> FOR_MANY = Set.of("fixing release", "receipt confirm");

  final SortedMap<LocalDate, Integer> routineSteps = new TreeMap<>();

  /** Commands beyond the one that an incident allows, or with more than one approval. */
  final List<String> excess = new ArrayList<>();

  final List<String> diary = new ArrayList<>();

  /** The currencies that have lacked cash for a payment of that day. */
  final Set<Currency> shortOfCash = EnumSet.noneOf(Currency.class);

  private final BackOffice office;
  private final Market market;
  private final List<Incident> handled = new ArrayList<>();

  private record Step(String bank, String command, List<String> arguments) {}

  Staff(BackOffice office, Market market) {
    this.office = office;
    this.market = market;
  }

  void work(LocalDate day) throws IOException {
    approve(day);
    List<JsonNode> tasks = office.list("fixing run", "/tasks");
    for (JsonNode task : tasks) {
      if (task.path("code").asText().equals("nostro_short")
          && task.path("deadline").asText().startsWith(day.toString())) {
        shortOfCash.add(Currency.valueOf(task.path("subject").asText().split(" ", 2)[1]));
      }
    }
    for (Step step : steps(tasks)) {
      perform(step, day);
    }
    office.serve();
    approve(day);
  }

  private void approve(LocalDate day) {
    for (int count = office.approveAll(); count > 0; count = office.approveAll()) {
      routineSteps.merge(day, count, Integer::sum);
      diary.add(office.now() + " approvals: " + count);
      office.serve();
    }
  }

  private Collection<Step> steps(List<JsonNode> tasks) {
    Map<String, Step> steps = new LinkedHashMap<>();
    for (JsonNode task : tasks) {
      diary.add(
          office.now() + " task " + task.path("code").asText() + ": " + task.path("text").asText());
      remedy(task)
          .ifPresent(
              step ->
                  steps.merge(
                      FOR_MANY.contains(step.command) ? step.bank + step.command : step.toString(),
                      step,
                      Staff::joined));
    }
    return steps.values();
  }

  private static Step joined(Step one, Step other) {
    return new Step(
        one.bank,
        one.command,
        Stream.concat(one.arguments.stream(), other.arguments.stream()).distinct().toList());
  }

  /** The task's first remedy, unless a telephone call shows that it is wrong. */
  private Optional<Step> remedy(JsonNode task) {
    String bank = task.path("counterparty").asText();
    String code = task.path("code").asText();
    // She takes the risk of paying an overdue bank only for what cannot wait until tomorrow.
    if (code.equals("counterparty_overdue")
        && Instant.parse(task.path("deadline").asText())
            .isAfter(office.now().plus(Duration.ofDays(1)))) {
      return Optional.empty();
    }
    if (code.equals("receipt_unapplied") && bank.equals(Incident.LUMP_SUM.bank)) {
      String text = task.path("text").asText().replace(",", "");
      for (Payment sum : List.copyOf(market.lumpSums.keySet())) {
        if (text.contains("EUR " + sum.currency().decimal(sum.amount()))) {
          List<String> arguments = new ArrayList<>(List.of(task.path("subject").asText()));
          market
              .lumpSums
              .remove(sum)
              .forEach(deal -> arguments.add(bank + '/' + deal.ourId() + "-1"));
          return Optional.of(new Step(bank, Incident.LUMP_SUM.command, arguments));
        }
      }
    }
    List<String> words = new ArrayList<>();
    task.at("/remedies/0/words").forEach(word -> words.add(word.asText()));
    // Every counterparty pays in the end, so she writes off no overdue receivable.
    return words.isEmpty() || code.equals("receipt_overdue")
        ? Optional.empty()
        : Optional.of(
            new Step(bank, words.get(1) + ' ' + words.get(2), words.subList(3, words.size())));
  }

  private void perform(Step step, LocalDate day) {
    office.run(Stream.concat(Stream.of(step.command.split(" ")), step.arguments.stream()).toList());
    int approvals = office.approveAll();
    String line =
        "%s fx %s %s, approvals: %d"
            .formatted(office.now(), step.command, step.arguments, approvals);
    diary.add(line);
    Optional<Incident> cause =
        Stream.of(Incident.values())
            .filter(one -> one.bank.equals(step.bank) && one.command.equals(step.command))
            .findFirst();
    if (cause.isEmpty()) {
      routineSteps.merge(day, 1 + approvals, Integer::sum);
      return;
    }
    handled.add(cause.get());
    if (approvals > 1
        || Collections.frequency(handled, cause.get())
            > Collections.frequency(market.incidents, cause.get())) {
      excess.add(line);
    }
  }
}
