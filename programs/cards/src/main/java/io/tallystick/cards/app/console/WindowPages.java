package io.tallystick.cards.app.console;

import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.window.Funds;
import io.tallystick.cards.scheme.window.Shortfall;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Bars;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ConsolePages;
import io.tallystick.program.console.Facts;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Timeline;
import io.tallystick.program.console.Tone;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Windows: their list, their time line, and each one's nets and funding. */
final class WindowPages implements ConsolePages.Section {
  private static final int LANES_MAX = 6;
  private static final int BARS_MAX = 12;

  private final ClearingDay day;

  WindowPages(ClearingDay day) {
    this.day = day;
  }

  @Override
  public PageContent all() {
    PageClock clock = day.clock();
    return new PageContent("Windows", clock)
        .row(timeline(clock.today().atStartOfDay(clock.zone()).toInstant()))
        .row(table("Closed windows", day.windows().all()));
  }

  Table<WindowLog.Window> table(String title, List<WindowLog.Window> windows) {
    return new Table<>("windows", title, windows)
        .text("Window", window -> Links.window(window.number()))
        .text("Currency", window -> Cell.text(window.currency()))
        .text("Closed", window -> day.clock().at(window.closed()))
        .text("Ended or due", this::end)
        .lookedUp("To settle", window -> Cell.money(window.nets().toSettle(), window.currency()))
        .state("State", window -> badge(window.state()))
        .orElse("No window is closed yet.");
  }

  private Cell end(WindowLog.Window window) {
    return window.state().isLast()
        ? day.clock().at(window.latest().time())
        : window.deadline().map(day.clock()::deadline).orElse(Cell.text("The operator decides"));
  }

  static Cell badge(WindowState state) {
    return Cell.badge(
        state.name(),
        switch (state) {
          case NETTED, FUNDING -> Tone.INFO;
          case HELD -> Tone.BAD;
          case SETTLED -> Tone.GOOD;
          case CARRIED -> Tone.WARN;
        });
  }

  /** The open window, those that are unsettled, and those that ended since a time. */
  Timeline timeline(Instant since) {
    PageClock clock = day.clock();
    List<WindowLog.Window> all =
        day.windows().all().stream()
            .filter(one -> !one.state().isLast() || !one.latest().time().isBefore(since))
            .sorted(Comparator.comparing(one -> one.state().isLast()))
            .toList();
    String note =
        all.size() > LANES_MAX
            ? LANES_MAX + " of " + all.size() + " closed windows, the unsettled first"
            : "";
    Timeline line =
        new Timeline("Today's windows", note, clock)
            .means(Tone.PLAIN, "was open")
            .means(Tone.INFO, "open or funding")
            .means(Tone.GOOD, "settled")
            .means(Tone.WARN, "carried")
            .means(Tone.BAD, "held");
    int open = day.windows().open();
    Optional<Instant> closes = day.tables().nextClose(clock.now());
    line.lane(Links.window(open))
        .period("Open", day.windows().began(open), closes.orElse(clock.now()), Tone.INFO);
    closes.ifPresent(at -> line.deadline("Closes", at, Tone.INFO));
    all.stream().limit(LANES_MAX).forEach(window -> addLane(line, window));
    return line;
  }

  private void addLane(Timeline line, WindowLog.Window window) {
    Cell state = badge(window.state());
    Instant now = day.clock().now();
    line.lane(
            Cell.text("Window " + window.number() + ' ' + window.currency())
                .to(Address.of(Links.WINDOWS, window.number())))
        .period("Open", day.windows().began(window.number()), window.closed(), Tone.PLAIN);
    if (window.state().isLast()) {
      line.period("Funding", window.closed(), window.latest().time(), state.tone())
          .deadline(state.text(), window.latest().time(), state.tone());
    } else {
      line.period(state.text(), window.closed(), now, state.tone());
      for (Instant at : window.deadline().stream().toList()) {
        if (now.isBefore(at)) {
          String left = state.text() + "; " + day.clock().left(at) + " to fund it";
          line.period(left, now, at, state.tone());
        }
        line.deadline("Deadline", at, state.tone());
      }
    }
  }

  /** The nets of the oldest unsettled window, or else of the latest one. */
  Bars latestNets() {
    return Stream.concat(day.windows().unsettled().stream(), day.windows().all().stream())
        .findFirst()
        .map(WindowPages::nets)
        .orElse(new Bars("Nets by member", "", "No window is closed yet."));
  }

  private static Bars nets(WindowLog.Window window) {
    SortedMap<String, Long> nets = window.nets().byMember();
    String part = nets.size() > BARS_MAX ? ", the largest " + BARS_MAX + " of " + nets.size() : "";
    String note = "Window " + window.number() + ' ' + window.currency() + part;
    Bars bars =
        new Bars("Nets by member", note, "No member pays or receives.")
            .negativeMeans("pays")
            .means(Tone.BAD, "pays, and is short")
            .means(Tone.PLAIN, "receives");
    Set<String> shortOf =
        window.shortfalls().stream().map(Shortfall::member).collect(Collectors.toSet());
    nets.entrySet().stream()
        .sorted(Comparator.comparingLong(net -> -Math.abs(net.getValue())))
        .limit(BARS_MAX)
        .sorted(Map.Entry.comparingByValue())
        .forEach(
            net ->
                bars.bar(
                    Links.member(net.getKey()),
                    Cell.money(net.getValue(), window.currency()),
                    net.getValue(),
                    shortOf.contains(net.getKey()) ? Tone.BAD : Tone.PLAIN));
    return bars;
  }

  @Override
  public PageContent one(String id) {
    int number = id.matches("[1-9][0-9]{0,8}") ? Integer.parseInt(id) : 0;
    if (number == 0 || number > day.windows().open()) {
      throw ConsolePage.notFound("window " + id);
    }
    PageClock clock = day.clock();
    Instant began = day.windows().began(number);
    boolean isOpen = number == day.windows().open();
    Instant ended = isOpen ? Instant.MAX : day.windows().began(number + 1);
    PageContent page =
        new PageContent("Window " + number, clock)
            .subtitle(
                isOpen
                    ? "Open since " + clock.text(began)
                    : "Open from " + clock.text(began) + " to " + clock.text(ended))
            .tasks(new ClearingTasks(day).shortfalls((window, member) -> window == number));
    List<WindowLog.Window> currencies = day.windows().of(number);
    if (isOpen) {
      page.state(Cell.badge("open", Tone.INFO))
          .row(new MemberPages(day).positions("Positions, with unsettled windows"));
    } else if (currencies.stream().map(WindowLog.Window::state).distinct().count() == 1) {
      page.state(badge(currencies.get(0).state()));
    }
    currencies.forEach(window -> addCurrency(page, window));
    List<AcceptedFile> files = day.files().between(began, ended);
    return page.row(
        new FilePages(day).table("Files accepted while it was open", files).rowsPerPage(10));
  }

  private void addCurrency(PageContent page, WindowLog.Window window) {
    String currency = window.currency();
    Map<String, Shortfall> shortfalls =
        window.shortfalls().stream().collect(Collectors.toMap(Shortfall::member, one -> one));
    long missing = shortfalls.values().stream().mapToLong(Shortfall::missing).sum();
    String key = currency.toLowerCase(Locale.ROOT);
    Facts tiles =
        Facts.tiles()
            .add("To settle", Cell.money(window.nets().toSettle(), currency))
            .add("State in " + currency, badge(window.state()))
            .add(window.state().isLast() ? "Ended" : "Funding deadline", end(window));
    if (missing > 0) {
      tiles.add("Missing", Cell.money(missing, currency).in(Tone.BAD));
    }
    page.row(tiles)
        .row(members(window, shortfalls))
        .row(
            nets(window),
            new Table<>("states-" + key, "History", window.steps())
                .text("Time", step -> day.clock().at(step.time()))
                .text("Reason", step -> Cell.text(day.clock().localised(step.change().text())))
                .state("State", step -> badge(step.change().state())));
  }

  private Table<String> members(WindowLog.Window window, Map<String, Shortfall> shortfalls) {
    String currency = window.currency();
    Table<String> table =
        new Table<>(
                "nets-" + currency.toLowerCase(Locale.ROOT),
                "Nets and funding in " + currency,
                window.nets().byMember().keySet())
            .text("Member", Links::member)
            .number("Net", member -> Cell.money(window.nets().of(member), currency));
    if (!window.state().isLast()) {
      Map<String, Funds> funds = day.windows().reads().funds(window.nets(), currency);
      table
          .number("Available", member -> Cell.money(funds.get(member).available(), currency))
          .number(
              "Collateral",
              member -> Cell.money(funds.get(member).collateral().available(), currency))
          .number(
              "Missing", member -> missing(currency, Optional.ofNullable(shortfalls.get(member))));
    }
    return table.state(
        "Funding", member -> funding(window, member, shortfalls.containsKey(member)));
  }

  static Cell missing(String currency, Optional<Shortfall> shortfall) {
    return shortfall
        .map(one -> Cell.money(one.missing(), currency).in(Tone.BAD))
        .orElse(Cell.EMPTY);
  }

  private static Cell funding(WindowLog.Window window, String member, boolean isShort) {
    if (isShort) {
      return Cell.badge("short", Tone.BAD);
    }
    if (window.state().isLast() || window.state() == WindowState.NETTED) {
      return badge(window.state());
    }
    if (window.nets().of(member) > 0) {
      return Cell.badge("to receive", Tone.PLAIN);
    }
    return window.latest().change().covered()
        ? Cell.badge("under cover", Tone.WARN)
        : Cell.badge("funded", Tone.GOOD);
  }
}
