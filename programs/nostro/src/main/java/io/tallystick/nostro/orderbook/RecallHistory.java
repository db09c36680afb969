package io.tallystick.nostro.orderbook;

import io.tallystick.nostro.event.order.RecallChanged;
import io.tallystick.nostro.order.RecallStage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The recorded steps of one order's recalls, oldest first. */
record RecallHistory(List<RecallChanged> steps) {
  static final RecallHistory NONE = new RecallHistory(List.of());

  private static final Comparator<RecallChanged> PROGRESS =
      Comparator.comparingInt(RecallChanged::number).thenComparing(RecallChanged::stage);

  RecallHistory with(RecallChanged step) {
    return new RecallHistory(Stream.concat(steps.stream(), Stream.of(step)).toList());
  }

  /** The highest stage of the latest recall that was approved. */
  Optional<RecallChanged> latest() {
    return latestFrom(RecallStage.APPROVED);
  }

  private Optional<RecallChanged> latestFrom(RecallStage lowest) {
    return steps.stream().filter(step -> step.stage().compareTo(lowest) >= 0).max(PROGRESS);
  }

  int nextNumber() {
    return latest().map(RecallChanged::number).orElse(0) + 1;
  }

  Optional<RecallChanged> open() {
    return latest().filter(step -> step.stage().isOpen());
  }

  boolean has(int number, RecallStage stage) {
    return steps.stream().anyMatch(step -> step.number() == number && step.stage() == stage);
  }

  /**
   * The recall that an answer without our case id concerns: the one for which the same answer is
   * recorded, or else the latest that the bank may have.
   */
  Optional<Integer> answeredBy(RecallChanged answer) {
    return steps.stream()
        .filter(step -> step.stage() == answer.stage() && step.message().equals(answer.message()))
        .findFirst()
        .or(() -> latestFrom(RecallStage.BEGUN))
        .map(RecallChanged::number);
  }
}
