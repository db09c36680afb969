package io.tallystick.nostro.cli;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.nostro.desk.RefundedFiles;
import io.tallystick.nostro.event.entry.EntryNote.Purpose;
import io.tallystick.nostro.load.BankFileLoading;
import io.tallystick.nostro.load.BankFolder;
import io.tallystick.nostro.load.LoadedFile;
import io.tallystick.nostro.money.AccountClaims;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.Debts.Debt;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.register.Registers;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.options.ExitCode;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.cli.MemberAmount;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code bank import}. */
@Command(
    description = {
      "Load files of a settlement bank: camt.052, camt.053, camt.054, MT940, MT942, MT950, MT900, MT910, pacs.002,"
          + " pacs.004, camt.029.",
      "Pay-ins of members are booked from their value date. The same file again has no effect."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} statement-1.xml"})
final class BankLoadCommand extends BankCommand {
  private static final int ALARMS_MAX = 5;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..*",
      description =
          "Files as the bank sent them. Without any, only what is due is booked: credits whose value date has come, and approved differences.")
  List<Path> files = List.of();

  @Mixin final AfterRecovery recovery;
  @Mixin final RequestOptions waiting = new RequestOptions();

  private record WaitingFile(String file, boolean waiting) {}

  /** Summary of a loaded file, for {@code --json} and the log. */
  record Summary(
      String file,
      int statements,
      int repeated,
      int answers,
      int foreignAnswers,
      int beforeFirstDay,
      @JsonUnwrapped Findings findings) {
    static Summary of(String file, LoadedFile loaded) {
      return new Summary(
          file,
          loaded.statements(),
          loaded.repeated(),
          loaded.answers(),
          loaded.foreignAnswers(),
          loaded.early(),
          Findings.of(loaded));
    }
  }

  private record Findings(
      List<MemberAmount> owed, List<String> alarms, Map<String, Integer> entries) {
    static Findings of(LoadedFile loaded) {
      Map<String, Integer> entries = new LinkedHashMap<>();
      loaded.entries().forEach((purpose, count) -> entries.put(ProgramJson.code(purpose), count));
      List<MemberAmount> owed =
          loaded.debts().stream()
              .map(debt -> new MemberAmount(debt.member(), debt.currency(), debt.amount()))
              .toList();
      return new Findings(owed, loaded.alarms(), entries);
    }
  }

  BankLoadCommand(Path folder) {
    this.recovery = new AfterRecovery(folder);
  }

  @Override
  protected int run(Ledger ledger) throws IOException {
    BankFileLoading loading =
        new BankFileLoading(
            program.money(ledger),
            program.tables(ledger),
            currency -> program.scale(ledger, currency),
            context.clock());
    // An earlier release may have loaded the tables.
    new AccountClaims(program.money(ledger)).update(List.of(), program.tables(ledger).nostros());
    recovery.takeStock(ledger, program.money(ledger), program.tables(ledger));
    ImportApprovals approvals = new ImportApprovals(ledger);
    List<Record> all = new ArrayList<>();
    Optional<TallystickException> refusal = Optional.empty();
    for (Path file : files) {
      Optional<LoadedFile> loaded;
      try {
        loaded = approvals.importFile(Subject.BANK_FILE, file, loading::show, loading::load);
      } catch (TallystickException e) {
        if (files.size() == 1 || !BankFolder.isRefusal(e)) {
          throw e;
        }
        // The other files are loaded first.
        context
            .err()
            .println(TerminalText.of(file.getFileName() + " is refused: " + e.getMessage()));
        refusal = refusal.or(() -> Optional.of(e));
        continue;
      }
      all.add(report(file.getFileName().toString(), loaded));
    }
    bookDue(ledger);
    new RefundedFiles(program.money(ledger), recovery.folder.resolve("bank"))
        .setAside(program.tables(ledger));
    program.afterImport(ledger);
    printJson(all);
    if (refusal.isPresent()) {
      context.out().flush();
      throw refusal.get();
    }
    return all.stream().anyMatch(WaitingFile.class::isInstance) ? ExitCode.WAITS : DONE;
  }

  /** Prints a file's line, and returns its part of the JSON. */
  private Record report(String name, Optional<LoadedFile> loaded) {
    if (loaded.isEmpty()) {
      printFileWaits(name);
      return new WaitingFile(name, true);
    }
    print(name + ": " + text(loaded.get()));
    return Summary.of(name, loaded.get());
  }

  /** Returns whether any stored statement had something to book. */
  private boolean bookStored(Ledger ledger) {
    MemberMoney money = program.money(ledger);
    BankTables tables = program.tables(ledger);
    List<Nostro> waiting =
        tables.nostros().stream()
            .filter(
                nostro ->
                    Registers.query(money, registers -> registers.catchUp(nostro).books().hasDue()))
            .toList();
    for (Nostro nostro : waiting) {
      new ForwardCredits(context.clock()).bookStored(new NostroAccount(money, nostro), tables);
      print(nostro.name() + ": what was due of its stored statements is booked.");
    }
    return !waiting.isEmpty();
  }

  private void bookDue(Ledger ledger) {
    boolean hasWork = !files.isEmpty() || bookStored(ledger);
    List<ForwardCredits.Credit> due =
        new ForwardCredits(context.clock()).bookDue(program.money(ledger), program.tables(ledger));
    if (!isJson()) {
      due.forEach(credit -> print(text(credit)));
      if (due.isEmpty() && !hasWork) {
        print("No file is named, and no credit has reached its value date.");
      }
    }
  }

  static String text(ForwardCredits.Credit credit) {
    String amount = Money.named(credit.amount(), credit.nostro().currency());
    return credit.nostro().name() + ": " + amount + " is now available: " + credit.what();
  }

  /** Summary of a loaded file in one line. */
  static String text(LoadedFile loaded) {
    List<String> parts = new ArrayList<>();
    loaded
        .entries()
        .forEach(
            (purpose, count) ->
                add(
                    parts,
                    purpose == Purpose.OPEN ? count - loaded.shared() : count,
                    " " + ProgramJson.code(purpose).replace('_', ' ')));
    add(parts, loaded.shared(), " for matching on a shared account");
    if (parts.isEmpty()) {
      parts.add("no new entry");
    }
    add(parts, loaded.repeated(), " reported before");
    add(parts, loaded.early(), " before the account's first day, in its opening balance");
    add(parts, loaded.answers(), answers(loaded.answers()));
    add(
        parts,
        loaded.foreignAnswers(),
        answers(loaded.foreignAnswers())
            + " of another program: load the file with the one that sent them");
    String debts =
        loaded.debts().stream().map(BankLoadCommand::alarm).collect(Collectors.joining());
    String alarms =
        loaded.alarms().stream()
            .limit(ALARMS_MAX)
            .map(alarm -> "; alarm: " + alarm)
            .collect(Collectors.joining());
    int more = loaded.alarms().size() - ALARMS_MAX;
    String rest = more > 0 ? "; " + more + " more alarms: see bank item list" : "";
    return String.join(", ", parts) + debts + alarms + rest;
  }

  private static void add(List<String> parts, int count, String what) {
    if (count > 0) {
      parts.add(count + what);
    }
  }

  private static String answers(int count) {
    return (count == 1 ? " answer" : " answers") + " to orders";
  }

  private static String alarm(Debt debt) {
    return "; alarm: %s owes %s %s: its balance did not cover a debit by the bank"
        .formatted(debt.member(), Money.format(debt.amount(), debt.currency()), debt.currency());
  }
}
