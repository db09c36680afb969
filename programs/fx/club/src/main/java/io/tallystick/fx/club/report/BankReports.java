package io.tallystick.fx.club.report;

import io.tallystick.fx.club.defaults.book.DefaultBook;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.trades.book.ChangeRequest;
import io.tallystick.fx.trades.book.NearMiss;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.fx.trades.report.NearMissList;
import io.tallystick.fx.trades.report.TradeCells;
import io.tallystick.program.file.TableFile;
import io.tallystick.program.inbox.MemberFile;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.tables.TableWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes each bank's trades, alleged trades and dues to {@code out/BANK}. The files are derived
 * from the ledger and can be recreated.
 */
public final class BankReports {
  /**
   * Pause after a write, as a multiple of its duration, so that large reports do not delay
   * settlement.
   */
  private static final int PAUSE = 9;

  /**
   * A longer pause, up to a limit, while each round finds a change: every write has all trades of
   * the book.
   */
  private static final int LONG_PAUSE = 99;

  private static final Duration LONG_PAUSE_MAX = Duration.ofSeconds(10);

  private final Path out;
  private final ClubDesk desk;
  private final DeskRules rules;
  private final InstantSource clock;
  private Instant pauseUntil = Instant.MIN;

  /** What the files follow from, as of the last write. */
  private List<Object> written = List.of();

  /**
   * A former active server that wakes in the middle of its reports replaces these by older ones.
   */
  private final Map<Path, MemberFile.Version> versions = new HashMap<>();

  private int writesInARow;

  /**
   * The reports of a desk.
   *
   * @param clock measures how long they take
   */
  public BankReports(Path folder, ClubDesk desk, DeskRules rules, InstantSource clock) {
    this.out = folder.resolve("out");
    this.desk = desk;
    this.rules = rules;
    this.clock = clock;
  }

  /** Replaces the files of all banks if trades or dues have changed and the pause is over. */
  public void writeIfChanged() throws IOException {
    Instant began = clock.instant();
    if (began.isBefore(pauseUntil)) {
      return;
    }
    Schedule schedule = desk.schedule();
    List<Due> dues = schedule.dues();
    Map<TradeState, Long> states =
        desk.book()
            .trades()
            .collect(Collectors.groupingBy(TradeView::state, Collectors.counting()));
    long revision = desk.book().amendments().revision();
    DefaultBook book = desk.defaults().book();
    List<Object> defaults =
        List.of(book.defaulters().stream().filter(book::isSuspended).toList(), book.sharesDue());
    List<Object> content = List.of(revision, defaults, dues, schedule.totals(), states);
    if (content.equals(written) && !isAnyReplaced()) {
      writesInARow = 0;
      return;
    }
    try {
      write(schedule);
      written = content;
      writesInARow++;
    } finally {
      Instant ended = clock.instant();
      pauseUntil = ended.plus(pause(Duration.between(began, ended)));
    }
  }

  private Duration pause(Duration took) {
    Duration longer = Collections.min(List.of(took.multipliedBy(LONG_PAUSE), LONG_PAUSE_MAX));
    return Collections.max(
        List.of(took.multipliedBy(PAUSE), writesInARow > 1 ? longer : Duration.ZERO));
  }

  private void write(Schedule schedule) throws IOException {
    Map<String, List<TradeView>> trades =
        desk.book().trades().collect(Collectors.groupingBy(view -> view.trade().party()));
    IOException failure = null;
    for (String bank : rules.tables().members().keySet()) {
      List<TradeView> own = trades.getOrDefault(bank, List.of());
      try {
        Path folder = MemberFolders.of(out, bank);
        write(folder.resolve("trades.csv"), table -> trades(own, table));
        write(folder.resolve("alleged.csv"), table -> alleged(bank, table));
        write(folder.resolve("dues.csv"), table -> dues(bank, schedule, table));
      } catch (IOException e) {
        // A folder that cannot be written does not affect other banks.
        failure = failure == null ? e : failure;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private void write(Path file, TableFile.Rows rows) throws IOException {
    TableFile.write(file, rows);
    version(file).ifPresent(version -> versions.put(file, version));
  }

  /** A file that its bank has fetched and deleted does not count. */
  private boolean isAnyReplaced() {
    return versions.entrySet().stream()
        .anyMatch(own -> !version(own.getKey()).orElse(own.getValue()).equals(own.getValue()));
  }

  private static Optional<MemberFile.Version> version(Path file) {
    try {
      return Optional.of(MemberFile.Version.of(MemberFile.attributes(file)));
    } catch (IOException removed) {
      return Optional.empty();
    }
  }

  private void trades(List<TradeView> views, TableWriter table) throws IOException {
    List<String> titles = new ArrayList<>(TradeRow.COLUMNS);
    titles.addAll(List.of("state", "match"));
    titles.addAll(TradeCells.ORIGIN_COLUMNS);
    titles.addAll(List.of("pending", "receives", "counterparty_suspended"));
    table.row(titles.toArray(String[]::new));
    TradeCells cells = new TradeCells(rules.scales());
    for (TradeView view : views) {
      List<String> row = new ArrayList<>(cells.of(view.trade()).values());
      row.add(view.state().name());
      row.add(view.match().map(TradeId::toString).orElse(""));
      row.addAll(TradeCells.origin(view.trade()).values());
      row.add(TradeCells.pending(view));
      row.add(cells.receives(view));
      row.add(desk.defaults().book().isSuspended(view.trade().counterparty()) ? "yes" : "no");
      table.row(row.toArray(String[]::new));
    }
  }

  /**
   * Trades alleged to the bank, each with the bank's own near matches, then the other banks'
   * requests.
   */
  private void alleged(String bank, TableWriter table) throws IOException {
    NearMissList list = new NearMissList(desk.book(), rules.scales());
    Map<TradeId, String> nearly = new HashMap<>();
    for (NearMiss miss : desk.book().nearMisses(bank)) {
      nearly.merge(miss.theirs(), list.text(miss), (one, other) -> one + "; " + other);
    }
    List<String> titles = new ArrayList<>(TradeRow.COLUMNS);
    titles.add("nearly_matches");
    titles.addAll(TradeCells.ORIGIN_COLUMNS);
    titles.add("your_trade");
    table.row(titles.toArray(String[]::new));
    TradeCells cells = new TradeCells(rules.scales());
    for (Trade trade : desk.book().allegedTo(bank)) {
      List<String> row = new ArrayList<>(cells.of(trade).values());
      row.add(nearly.getOrDefault(trade.id(), ""));
      row.addAll(List.of("", "", trade.origin().reference(), ""));
      table.row(row.toArray(String[]::new));
    }
    for (ChangeRequest request : desk.book().amendments().requestsTo(bank)) {
      List<String> row =
          new ArrayList<>(cells.of(request.replacement().orElse(request.theirs())).values());
      row.add("");
      row.addAll(TradeCells.origin(request).values());
      row.add(request.ours().label());
      table.row(row.toArray(String[]::new));
    }
  }

  private void dues(String bank, Schedule schedule, TableWriter table) throws IOException {
    Amounts amounts = new Amounts(rules.scales());
    table.row(
        "currency", "value_date", "net", "due", "instalments", "due_at", "loss_share", "total_due");
    SortedMap<Position, Due> dues = new TreeMap<>();
    schedule.totals().keySet().forEach(position -> dues.put(position, new Due(position, 0, 0)));
    schedule.dues().forEach(due -> dues.put(due.position(), due));
    for (Due due : dues.values()) {
      String currency = due.position().currency();
      if (due.position().member().equals(bank)) {
        table.row(
            currency,
            due.position().valueDate().toString(),
            amounts.plain(due.net(), currency),
            amounts.plain(due.amount(), currency),
            schedule.instalments(due).stream()
                .map(part -> amounts.plain(part, currency))
                .collect(Collectors.joining(" + ")),
            schedule.dueTimes(due).stream()
                .map(Instant::toString)
                .collect(Collectors.joining(" / ")),
            amounts.plain(desk.defaults().book().shareDue(due.position()), currency),
            amounts.plain(schedule.totals().get(due.position()), currency));
      }
    }
  }
}
