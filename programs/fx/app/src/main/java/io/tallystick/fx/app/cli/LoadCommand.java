package io.tallystick.fx.app.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tallystick.fx.app.cli.DeskFolder.Loaded;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.BankTableFiles;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.LoadRules;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.fx.trades.rates.Rates;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.fx.trades.report.HolidayTrades;
import io.tallystick.fx.trades.tables.LimitChange;
import io.tallystick.fx.trades.tables.LimitResult;
import io.tallystick.options.ExitCode;
import io.tallystick.options.ReadingOption;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Minor;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code table import}. */
@Command(
    description = {
      "Load reference data: members, limits, rates, currencies, matching, holidays, nostros,"
          + " settlement-instructions, day, fix-sessions, venue-names, own-bank, netting (.csv or .xlsx).",
      "Tables missing from the folder stay unchanged. The tables apply to every desk on this ledger.",
      "If control has approvers, a change waits for them with exit code 4, and serve loads it once it is approved."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} tables"})
final class LoadCommand extends LedgerCommand {
  @Parameters(paramLabel = "DIR", description = "The folder with the tables.")
  Path folder;

  @Mixin final DeskFolder place = new DeskFolder();
  @Mixin final ReadingOption form = new ReadingOption();
  @Mixin final RequestOptions waiting = new RequestOptions();

  @Option(
      names = "--rates-checked",
      description =
          "Accept rates more than twice, or less than half, the previous one, and first rates"
              + " outside the currency's customary range.")
  boolean ratesChecked;

  private record Answer(
      Collection<String> loaded,
      boolean inForce,
      List<Limit> limitsChanged,
      List<Limit> limitsWaiting,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<OnHoliday> tradesOnHolidays,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean waiting) {}

  private record Limit(String member, String currency, @Minor long from, @Minor long to) {
    static List<Limit> of(List<LimitChange> changes) {
      return changes.stream()
          .map(one -> new Limit(one.member(), one.currency(), one.from(), one.to()))
          .toList();
    }
  }

  private record OnHoliday(String trade, LocalDate valueDate) {}

  @Override
  protected int run(Ledger ledger) throws IOException {
    require(Files.isDirectory(folder), "there is no folder " + folder);
    if (Files.isDirectory(place.tables()) && Files.isSameFile(folder, place.tables())) {
      throw usage(folder + " holds copies of the loaded tables: import another folder");
    }
    Loaded loaded = place.read(ledger, folder, form.get());
    if (loaded.names().isEmpty()) {
      throw usage(folder + " contains none of " + String.join(", ", TableFiles.NAMES));
    }

    Rates before = loaded.tables().inForce().map(DeskTables::rates).orElse(Rates.NONE);
    if (loaded.names().contains(TableFiles.NOSTROS)) {
      DeskKind.of(loaded.rules()).checkNewNostros(loaded.files(), loaded.rules().scales());
    }
    new LoadRules(loaded.files(), loaded.names())
        .check(loaded.rules(), before, ratesChecked, context.clock().instant());
    TableImport importer = new TableImport(ledger, place, context.clock());
    Desk desk = importer.open(loaded);
    if (loaded.names().contains(TableFiles.NOSTROS)) {
      BankTableFiles.warnings(loaded.files(), loaded.rules().scales())
          .forEach(context.err()::println);
    }

    if (loaded.names().contains(TableFiles.FIX_SESSIONS)
        || loaded.names().contains(TableFiles.VENUE_NAMES)) {
      DeskRules rules = loaded.rules();
      rules.venueNames().warnings(rules.fixSessions()).forEach(context.err()::println);
    }
    LimitResult limits = importer.load(desk, loaded, new ImportApprovals(ledger));
    if (limits.tablesWait()) {
      printJson(new Answer(loaded.names(), false, List.of(), List.of(), List.of(), true));
      printChangeWaits("the change of tables");
      return ExitCode.WAITS;
    }
    HolidayTrades onHolidays =
        loaded.names().contains(TableFiles.HOLIDAYS)
            ? HolidayTrades.of(desk.book(), new ValueDates(loaded.rules().calendars()))
            : HolidayTrades.NONE;
    report(loaded, desk.isUpToDate(), limits, before, onHolidays);
    return limits.waiting().isEmpty() ? DONE : ExitCode.WAITS;
  }

  private void report(
      Loaded loaded, boolean inForce, LimitResult limits, Rates before, HolidayTrades onHolidays)
      throws IOException {
    List<OnHoliday> moved =
        onHolidays.trades().stream()
            .map(trade -> new OnHoliday(trade.label(), trade.terms().valueDate()))
            .toList();
    List<Limit> changed = Limit.of(limits.changed());
    printJson(
        new Answer(loaded.names(), inForce, changed, Limit.of(limits.waiting()), moved, false));
    tell(loaded.names(), inForce, limits, loaded.rules());
    DeskKind kind = DeskKind.of(loaded.rules());
    loaded
        .rules()
        .tables()
        .rates()
        .changes(before)
        .forEach(change -> print("  " + text(change, kind)));
    onHolidays.warnings().forEach(this::print);
    if (!loaded.unusedRates().isEmpty()) {
      String unused = String.join(", ", loaded.unusedRates());
      print("unused rates, since " + loaded.files().fileName("currencies") + " lacks " + unused);
    }
    List<String> others = TableFiles.passedOver(folder);
    if (!others.isEmpty()) {
      print("ignored, since no table has this name: " + String.join(", ", others));
    }
  }

  private void tell(
      Collection<String> names, boolean inForce, LimitResult limits, DeskRules rules) {
    if (inForce) {
      print("loaded now: " + String.join(", ", names));
    }
    limits.changed().forEach(change -> print("  " + text(change, rules)));
    if (!limits.waiting().isEmpty()) {
      print(
          limits.waiting().size()
              + " limits wait for a second person"
              + (inForce ? ": " : ", and the tables with them: ")
              + APPROVALS);
      limits.waiting().forEach(change -> print("  " + text(change, rules)));
      print("once they are approved, run this command again");
    }
  }

  private static String text(Rates.Change change, DeskKind kind) {
    Rates.Rate rate = change.rate();
    String percent = BigDecimal.valueOf(rate.haircutPpm(), 4).stripTrailingZeros().toPlainString();
    return "rate of %s from %s: USD %s%s%s"
        .formatted(
            rate.currency(),
            rate.validFrom(),
            rate.usdRate().toPlainString(),
            kind.appliesHaircuts() ? ", haircut " + percent + " %" : "",
            change.before().map(old -> ", was " + old.usdRate().toPlainString()).orElse(""));
  }

  private static String text(LimitChange change, DeskRules rules) {
    Amounts amounts = new Amounts(rules.scales());
    return change.isAggregate()
        ? "%s limit of %s: USD %s, was %s"
            .formatted(
                DeskKind.of(rules).aggregateLimit(),
                change.member(),
                Amounts.dollars(change.to()),
                Amounts.dollars(change.from()))
        : "short limit of %s: %s, was %s"
            .formatted(
                change.member(),
                amounts.named(change.to(), change.currency()),
                amounts.of(change.from(), change.currency()));
  }
}
