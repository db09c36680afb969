package io.tallystick.cards.app.console;

import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.window.Shortfall;
import io.tallystick.nostro.money.Debts;
import io.tallystick.program.console.Bars;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ConsolePages;
import io.tallystick.program.console.Downloads;
import io.tallystick.program.console.Facts;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import io.tallystick.program.currency.Money;
import java.nio.file.Files;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Members: positions against caps, and each one's funding, files, statements and disputes. */
final class MemberPages implements ConsolePages.Section {
  private static final int BARS_MAX = 8;
  private static final int ROWS = 10;

  /** Percent of a cap from which its bar is amber and red; two of the cap's alarms. */
  private static final int WARN_PERCENT = 80;

  private static final int BAD_PERCENT = 95;

  private final ClearingDay day;

  MemberPages(ClearingDay day) {
    this.day = day;
  }

  private List<MemberPosition> read(Collection<Member> members) {
    return MemberPosition.read(day.ledger(), day.tables(), members);
  }

  private static Cell capUsed(MemberPosition one) {
    Tone tone =
        one.alarm() >= BAD_PERCENT
            ? Tone.BAD
            : one.alarm() >= WARN_PERCENT ? Tone.WARN : Tone.PLAIN;
    return one.cap().map(cap -> Cell.meter(one.used(), cap.stopAt()).in(tone)).orElse(Cell.EMPTY);
  }

  @Override
  public PageContent all() {
    return new PageContent("Members", day.clock()).row(positions("Positions and funds"));
  }

  Table<?> positions(String title) {
    return positions(title, day.tables().members().values());
  }

  Table<?> positions(String title, Collection<Member> members) {
    return new Table<>("members", title, read(members))
        .text(
            "Member",
            one ->
                Links.member(one.member().code())
                    .over(one.member().name() + (one.member().left() ? ", has left" : "")))
        .number("Position", one -> Cell.money(one.amount(), one.currency()))
        .number("Paid in", one -> Cell.money(one.funds().paidIn(), one.currency()))
        .number("Collateral", one -> Cell.money(one.funds().collateral().net(), one.currency()))
        .number("On hold", one -> Cell.money(one.funds().onHold(), one.currency()))
        .number(
            "Limit",
            one ->
                one.cap().map(cap -> Cell.money(cap.stopAt(), one.currency())).orElse(Cell.EMPTY))
        .number("Limit in use", MemberPages::capUsed);
  }

  /** The most used caps. */
  Bars caps() {
    List<MemberPosition> capped =
        read(day.tables().members().values()).stream()
            .filter(one -> one.cap().isPresent())
            .sorted(Comparator.comparing((MemberPosition one) -> capUsed(one).number()).reversed())
            .toList();
    String note =
        capped.size() > BARS_MAX
            ? "The fullest " + BARS_MAX + " of " + capped.size()
            : "Exposure against the limit";
    Bars bars =
        new Bars("Limits in use", note, "No member has a limit.")
            .means(Tone.PLAIN, "below " + WARN_PERCENT + " %")
            .means(Tone.WARN, "from " + WARN_PERCENT + " %")
            .means(Tone.BAD, "from " + BAD_PERCENT + " %");
    for (MemberPosition one : capped.subList(0, Math.min(BARS_MAX, capped.size()))) {
      long cap = one.cap().orElseThrow().stopAt();
      bars.share(
          Links.member(one.member().code()),
          Cell.text(capUsed(one).text() + " of " + Money.named(cap, one.currency())),
          one.used(),
          cap,
          capUsed(one).tone());
    }
    return bars;
  }

  @Override
  public PageContent one(String code) {
    Member member = day.tables().members().get(code);
    if (member == null) {
      throw ConsolePage.notFound("member " + code);
    }
    ClearingTasks tasks = new ClearingTasks(day);
    List<Debts.Debt> debts = day.nostros().debts(List.of(code));
    PageContent page =
        new PageContent(member.name().isEmpty() ? code : member.name(), day.clock())
            .subtitle("Member " + code + (member.bic().isEmpty() ? "" : ", " + member.bic()))
            .state(member.left() ? Cell.badge("has left", Tone.PLAIN) : Cell.EMPTY)
            .tasks(tasks.shortfalls((window, one) -> one.equals(code)))
            .tasks(tasks.refusal(code))
            .tasks(tasks.debts(debts))
            .tasks(tasks.members().of(member));
    read(List.of(member)).forEach(position -> page.row(tiles(position, debts)));
    List<AcceptedFile> files =
        day.files().all().stream().filter(file -> file.member().equals(code)).toList();
    List<CaseState> cases =
        day.openCases().stream()
            .filter(one -> one.step().issuer().equals(code) || one.step().acquirer().equals(code))
            .toList();
    return page.row(windows(member))
        .row(new FilePages(day).table("Files", files).rowsPerPage(ROWS))
        .row(new DisputePages(day).table("Open disputes", cases).rowsPerPage(ROWS))
        .row(new Downloads(day.out()).table(code, day.clock()));
  }

  private static Facts tiles(MemberPosition one, List<Debts.Debt> debts) {
    String currency = one.currency();
    String cap = one.cap().map(limit -> "Of " + Money.named(limit.stopAt(), currency)).orElse("");
    long debt =
        debts.stream()
            .filter(owed -> owed.currency().equals(currency))
            .mapToLong(Debts.Debt::amount)
            .sum();
    return Facts.tiles()
        .add("Position", Cell.money(one.amount(), currency).over("Open and unsettled windows"))
        .add("Paid in", Cell.money(one.funds().paidIn(), currency))
        .add("Collateral", Cell.money(one.funds().collateral().net(), currency))
        .add("Debt", Cell.money(debt, currency).in(debt > 0 ? Tone.BAD : Tone.PLAIN))
        .add("Limit in use", capUsed(one).over(cap));
  }

  private Table<WindowLog.Window> windows(Member member) {
    String code = member.code();
    List<WindowLog.Window> windows =
        day.windows().all().stream()
            .filter(one -> member.currencies().contains(one.currency()))
            .toList();
    return new Table<>("windows", "Funding and statements", windows)
        .note("Statements are in " + day.out().resolve(code))
        .text("Window", window -> Links.window(window.number()))
        .text("Closed", window -> day.clock().at(window.closed()))
        .text("Statement", window -> statement(code, window))
        .lookedUp("Net", window -> Cell.money(window.nets().of(code), window.currency()))
        .lookedUp("Missing", window -> missing(code, window))
        .state("State", window -> WindowPages.badge(window.state()))
        .rowsPerPage(ROWS)
        .orElse("No window is closed yet.");
  }

  private Cell statement(String code, WindowLog.Window window) {
    String name = code + '-' + window.currency() + '-' + window.number() + ".csv";
    // If the folder cannot be read, the link leads to the cause.
    return Files.notExists(day.out().resolve(code).resolve(name))
        ? Cell.text("Not in the folder")
        : new Downloads(day.out()).link(code, name);
  }

  private static Cell missing(String code, WindowLog.Window window) {
    Stream<Shortfall> own = window.shortfalls().stream().filter(one -> one.member().equals(code));
    return WindowPages.missing(window.currency(), own.findFirst());
  }
}
