package io.tallystick.cards.app.mailbox;

import io.tallystick.base.WholeFile;
import io.tallystick.cards.app.mailbox.Statements.Written;
import io.tallystick.cards.scheme.event.clearing.FileAccepted;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.window.Nets;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.statement.Entry;
import io.tallystick.charts.CategoryChart;
import io.tallystick.charts.CategoryChart.Form;
import io.tallystick.charts.Html;
import io.tallystick.charts.Page;
import io.tallystick.charts.Series;
import io.tallystick.client.Balances;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Writes the page of a window: nets, positions over time, fees, rejected records. */
public final class ReportPage {
  /** Number of previous windows also shown in the charts. */
  private static final int WINDOWS_BEFORE = 5;

  /** Members in a chart: more colours are hard to distinguish. The table has all members. */
  private static final int MEMBERS_SHOWN = 8;

  private static final int MOMENTS = 48;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneOffset.UTC);

  private final Ledger ledger;
  private final WindowReads reads;
  private final Path out;

  /**
   * Pages of a ledger's windows.
   *
   * @param out holds members' folders with the results of their files
   */
  public ReportPage(Ledger ledger, Path out) {
    this.ledger = ledger;
    this.reads = new WindowReads(ledger);
    this.out = out;
  }

  /**
   * Writes {@code index.html}.
   *
   * @param statements of the window, one for each member and currency
   */
  public Path write(int window, List<Written> statements, Path folder) throws IOException {
    Instant closed = reads.mark(window).orElseThrow().time().truncatedTo(ChronoUnit.SECONDS);
    StringBuilder content = new StringBuilder("<p>Closed at " + closed + ". Times are UTC.</p>\n");
    SortedMap<String, List<Written>> byCurrency = new TreeMap<>();
    statements.forEach(
        one ->
            byCurrency.computeIfAbsent(one.head().currency(), added -> new ArrayList<>()).add(one));
    byCurrency.forEach((currency, own) -> content.append(currency(window, currency, own)));
    content.append(rejects(window).html());
    Path file = folder.resolve("index.html");
    String html = Page.page("Window " + window, content.toString(), "");
    WholeFile.write(file, stream -> stream.write(html.getBytes(StandardCharsets.UTF_8)));
    return file;
  }

  private String currency(int window, String currency, List<Written> statements) {
    Nets nets = reads.nets(window, currency);
    boolean quiet =
        nets.byMember().isEmpty() && statements.stream().allMatch(one -> one.entries().isEmpty());
    String heading = Page.heading(currency);
    if (quiet) {
      return heading + "<p>Nothing moved, and nothing is to be settled.</p>\n";
    }
    List<Written> shown =
        statements.stream()
            .sorted(Comparator.comparingLong(one -> -Math.abs(nets.of(one.head().member()))))
            .limit(MEMBERS_SHOWN)
            .sorted(Comparator.comparing(one -> one.head().member()))
            .toList();
    String some =
        shown.size() < statements.size() ? " (the " + shown.size() + " with the largest nets)" : "";
    return heading
        + "<p>"
        + Html.text(reads.netted(window, currency).reason())
        + "</p>\n"
        + table(nets, currency, statements)
        + positions(window, currency + some, shown).html()
        + nets(window, currency + some, shown).html()
        + fees(window, currency + some, shown).html();
  }

  private static String table(Nets nets, String currency, List<Written> statements) {
    StringBuilder table =
        new StringBuilder(
            "<table><tr><th>member</th><th>net</th><th>interchange</th><th>scheme"
                + " fees</th></tr>\n");
    for (Written one : statements) {
      String member = one.head().member();
      table.append("<tr><th>").append(Html.text(member)).append("</th>");
      for (long amount :
          List.of(nets.of(member), sum(one, Code.INTERCHANGE), sum(one, Code.SCHEME_FEE))) {
        table.append("<td>").append(Money.format(amount, currency)).append("</td>");
      }
      table.append("</tr>\n");
    }
    return table.append("</table>\n").toString();
  }

  private CategoryChart positions(int window, String title, List<Written> statements) {
    long endNs = reads.mark(window).orElseThrow().timestampNs();
    long beginNs = reads.beganNs(firstShown(window));
    List<String> accounts = statements.stream().map(one -> one.head().account()).toList();
    List<String> labels = new ArrayList<>();
    List<Map<String, Balances>> moments = new ArrayList<>();
    for (int moment = 0; moment <= MOMENTS; moment++) {
      long atNs = beginNs + (endNs - beginNs) / MOMENTS * moment;
      labels.add(TIME.format(Instant.ofEpochSecond(0, atNs)));
      moments.add(ledger.balances(accounts, atNs));
    }
    List<Series> series = new ArrayList<>();
    for (Written one : statements) {
      List<Double> values =
          moments.stream().map(at -> at.get(one.head().account()).net() / scale(one)).toList();
      series.add(new Series(one.head().member(), values));
    }
    return new CategoryChart("Positions over time, " + title, Form.LINES, labels, series);
  }

  private static int firstShown(int window) {
    return Math.max(1, window - WINDOWS_BEFORE);
  }

  private CategoryChart nets(int window, String title, List<Written> statements) {
    List<Series> series = new ArrayList<>();
    for (int shown = firstShown(window); shown <= window; shown++) {
      Nets nets = reads.nets(shown, statements.get(0).head().currency());
      series.add(series("window " + shown, statements, one -> nets.of(one.head().member())));
    }
    return new CategoryChart("Net by member, " + title, Form.BARS, members(statements), series);
  }

  private static CategoryChart fees(int window, String title, List<Written> statements) {
    return new CategoryChart(
        "Fees received and paid in window " + window + ", " + title,
        Form.BARS,
        members(statements),
        List.of(
            series("interchange", statements, one -> sum(one, Code.INTERCHANGE)),
            series("scheme fees", statements, one -> sum(one, Code.SCHEME_FEE))));
  }

  private static Series series(
      String name, List<Written> statements, ToLongFunction<Written> amount) {
    return new Series(
        name, statements.stream().map(one -> amount.applyAsLong(one) / scale(one)).toList());
  }

  private static long sum(Written statement, int kind) {
    return statement.entries().stream()
        .filter(entry -> entry.kind().equals(Code.name(kind)))
        .mapToLong(Entry::amount)
        .sum();
  }

  private CategoryChart rejects(int window) {
    long closedNs = reads.mark(window).orElseThrow().timestampNs();
    List<String> files =
        ledger.find(Query.of(Code.FILE_TAKEN).between(reads.beganNs(window), closedNs)).stream()
            .map(taken -> FileAccepted.of(taken).name())
            .toList();
    SortedMap<String, Long> byCode = new ResultFiles(out).rejects(files);
    List<Double> counts = byCode.values().stream().map(Long::doubleValue).toList();
    return new CategoryChart(
        "Rejected records of the window's " + files.size() + " files",
        Form.BARS,
        List.copyOf(byCode.keySet()),
        List.of(new Series("records", counts)));
  }

  private static List<String> members(List<Written> statements) {
    return statements.stream().map(one -> one.head().member()).toList();
  }

  private static double scale(Written statement) {
    return Math.pow(10, Money.scale(statement.head().currency()));
  }
}
