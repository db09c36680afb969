package io.tallystick.cards.app.console;

import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.scheme.event.clearing.FileFinished;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.file.CurrencyTotal;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Facts;
import io.tallystick.program.console.ImportTasks;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Tone;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The first page: the operator's tasks, and the day at a glance. */
final class TodayPage {
  private final ClearingDay day;
  private final AuthorisationCounts authorisations;

  TodayPage(ClearingDay day, AuthorisationCounts authorisations) {
    this.day = day;
    this.authorisations = authorisations;
  }

  PageContent read() {
    Instant midnight = day.clock().today().atStartOfDay(day.clock().zone()).toInstant();
    List<AcceptedFile> files = day.files().since(midnight);
    WindowPages windows = new WindowPages(day);
    PageContent page =
        new PageContent("Now", day.clock())
            .tasks(ImportTasks.ofCards(day.ledger(), day.clock().now()))
            .allTasks(new ClearingTasks(day).all(), day.ledger().approvalPolicy())
            .row(tiles(files))
            .row(windows.timeline(midnight))
            .row(windows.latestNets(), new MemberPages(day).caps())
            .row(
                new FilePages(day).reasons(files, "Today's files"),
                new DisputePages(day).deadlines());
    return day.tables().links().isEmpty()
        ? page
        : page.row(authorisations.chart(day.clock(), day.newestNs()));
  }

  /** Sales and cash less refunds. The currency with the most records comes first. */
  private static Cell cleared(List<AcceptedFile> files) {
    List<FileFinished> results = files.stream().flatMap(file -> file.result().stream()).toList();
    Map<String, CurrencyTotal> totals = new TreeMap<>();
    results.stream()
        .flatMap(result -> result.cleared().stream())
        .forEach(total -> totals.merge(total.currency(), total, CurrencyTotal::plus));
    List<Cell> amounts =
        totals.values().stream()
            .sorted(Comparator.comparingLong(CurrencyTotal::count).reversed())
            .map(total -> Cell.money(total.debits() - total.credits(), total.currency()))
            .toList();
    if (amounts.isEmpty()) {
      return Cell.text("Nothing");
    }
    String others =
        amounts.stream()
            .skip(1)
            .map(one -> "and " + one.phrase() + ", ")
            .collect(Collectors.joining());
    long records = results.stream().mapToLong(FileFinished::accepted).sum();
    return amounts.get(0).over(others + Cell.counted(records, "record") + ", net of refunds");
  }

  private Facts tiles(List<AcceptedFile> files) {
    PageClock clock = day.clock();
    int open = day.windows().open();
    String closes =
        day.tables()
            .nextClose(clock.now())
            .map(at -> "Closes " + clock.text(at))
            .orElse("No close is scheduled");
    List<WindowLog.Window> unsettled = day.windows().unsettled();
    long held = unsettled.stream().filter(one -> one.state() == WindowState.HELD).count();
    long rejected = files.stream().mapToLong(AcceptedFile::rejected).sum();
    List<CaseState> cases = day.openCases();
    long arbitrations = cases.stream().filter(CaseState::isInArbitration).count();
    return Facts.tiles()
        .add("Open now", Links.window(open).over(closes))
        .add(
            "Unsettled windows",
            Cell.count(unsettled.size())
                .over(held + " held")
                .in(held > 0 ? Tone.BAD : Tone.PLAIN)
                .to(Links.WINDOWS))
        .add("Cleared today", cleared(files).to(Links.FILES))
        .add("Rejected today", Cell.count(rejected).over("Records").to(Links.REJECTS))
        .add(
            "Open disputes",
            Cell.count(cases.size()).over(arbitrations + " in arbitration").to(Links.DISPUTES));
  }
}
