package io.tallystick.fx.formats.swift;

import com.prowidesoftware.swift.model.Tag;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.formats.swift.NetAdvice.Function;
import io.tallystick.fx.formats.swift.NetAdvice.Position;
import io.tallystick.fx.trades.book.PlainDates;
import io.tallystick.nostro.error.BankError;
import io.tallystick.program.error.ProgramError;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The fields of one MT370, and the advice that they mean. A field is named by its tag and its
 * qualifier, as in {@code 19A::NETT}; the names that are read occur in one sequence only.
 */
final class Mt370 {
  private static final Pattern AMOUNT = Pattern.compile("(N?)([A-Z]{3})([0-9]{1,15},[0-9]{0,14})");
  private static final Pattern COUNT = Pattern.compile("[0-9]{1,6}");
  private static final Party NO_PAYEE = new Party("", "", "");
  private static final String REFERENCE = "20C::SEME";

  /** Such as {@code 19A::NETT//EUR5,}. */
  private final List<String> fields;

  Mt370(List<Tag> tags) {
    this.fields =
        tags.stream()
            .map(tag -> tag.getName() + ':' + Objects.requireNonNullElse(tag.getValue(), ""))
            .map(String::strip)
            .toList();
  }

  /** For error messages; empty if there is no valid one. */
  String reference() {
    return values(REFERENCE).filter(FinText::isReference).findFirst().orElse("");
  }

  /** Whether party A or party B has a BIC that begins with these characters. */
  boolean hasParty(String institution) {
    return Stream.concat(values("95P::PTYA"), values("95P::PTYB"))
        .anyMatch(bic -> bic.startsWith(institution));
  }

  /** An advice with one position. */
  NetAdvice advice() {
    Function function = function();
    NetAdvice advice =
        new NetAdvice(
            reference(REFERENCE),
            function == Function.NEW ? "" : reference("20C::PREV"),
            function,
            bic("95P::PTYA"),
            bic("95P::PTYB"),
            date("98A::VALU"),
            List.of(position()));
    if (!fields.get(fields.size() - 1).equals("16S:NETPOS")) {
      throw Mt300.refused(
          BankError.MESSAGE_MALFORMED.code(),
          "16S",
          "",
          "the message does not end with :16S:NETPOS: send it again");
    }
    return advice;
  }

  private Function function() {
    String text = required("23G");
    for (Function function : Function.values()) {
      if (text.equals(function.code) || text.equals(function.code + "/DUPL")) {
        return function;
      }
    }
    throw invalid("23G", text, "NEWM, AMND or CANC, with no subfunction other than DUPL");
  }

  /** 22H gives the direction. A sign may repeat it, but must not contradict it. */
  private Position position() {
    String text = required("19A::NETT");
    Matcher parts = AMOUNT.matcher(text);
    if (!parts.matches()) {
      throw invalid("19A::NETT", text, "a currency and an amount, such as EUR1250,50 or NEUR1250,");
    }
    BigDecimal amount = new BigDecimal(parts.group(3).replace(',', '.'));
    String direction = required("22H::RECP");
    boolean agrees =
        switch (direction) {
          case "RECE" -> parts.group(1).isEmpty();
          case "PAYO" -> true;
          case "NOPA" -> amount.signum() == 0;
          default -> throw invalid("22H::RECP", direction, "RECE, PAYO or NOPA");
        };
    if (!agrees) {
      throw invalid(
          "22H::RECP",
          direction,
          "contradicts the amount " + text + ": ask the sender which bank pays");
    }
    return new Position(
        parts.group(2),
        direction.equals("PAYO") ? amount.negate() : amount,
        trades(),
        NO_PAYEE,
        values("20C::NETT").filter(FinText::isReference).findFirst().orElse(""));
  }

  private int trades() {
    String name = optional("99A::TRAD").isEmpty() ? "99C::TRAD" : "99A::TRAD";
    String text = optional(name);
    if (!text.isEmpty() && !COUNT.matcher(text).matches()) {
      throw invalid(name, text, "a number of up to 6 digits");
    }
    return text.isEmpty() ? 0 : Integer.parseInt(text);
  }

  private String reference(String name) {
    String text = required(name);
    if (!FinText.isReference(text)) {
      throw invalid(name, text, "up to 16 of SWIFT's characters, with no slash at either end");
    }
    return text;
  }

  private String bic(String name) {
    String text = required(name);
    if (!FinText.BIC.matcher(text).matches()) {
      throw invalid(name, text, "a BIC of 8 or 11 characters, such as DEUTDEFF");
    }
    return text;
  }

  private LocalDate date(String name) {
    String text = required(name);
    return PlainDates.compact(text, rule -> invalid(name, text, rule));
  }

  private String required(String name) {
    String value = optional(name);
    if (value.isEmpty()) {
      throw Mt300.refused(ProgramError.FIELD_MISSING.code(), name, "", "this field is required");
    }
    return value;
  }

  private String optional(String name) {
    List<String> values = values(name).toList();
    if (values.size() > 1) {
      throw Mt300.refused(
          BankError.MESSAGE_MALFORMED.code(),
          name,
          values.get(1),
          "the field occurs twice: send each position as a message of its own");
    }
    return values.isEmpty() ? "" : values.get(0);
  }

  private Stream<String> values(String name) {
    String start = name + (name.contains("::") ? "//" : ":");
    return fields.stream()
        .filter(field -> field.startsWith(start))
        .map(field -> field.substring(start.length()).replace(FinText.LINE_END, "~"));
  }

  private static TallystickException invalid(String name, String value, String rule) {
    return Mt300.refused(ProgramError.VALUE_INVALID.code(), name, value, rule);
  }
}
