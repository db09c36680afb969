package io.tallystick.fx.app.console.club;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.app.console.TradeViews;
import io.tallystick.fx.club.risk.Exposure;
import io.tallystick.fx.club.risk.RiskTest;
import io.tallystick.fx.club.risk.Room;
import io.tallystick.fx.club.settle.Waiting;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ConsolePages;
import io.tallystick.program.console.Facts;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Member banks, and each one's dues, balances, risk tests and trades. */
final class BankPages implements ConsolePages.Section {
  private static final int ROWS = 10;

  private final ClubDay day;

  BankPages(ClubDay day) {
    this.day = day;
  }

  @Override
  public PageContent all() {
    return new PageContent("Banks", day.clock()).row(table(List.copyOf(day.banks())));
  }

  Table<Member> table(List<Member> banks) {
    Map<String, Long> unmatched =
        day.desk()
            .book()
            .trades(TradeState.ALLEGED)
            .collect(Collectors.groupingBy(Trade::party, Collectors.counting()));
    return new Table<>("banks", "Banks", banks)
        .text("Bank", bank -> Links.bank(bank.id()).over(bank.name()))
        .number("Open pay-ins", bank -> Cell.count(unpaid(bank.id()).size()))
        .text("Deadline", bank -> deadline(bank.id()).map(day.clock()::deadline).orElse(Cell.EMPTY))
        .number("Trades waiting for it", bank -> Cell.count(day.waitingFor(bank.id()).size()))
        .number("Unmatched", bank -> Cell.count(unmatched.getOrDefault(bank.id(), 0L)))
        .state("Funding", bank -> state(bank.id()));
  }

  /** Up to the current value date, and the open ones. */
  private List<Funding.Line> unpaid(String bank) {
    LocalDate last =
        day.desk().openDays().stream().max(Comparator.naturalOrder()).orElse(day.valueDate());
    return lines(bank).stream()
        .filter(line -> line.open() > 0 && !line.position().valueDate().isAfter(last))
        .toList();
  }

  private List<Funding.Line> lines(String bank) {
    return day.funding().lines().stream()
        .filter(line -> line.position().member().equals(bank))
        .toList();
  }

  private Optional<Instant> deadline(String bank) {
    return unpaid(bank).stream()
        .flatMap(line -> line.deadline().stream())
        .min(Comparator.naturalOrder());
  }

  private Cell state(String bank) {
    Optional<Cell> inDefault = day.defaulter(bank).map(DefaultsPage::state);
    if (inDefault.isPresent()) {
      return inDefault.get();
    }
    if (deadline(bank).filter(day.clock().now()::isAfter).isPresent()) {
      return Cell.badge("late", Tone.BAD);
    }
    return unpaid(bank).isEmpty() ? Cell.badge("funded", Tone.GOOD) : Cell.badge("due", Tone.WARN);
  }

  @Override
  public PageContent one(String id) {
    Member bank = day.rules().tables().members().get(id);
    if (bank == null) {
      throw ConsolePage.notFound("bank " + id);
    }
    Exposure exposure = day.desk().positions().available().of(id);
    Facts balances = Facts.tiles();
    for (String currency : new TreeSet<>(day.rules().tables().instalments().keySet())) {
      balances.add(
          "Available in " + currency,
          Cell.text(day.money(exposure.balance(currency), currency).text()));
    }
    TradeTables trades = new TradeTables(day);
    List<TradeView> own =
        TradeViews.newestFirst(day.desk().book()).stream()
            .filter(view -> view.trade().party().equals(id))
            .toList();
    String note =
        day.desk().pastDays().isEmpty()
            ? ""
            : "Without the earlier value dates, which the page Trades lists.";
    Predicate<Trade> isParty = trade -> trade.party().equals(id) || trade.counterparty().equals(id);
    return new PageContent(bank.name().isEmpty() ? id : bank.name(), day.clock())
        .subtitle("Bank " + id + (bank.bic().isEmpty() ? "" : ", " + bank.bic()))
        .state(state(id))
        .tasks(new DeskTasks(day).ofBank(id))
        .row(balances)
        .row(new FundingPages(day).table("Nets and dues", lines(id)).rowsPerPage(ROWS))
        .row(tests(id, exposure))
        .rowIfAny(trades.waiting(day.waitingFor(id)).rowsPerPage(ROWS))
        .rowIfAny(trades.unmatched(isParty).rowsPerPage(ROWS))
        .row(new TradeViews(day).trades("Its trades", own).note(note).rowsPerPage(ROWS))
        .row(day.folder().downloads().table(id, day.clock()));
  }

  /** A test that passes on the present balances can still hold a trade, which would break it. */
  private Table<Room> tests(String bank, Exposure exposure) {
    Function<Room, List<Waiting>> held =
        room -> day.waitingFor(bank).stream().filter(one -> fails(one, room)).toList();
    List<Room> rooms = List.of();
    String empty = "";
    try {
      rooms = exposure.report().rooms();
    } catch (TallystickException rateMissing) {
      empty = "The tests cannot be computed: " + rateMissing.getMessage();
    }
    return new Table<>("tests", "Risk tests", rooms)
        .text("Test", BankPages::name)
        .number(
            "Headroom now", room -> day.ofTest(room.test().code(), room.amount(), room.currency()))
        .number(
            "Trades held",
            room -> held.apply(room).isEmpty() ? Cell.EMPTY : Cell.count(held.apply(room).size()))
        .number(
            "Missing for the next trade",
            room -> new TradeTables(day).leastMissing(held.apply(room)).in(Tone.BAD))
        .state("Result", room -> result(room, held.apply(room)))
        .orElse(empty);
  }

  private static boolean fails(Waiting trade, Room room) {
    return trade.reason().equals(room.test().code()) && trade.currency().equals(room.currency());
  }

  private static Cell name(Room room) {
    String currency = room.test() == RiskTest.SHORT_POSITION_LIMIT ? " in " + room.currency() : "";
    return Cell.text(Cell.words(room.test().code()) + currency);
  }

  private static Cell result(Room room, List<Waiting> held) {
    if (!room.holds()) {
      return Cell.badge("fails", Tone.BAD);
    }
    return held.isEmpty() ? Cell.badge("passes", Tone.GOOD) : Cell.badge("holds trades", Tone.WARN);
  }
}
