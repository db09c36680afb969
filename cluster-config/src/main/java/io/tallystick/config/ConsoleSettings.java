package io.tallystick.config;

import io.tallystick.config.NodeSettings.Console;
import java.util.regex.Pattern;

/** Reads the settings of the web console. */
final class ConsoleSettings {
  private static final String TITLE = "\\P{Cntrl}{0,64}";
  private static final String COLOUR = "auto|red|amber|green|blue|purple|grey";
  private static final Pattern PRODUCTION =
      Pattern.compile("(?i)(?<![a-z])(prod(uction)?|live)(?![a-z])");
  private static final Pattern NOT_PRODUCTION =
      Pattern.compile("(?i)(?<![a-z])(non|not|pre|test|testing|staging|copy|uat)(?![a-z])");

  private ConsoleSettings() {}

  static Console console(SettingsReader read) {
    String title = read.text("console.title", TITLE, "up to 64 characters of one line");
    String colour =
        read.text("console.colour", COLOUR, "auto, red, amber, green, blue, purple or grey");
    return new Console(title, colour.equals("auto") ? colourOf(title) : colour);
  }

  private static String colourOf(String title) {
    boolean production = PRODUCTION.matcher(title).find() && !NOT_PRODUCTION.matcher(title).find();
    return production ? "red" : "blue";
  }
}
