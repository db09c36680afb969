package io.tallystick.fx.app.cli;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.WholeFile;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.fx.trades.load.BankTableFiles;
import io.tallystick.fx.trades.load.DayTable;
import io.tallystick.fx.trades.load.DeskHolidays;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.fx.trades.load.FixSessionTable;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.fx.trades.load.VenueNames;
import io.tallystick.fx.trades.tables.NewTables;
import io.tallystick.fx.trades.tables.SharedTables;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.calendar.StatedDay;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.protocol.Id;
import io.tallystick.tables.ReadOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The desk's folder: copies of the tables in force, the snapshot and the banks' files. */
final class DeskFolder {
  static final String USUAL = "data/fx";

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      defaultValue = USUAL,
      description = "The desk's folder, with its tables and files (default: ${DEFAULT-VALUE}).")
  Path folder;

  DeskFolder() {}

  DeskFolder(Path folder) {
    this.folder = folder;
  }

  Path tables() {
    return folder.resolve("tables");
  }

  Path snapshot() {
    return folder.resolve("desk.snapshot");
  }

  Path payments() {
    return folder.resolve("payments");
  }

  /** Files from and for settlement banks. */
  Path bank() {
    return folder.resolve("bank");
  }

  /** The state of FIX sessions. */
  Path fix() {
    return folder.resolve("fix");
  }

  /** The confirmations and advices of a bank's own desk, for its counterparties. */
  Path messages() {
    return folder.resolve("messages");
  }

  Path reports() {
    return folder.resolve("reports");
  }

  /**
   * The desk's rules, from the tables in force on the ledger. The folder holds copies; its own
   * tables apply only while the ledger has none, and {@code control} has no approvers.
   */
  DeskRules rules(Ledger ledger) throws IOException {
    SharedTables shared = new SharedTables(ledger);
    TableVersions versions = shared.inForce();
    if (!versions.isEmpty()) {
      copy(shared, versions);
    }
    TableFiles files = copies(versions);
    if (files.names().isEmpty()) {
      throw ProgramError.TABLES_MISSING.error(
          "no tables are loaded, neither on the ledger nor in "
              + tables()
              + ": load them with ./tallystick fx table import DIR");
    }
    if (versions.isEmpty() && ledger.guardsImports()) {
      throw ProgramError.TABLES_MISSING.error(
          "the ledger has no approved tables: load them with ./tallystick fx table import DIR");
    }
    return rules(ledger, files, versions);
  }

  /** Reads the rules, and warns if the folder's own tables apply: a wrong key has that effect. */
  DeskRules rules(Ledger ledger, PrintWriter err) throws IOException {
    DeskRules rules = rules(ledger);
    if (rules.versions().isEmpty()) {
      err.println(
          "warning: the ledger has no desk tables for this caller, so those in "
              + tables()
              + " apply. Check --key and --url, or load the tables with ./tallystick fx table import DIR");
    }
    return rules;
  }

  /** The folder's tables. After {@link #rules} they are copies of those in force. */
  TableFiles copies(TableVersions versions) throws IOException {
    return versions.isEmpty()
        ? TableFiles.of(tables(), ReadOptions.AUTOMATIC)
        : TableFiles.copies(tables(), versions.byTable().keySet());
  }

  /** Holidays of the folder's own table; empty without one. */
  List<StatedDay> holidays() throws IOException {
    return DeskHolidays.of(TableFiles.of(tables(), ReadOptions.AUTOMATIC));
  }

  private static DeskRules rules(Ledger ledger, TableFiles files, TableVersions versions)
      throws IOException {
    Scales scales = scales(ledger, files);
    DeskTables tables = DeskTables.read(files, scales);
    DeskKind kind = DeskKind.of(tables);
    kind.checkTables(files, scales);
    Calendars calendars = ShippedCalendars.read().with(DeskHolidays.of(files));
    List<FixSession> sessions = FixSessionTable.read(files, tables.members().keySet());
    return new DeskRules(
        tables,
        calendars,
        scales,
        DeskTables.matching(files),
        versions,
        BankTableFiles.read(files, scales, tables.members().keySet()).withCalendars(calendars),
        DayTable.read(files),
        sessions,
        VenueNames.read(files, tables, sessions),
        kind.intake());
  }

  /** A currency outside ISO 4217 has to have a ledger already. */
  private static Scales scales(Ledger ledger, TableFiles files) throws IOException {
    try {
      return new Scales(ledger.scales(DeskTables.currencyCodes(files)));
    } catch (TallystickException e) {
      throw e.kind() == ErrorKind.INVALID
          ? e.withMessage(
              "%s: %s: correct it, or create its ledger first with ./tallystick ledger create"
                  .formatted(files.fileName("currencies"), e.getMessage()))
          : e;
    }
  }

  /** Updates the folder's copies to the versions in force. */
  private void copy(SharedTables shared, TableVersions versions) throws IOException {
    for (var table : versions.byTable().entrySet()) {
      Path copy = tables().resolve(table.getKey() + ".csv");
      if (!Files.exists(copy) || !table.getValue().equals(version(copy))) {
        byte[] text = shared.text(table.getValue()).getBytes(StandardCharsets.UTF_8);
        WholeFile.write(copy, out -> out.write(text));
      }
    }
  }

  /** Decodes leniently: an editor may have changed the file's encoding. */
  private static Id version(Path copy) throws IOException {
    return new Ids().digest(new String(Files.readAllBytes(copy), StandardCharsets.UTF_8));
  }

  /**
   * Tables loaded from a folder, before they take effect.
   *
   * @param names tables in the folder; all others stay unchanged
   * @param files all tables, new and unchanged
   * @param rules of the desk once the tables are in force
   * @param unusedRates currencies that have a rate but are not settled here
   */
  record Loaded(
      Set<String> names,
      TableFiles files,
      DeskRules rules,
      NewTables tables,
      Set<String> unusedRates) {}

  /**
   * Validates the tables of a folder together with those in force.
   *
   * @param form format options of the files
   */
  Loaded read(Ledger ledger, Path from, ReadOptions form) throws IOException {
    TableVersions before = new SharedTables(ledger).inForce();
    Optional<DeskTables> inForce =
        before.isEmpty() ? Optional.empty() : Optional.of(rules(ledger).tables());
    TableFiles fresh = TableFiles.of(from, form);
    TableFiles all = fresh.or(copies(before));
    DeskRules rules = rules(ledger, all, before);
    Map<String, String> texts = new TreeMap<>();
    for (String name : all.names()) {
      texts.put(name, all.text(name, rules.scales()));
    }
    return new Loaded(
        fresh.names(),
        all,
        rules.with(TableVersions.of(texts)),
        new NewTables(texts, before, inForce),
        DeskTables.unusedRates(all));
  }
}
