package io.tallystick.program.console.action;

import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;

/**
 * An earlier booking that an action could repeat under a new reference. Only the operator can tell
 * a repeat from a second payment of the same amount.
 *
 * @param text a sentence for the dialog
 * @param values of the action's fields that would book it again; empty if any would
 */
public record Precedent(String text, Map<String, String> values) {
  public Precedent {
    values = new TreeMap<>(values);
  }

  boolean isRepeatedBy(Map<String, String> entered) {
    return values.entrySet().stream()
        .allMatch(
            one -> isEqual(one.getKey(), one.getValue(), entered.getOrDefault(one.getKey(), "")));
  }

  /** An amount in any but the plain form counts as equal, since the command may still read it. */
  private static boolean isEqual(String field, String earlier, String entered) {
    if (!field.equals("amount")) {
      return earlier.equals(entered);
    }
    return !entered.matches("\\d+(\\.\\d+)?")
        || new BigDecimal(entered).compareTo(new BigDecimal(earlier)) == 0;
  }
}
