package io.tallystick.cards.app.console;

import io.tallystick.cards.scheme.file.CurrencyTotal;
import io.tallystick.cards.scheme.window.WindowClock;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Bars;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ConsolePages;
import io.tallystick.program.console.Facts;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Accepted files, and their rejected records. */
final class FilePages implements ConsolePages.Section {
  /** Result files are read whole, so the list of rejects and the search have a limit. */
  static final int REJECT_DAYS = 7;

  private static final int BARS_MAX = 8;

  private final ClearingDay day;

  FilePages(ClearingDay day) {
    this.day = day;
  }

  @Override
  public PageContent all() {
    PageContent page = new PageContent("Files", day.clock());
    ClearingTasks tasks = new ClearingTasks(day);
    day.tables().members().keySet().forEach(member -> page.tasks(tasks.refusal(member)));
    return page.row(table("Accepted files", day.files().all()));
  }

  Table<AcceptedFile> table(String title, List<AcceptedFile> files) {
    return new Table<>("files", title, files)
        .text("File", file -> Links.file(file.name()))
        .text("Member", file -> Links.member(file.member()))
        .text("Accepted", file -> day.clock().at(file.taken().time()))
        .number("Records", file -> Cell.count(file.records()))
        .number(
            "Rejected",
            file -> file.result().map(one -> rejected(one.rejected())).orElse(Cell.EMPTY))
        .number("Debits", file -> total(file, CurrencyTotal::debits))
        .number("Credits", file -> total(file, CurrencyTotal::credits))
        .state("State", FilePages::state)
        .orElse("No file was accepted.");
  }

  private static Cell rejected(long count) {
    return Cell.count(count).in(count > 0 ? Tone.WARN : Tone.PLAIN);
  }

  private static Cell total(AcceptedFile file, ToLongFunction<CurrencyTotal> side) {
    List<CurrencyTotal> totals = file.cleared();
    return switch (totals.size()) {
      case 0 -> Cell.EMPTY;
      case 1 -> Cell.money(side.applyAsLong(totals.get(0)), totals.get(0).currency());
      default -> Cell.text(totals.size() + " currencies").to(Address.of(Links.FILES, file.name()));
    };
  }

  private static Cell state(AcceptedFile file) {
    Tone tone =
        switch (file.state()) {
          case FINISHED -> Tone.GOOD;
          case ABANDONED -> Tone.BAD;
          case UNFINISHED -> Tone.INFO;
          case UNKNOWN -> Tone.PLAIN;
        };
    return Cell.badge(file.state().name(), tone);
  }

  @Override
  public PageContent one(String name) {
    AcceptedFile file =
        day.files().find(name).orElseThrow(() -> ConsolePage.notFound("accepted file " + name));
    List<AcceptedFile> alone = List.of(file);
    boolean isFinished = file.result().isPresent();
    Bars unknown = new Bars("Rejects by reason", "", "Unknown: the file has no result.");
    PageContent page =
        new PageContent("File " + name, day.clock())
            .state(state(file))
            .tasks(new AdmissionTasks(day).of(file))
            .row(tiles(file))
            .row(details(file), isFinished ? reasons(alone, "") : unknown)
            .rowIfAny(
                new Table<>("cleared", "Cleared amounts", file.cleared())
                    .text("Currency", total -> Cell.text(total.currency()))
                    .number("Records", total -> Cell.count(total.count()))
                    .number("Debits", total -> Cell.money(total.debits(), total.currency()))
                    .number("Credits", total -> Cell.money(total.credits(), total.currency())));
    return isFinished ? page.row(rejects(alone)) : page;
  }

  private static Facts tiles(AcceptedFile file) {
    Cell unknown = Cell.text("Unknown");
    return Facts.tiles()
        .add("Records", Cell.count(file.records()))
        .add("Cleared", file.result().map(one -> Cell.count(one.accepted())).orElse(unknown))
        .add("Rejected", file.result().map(one -> rejected(one.rejected())).orElse(unknown));
  }

  private Facts details(AcceptedFile file) {
    int window = new WindowClock(day.ledger()).windowOf(file.taken().timestampNs());
    return Facts.list("Details")
        .add("Member", Links.member(file.member()))
        .add("Accepted", day.clock().at(file.taken().time()))
        .add("Accepted in", Links.window(window))
        .add("Ended", file.end().map(end -> day.clock().at(end.time())).orElse(Cell.EMPTY))
        .add("On the ledger", Links.transfer(file.taken()));
  }

  /** The files whose rejects are listed and searched. */
  List<AcceptedFile> recent() {
    return day.files().since(day.clock().now().minus(Duration.ofDays(REJECT_DAYS)));
  }

  PageContent rejects() {
    List<AcceptedFile> files = recent();
    return new PageContent("Rejects", day.clock())
        .subtitle(
            "Records that were not cleared, from the files of the last " + REJECT_DAYS + " days.")
        .row(reasons(files, ""))
        .row(rejects(files));
  }

  private Table<FileLog.Reject> rejects(List<AcceptedFile> files) {
    List<FileLog.Reject> rejects = day.files().rejects(files);
    long all = files.stream().mapToLong(AcceptedFile::rejected).sum();
    String part =
        "Lists %s of %s; the members' result files have all."
            .formatted(Cell.count(rejects.size()).text(), Cell.counted(all, "reject"));
    String absent =
        "The result files are not in " + day.out() + ", or the server's user cannot read them.";
    return rejectTable(rejects)
        .orElse(all == 0 ? "No record was rejected." : absent)
        .note(all == rejects.size() ? "" : part);
  }

  Table<FileLog.Reject> rejectTable(List<FileLog.Reject> rejects) {
    return new Table<>("rejects", "Rejected records", rejects)
        .text("ARN", one -> Cell.text(one.rejection().arn()))
        .text("File", one -> Links.file(one.file().name()))
        .number("Line", one -> Cell.count(one.rejection().line()))
        .text("Field", one -> Cell.text(one.rejection().field()))
        .text("Rule", one -> Cell.text(one.rejection().text()))
        .state("Reason", one -> Cell.badge(one.rejection().code(), Tone.WARN));
  }

  Bars reasons(List<AcceptedFile> files, String note) {
    List<Map.Entry<String, Long>> reasons =
        day.files().reasons(files).entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .toList();
    Bars bars = new Bars("Rejects by reason", note, "No record was rejected.");
    String page = files.size() == 1 ? Address.of(Links.FILES, files.get(0).name()) : Links.REJECTS;
    for (Map.Entry<String, Long> reason : reasons.subList(0, Math.min(BARS_MAX, reasons.size()))) {
      String words = Cell.words(reason.getKey());
      Cell label = Cell.text(words).to(Address.of(page, "rejects.state", words));
      bars.count(label, reason.getValue(), Tone.PLAIN);
    }
    long others = reasons.stream().skip(BARS_MAX).mapToLong(Map.Entry::getValue).sum();
    return others == 0 ? bars : bars.count(Cell.text("Other reasons").to(page), others, Tone.PLAIN);
  }
}
