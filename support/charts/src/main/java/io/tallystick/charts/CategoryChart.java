package io.tallystick.charts;

import io.tallystick.base.Checks;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * A chart as SVG.
 *
 * @param title shown above
 * @param form lines over time, or bars side by side
 * @param labels of the horizontal axis
 * @param series one colour each
 */
public record CategoryChart(String title, Form form, List<String> labels, List<Series> series) {
  public enum Form {
    LINES,
    BARS
  }

  private static final String[] COLOURS = {
    "#2563eb", "#d97706", "#059669", "#dc2626", "#7c3aed", "#0891b2", "#be185d", "#4d7c0f"
  };

  private static final int WIDTH = 760;
  private static final int HEIGHT = 260;
  private static final int LEFT = 90;
  private static final int TOP = 10;
  private static final int BOTTOM = 30;
  private static final int LABELS_MAX = 8;
  private static final int GRID_LINES = 5;
  private static final int TEXT_GAP = 6;
  private static final int TEXT_DROP = 4;
  private static final double BARS_SHARE = 0.8;

  public CategoryChart {
    labels = List.copyOf(labels);
    series = List.copyOf(series);
    for (Series one : series) {
      Checks.equal(one.values().size(), labels.size(), "values of " + one.name());
    }
  }

  /** The chart as HTML, with its title and legend. */
  public String html() {
    StringBuilder html = new StringBuilder(Page.heading(title));
    if (labels.isEmpty() || series.isEmpty()) {
      return html.append("<p>Nothing yet.</p>\n").toString();
    }
    html.append(text("<svg viewBox=\"0 0 %d %d\" role=\"img\">\n", WIDTH, HEIGHT));
    axes(html);
    for (int at = 0; at < series.size(); at++) {
      if (form == Form.LINES) {
        line(html, series.get(at), colour(at));
      } else {
        bars(html, at);
      }
    }
    html.append("</svg>\n<p>");
    for (int at = 0; at < series.size(); at++) {
      html.append(text("<span style=\"color:%s\">■</span> ", colour(at)));
      html.append(Html.text(series.get(at).name())).append(' ');
    }
    return html.append("</p>\n").toString();
  }

  private void axes(StringBuilder html) {
    double gap = gridGap();
    // Plus 0, since a rounded-up -0.4 is written as -0.
    for (double value = Math.ceil(lowest() / gap) * gap + 0.0; value <= highest(); value += gap) {
      html.append(
          text(
              "<line x1=\"%d\" x2=\"%d\" y1=\"%.1f\" y2=\"%.1f\" class=\"grid\"/>"
                  + "<text x=\"%d\" y=\"%.1f\" class=\"end\">%,.0f</text>\n",
              LEFT, WIDTH, y(value), y(value), LEFT - TEXT_GAP, y(value) + TEXT_DROP, value));
    }
    html.append(
        text(
            "<line x1=\"%d\" x2=\"%d\" y1=\"%.1f\" y2=\"%.1f\" stroke=\"#888\"/>\n",
            LEFT, WIDTH, y(0), y(0)));
    int every = (labels.size() + LABELS_MAX - 1) / LABELS_MAX;
    for (int at = 0; at < labels.size(); at += every) {
      html.append(text("<text x=\"%.1f\" y=\"%d\" class=\"mid\">", x(at), HEIGHT - TOP));
      html.append(Html.text(labels.get(at))).append("</text>\n");
    }
  }

  private void line(StringBuilder html, Series one, String colour) {
    html.append("<polyline stroke=\"").append(colour).append("\" points=\"");
    for (int at = 0; at < one.values().size(); at++) {
      html.append(text("%.1f,%.1f ", x(at), y(one.values().get(at))));
    }
    html.append("\"/>\n");
  }

  private void bars(StringBuilder html, int number) {
    double width = step() * BARS_SHARE / series.size();
    List<Double> values = series.get(number).values();
    for (int at = 0; at < values.size(); at++) {
      double value = values.get(at);
      html.append(
          text(
              "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"%s\">"
                  + "<title>%,.2f</title></rect>\n",
              x(at) + width * (number - series.size() / 2.0),
              Math.min(y(value), y(0)),
              width,
              Math.abs(y(value) - y(0)),
              colour(number),
              value));
    }
  }

  /**
   * A round number that fits about {@link #GRID_LINES} times between the lowest and highest value.
   */
  private double gridGap() {
    double exact = (highest() - lowest()) / GRID_LINES;
    double power = Math.pow(10, Math.floor(Math.log10(exact)));
    double digit = exact / power;
    double round = digit <= 1 ? 1 : digit <= 2 ? 2 : digit <= 5 ? 5 : 10;
    return Math.max(1, round * power);
  }

  private double step() {
    return (double) (WIDTH - LEFT) / labels.size();
  }

  private double x(int at) {
    return LEFT + step() * (at + 1 / 2.0);
  }

  private double y(double value) {
    double share = (value - lowest()) / (highest() - lowest());
    return HEIGHT - BOTTOM - share * (HEIGHT - BOTTOM - TOP);
  }

  private double lowest() {
    return Math.min(0, all().min().orElse(0));
  }

  private double highest() {
    double highest = Math.max(0, all().max().orElse(0));
    return highest == lowest() ? highest + 1 : highest;
  }

  private DoubleStream all() {
    return series.stream().flatMap(one -> one.values().stream()).mapToDouble(Double::doubleValue);
  }

  private static String colour(int number) {
    return COLOURS[number % COLOURS.length];
  }

  private static String text(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
