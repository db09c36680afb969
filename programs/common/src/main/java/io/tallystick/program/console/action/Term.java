package io.tallystick.program.console.action;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import java.util.List;

/**
 * A transfer that a dialog states in advance. Texts may contain <code>{NAME}</code> for the value
 * of a {@link Field}.
 */
public sealed interface Term {

  /** Money whose amount is fixed. */
  static Term money(int code, Movement movement) {
    Marker any = new Marker(code, false, List.of());
    String amount = Long.toString(movement.amount());
    return new Money(any, movement.debit(), movement.credit(), movement.ledger(), amount);
  }

  /** Money whose amount is that of the field {@code amount}. */
  static Term entered(int code, String debit, String credit, String currency, String... note) {
    return new Money(new Marker(code, false, List.of(note)), debit, credit, currency, "{amount}");
  }

  /**
   * The debit of {@code control}, without a note. The tab then signs the action's other terms only
   * in one chain with it, except routine ones.
   */
  static Term approval(int code, String credit) {
    Marker withoutNote = new Marker(code, false, List.of(""));
    return new Approval(new Money(withoutNote, Ops.CONTROL, credit, Ops.LEDGER, "1"), true);
  }

  /** A transfer of 0 whose note decides something. */
  static Term marker(int code, String... note) {
    return new Marker(code, false, List.of(note));
  }

  /** A transfer of 0 that any round of the server could write too. */
  static Term routine(int code, String... note) {
    return new Marker(code, true, List.of(note));
  }

  /**
   * Signed for one id only. The tab refuses other money with its code.
   *
   * @param amount minor units
   * @param marker its code and note
   */
  record Money(
      @JsonUnwrapped Marker marker, String debit, String credit, String ledger, String amount)
      implements Term {}

  /** May be signed for any id, since a step that is requested again has another. */
  record Approval(@JsonUnwrapped Money money, boolean isApproval) implements Term {}

  /**
   * May be signed any number of times.
   *
   * @param note parts of the whole note, with any text between them; empty for any note
   * @param isRoutine if not, the tab refuses other notes with its code
   */
  record Marker(int code, boolean isRoutine, List<String> note) implements Term {}
}
