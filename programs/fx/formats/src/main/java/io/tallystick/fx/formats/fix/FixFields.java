package io.tallystick.fx.formats.fix;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.FieldTable;
import io.tallystick.fx.trades.book.PlainDates;
import io.tallystick.program.error.ProgramError;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import quickfix.Message;

/**
 * The fields of a received message, or of one entry of a group, in the order in which they were
 * sent. A field is validated when it is read, so the others may hold anything and may repeat.
 * QuickFIX/J's own parser stops at the first repeated tag that its dictionary has in no group.
 */
final class FixFields {
  static final char SOH = '\u0001';

  /** FIX 4.4's lengths of data fields. The field that follows one may contain the delimiter. */
  private static final Set<Integer> DATA_LENGTHS =
      Set.of(90, 93, 95, 212, 348, 350, 352, 354, 356, 358, 360, 362, 364, 445, 618, 621);

  private static final Pattern NOTHING = Pattern.compile("-?0*(\\.0*)?");
  private static final Pattern DECIMAL =
      Pattern.compile("[0-9]{1,20}(\\.[0-9]{0,20})?|\\.[0-9]{1,20}");

  private record Field(int tag, String value) {}

  private final List<Field> fields;

  /** The bits of all tags. Most tags that are read are absent, and this spares their search. */
  private final long present;

  private FixFields(List<Field> fields) {
    this.fields = fields;
    long bits = 0;
    for (Field field : fields) {
      bits |= bit(field.tag);
    }
    this.present = bits;
  }

  private static long bit(int tag) {
    return 1L << (tag % Long.SIZE);
  }

  /** Header, body and trailer. Text that is no field is skipped. */
  static FixFields of(Message received) {
    return of(received.toRawString());
  }

  static FixFields of(String text) {
    List<Field> fields = new ArrayList<>();
    int dataLength = 0;
    for (int from = 0, equals = text.indexOf('='); equals >= 0; equals = text.indexOf('=', from)) {
      int end = text.indexOf(SOH, equals + 1 + dataLength);
      if (end < 0) {
        break;
      }
      int tag = number(text, Math.max(from, text.lastIndexOf(SOH, equals) + 1), equals, 0);
      fields.add(new Field(tag, text.substring(equals + 1, end)));
      dataLength =
          DATA_LENGTHS.contains(tag)
              ? Math.min(number(text, equals + 1, end, 0), text.length())
              : 0;
      from = end + 1;
    }
    return new FixFields(fields);
  }

  private static int number(String text, int from, int to, int unreadable) {
    try {
      return Math.max(0, Integer.parseInt(text, from, to, 10));
    } catch (NumberFormatException e) {
      return unreadable;
    }
  }

  /** The fields with some tags, for a {@link FieldTable}. */
  List<FieldTable.Field> listed(IntPredicate tags) {
    return fields.stream()
        .filter(field -> tags.test(field.tag))
        .map(field -> new FieldTable.Field(Integer.toString(field.tag), field.value))
        .toList();
  }

  /** Every value of a tag. */
  List<String> all(int tag) {
    List<String> values = new ArrayList<>(1);
    for (int at = indexOf(tag); at < fields.size(); at++) {
      if (fields.get(at).tag == tag) {
        values.add(fields.get(at).value);
      }
    }
    return values;
  }

  /** The first value of a tag, for a response; empty if the field is missing. Never fails. */
  String first(int tag) {
    int at = indexOf(tag);
    return at < fields.size() ? fields.get(at).value : "";
  }

  /** The number of fields if the tag is missing. */
  private int indexOf(int tag) {
    int at = (present & bit(tag)) == 0 ? fields.size() : 0;
    while (at < fields.size() && fields.get(at).tag != tag) {
      at++;
    }
    return at;
  }

  /** Empty if the field is missing. Fails if it is there with two values. */
  String text(int tag) {
    String first = first(tag);
    for (int at = indexOf(tag) + 1; at < fields.size(); at++) {
      Field field = fields.get(at);
      if (field.tag == tag && !field.value.equals(first)) {
        throw invalid(tag, field.value, "one value, but the field is also there with " + first);
      }
    }
    return first;
  }

  String required(int tag) {
    String text = text(tag);
    if (text.isEmpty()) {
      throw refused(ProgramError.FIELD_MISSING.code(), tag, "", "this field is required");
    }
    return text;
  }

  BigDecimal decimal(int tag) {
    String text = required(tag);
    BigDecimal number = DECIMAL.matcher(text).matches() ? new BigDecimal(text) : BigDecimal.ZERO;
    if (number.signum() == 0) {
      throw invalid(tag, text, "a number above zero");
    }
    return number.stripTrailingZeros();
  }

  LocalDate date(int tag) {
    String text = required(tag);
    return PlainDates.compact(text, rule -> invalid(tag, text, rule));
  }

  /**
   * The entries of a repeating group; none if it is missing. The last one reaches to the end of
   * these fields.
   *
   * @param firstTag begins each entry
   */
  List<FixFields> group(int countTag, int firstTag) {
    String count = text(countTag);
    if (count.isEmpty()) {
      return List.of();
    }
    FixFields rest = new FixFields(fields.subList(indexOf(countTag) + 1, fields.size()));
    List<FixFields> entries = rest.split(firstTag);
    // Unlike a number, a count has no sign.
    if (count.charAt(0) < '0'
        || number(count, 0, count.length(), -1) != entries.size()
        || (!entries.isEmpty() && rest.indexOf(firstTag) > 0)) {
      throw invalid(
          countTag, count, "the number of entries, each of which begins with tag " + firstTag);
    }
    return entries;
  }

  /** The same for a group whose entries begin with the tag that follows its count. */
  List<FixFields> group(int countTag) {
    int next = indexOf(countTag) + 1;
    return next >= fields.size() || isNothing(countTag)
        ? List.of()
        : group(countTag, fields.get(next).tag);
  }

  /** Whether a field is missing or 0, with which engines fill fields that do not apply. */
  boolean isNothing(int tag) {
    String text = first(tag);
    return text.isEmpty() || NOTHING.matcher(text).matches();
  }

  /**
   * These fields with other values of some tags, which come first. An empty value removes a tag.
   */
  FixFields with(Map<Integer, String> values) {
    if (values.isEmpty()) {
      return this;
    }
    List<Field> changed = new ArrayList<>();
    values.forEach((tag, value) -> changed.add(new Field(tag, value)));
    changed.removeIf(field -> field.value.isEmpty());
    fields.stream().filter(field -> !values.containsKey(field.tag)).forEach(changed::add);
    return new FixFields(changed);
  }

  /** The fields before the first occurrence of a tag. */
  FixFields before(int tag) {
    return new FixFields(fields.subList(0, indexOf(tag)));
  }

  /** For each occurrence of a tag, the fields from it up to the next. */
  List<FixFields> split(int firstTag) {
    List<FixFields> parts = new ArrayList<>();
    int end = fields.size();
    for (int at = end - 1, first = indexOf(firstTag); at >= first; at--) {
      if (fields.get(at).tag == firstTag) {
        parts.add(0, new FixFields(fields.subList(at, end)));
        end = at;
      }
    }
    return parts;
  }

  static TallystickException refused(FieldTable.Finding found) {
    return refused(
        found.code(), Integer.parseInt(found.field().tag()), found.field().value(), found.remedy());
  }

  static TallystickException invalid(int tag, String value, String rule) {
    return refused(ProgramError.VALUE_INVALID.code(), tag, value, rule);
  }

  static TallystickException refused(String code, int tag, String value, String rule) {
    return TallystickException.of(
        ErrorKind.INVALID,
        code,
        "tag " + tag + (value.isEmpty() ? "" : " \"" + value + "\"") + ": " + rule);
  }
}
