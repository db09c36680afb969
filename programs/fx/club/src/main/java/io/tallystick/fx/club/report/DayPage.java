package io.tallystick.fx.club.report;

import io.tallystick.base.WholeFile;
import io.tallystick.charts.Axis;
import io.tallystick.charts.BarChart;
import io.tallystick.charts.BarChart.Bar;
import io.tallystick.charts.BarChart.Group;
import io.tallystick.charts.Html;
import io.tallystick.charts.LineChart;
import io.tallystick.charts.LineChart.Line;
import io.tallystick.charts.LineChart.Point;
import io.tallystick.charts.Page;
import io.tallystick.fx.club.event.day.LongBalance;
import io.tallystick.fx.club.net.Saving;
import io.tallystick.fx.club.report.DayFigures.Funding;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.report.Amounts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * HTML report of a value date: funding by bank, failed trades, funding over the day, gross against
 * net, and which banks wait for others.
 */
public final class DayPage {
  private static final double PERCENT_MAX = 100;
  private static final double PERCENT_STEP = 20;

  private final Amounts amounts;
  private final ZoneId zone;

  /**
   * @param zone of its hours
   */
  public DayPage(Amounts amounts, ZoneId zone) {
    this.amounts = amounts;
    this.zone = zone;
  }

  /** Writes the report as an HTML file. */
  public Path write(Path file, DayFigures day, List<LongBalance> keptBack) throws IOException {
    String html =
        Page.page(
            "Value date " + day.valueDate(),
            summary(day)
                + banks(day)
                + failed(day)
                + keptBack(keptBack)
                + funding(day)
                + savings(day)
                + waits(day),
            "");
    WholeFile.write(file, out -> out.write(html.getBytes(StandardCharsets.UTF_8)));
    return file;
  }

  private static String summary(DayFigures day) {
    List<Funding> funding = day.funding();
    double paidInPercent = funding.get(funding.size() - 1).paidInPercent();
    return "<dl>"
        + figure("state", state(day))
        + figure("trades settled", String.format(Locale.ROOT, "%,d", day.settled()))
        + figure("trades failed", String.format(Locale.ROOT, "%,d", day.failed().size()))
        // Rounded down, so that 100 % means everything.
        + figure("funding received", (int) paidInPercent + " %")
        + "</dl>\n";
  }

  private static String figure(String name, String value) {
    return "<div><dt>" + name + "</dt><dd>" + Html.text(value) + "</dd></div>";
  }

  private static String state(DayFigures day) {
    return switch (day.state()) {
      case NOT_OPEN -> "not open yet";
      case OPEN -> "open";
      case CLOSED -> "closed";
    };
  }

  private String banks(DayFigures day) {
    return table(
        Page.heading("Funding by bank"),
        List.of("bank", "currency", "due", "paid in", "missing"),
        day.banks(),
        bank ->
            List.of(
                bank.bank(),
                bank.currency(),
                amounts.of(bank.due(), bank.currency()),
                amounts.of(bank.paid(), bank.currency()),
                bank.missing() == 0 ? "" : amounts.of(bank.missing(), bank.currency())));
  }

  private String failed(DayFigures day) {
    return table(
        Page.heading("Failed trades")
            + "<p>These had not settled when the value date was closed.</p>\n",
        List.of("trade", "pays", "match", "pays"),
        day.failed(),
        trade -> trade.sides().stream().flatMap(this::cells).toList());
  }

  private Stream<String> cells(Trade side) {
    return Stream.of(side.id().toString(), amounts.named(side.paidAmount(), side.paidCurrency()));
  }

  private String keptBack(List<LongBalance> all) {
    return table(
        Page.heading("Kept back")
            + "<p>The banks owe these amounts by the next settlement day.</p>\n",
        List.of("bank", "currency", "kept back"),
        all,
        one -> List.of(one.bank(), one.currency(), amounts.of(one.amount(), one.currency())));
  }

  /** Empty without rows. */
  private static <T> String table(
      String head, List<String> titles, List<T> rows, Function<T, List<String>> cells) {
    String body =
        rows.stream().map(row -> row("td", cells.apply(row))).collect(Collectors.joining());
    return rows.isEmpty() ? "" : head + "<table>" + row("th", titles) + body + "</table>\n";
  }

  private static String row(String tag, List<String> cells) {
    return cells.stream()
        .map(cell -> "<%s>%s</%s>".formatted(tag, Html.text(cell), tag))
        .collect(Collectors.joining("", "<tr>", "</tr>\n"));
  }

  private String funding(DayFigures day) {
    double first = Math.floor(day.funding().get(0).hour());
    double last = Math.ceil(day.funding().get(day.funding().size() - 1).hour());
    LineChart chart =
        new LineChart(
            new Axis(first, Math.max(first + 1, last), 1, false),
            new Axis(0, PERCENT_MAX, PERCENT_STEP, false),
            "time in " + zone,
            "percent",
            hour -> String.format(Locale.ROOT, "%02.0f:00", hour),
            0,
            List.of(
                line("paid in", day, Funding::paidInPercent),
                line("settled", day, Funding::settledPercent)));
    return Page.section(
        "Funding over the day", "Share of dues received, and share of trades settled.", chart);
  }

  private static Line line(String name, DayFigures day, ToDoubleFunction<Funding> value) {
    return new Line(
        name,
        day.funding().stream()
            .map(one -> new Point(one.hour(), value.applyAsDouble(one)))
            .toList());
  }

  private String savings(DayFigures day) {
    List<Group> groups =
        day.savings().stream()
            .map(
                saving ->
                    new Group(
                        saving.currency() + ": netting saves " + saving.savedPercent() + " %",
                        List.of(
                            bar("gross", saving, saving.gross()),
                            bar("to fund", saving, saving.toFund()))))
            .toList();
    return Page.heading("Gross against net") + new BarChart("Gross against net", groups).svg();
  }

  private Bar bar(String name, Saving saving, long minor) {
    return new Bar(name, minor, amounts.of(minor, saving.currency()));
  }

  private static String waits(DayFigures day) {
    StringBuilder html = new StringBuilder(Page.heading("Waiting trades by bank"));
    TreeSet<String> late = new TreeSet<>();
    day.waits().values().forEach(row -> late.addAll(row.keySet()));
    if (late.isEmpty()) {
      return html.append(
              day.isOver() ? "<p>No trade had to wait.</p>\n" : "<p>No trade has to wait.</p>\n")
          .toString();
    }
    html.append(
        day.isOver()
            ? "<p>Trades that waited for another bank's money, before the last pay-ins.</p>\n"
            : "<p>Trades that wait for another bank's money now.</p>\n");
    html.append("<table><tr><th>trades of</th>");
    late.forEach(bank -> html.append("<th>wait for ").append(Html.text(bank)).append("</th>"));
    html.append("</tr>\n");
    day.waits()
        .forEach(
            (bank, row) -> {
              html.append("<tr><th>").append(Html.text(bank)).append("</th>");
              late.forEach(
                  other -> html.append("<td>").append(row.getOrDefault(other, 0)).append("</td>"));
              html.append("</tr>\n");
            });
    return html.append("</table>\n").toString();
  }
}
