package io.tallystick.program.console.action;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A command with the dialog that starts it. The tab signs the transfers of its {@link Term}s at
 * once. It shows any others to the operator first, so an action without terms books nothing unseen.
 * An action is either {@link #previewed}, or states every transfer that its command usually writes.
 */
public final class Action {
  /** The value by which an operator states that a booking like a {@link Precedent} is meant. */
  public static final String IS_FURTHER = "is_further";

  private final String button;
  private final String effect;
  private final List<Part> parts = new ArrayList<>();
  private final List<Term> terms = new ArrayList<>();
  private final List<Precedent> precedents = new ArrayList<>();
  private final Set<String> subjects = new HashSet<>();
  private boolean isDrastic;
  private boolean isPreviewed;

  /** Fixed arguments, followed by those of a field. */
  private record Part(List<String> words, Optional<Field> field) {}

  /**
   * An action without fields.
   *
   * @param button a verb and its object; also the dialog's title
   * @param effect the consequences, in a sentence or two
   * @param words the first arguments of {@code ./tallystick}
   */
  public Action(String button, String effect, List<String> words) {
    this.button = button;
    this.effect = effect;
    then(words);
    books(
        Term.routine(Codes.SNAPSHOT_ANCHOR),
        // It follows an order's request, which a refusal to sign it would leave waiting.
        Term.routine(Codes.BANK_ORDER_REQUEST),
        Term.routine(Codes.PAY_OUT_FILE, Codes.FILE_WRITTEN_PREFIX, ""));
  }

  /** Appends fixed arguments. */
  public Action then(List<String> words) {
    parts.add(new Part(words, Optional.empty()));
    return this;
  }

  /** Appends an argument that the dialog asks for. */
  public Action asks(Field field) {
    parts.add(new Part(List.of(), Optional.of(field)));
    return this;
  }

  public Action books(Term... stated) {
    terms.addAll(List.of(stated));
    return this;
  }

  /** Adds earlier bookings, which the dialog lists. An equal one has to be confirmed. */
  public Action mayRepeat(List<Precedent> earlier) {
    precedents.addAll(earlier);
    return this;
  }

  /** Names something that it changes, such as a trade. Steps on one subject never run together. */
  public Action concerns(Object subject) {
    subjects.add(subject.toString());
    return this;
  }

  boolean conflictsWith(Action other) {
    return id().equals(other.id()) || !Collections.disjoint(subjects, other.subjects);
  }

  /** Marks a step that is hard to undo. */
  public Action drastic() {
    isDrastic = true;
    return this;
  }

  /** Marks a step whose transfers the command works out. Its dialog shows them before signing. */
  public Action previewed() {
    isPreviewed = true;
    return this;
  }

  private List<Field> fields() {
    return parts.stream().flatMap(part -> part.field().stream()).toList();
  }

  /** The command with the suggested values; empty if a required field has none. */
  public Optional<List<String>> suggestion() {
    return fields().stream().anyMatch(field -> field.isRequired() && field.value().isEmpty())
        ? Optional.empty()
        : Optional.of(words(field -> field.words(field.value())));
  }

  /**
   * The command for a dialog's values, by the names of its fields.
   *
   * @throws TallystickException {@code field_invalid} (INVALID)
   */
  public List<String> words(Map<String, String> values) {
    List<String> words = words(field -> field.checkedWords(values.getOrDefault(field.name(), "")));
    for (Precedent earlier : precedents) {
      if (earlier.isRepeatedBy(values) && values.getOrDefault(IS_FURTHER, "").isEmpty()) {
        throw ProgramError.FIELD_INVALID.error(
            earlier.text() + " Confirm that this is a further booking, or go back.");
      }
    }
    return words;
  }

  private List<String> words(Function<Field, List<String>> ofField) {
    List<String> words = new ArrayList<>();
    for (Part part : parts) {
      words.addAll(part.words());
      part.field().map(ofField).ifPresent(words::addAll);
    }
    return words;
  }

  /** Changes with everything that the dialog shows, so a stale dialog starts nothing. */
  public String id() {
    return KeyedIds.hex(
        new KeyedIds("").digest(List.of(button, effect, parts, terms, precedents).toString()));
  }

  private record Dialog(
      String id,
      String button,
      String effect,
      boolean isDrastic,
      boolean isPreviewed,
      @JsonUnwrapped Details details) {}

  private record Details(List<Field> fields, List<Term> terms, List<Precedent> precedents) {}

  @JsonValue
  public ObjectNode toJson() {
    Details details = new Details(fields(), terms, precedents);
    return ProgramJson.tree(new Dialog(id(), button, effect, isDrastic, isPreviewed, details));
  }
}
