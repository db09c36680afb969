package io.tallystick.campaign.bench;

import io.tallystick.campaign.history.Findings;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/** Builds the report of a campaign. */
public final class Markdown {
  private final StringBuilder text = new StringBuilder();

  /** Adds a line; numbers are formatted the same in every locale. */
  public void line(String format, Object... values) {
    text.append(String.format(Locale.ROOT, format + "%n", values));
  }

  /** Adds a row with percentiles of a histogram. */
  public void row(String what, Histogram histogram, double... percentiles) {
    text.append("| ").append(what).append(" |");
    for (double percentile : percentiles) {
      text.append(String.format(Locale.ROOT, " %,d |", histogram.getValueAtPercentile(percentile)));
    }
    line("");
  }

  /** Adds a row to a table of counts. */
  public void row(String what, long count) {
    line("| %s | %,d |", what, count);
  }

  /** Lists the findings that were kept. */
  public void list(Findings findings) {
    findings.kept().forEach(finding -> line("- %s", finding));
  }

  /** Ends a report with the findings, and the output of {@code verify} for {@code subject}. */
  public void verdict(Findings findings, String subject, String verifyOutput) {
    if (findings.count() == 0) {
      line("No findings. Output of `verify` for %s:%n", subject);
    } else {
      line("%d findings, the first ones:%n", findings.count());
      list(findings);
      line("");
    }
    line("```%n%s%n```", verifyOutput);
  }

  /** A cell with the median and the maximum of sorted figures. */
  public static String medianAndMax(long[] sorted) {
    return sorted.length == 0
        ? "–"
        : String.format(
            Locale.ROOT, "%,d, %,d", sorted[sorted.length / 2], sorted[sorted.length - 1]);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
