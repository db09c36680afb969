package io.tallystick.charts;

import io.tallystick.base.Checks;
import java.util.List;
import java.util.Locale;

/**
 * The parts of a whole as one horizontal bar, above a legend with their values and shares. It
 * requires no style sheet.
 *
 * @param title for screen readers
 * @param unit of the values, such as {@code ms}
 * @param parts from left to right
 */
public record StackedBar(String title, String unit, List<Part> parts) {
  /** Paul Tol's "muted" scheme, whose colours colour-blind readers can distinguish. */
  private static final List<String> COLOURS =
      List.of(
          "#88ccee", "#44aa99", "#117733", "#999933", "#ddcc77", "#cc6677", "#882255", "#aa4499",
          "#332288");

  private static final int WIDTH = 760;
  private static final int BAR = 36;
  private static final int STEP = 20;
  private static final int SWATCH = 12;
  private static final int NAME_X = 20;
  private static final int VALUE_END_X = 220;
  private static final int SHARE_END_X = 285;
  private static final int MEANING_X = 310;
  private static final double PERCENT = 100;

  /**
   * @param value 0 or more
   * @param meaning shown in the legend
   */
  public record Part(String name, double value, String meaning) {
    public Part {
      Checks.that(value >= 0, "a part has a length");
    }
  }

  public StackedBar {
    parts = List.copyOf(parts);
  }

  public String svg() {
    double total = parts.stream().mapToDouble(Part::value).sum();
    Svg svg = new Svg();
    svg.add("<g font-size=\"12\" fill=\"currentColor\">\n");
    double x = 0;
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      String colour = COLOURS.get(i % COLOURS.size());
      double share = total == 0 ? 0 : part.value() / total;
      svg.add(
          "<rect x=\"%.1f\" width=\"%.1f\" height=\"%d\" fill=\"%s\"><title>%s</title></rect>\n",
          x, share * WIDTH, BAR, colour, Html.text(part.name() + ": " + value(part)));
      x += share * WIDTH;
      addLegend(svg, BAR + (i + 1) * STEP, colour, part, share);
    }
    svg.add("</g>\n");
    return svg.end(WIDTH, BAR + parts.size() * STEP + STEP / 2, title);
  }

  private void addLegend(Svg svg, int y, String colour, Part part, double share) {
    svg.add(
        "<rect y=\"%d\" width=\"%d\" height=\"%d\" fill=\"%s\"/>",
        y - SWATCH + 2, SWATCH, SWATCH, colour);
    svg.label(NAME_X, y, Svg.Anchor.START, part.name());
    svg.add(
        "<text text-anchor=\"end\" x=\"%d\" y=\"%d\">%s</text>",
        VALUE_END_X, y, Html.text(value(part)));
    svg.add(
        "<text text-anchor=\"end\" x=\"%d\" y=\"%d\">%.1f %%</text>",
        SHARE_END_X, y, PERCENT * share);
    svg.label(MEANING_X, y, Svg.Anchor.START, part.meaning());
  }

  private String value(Part part) {
    return String.format(Locale.ROOT, "%,.3f %s", part.value(), unit);
  }
}
