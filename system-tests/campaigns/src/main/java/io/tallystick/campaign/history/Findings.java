package io.tallystick.campaign.history;

import java.util.ArrayList;
import java.util.List;

/** Errors found by the checks. The first ones are kept as text, the rest are only counted. */
public final class Findings {
  /** Maximum number of findings kept as text. */
  public static final int KEPT_MAX = 50;

  private final List<String> kept = new ArrayList<>();
  private long count;

  public synchronized void add(String finding) {
    count++;
    if (kept.size() < KEPT_MAX) {
      kept.add(finding);
    }
  }

  /** Each value replaces a {@code %s}. */
  public void add(String template, Object... values) {
    add(template.formatted(values));
  }

  public synchronized long count() {
    return count;
  }

  public synchronized List<String> kept() {
    return List.copyOf(kept);
  }
}
