package io.tallystick.fx.trades.book;

import io.tallystick.program.error.ProgramError;
import java.util.Locale;

/** Where a trade of a bank's own desk settles. The names are stored. */
public enum SettlementSystem {
  HERE("at this desk"),
  CLS("in CLS"),
  OTHER("in another system");

  private final String text;

  SettlementSystem(String text) {
    this.text = text;
  }

  /** Reads a name in any case; an empty one is {@link #HERE}. Fails with {@code value_invalid}. */
  public static SettlementSystem parse(String field, String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "", "here" -> HERE;
      case "cls" -> CLS;
      case "other" -> OTHER;
      default -> throw ProgramError.VALUE_INVALID.field(field, name, "cls, other or here");
    };
  }

  /** Whether a field of a message has a BIC of CLS, or begins with its name. */
  public static boolean namesCls(String value) {
    return value.matches("(?is).*CLSB(US33|GB2L).*|CLS\\b.*");
  }

  public boolean isElsewhere() {
    return this != HERE;
  }

  /** Such as {@code in CLS}. */
  public String text() {
    return text;
  }
}
