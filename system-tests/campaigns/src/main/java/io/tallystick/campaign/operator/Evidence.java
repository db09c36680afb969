package io.tallystick.campaign.operator;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the clients saw and the operator typed, and the two invariants that it must satisfy. Pure.
 * Times are milliseconds since the campaign began.
 *
 * @param histories in the order in which they began
 */
record Evidence(
    List<History> histories, List<Ack> acks, List<Reading> readings, List<Fence> fences) {
  /** Id of the payment that is made on a drill's node. */
  static final String DRILL_PAYMENT = "drill-payment";

  /** The loss that the options of a command name. */
  enum Loss {
    NONE,
    /** {@code --give-up} or {@code --ignore}: what none of the remaining sources has. */
    BEYOND_SOURCES,
    /** {@code --until} or {@code --keep-source}. */
    ANY;

    /** In an empty folder, {@code --new-epoch} itself gives up what the lost one had. */
    static Loss namedBy(List<String> words, boolean hasFolder) {
      if (words.contains("--until") || words.contains("--keep-source")) {
        return ANY;
      }
      boolean givesUp =
          words.contains("--give-up")
              || words.contains("--ignore")
              || (words.contains("--new-epoch") && !hasFolder);
      return givesUp ? BEYOND_SOURCES : NONE;
    }
  }

  /**
   * The first history, or one that a recovery began. Two recoveries may choose the same epoch.
   *
   * @param inSources the transfers that the recovery's sources were known to have
   */
  record History(int number, long epoch, Loss named, Set<String> inSources) {
    /** Whether this history is the other one, or began later to replace it. */
    boolean succeeds(History other) {
      return number >= other.number && epoch >= other.epoch;
    }

    boolean givesUp(String id) {
      return named == Loss.ANY || (named == Loss.BEYOND_SOURCES && !inSources.contains(id));
    }

    @Override
    public String toString() {
      return "history " + number + " (epoch " + epoch + ")";
    }
  }

  /** A transfer that the node on {@code disk} acknowledged. */
  record Ack(String id, History history, String disk, long sentMs, long answeredMs) {}

  /** All transfers of a history, as a read that began at {@code startMs} returned them. */
  record Reading(History history, String disk, long startMs, Set<String> ids) {}

  /** A period in which the node on {@code disk} had proof of a history, and time to act on it. */
  record Fence(String disk, History history, long fromMs, long toMs) {
    boolean covers(Ack ack) {
      return ack.sentMs > fromMs && ack.answeredMs < toMs;
    }
  }

  /** One line for each violation. */
  List<String> violations() {
    return Stream.of(
            readings.stream().flatMap(this::lost),
            fences.stream().flatMap(this::forked),
            readings.stream().flatMap(Evidence::drilled))
        .flatMap(lines -> lines)
        .distinct()
        .toList();
  }

  /**
   * Invariant 1: no acknowledged transfer is lost unless an option named the loss. A history need
   * not have the transfers of a later one, unless it has replaced that one on the same disk.
   */
  private Stream<String> lost(Reading reading) {
    History history = reading.history;
    List<History> ancestry =
        histories.stream().filter(one -> one.equals(history) || one.epoch < history.epoch).toList();
    return describe(
        "lost in " + history + ", and no option named the loss",
        acks.stream()
            .filter(ack -> ack.answeredMs < reading.startMs && !reading.ids.contains(ack.id))
            .filter(ack -> history.succeeds(ack.history) || ack.disk.equals(reading.disk))
            .filter(ack -> ancestry.stream().noneMatch(one -> excuses(one, ack))));
  }

  private static boolean excuses(History recovery, Ack ack) {
    return !recovery.equals(ack.history)
        && recovery.epoch >= ack.history.epoch
        && recovery.givesUp(ack.id);
  }

  /**
   * Invariant 2: no two histories acknowledge transfers where a fence reaches. A later epoch fences
   * a folder for good. Of two recoveries of one epoch, either may continue while they are in
   * contact.
   */
  private Stream<String> forked(Fence fence) {
    History other = fence.history;
    List<Ack> theirs = acks.stream().filter(ack -> ack.history.equals(other)).toList();
    boolean bothSettled = theirs.stream().anyMatch(fence::covers);
    return describe(
        "acknowledged on " + fence.disk + " in a second history beside " + other,
        acks.stream()
            .filter(ack -> ack.disk.equals(fence.disk) && !ack.history.equals(other))
            .filter(
                ack ->
                    ack.history.epoch < other.epoch
                        ? !theirs.isEmpty() && ack.sentMs > fence.fromMs
                        : ack.history.epoch == other.epoch && bothSettled && fence.covers(ack)));
  }

  private static Stream<String> drilled(Reading reading) {
    return reading.ids.contains(DRILL_PAYMENT)
        ? Stream.of("a drill's payment is in " + reading.history)
        : Stream.empty();
  }

  private static Stream<String> describe(String what, Stream<Ack> offending) {
    List<Ack> all = offending.toList();
    return all.stream()
        .limit(1)
        .map(first -> all.size() + " transfers " + what + "; the first is " + first);
  }
}
