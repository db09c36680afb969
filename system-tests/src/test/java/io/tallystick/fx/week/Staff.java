package io.tallystick.fx.week;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Anna and Ben, who leave at 18:00. They act on the desk's tasks, and every command and approval is
 * counted. A step is routine work unless an {@link Incident} or a tight limit accounts for it.
 */
final class Staff {
  /** Anna releases nothing to this bank before the day of its cut-off. */
  static final String DISTRUSTED = "M";

  /** Remedies that Anna runs once for all tasks of a counterparty. */
  private static final Set<String> FOR_MANY = Set.of("fixing release", "receipt confirm");

  final SortedMap<LocalDate, Integer> routineSteps = new TreeMap<>();

  /** Commands beyond the one that an incident allows, or with more than one approval. */
  final List<String> excess = new ArrayList<>();

  final List<String> diary = new ArrayList<>();

  private final BackOffice office;
  private final Market market;
  private final List<Incident> handled = new ArrayList<>();

  /** The tasks at the end of the latest session. */
  private List<JsonNode> left = List.of();

  private record Step(String bank, String command, List<String> arguments) {}

  Staff(BackOffice office, Market market) {
    this.office = office;
    this.market = market;
  }

  void work(LocalDate day) throws IOException {
    approve(day);
    List<JsonNode> tasks = office.list("fixing run", "/tasks");
    for (Step step : steps(tasks)) {
      perform(step, day);
    }
    office.serve();
    approve(day);
    left = office.list("fixing run", "/tasks");
    left.stream()
        .filter(
            task -> task.path("code").asText().equals("exposure_limit") && remedy(task).isPresent())
        .forEach(task -> excess.add("one release has not ended " + task));
  }

  boolean sawTaskFor(String payable) {
    return left.stream()
        .anyMatch(
            task ->
                task.path("subject").asText().equals(payable)
                    || task.path("payables").toString().contains('"' + payable + '"'));
  }

  /** Treasury pays in exactly what a task asks for, on the day of its cut-off. In minor units. */
  Map<Currency, Long> fundingNeeded() {
    Map<Currency, Long> needs = new EnumMap<>(Currency.class);
    for (JsonNode task : left) {
      if (task.path("code").asText().equals("nostro_short")
          && !deadline(task).isAfter(endOfDay())) {
        String amount = Swift.find(task.path("text").asText(), "lacks ... ([0-9,.]*[0-9])");
        needs.put(
            Currency.valueOf(task.path("subject").asText().substring(0, 3)),
            Long.valueOf(amount.replaceAll("[,.]", "")));
      }
    }
    return needs;
  }

  /** One step ends the claims of all returns. */
  void writeOffCharges() throws IOException {
    List<String> words = new ArrayList<>(List.of("receipt", "write-off"));
    office.list("fixing run", "/tasks").stream()
        .filter(Staff::isChargeOfReturn)
        .forEach(task -> words.add(task.path("subject").asText()));
    office.run(words);
    assertThat(office.approveAll()).isOne();
  }

  private static boolean isChargeOfReturn(JsonNode task) {
    return task.path("code").asText().equals("claim_open")
        && task.path("counterparty").asText().equals(Incident.RETURN.bank);
  }

  private static Instant deadline(JsonNode task) {
    return Instant.parse(task.path("deadline").asText());
  }

  private Instant endOfDay() {
    return office.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1));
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
    if (code.matches("counterparty_overdue|exposure_limit")) {
      return release(task);
    }
    if (isChargeOfReturn(task)) {
      return Optional.empty();
    }
    if (code.equals("recall_needed")
        && market.keepsPaymentFor(Swift.find(task.path("subject").asText(), "/(T[0-9]+)-"))) {
      return Optional.empty();
    }
    if (code.equals("possibly_rebooked")) {
      return ofRebooking(task);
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
    // Every counterparty pays in the end, so she writes off no overdue receivable.
    return task.path("remedies").isEmpty() || code.equals("receipt_overdue")
        ? Optional.empty()
        : Optional.of(step(bank, task.at("/remedies/0")));
  }

  /** Anna takes the risk only once a payment cannot wait until she is back. */
  private Optional<Step> release(JsonNode task) {
    String bank = task.path("counterparty").asText();
    LocalDate today = LocalDate.ofInstant(office.now(), ZoneOffset.UTC);
    LocalDate last = bank.equals(DISTRUSTED) ? today : Currency.EUR.dayAfter(today);
    Instant back =
        bank.equals(DISTRUSTED) ? endOfDay() : last.atTime(10, 0).toInstant(ZoneOffset.UTC);
    Optional<Step> widest = Optional.empty();
    for (JsonNode remedy : task.path("remedies")) {
      String[] when = remedy.path("when").asText().split(" up to the value date ", 2);
      if (when.length == 2 && !LocalDate.parse(when[1]).isAfter(last)) {
        widest = Optional.of(step(bank, remedy));
      }
    }
    return widest.filter(any -> deadline(task).isBefore(back));
  }

  /** A deal that only resembles the cancelled one waits until that is recalled or set off. */
  private Optional<Step> ofRebooking(JsonNode task) {
    Step first = step(task.path("counterparty").asText(), task.at("/remedies/0"));
    return Optional.of(first)
        .filter(
            one ->
                one.command.equals("fixing set-off")
                    && market.isSetOff(Swift.find(one.arguments.get(0), "/(T[0-9]+)-")));
  }

  private static Step step(String bank, JsonNode remedy) {
    List<String> words = new ArrayList<>();
    remedy.path("words").forEach(word -> words.add(word.asText()));
    return new Step(bank, words.get(1) + ' ' + words.get(2), words.subList(3, words.size()));
  }

  private void perform(Step step, LocalDate day) {
    office.run(Stream.concat(Stream.of(step.command.split(" ")), step.arguments.stream()).toList());
    int approvals = office.approveAll();
    String line =
        "%s fx %s %s, approvals: %d"
            .formatted(office.now(), step.command, step.arguments, approvals);
    diary.add(line);
    if (Tables.TIGHT.contains(step.bank)
        && step.command.equals("fixing release")
        && approvals == 1) {
      return;
    }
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
