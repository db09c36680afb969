package io.tallystick.program.console;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.program.currency.Money;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A finished value in a table, a tile or a list of facts. The browser shows it as text.
 *
 * @param unit the currency of an amount, or empty
 * @param detail a second, quieter line, or empty
 * @param link an {@link Address}, or empty
 * @param number sorts the cell; null to sort by its text
 */
public record Cell(
    Form form, String text, String unit, String detail, String link, Tone tone, BigDecimal number) {
  public static final Cell EMPTY = text("");

  private static final int PERCENT = 100;
  private static final Pattern ACRONYMS = Pattern.compile("\\b(arn|bin|mcc|rrn)\\b");

  /** How a cell is drawn. */
  public enum Form {
    TEXT,
    AMOUNT,
    TIME,
    BADGE,
    /** A bar that is filled to {@link #number} percent. */
    METER
  }

  public static Cell text(Object text) {
    return of(Form.TEXT, text.toString(), "", null);
  }

  public static Cell count(long count) {
    return of(Form.TEXT, grouped(count), "", BigDecimal.valueOf(count));
  }

  /** An amount of a currency of ISO 4217. */
  public static Cell money(long minorUnits, String currency) {
    return money(minorUnits, currency, Money.scale(currency));
  }

  /**
   * An amount.
   *
   * @param scale decimal places of its ledger
   */
  public static Cell money(long minorUnits, String currency, int scale) {
    BigDecimal amount = BigDecimal.valueOf(minorUnits, scale);
    return of(Form.AMOUNT, Money.format(minorUnits, scale), currency, amount);
  }

  /** A state, such as {@code PRE_ARBITRATION}, in the words {@code Pre arbitration}. */
  public static Cell badge(String state, Tone tone) {
    return of(Form.BADGE, words(state), "", null).in(tone);
  }

  /** A part of a whole in percent, rounded down, so that only the whole is 100. */
  public static Cell meter(long part, long whole) {
    BigDecimal percent =
        whole == 0
            ? BigDecimal.ZERO
            : BigDecimal.valueOf(part)
                .multiply(BigDecimal.valueOf(PERCENT))
                .divide(BigDecimal.valueOf(whole), 0, RoundingMode.DOWN);
    return of(Form.METER, percent + " %", "", percent);
  }

  static Cell time(String text, Instant time) {
    return of(Form.TIME, text, "", BigDecimal.valueOf(time.toEpochMilli()));
  }

  private static Cell of(Form form, String text, String unit, BigDecimal number) {
    return new Cell(form, text, unit, "", "", Tone.PLAIN, number);
  }

  /** A code or constant as words with a capital. */
  public static String words(String code) {
    String words =
        ACRONYMS
            .matcher(code.replace('_', ' ').toLowerCase(Locale.ROOT))
            .replaceAll(found -> found.group().toUpperCase(Locale.ROOT));
    return words.isEmpty() ? "" : Character.toUpperCase(words.charAt(0)) + words.substring(1);
  }

  /** Such as {@code 1 trade} or {@code 1,200 trades}. */
  public static String counted(long count, String noun) {
    return grouped(count) + ' ' + noun + (count == 1 ? "" : "s");
  }

  private static String grouped(long count) {
    return String.format(Locale.ROOT, "%,d", count);
  }

  /** The same as a link to an {@link Address}. */
  public Cell to(String address) {
    return new Cell(form, text, unit, detail, address, tone, number);
  }

  public Cell in(Tone other) {
    return new Cell(form, text, unit, detail, link, other, number);
  }

  /** The same with a second line. */
  public Cell over(String line) {
    return new Cell(form, text, unit, line, link, tone, number);
  }

  public Cell sortedAs(long key) {
    return new Cell(form, text, unit, detail, link, tone, BigDecimal.valueOf(key));
  }

  /** The text with its unit, for sentences. */
  public String phrase() {
    return unit.isEmpty() ? text : text + ' ' + unit;
  }

  @JsonValue
  ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("text", text);
    if (form != Form.TEXT) {
      json.put("form", form.name().toLowerCase(Locale.ROOT));
    }
    if (form == Form.TIME) {
      json.put("exact", Instant.ofEpochMilli(number.longValue()).toString());
    }
    if (form == Form.METER) {
      json.put("percent", number.min(BigDecimal.valueOf(PERCENT)).intValue());
    }
    if (tone != Tone.PLAIN) {
      json.put("tone", tone.json());
    }
    putUnlessEmpty(json, "unit", unit);
    putUnlessEmpty(json, "detail", detail);
    putUnlessEmpty(json, "link", link);
    return json;
  }

  private static void putUnlessEmpty(ObjectNode json, String name, String value) {
    if (!value.isEmpty()) {
      json.put(name, value);
    }
  }
}
