package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.cli.DeskFolder.Loaded;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.fx.trades.tables.LimitResult;
import io.tallystick.fx.trades.tables.SharedTables;
import io.tallystick.nostro.desk.NostroChanges;
import io.tallystick.nostro.money.AccountClaims;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.program.approval.GuardedChange;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/** Puts new tables in force, for {@code table import} and for a server. */
record TableImport(Ledger ledger, DeskFolder place, InstantSource clock) {
  /** The desk that works by the new tables. */
  Desk open(Loaded loaded) {
    return Desks.open(ledger, loaded.rules(), place.snapshot(), clock);
  }

  LimitResult load(Desk desk, Loaded loaded, ImportApprovals approvals) throws IOException {
    MemberMoney money =
        DeskKind.of(loaded.rules()).bank(loaded.rules(), () -> desk, new BankBooks()).money(ledger);
    BankTables former =
        loaded.tables().before().isEmpty()
            ? new BankTables(List.of(), List.of(), List.of())
            : place.rules(ledger).banks();
    BankTables banks = loaded.rules().banks();
    GuardedChange ofBanks =
        new NostroChanges(money, loaded.rules().scales()::of).check(former, banks, banksVersion());
    LimitResult limits = desk.load(loaded.tables().with(ofBanks), approvals);
    if (desk.isUpToDate()) {
      new AccountClaims(money).update(former.nostros(), banks.nostros());
      // Updates the folder's copies, which fx calendar show reads without a server.
      place.rules(ledger);
    }
    return limits;
  }

  private String banksVersion() {
    Map<String, Instant> since = new SharedTables(ledger).since();
    return since.getOrDefault(TableFiles.NOSTROS, Instant.EPOCH)
        + "/"
        + since.getOrDefault(TableFiles.INSTRUCTIONS, Instant.EPOCH);
  }

  /** Loads the tables that an approved request has stored. Tables are read only from files. */
  void loadApproved(List<String> arguments, ImportApprovals approvals) throws IOException {
    Map<String, String> texts = new SharedTables(ledger).requested(arguments);
    List<String> names = TableFiles.NAMES.stream().filter(texts::containsKey).toList();
    Path folder = Files.createTempDirectory("tallystick-tables");
    try {
      for (String name : names) {
        Files.writeString(folder.resolve(name + ".csv"), texts.get(name));
      }
      Loaded loaded = place.read(ledger, folder, TableFiles.PLAIN);
      load(open(loaded), loaded, approvals);
    } finally {
      for (String name : names) {
        Files.deleteIfExists(folder.resolve(name + ".csv"));
      }
      Files.delete(folder);
    }
  }
}
