package io.tallystick.nostro.cli;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.reconcile.Reconciler;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.reconcile.Reconciliation.Line;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.UndecidedView;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.tables.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bank reconcile}. */
@Command(
    description = {
      "Compare nostro accounts with members' money on a day for which a statement is loaded.",
      "After a recovery it also lists the pay-outs that wait for a person. The exit code is 1 unless"
          + " everything matches."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} EUR 2026-11-12"})
final class ReconcileCommand extends BankCommand {
  @Parameters(
      index = "0",
      paramLabel = "CURRENCY",
      arity = "0..1",
      description = "Such as EUR (default: all).")
  String currency;

  @Parameters(
      index = "1",
      paramLabel = "DAY",
      arity = "0..1",
      description = "Such as 2026-12-22 (default: the day of the latest statement).")
  LocalDate day;

  @Option(
      names = "--correct",
      description = "First correct the program's own record of its funds. Moves no member's money.")
  boolean corrects;

  @Mixin final AfterRecovery recovery;

  ReconcileCommand(Path folder) {
    this.recovery = new AfterRecovery(folder);
  }

  @Override
  protected int run(Ledger ledger) throws IOException {
    Predicate<String> isShown = currency == null ? any -> true : currency(currency)::equals;
    BankTables tables = program.tables(ledger);
    List<Nostro> nostros =
        tables.nostros().stream().filter(nostro -> isShown.test(nostro.currency())).toList();
    recovery.takeStock(ledger, program.money(ledger), tables);
    List<UndecidedView.Line> undecided =
        AfterRecovery.undecided(ledger, program, tables).stream()
            .filter(line -> isShown.test(line.terms().currency()))
            .toList();
    if (nostros.isEmpty() && ledger.lastRestore().isEmpty()) {
      throw BankError.NOSTRO_UNKNOWN
          .as(ErrorKind.NOT_FOUND)
          .error(
              "the table nostros has no account"
                  + (currency == null ? "" : " in " + currency(currency)));
    }
    return reconcile(ledger, tables, nostros, undecided);
  }

  private int reconcile(
      Ledger ledger, BankTables tables, List<Nostro> nostros, List<UndecidedView.Line> undecided) {
    boolean isEven = undecided.isEmpty();
    Optional<TallystickException> missing = Optional.empty();
    List<Map<String, Object>> all = new ArrayList<>();
    for (Nostro nostro : nostros) {
      if (corrects) {
        correct(ledger, nostro.currency());
      }
      Reconciler reconciler = new Reconciler(new BankLedger(program.money(ledger), nostro, tables));
      Reconciliation result;
      try {
        result = day == null ? reconciler.latest() : reconciler.on(day);
      } catch (TallystickException e) {
        if (!e.is(BankError.STATEMENT_MISSING)) {
          throw e;
        }
        // The other accounts are shown first.
        missing = Optional.of(e);
        continue;
      }
      long excess = program.recordedExcess(ledger, nostro.currency());
      isEven &= result.isEven() && excess == 0;
      if (isJson()) {
        all.add(json(result, excess));
      } else {
        show(result, undecided.isEmpty() && excess == 0);
        showExcess(excess, nostro.currency());
      }
    }
    if (!undecided.isEmpty()) {
      Listing<?> listed = UndecidedView.of(ledger, undecided);
      print(listed.table());
      addUndecided(all, listed);
    } else if (nostros.isEmpty()) {
      print("No nostro account is in the table, and no pay-out is undecided.");
    }
    printJson(all);
    if (missing.isPresent()) {
      context.out().flush();
      throw missing.get();
    }
    return isEven ? DONE : REFUSED;
  }

  /** They are listed with the first account, or by themselves if there is none. */
  private static void addUndecided(List<Map<String, Object>> accounts, Listing<?> undecided) {
    if (accounts.isEmpty()) {
      accounts.add(new LinkedHashMap<>());
    }
    accounts.get(0).put("matches", false);
    accounts.get(0).put("undecided", undecided);
  }

  private void show(Reconciliation result, boolean isAllDecided) {
    String code = result.currency();
    print(result.nostro() + ", " + result.day());
    TextTable table = new TextTable("", "item", code);
    table.row("opening balance", "", Money.format(result.opening(), code));
    rows(table, "matches", result.matched(), code);
    rows(table, "only the bank has", result.onlyBank(), code);
    table.row("closing balance", "", Money.format(result.closing(), code));
    rows(table, "only the ledger has", result.onlyLedger(), code);
    table.row("in the ledger", "", Money.format(result.ours(), code));
    if (result.unexplained() != 0) {
      table.row("NOT EXPLAINED", "", Money.format(result.unexplained(), code));
    }
    rows(table, "not booked", result.inDoubt(), code);
    rows(table, "not yet available", result.forward(), code);
    if (result.swept() != 0) {
      table.row("in the sweep account", "", Money.format(result.swept(), code));
    }
    print(table);
    if (!result.isEven()) {
      print("Open items: bank item list lists them, bank order list lists orders.");
    } else if (isAllDecided) {
      print("Everything matches.");
    }
  }

  private void correct(Ledger ledger, String currency) {
    long excess = program.recordedExcess(ledger, currency);
    program.correctRecord(ledger, currency, who());
    if (excess != 0 && !isJson()) {
      print(
          "Corrected the recorded funds by %s %s. No member's money has moved."
              .formatted(currency, Money.format(-excess, currency)));
    }
  }

  private void showExcess(long excess, String currency) {
    if (excess != 0) {
      print(
          "The recorded funds differ from members' money by %s %s: bank reconcile --correct books the difference away."
              .formatted(currency, Money.format(excess, currency)));
    }
  }

  private static void rows(TextTable table, String title, List<Line> lines, String code) {
    for (Line line : lines) {
      String name = line.name().isEmpty() ? "" : line.name() + "  ";
      table.row(title, name + TerminalText.of(line.what()), Money.format(line.amount(), code));
    }
  }

  private static Map<String, Object> json(Reconciliation result, long excess) {
    return Listing.of(List.of(result))
        .field("nostro", Reconciliation::nostro)
        .field("currency", Reconciliation::currency)
        .field("day", Reconciliation::day)
        .amountField("opening", Reconciliation::opening)
        .amountField("closing", Reconciliation::closing)
        .amountField("ledger", Reconciliation::ours)
        .amountField("unexplained", Reconciliation::unexplained)
        .field("matches", one -> one.isEven() && excess == 0)
        .field("matched", one -> lines(one.matched()))
        .field("only_bank", one -> lines(one.onlyBank()))
        .field("only_ledger", one -> lines(one.onlyLedger()))
        .field("in_doubt", one -> lines(one.inDoubt()))
        .field("forward_dated", one -> lines(one.forward()))
        .field("swept", one -> one.swept() == 0 ? Optional.empty() : Long.toString(one.swept()))
        .field("recorded_excess", one -> excess == 0 ? Optional.empty() : Long.toString(excess))
        .single();
  }

  private static Listing<Line> lines(List<Line> lines) {
    return Listing.of(lines)
        .field("what", Line::what)
        .amountField("amount", Line::amount)
        .field("entry", line -> Optional.of(line.name()).filter(name -> !name.isEmpty()));
  }
}
