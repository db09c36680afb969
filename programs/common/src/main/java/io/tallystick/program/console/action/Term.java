package io.tallystick.program.console.action;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import java.util.List;

/**
 * A transfer that a dialog states in advance. Texts may contain <code>{NAME}</code> for the value
 * of a {@link Field}.
 */
public sealed interface Term {
  ObjectNode toJson();

  /** Money whose amount is fixed. */
  static Term money(int code, Movement movement) {
    return new Money(
        code,
        movement.debit(),
        movement.credit(),
        movement.ledger(),
        Long.toString(movement.amount()),
        List.of());
  }

  /** Money whose amount is that of the field {@code amount}. */
  static Term entered(int code, String debit, String credit, String currency, String... note) {
    return new Money(code, debit, credit, currency, "{amount}", List.of(note));
  }

  /**
   * The debit of {@code control}, without a note. The tab then signs the action's other terms only
   * in one chain with it, except routine ones.
   */
  static Term approval(int code, String credit) {
    return new Approval(code, credit);
  }

  /** A transfer of 0 whose note decides something. */
  static Term marker(int code, String... note) {
    return new Marker(code, List.of(note), false);
  }

  /** A transfer of 0 that any round of the server could write too. */
  static Term routine(int code, String... note) {
    return new Marker(code, List.of(note), true);
  }

  /**
   * Signed for one id only. The tab refuses other money with its code.
   *
   * @param amount minor units
   * @param note as of a {@link Marker}
   */
  record Money(
      int code, String debit, String credit, String currency, String amount, List<String> note)
      implements Term {
    @Override
    public ObjectNode toJson() {
      return new Marker(code, note, false)
          .toJson()
          .put("debit", debit)
          .put("credit", credit)
          .put("ledger", currency)
          .put("amount", amount);
    }
  }

  /** May be signed for any id, since a step that is requested again has another. */
  record Approval(int code, String credit) implements Term {
    @Override
    public ObjectNode toJson() {
      return new Money(code, Ops.CONTROL, credit, Ops.LEDGER, "1", List.of(""))
          .toJson()
          .put("is_approval", true);
    }
  }

  /**
   * May be signed any number of times.
   *
   * @param note parts of the whole note, with any text between them; empty for any note
   * @param isRoutine if not, the tab refuses other notes with its code
   */
  record Marker(int code, List<String> note, boolean isRoutine) implements Term {
    @Override
    public ObjectNode toJson() {
      ObjectNode json =
          JsonNodeFactory.instance.objectNode().put("code", code).put("is_routine", isRoutine);
      note.forEach(json.putArray("note")::add);
      return json;
    }
  }
}
