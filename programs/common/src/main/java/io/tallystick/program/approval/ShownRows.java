package io.tallystick.program.approval;

import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.KeyedIds;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The rows of an import as the approver reads them: totals, and as many rows as fit into a request.
 * The digest covers all rows, so an approval does not apply if an option such as {@code --decimal}
 * changes their meaning. Not thread-safe.
 */
public final class ShownRows {
  /** Room for the rows of a request. A chain that waits for approval has at most 256 notes. */
  static final int CHARS_MAX = 24_000;

  /** Keeps the summary within one note. */
  private static final int SUMMARY_CHARS_MAX = 200;

  private static final int NAMES_MAX = 5;

  private final Set<String> names = new LinkedHashSet<>();
  private final MessageDigest sha256 = KeyedIds.sha256();
  private final List<String> shown = new ArrayList<>();
  private final Map<String, BigDecimal> totals = new TreeMap<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private byte[] digest = new byte[0];
  private int roomChars;
  private long omitted;

  public ShownRows() {
    this(CHARS_MAX);
  }

  ShownRows(int roomChars) {
    this.roomChars = roomChars;
  }

  /**
   * @param sentence must be the same whenever the request is repeated
   */
  public ShownRows add(String sentence) {
    bind(sentence);
    if (sentence.length() <= roomChars) {
      shown.add(sentence);
      roomChars -= sentence.length();
    } else {
      omitted++;
    }
    return this;
  }

  /** Makes the approval depend on a text without showing it. */
  public void bind(String text) {
    sha256.update(digest);
    digest = sha256.digest(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Adds an amount to a total, which also covers the rows that are not shown.
   *
   * @param what such as {@code credits}
   * @param scale decimal places of the currency
   */
  public void count(String what, String currency, long minorUnits, int scale) {
    String name = what + ": " + currency;
    totals.merge(name, BigDecimal.valueOf(minorUnits, scale), BigDecimal::add);
    counts.merge(name, 1, Integer::sum);
  }

  /** Adds a doubt that may have changed when the request is repeated, so no digest covers it. */
  public ShownRows warn(String sentence) {
    warnings.add(sentence);
    return this;
  }

  List<String> warnings() {
    return warnings;
  }

  /** Names a sender, or what else identifies the import, in the request's title. */
  public ShownRows name(String name) {
    if (!names.contains(name)) {
      names.add(names.size() < NAMES_MAX ? name : "others");
    }
    return this;
  }

  /** The names and totals. A part that does not fit is omitted whole, so no amount is cut. */
  String summary() {
    return summary(ShownRows::total);
  }

  /** Like {@link #summary()}, which is stored, but with the number of rows in each total. */
  String countedSummary() {
    return summary(
        (name, sum) ->
            total(name, sum) + (counts.get(name) > 1 ? " in " + counts.get(name) + " rows" : ""));
  }

  private String summary(BiFunction<String, BigDecimal, String> total) {
    List<String> parts = new ArrayList<>(names);
    totals.forEach((name, sum) -> parts.add(total.apply(name, sum)));
    StringJoiner summary = new StringJoiner("; ");
    for (String part : parts) {
      if (summary.length() + part.length() > SUMMARY_CHARS_MAX) {
        return summary.add("and more").toString();
      }
      summary.add(part);
    }
    return summary.toString();
  }

  private static String total(String name, BigDecimal sum) {
    return name + ' ' + Money.format(sum);
  }

  String digest() {
    return HexFormat.of().formatHex(digest);
  }

  List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    totals.forEach((name, sum) -> sentences.add("Total of " + total(name, sum) + '.'));
    if (omitted > 0) {
      sentences.add(
          "Warning: %s of %s rows are not shown. Check them in the file, or decline this and have it imported in parts."
              .formatted(omitted, omitted + shown.size()));
    }
    sentences.addAll(shown);
    return sentences;
  }
}
