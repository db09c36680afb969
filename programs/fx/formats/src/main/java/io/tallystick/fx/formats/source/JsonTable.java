package io.tallystick.fx.formats.source;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import io.tallystick.tables.TableLimits;
import io.tallystick.tables.TableWriter;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Converts trades in JSON to a table, so that the same rules apply to their cells as in other
 * files. The objects are in an array, in the member {@code trades} of an object, or concatenated.
 */
final class JsonTable {

  private static final String WRAPPER = "trades";
  private static final int HEAD_BYTES = 256;

  /** At most two exponent digits: more would expand to arbitrarily long texts. */
  private static final Pattern EXPONENT =
      Pattern.compile("[0-9]{1,20}(\\.[0-9]{1,20})?[eE][+-]?[0-9]{1,2}");

  /** Columns of amounts. */
  private static final Pattern AMOUNT = Pattern.compile("(?i)(base|quote)[ ._-]*amount");

  private static final Pattern THREE_PLACES = Pattern.compile("[0-9]+\\.[0-9]{3}");

  /** Enough for a wrapper, an array, a trade and nested custom fields. */
  private static final int DEPTH_MAX = 32;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
          // Field names come from the sender. Interned, they would stay in memory.
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .build();

  private JsonTable() {}

  /** Whether a file starts like JSON. */
  static boolean isJson(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      // Ignores byte order marks and the zero bytes of UTF-16.
      String head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
      String text = head.replaceAll("[\\x00\\xEF\\xBB\\xBF\\xFE\\xFF\\s]", "");
      return text.startsWith("[") || text.startsWith("{");
    }
  }

  /** Writes the objects as rows. Object N becomes line N + 1. */
  static void write(Path json, Path table) throws IOException {
    Set<String> names = new LinkedHashSet<>();
    read(
        json,
        cells -> {
          names.addAll(cells.keySet());
          requireFew(names);
        });
    try (TableWriter out = TableWriter.plain(Files.newBufferedWriter(table))) {
      out.row(names.toArray(String[]::new));
      read(json, cells -> out.row(names.stream().map(cells::get).toArray(String[]::new)));
    }
  }

  private interface Sink {
    void accept(Map<String, String> cells) throws IOException;
  }

  private static void read(Path file, Sink each) throws IOException {
    try (InputStream in = Files.newInputStream(file);
        JsonParser json = JSON.createParser(in)) {
      while (json.nextToken() != null) {
        value(json, each);
      }
    } catch (StreamConstraintsException e) {
      throw malformed(
          "objects are nested more than " + DEPTH_MAX + " levels deep, or a value is too long", e);
    } catch (JsonProcessingException e) {
      String cure = e.getOriginalMessage().contains("UTF-8") ? ": save the file as UTF-8" : "";
      String place = e.getLocation() == null ? "" : "line " + e.getLocation().getLineNr() + ": ";
      throw malformed(place + e.getOriginalMessage() + cure, e);
    } catch (CharConversionException e) {
      throw malformed("it is not encoded in UTF-8 or UTF-16: save it as UTF-8", e);
    }
  }

  private static void value(JsonParser json, Sink each) throws IOException {
    if (json.currentToken() == JsonToken.START_ARRAY) {
      while (json.nextToken() != JsonToken.END_ARRAY) {
        value(json, each);
      }
    } else if (json.currentToken() == JsonToken.START_OBJECT) {
      object(json, each);
    } else {
      throw malformed(line(json) + "a trade is an object of fields", null);
    }
  }

  private static void object(JsonParser json, Sink each) throws IOException {
    Map<String, String> cells = new LinkedHashMap<>();
    boolean isWrapper = false;
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      String name = json.currentName();
      if (json.nextToken() == JsonToken.START_ARRAY && name.equals(WRAPPER)) {
        isWrapper = true;
        value(json, each);
      } else {
        if (cells.put(name, cell(json, name)) != null) {
          throw malformed(line(json) + "Duplicate field '" + name + "'", null);
        }
        requireFew(cells.keySet());
      }
    }
    if (!isWrapper) {
      each.accept(cells);
    }
  }

  private static String line(JsonParser json) {
    return "line " + json.currentLocation().getLineNr() + ": ";
  }

  /** Each field becomes a column, with a cell in every row. */
  private static void requireFew(Set<String> names) {
    if (names.size() > TableLimits.COLUMNS_MAX) {
      throw malformed("it has more than " + TableLimits.COLUMNS_MAX + " different fields", null);
    }
  }

  private static String cell(JsonParser json, String name) throws IOException {
    return switch (json.currentToken()) {
      case VALUE_NULL -> "";
      case START_OBJECT, START_ARRAY -> {
        String text = json.currentToken() == JsonToken.START_OBJECT ? "{…}" : "[…]";
        json.skipChildren();
        yield text;
      }
      case VALUE_NUMBER_FLOAT -> number(name, json.getText());
      default -> json.getText();
    };
  }

  /**
   * Appends a zero to amounts with three decimals, whose point could be taken for a thousands
   * separator.
   */
  private static String number(String name, String text) {
    String number = plain(text);
    boolean isUnclear = AMOUNT.matcher(name).matches() && THREE_PLACES.matcher(number).matches();
    return isUnclear ? number + '0' : number;
  }

  /** Expands exponents: programs write ten million as {@code 1.0E7}. */
  private static String plain(String number) {
    if (!EXPONENT.matcher(number).matches()) {
      return number;
    }
    return new BigDecimal(number).stripTrailingZeros().toPlainString();
  }

  private static TallystickException malformed(String rule, Exception cause) {
    return ProgramError.JSON_MALFORMED.error(rule, cause);
  }
}
