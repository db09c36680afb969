package io.tallystick.program.console.action;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * An argument of a command that its dialog asks for.
 *
 * @param name identifies it in the dialog and in a {@link Term}
 * @param option such as {@code --reference}; empty for a positional argument
 * @param value the suggestion, which may be empty
 */
public record Field(
    String name,
    String label,
    @JsonUnwrapped Input input,
    @JsonIgnore String option,
    String value,
    boolean isRequired) {
  private static final int CHARS_MAX = 200;
  private static final String TICKED = "yes";

  /** How a dialog asks for it. */
  public enum Kind {
    TEXT,
    AMOUNT,
    /** A number with any decimal places. */
    RATE,
    CHOICE,
    FLAG,
    /** Several arguments, separated by commas. */
    LIST
  }

  /**
   * What it accepts.
   *
   * @param scale decimal places of an amount
   */
  public record Input(Kind kind, int scale, List<String> choices) {
    Input(Kind kind) {
      this(kind, 0, List.of());
    }
  }

  public static Field text(String name, String label, String value) {
    return new Field(name, label, new Input(Kind.TEXT), "", value, true);
  }

  /** The option {@code --reference}. */
  public static Field reference(String suggestion) {
    return text("reference", "Reference", suggestion).as("--reference");
  }

  public static Field rate(String label, BigDecimal value) {
    return new Field("rate", label, new Input(Kind.RATE), "", value.toPlainString(), true);
  }

  public static Field list(String name, String label, String value) {
    return new Field(name, label, new Input(Kind.LIST), "", value, true);
  }

  /**
   * An amount above 0.
   *
   * @param suggestion minor units; 0 leaves the field blank
   */
  public static Field amount(String label, long suggestion, int scale) {
    String value = suggestion == 0 ? "" : BigDecimal.valueOf(suggestion, scale).toPlainString();
    return new Field("amount", label, new Input(Kind.AMOUNT, scale, List.of()), "", value, true);
  }

  public static Field choice(String name, String label, String value, Collection<String> choices) {
    return new Field(name, label, new Input(Kind.CHOICE, 0, List.copyOf(choices)), "", value, true);
  }

  public static Field flag(String option, String label, boolean isTicked) {
    return new Field(option, label, new Input(Kind.FLAG), option, isTicked ? TICKED : "", false);
  }

  /** Returns a copy that is passed as an option. */
  public Field as(String optionName) {
    return new Field(name, label, input, optionName, value, isRequired);
  }

  /** Returns a copy that may stay blank. */
  public Field optional() {
    return new Field(name, label, input, option, value, false);
  }

  /** The command's arguments for a value. */
  List<String> words(String text) {
    if (text.isEmpty()) {
      return List.of();
    }
    return switch (input.kind) {
      case FLAG -> List.of(option);
      case LIST ->
          Stream.of(text.split(",")).map(String::strip).filter(one -> !one.isEmpty()).toList();
      case TEXT, AMOUNT, RATE, CHOICE -> option.isEmpty() ? List.of(text) : List.of(option, text);
    };
  }

  /**
   * The arguments for an operator's input, which can never become another option or name a file.
   *
   * @throws TallystickException {@code field_invalid} (INVALID)
   */
  List<String> checkedWords(String text) {
    if (isRequired && words(text).isEmpty()) {
      throw invalid("is required");
    }
    if (text.length() > CHARS_MAX || text.chars().anyMatch(Character::isISOControl)) {
      throw invalid("takes one line of up to " + CHARS_MAX + " characters");
    }
    List<String> values = input.kind == Kind.LIST ? words(text) : List.of(text);
    if (values.stream().anyMatch(one -> one.startsWith("-") || one.startsWith("@"))) {
      throw invalid("cannot begin with - or @");
    }
    if (input.kind == Kind.CHOICE && !text.isEmpty() && !input.choices.contains(text)) {
      throw invalid("is one of " + String.join(", ", input.choices));
    }
    return words(text);
  }

  private TallystickException invalid(String rule) {
    return ProgramError.FIELD_INVALID.error('"' + label + "\" " + rule + '.');
  }
}
