package io.tallystick.fx.trades.load;

import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Members by BIC. A member's BIC of 8 characters stands for all branches that no other member has.
 */
public final class Bics {
  private static final Pattern FORM =
      Pattern.compile("[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?");
  private static final int INSTITUTION_CHARS = 8;
  private static final String HEAD_OFFICE = "XXX";

  private final Map<String, String> members = new HashMap<>();

  public Bics(Collection<Member> all) {
    for (Member member : all) {
      if (!member.bic().isEmpty()) {
        members.put(member.bic(), member.id());
        members.put(full(member.bic()), member.id());
      }
    }
  }

  /** The BIC in a cell, in capitals; empty if the cell is. */
  static String read(String cell) {
    String bic = cell.replace(" ", "").toUpperCase(Locale.ROOT);
    if (!bic.isEmpty() && !FORM.matcher(bic).matches()) {
      throw Lines.invalid("bic", cell, "a BIC of 8 or 11 characters, such as DEUTDEFF");
    }
    return bic;
  }

  /** With its branch code. */
  static String full(String bic) {
    return bic.length() == INSTITUTION_CHARS ? bic + HEAD_OFFICE : bic;
  }

  public Optional<String> member(String bic) {
    return FORM.matcher(bic).matches()
        ? Optional.ofNullable(
            members.getOrDefault(full(bic), members.get(bic.substring(0, INSTITUTION_CHARS))))
        : Optional.empty();
  }
}
