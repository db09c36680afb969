package io.tallystick.nostro.message;

import java.util.ArrayList;
import java.util.List;

/** Removes the placeholders that banks write where a reference is mandatory but missing. */
final class References {
  private References() {}

  /** The reference; empty for a placeholder. */
  static String stated(String text) {
    boolean isNone =
        text.equalsIgnoreCase("NONREF")
            || text.equalsIgnoreCase("NOTPROVIDED")
            // German banks write KREF+ where field 86 holds the reference.
            || text.endsWith("+");
    return isNone ? "" : text;
  }

  /** The stated references among a few texts, each once, in their order. */
  static List<String> of(List<String> texts) {
    List<String> references = new ArrayList<>();
    for (String text : texts) {
      String reference = stated(text.strip());
      if (!reference.isEmpty() && !references.contains(reference)) {
        references.add(reference);
      }
    }
    return references;
  }
}
