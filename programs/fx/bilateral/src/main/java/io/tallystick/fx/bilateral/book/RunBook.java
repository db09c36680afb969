package io.tallystick.fx.bilateral.book;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.tallystick.fx.bilateral.event.RunEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The contents of recent payment runs. The ledger and {@code control} have their approvals. */
public final class RunBook {
  /** The orders of an older run that are not recorded as approved need a new request. */
  private static final Duration KEPT = Duration.ofDays(14);

  private final Map<RunEvent.Approved, Run> runs = new LinkedHashMap<>();

  /**
   * @param orders their digests; none once the run has lapsed
   */
  public record Run(
      @JsonProperty("terms") RunEvent.Approved terms,
      @JsonProperty("orders") List<String> orders,
      @JsonProperty("remarks") List<String> remarks,
      @JsonProperty("listedAt") Instant listedAt,
      @JsonProperty("scheduled") boolean isScheduled) {}

  /** Oldest first. */
  public List<Run> all() {
    return List.copyOf(runs.values());
  }

  /** The last that has not lapsed. */
  public Optional<Run> latest(String currency, LocalDate valueDate) {
    return of(currency, valueDate)
        .filter(run -> !run.orders.isEmpty())
        .reduce((earlier, later) -> later);
  }

  public int nextNumber(String currency, LocalDate valueDate) {
    return of(currency, valueDate).mapToInt(run -> run.terms.number()).max().orElse(0) + 1;
  }

  private Stream<Run> of(String currency, LocalDate valueDate) {
    return runs.values().stream()
        .filter(
            run ->
                run.terms.total().currency().equals(currency)
                    && run.terms.valueDate().equals(valueDate));
  }

  void put(Run run) {
    runs.put(run.terms, run);
  }

  void apply(RunEvent.Listed part) {
    runs.values().removeIf(run -> run.listedAt.plus(KEPT).isBefore(part.at()));
    Run before =
        runs.getOrDefault(part.run(), new Run(part.run(), List.of(), List.of(), part.at(), false));
    put(
        new Run(
            part.run(),
            Stream.concat(before.orders.stream(), part.orders().stream()).toList(),
            Stream.concat(before.remarks.stream(), part.remarks().stream()).toList(),
            part.at(),
            part.isScheduled()));
  }

  /** The run keeps its number, or an equal one would get the id that the lapse has taken. */
  void apply(RunEvent.Lapsed lapsed) {
    runs.computeIfPresent(
        lapsed.run(), (terms, run) -> new Run(terms, List.of(), List.of(), run.listedAt, false));
  }
}
