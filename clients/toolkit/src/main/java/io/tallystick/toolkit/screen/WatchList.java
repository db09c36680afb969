package io.tallystick.toolkit.screen;

import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerClient;
import io.tallystick.protocol.Id;
import io.tallystick.tables.Column;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import io.tallystick.toolkit.bulk.FileNotes;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.toolkit.format.Quantities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The listed accounts: a table with the column {@code account}, read again whenever it changes. */
public final class WatchList {
  private static final String ACCOUNT = "account";
  private static final int ROWS_MAX = 100_000;
  private static final int NAMES_SHOWN = 5;

  private final Path file;
  private final ReadOptions options;
  private final Consumer<String> notes;

  /** Time and size of the file when it was read. */
  private List<Object> version = List.of();

  /** Entries as written, until their account exists. */
  private final Set<String> missing = new LinkedHashSet<>();

  private final Set<String> found = new LinkedHashSet<>();

  /**
   * @param notes receives warnings
   */
  public WatchList(Path file, ReadOptions options, Consumer<String> notes) {
    this.file = file;
    this.options = options;
    this.notes = notes;
  }

  /** The listed accounts that exist, as the server names them for the caller. */
  public Set<String> accounts(LedgerClient client) throws IOException {
    List<Object> now = List.of(Files.getLastModifiedTime(file), Files.size(file));
    boolean changed = !now.equals(version);
    if (changed) {
      read();
    }
    if (!missing.isEmpty()) {
      List<String> entries =
          List.copyOf(client.balances(missing, LedgerClient.NOW).byAccount().keySet());
      client.bulk().accounts(entries).forEach(account -> found.add(account.orElseThrow().id()));
      entries.forEach(missing::remove);
    }
    if (changed && !missing.isEmpty()) {
      notes.accept(
          "warning: "
              + Quantities.count(missing.size())
              + " listed accounts do not exist: "
              + missing.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "))
              + ". Write a participant's account as @CODE/NAME, and the operator's as @/NAME.");
    }
    if (found.isEmpty()) {
      throw invalid("None of the accounts in " + file + " exists, so nothing would be screened.");
    }
    version = now;
    return found;
  }

  private void read() throws IOException {
    found.clear();
    missing.clear();
    try (TableReader table = TableReader.open(file, List.of(Column.name(ACCOUNT)), options)) {
      // An empty list is more likely an accident than a decision to approve everything.
      if (table.summary().rows() == 0 || table.summary().rows() > ROWS_MAX) {
        throw invalid(file + " must list 1 to " + Quantities.count(ROWS_MAX) + " accounts.");
      }
      new FileNotes(file.toString(), table.summary()).sentences().forEach(notes);
      for (Row row = table.next(); row != null; row = table.next()) {
        String entry = row.required(ACCOUNT);
        if (!Id.isWellFormed(entry)) {
          throw invalid(
              file
                  + ", line "
                  + row.line()
                  + ": \""
                  + entry
                  + "\" is not the name or number of an account.");
        }
        missing.add(entry);
      }
    }
  }

  private static TallystickException invalid(String message) {
    return ToolkitError.LIST_MALFORMED.error(message);
  }
}
