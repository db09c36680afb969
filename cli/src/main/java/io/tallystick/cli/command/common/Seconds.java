package io.tallystick.cli.command.common;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts a duration such as {@code 7d} to seconds. A number without a unit is seconds. */
public final class Seconds implements ITypeConverter<Long> {
  /** The accepted forms, for an option's help. */
  public static final String FORMS = "seconds, or a number with s, m, h or d, such as 7d";

  /** Twelve digits of days cannot overflow. The ledger checks the range. */
  private static final Pattern FORM = Pattern.compile("([+-]?[0-9]{1,12})([smhd]?)");

  private static final Map<String, Long> UNITS =
      Map.of("", 1L, "s", 1L, "m", 60L, "h", 3_600L, "d", 86_400L);

  @Override
  public Long convert(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      throw new TypeConversionException("\"" + text + "\" is not a duration: give " + FORMS);
    }
    return Long.parseLong(form.group(1)) * UNITS.get(form.group(2));
  }
}
