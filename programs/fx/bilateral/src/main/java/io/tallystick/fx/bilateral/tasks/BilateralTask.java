package io.tallystick.fx.bilateral.tasks;

import io.tallystick.fx.bilateral.event.FixingName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Something at a bank's own desk that waits for a person, here or at a counterparty.
 *
 * @param code stable, in snake_case. A payable's is that of its {@code Wait}
 * @param subject a trade's label, a fixing's name, a name and a currency, an entry's name, or the
 *     counterparty or nostro account that stops several payables
 * @param deadline the cut-off by which it has to end; empty if it has none
 * @param remedies the commands that can end it, best first. Time or a message may end it too
 * @param payables those that it covers beyond its subject, each as a name and a currency
 */
public record BilateralTask(
    String code,
    String counterparty,
    String subject,
    String text,
    Optional<Instant> deadline,
    List<Remedy> remedies,
    List<String> payables) {
  BilateralTask(
      String code,
      String counterparty,
      String subject,
      String text,
      Optional<Instant> deadline,
      List<Remedy> remedies) {
    this(code, counterparty, subject, text, deadline, remedies, List.of());
  }

  /** The name of the nostro account's entry that its remedies decide on. */
  public Optional<String> entry() {
    return remedies.stream()
        .map(Remedy::words)
        .filter(words -> words.get(1).equals("receipt"))
        .map(words -> words.get(3))
        .findFirst();
  }

  /**
   * @param when the condition under which the command is right
   * @param words the arguments of {@code ./tallystick}
   */
  public record Remedy(String when, List<String> words) {
    static Remedy of(String when, Object... wordsAfterFx) {
      return new Remedy(
          when,
          Stream.concat(Stream.of("fx"), Stream.of(wordsAfterFx).map(Object::toString)).toList());
    }

    /** Appends arguments. */
    Remedy then(Stream<?> more) {
      return new Remedy(when, Stream.concat(words.stream(), more.map(Object::toString)).toList());
    }

    static Remedy writeOff(String when, FixingName fixing, String currency) {
      return of(when, "fixing", "write-off", fixing, currency);
    }
  }
}
