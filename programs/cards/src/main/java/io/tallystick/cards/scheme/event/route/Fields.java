package io.tallystick.cards.scheme.event.route;

import io.tallystick.cards.scheme.file.Tcf;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Currency;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;

/** The fields of a note, read in their order. */
final class Fields {
  private static final char SEPARATOR = '|';

  /** Stands for the separator within a field. No ISO 8583 message can contain it. */
  private static final char ESCAPED = '‖';

  private final Iterator<String> rest;

  private Fields(String note) {
    rest = Arrays.asList(note.split("\\|", -1)).iterator();
  }

  /** A list among the fields stands for its elements. */
  static String note(Object... fields) {
    StringJoiner note = new StringJoiner(String.valueOf(SEPARATOR));
    add(note, Arrays.asList(fields));
    return note.toString();
  }

  private static void add(StringJoiner note, Object field) {
    if (field instanceof List<?> list) {
      list.forEach(element -> add(note, element));
    } else if (field instanceof Enum<?> constant) {
      note.add(WireNames.of(constant));
    } else if (field instanceof Id id) {
      note.add(KeyedIds.hex(id));
    } else if (field instanceof Boolean flag) {
      note.add(flag ? "y" : "n");
    } else {
      note.add(field.toString().replace(SEPARATOR, ESCAPED));
    }
  }

  /** Parses the fields after a note's first word; empty for another word or a malformed note. */
  static <T> Optional<T> read(TransferRow row, String word, Function<Fields, T> parser) {
    if (row.code() != Code.MESSAGE || !row.note().startsWith(word + SEPARATOR)) {
      return Optional.empty();
    }
    try {
      return Optional.of(parser.apply(new Fields(row.note().substring(word.length() + 1))));
    } catch (IllegalArgumentException | NoSuchElementException malformed) {
      return Optional.empty();
    }
  }

  boolean hasMore() {
    return rest.hasNext();
  }

  /** Empty if the note ends before it. */
  String optionalText(int lengthMax) {
    return hasMore() ? text(lengthMax) : "";
  }

  /** A field at the end of a note, which is left out if it is empty. */
  static List<String> optional(String text) {
    return text.isEmpty() ? List.of() : List.of(text);
  }

  String text() {
    return rest.next().replace(ESCAPED, SEPARATOR);
  }

  /** A text that has to fit into an element of a message. */
  String text(int lengthMax) {
    String text = text();
    within(text.length(), lengthMax);
    return text;
  }

  String digits(int lengthMax) {
    String text = text(lengthMax);
    within(Long.parseLong(text), Long.MAX_VALUE);
    return text;
  }

  /** A code of ISO 4217, or empty. */
  String currency() {
    String code = text();
    return code.isEmpty() ? code : Currency.getInstance(code).getCurrencyCode();
  }

  long number(long max) {
    return within(Long.parseLong(rest.next()), max);
  }

  long amount() {
    return number(Tcf.AMOUNT_MAX);
  }

  int count() {
    return (int) number(Integer.MAX_VALUE);
  }

  int signed() {
    return Integer.parseInt(rest.next());
  }

  boolean flag() {
    return rest.next().equals("y");
  }

  Id id() {
    BigInteger number = new BigInteger(rest.next(), 16);
    return new Id(number.shiftRight(Long.SIZE).longValue(), number.longValue());
  }

  <E extends Enum<E>> E constant(Class<E> type) {
    return Enum.valueOf(type, rest.next().toUpperCase(Locale.ROOT));
  }

  private static long within(long number, long max) {
    if (number < 0 || number > max) {
      throw new NoSuchElementException("out of range");
    }
    return number;
  }
}
