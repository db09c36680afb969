package io.tallystick.iso8583;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The words of a {@link Dialect}. Stored tables contain them in this order and without defaults, so
 * neither may change.
 */
enum DialectSetting {
  BITMAP("hex|binary", "hex or binary"),
  BYTES("hex|binary", "hex or binary"),
  NUMBERS("ascii|ebcdic|bcd", "ascii, ebcdic or bcd"),
  PAD("left|right|right-f", "left, right or right-f"),
  CURRENCY("number|text", "number or text"),
  TEXT("ascii|ebcdic", "ascii or ebcdic"),
  LENGTH("binary2|binary4|ascii4|bcd2", "binary2, binary4, ascii4 or bcd2"),
  HEADER("([0-9a-f]{2}){1,64}", "1 to 64 bytes in hexadecimal, such as 6000010000"),
  NETWORK_ID("4[67]|5[6-9]|6[0-3]|10[4-9]|11[0-9]|12[0-7]", "46, 47, 56 to 63, or 104 to 127"),
  STEP("4[67]|5[6-9]|6[0-2]|10[4-9]|11[0-9]|12[0-7]", "46, 47, 56 to 62, or 104 to 127"),
  BINARY(
      "((4[6-8]|5[6-9]|6[0-2]|10[4-9]|11[0-9]|12[0-7])(\\+(?!$)|$)){1,34}",
      "elements among 46 to 48, 56 to 62 and 104 to 127, such as 62+126");

  private final String pattern;
  private final String rule;

  DialectSetting(String pattern, String rule) {
    this.pattern = pattern;
    this.rule = rule;
  }

  /** The settings that a text names. Throws as {@link Dialect#parse} does. */
  static Map<DialectSetting, String> parse(String text) {
    Map<DialectSetting, String> given = new EnumMap<>(DialectSetting.class);
    String words = text.toLowerCase(Locale.ROOT).replaceAll("\\h*=\\h*", "=");
    for (String word : words.split("[\\h\\v,;]+", -1)) {
      if (!word.isEmpty()) {
        DialectSetting setting = of(word);
        String value = word.substring(setting.key().length());
        if (!value.matches(setting.pattern)) {
          throw new IllegalArgumentException(word + ": the value must be " + setting.rule);
        }
        if (given.put(setting, value) != null) {
          throw new IllegalArgumentException(setting.key() + " is given twice: keep one");
        }
      }
    }
    return given;
  }

  private static DialectSetting of(String word) {
    for (DialectSetting setting : values()) {
      if (word.startsWith(setting.key())) {
        return setting;
      }
    }
    throw new IllegalArgumentException(
        word
            + " is not a setting: use "
            + Arrays.stream(values()).map(DialectSetting::key).collect(Collectors.joining(" "))
            + ", as in bitmap=binary numbers=bcd");
  }

  /** The same text for all settings that differ only in order and in stated defaults. */
  static String print(Map<DialectSetting, String> given) {
    return Arrays.stream(values())
        .filter(setting -> !setting.in(given).equals(setting.defaultIn(given)))
        .map(setting -> setting.key() + setting.in(given))
        .collect(Collectors.joining(" "));
  }

  /** The given value, or the default. */
  String in(Map<DialectSetting, String> given) {
    return given.getOrDefault(this, defaultIn(given));
  }

  private String defaultIn(Map<DialectSetting, String> given) {
    return switch (this) {
      case BITMAP -> "hex";
      case BYTES -> BITMAP.in(given);
      case NUMBERS -> TEXT.in(given);
      case PAD -> "left";
      case CURRENCY -> "number";
      case TEXT -> "ascii";
      case LENGTH -> "binary2";
      case HEADER, BINARY -> "";
      case STEP -> NETWORK_ID.in(given).equals("119") ? "118" : "119";
      case NETWORK_ID -> Integer.toString(Elements.NETWORK_ID);
    };
  }

  private String key() {
    return name().toLowerCase(Locale.ROOT) + '=';
  }
}
