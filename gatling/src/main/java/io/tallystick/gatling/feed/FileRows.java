package io.tallystick.gatling.feed;

import io.tallystick.base.TallystickException;
import io.tallystick.gatling.error.GatlingError;
import io.tallystick.gatling.ledger.Ledgers;
import io.tallystick.gatling.ledger.NoServerException;
import io.tallystick.gatling.transfer.Details;
import io.tallystick.gatling.transfer.IdSequence;
import io.tallystick.gatling.transfer.Transfer;
import io.tallystick.gatling.transfer.TransferFlag;
import io.tallystick.gatling.transfer.TransferId;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.tables.Column;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Transfers from a file with the columns of {@code tallystick import}. Each gets a new id; the
 * file's ids only connect posts and voids with their holds. After its last row the file starts
 * again.
 */
public final class FileRows implements Supplier<List<Transfer>> {
  private static final String ID = "id";
  private static final String PENDING_ID = "pending_id";
  private static final String DEBIT = "debit_account";
  private static final String CREDIT = "credit_account";
  private static final String AMOUNT = "amount";
  private static final String CURRENCY = "currency";
  private static final String CODE = "code";
  private static final String VALUE_DATE = "value_date";
  private static final String FLAGS = "flags";
  private static final String TIMEOUT = "timeout";
  private static final String USER_DATA_128 = "user_data_128";
  private static final String USER_DATA_64 = "user_data_64";
  private static final String USER_DATA_32 = "user_data_32";
  private static final String NOTE = "note";
  private static final int CODE_MAX = 65_535;
  private static final int YEAR = 10_000;
  private static final int MONTH = 100;

  private static final int RESOLVES =
      TransferFlags.POST_PENDING_TRANSFER | TransferFlags.VOID_PENDING_TRANSFER;

  private static final List<Column> COLUMNS =
      List.of(
          Column.name(DEBIT).alsoCalled("debit_account_id"),
          Column.name(CREDIT).alsoCalled("credit_account_id"),
          Column.currency(CURRENCY).alsoCalled("ledger"),
          Column.code(CODE),
          Column.name(ID).optional(),
          Column.name(PENDING_ID).optional(),
          Column.date(VALUE_DATE).optional(),
          Column.text(FLAGS).optional(),
          Column.code(TIMEOUT).optional(),
          Column.name(USER_DATA_128).optional(),
          Column.name(USER_DATA_64).optional(),
          Column.code(USER_DATA_32).optional());

  private final Path file;
  private final TableReader table;
  private final IdSequence ids;
  private final int rows;
  private final boolean notes;
  private final Ledgers ledgers;
  private final FeedGroups groups;
  private List<Transfer> nextGroup = List.of();

  private FileRows(
      Path file, TableReader table, IdSequence ids, int rows, boolean notes, Ledgers ledgers)
      throws IOException {
    this.file = file;
    this.table = table;
    this.ids = ids;
    this.rows = rows;
    this.notes = notes;
    this.ledgers = ledgers;
    this.groups = new FeedGroups(pendingIds(table));
  }

  private static Set<String> pendingIds(TableReader table) throws IOException {
    Set<String> pendingIds = new HashSet<>();
    for (Row row = table.next(); row != null; row = table.next()) {
      pendingIds.add(row.text(PENDING_ID));
    }
    table.rewind();
    pendingIds.remove("");
    return pendingIds;
  }

  /** Opens a file whose ledgers are all currencies. */
  public static FileRows open(Path file, IdSequence ids, int rows, boolean notes) {
    return open(file, ids, rows, notes, new Ledgers(Map::of));
  }

  /**
   * Opens a file.
   *
   * @param rows transfers for one user; fewer or more where a chain or a hold with its post
   *     requires it
   * @param notes whether requests can carry notes
   * @throws IllegalArgumentException if the file is invalid
   */
  public static FileRows open(Path file, IdSequence ids, int rows, boolean notes, Ledgers ledgers) {
    List<Column> columns = new ArrayList<>(COLUMNS);
    columns.add(Column.amount(AMOUNT, CURRENCY, code -> ledger(ledgers, code).scale()));
    if (notes) {
      columns.add(Column.text(NOTE).optional());
    }
    try {
      TableReader table = TableReader.open(file, columns, ReadOptions.AUTOMATIC);
      List<String> unknown = table.summary().unknownColumns();
      if (!unknown.isEmpty()) {
        throw refused(file, "unknown columns: " + String.join(", ", unknown));
      }
      if (table.summary().rows() == 0) {
        throw refused(file, "it has no rows");
      }
      return new FileRows(file, table, ids, rows, notes, ledgers);
    } catch (TallystickException e) {
      throw refused(file, e.getMessage());
    } catch (IOException e) {
      throw refused(file, "it cannot be read: " + e);
    } catch (NoClassDefFoundError e) {
      throw refused(file, "spreadsheets cannot be read here; save it as CSV");
    }
  }

  private static IllegalArgumentException refused(Path file, String problem) {
    return new IllegalArgumentException("-Dfeed=" + file + ": " + problem);
  }

  /** The file as a feeder for Gatling. */
  public Feed feeder() {
    return new Feed(TransferRows.KEY, this);
  }

  /** All accounts in the file, by currency. Reads the whole file, so an invalid row is reported. */
  public SortedMap<String, SortedSet<String>> accounts() {
    SortedMap<String, SortedSet<String>> accounts = new TreeMap<>();
    try {
      for (Row row = table.next(); row != null; row = table.next()) {
        add(row);
        if (row.text(PENDING_ID).isEmpty()) {
          SortedSet<String> ofLedger =
              accounts.computeIfAbsent(row.text(CURRENCY), currency -> new TreeSet<>());
          ofLedger.add(row.text(DEBIT));
          ofLedger.add(row.text(CREDIT));
        }
      }
      rewind();
      return accounts;
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be read", e);
    }
  }

  @Override
  public List<Transfer> get() {
    try {
      List<Transfer> transfers = new ArrayList<>(rows);
      while (transfers.isEmpty() || transfers.size() + nextGroup.size() <= rows) {
        transfers.addAll(nextGroup);
        nextGroup = readGroup();
      }
      return transfers;
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be read", e);
    }
  }

  private List<Transfer> readGroup() throws IOException {
    Optional<List<Transfer>> group = Optional.empty();
    while (group.isEmpty()) {
      Row row = table.next();
      if (row == null) {
        rewind();
      } else {
        group = add(row);
      }
    }
    return group.get();
  }

  private void rewind() throws IOException {
    try {
      groups.end();
    } catch (IllegalArgumentException e) {
      throw refused(file, e.getMessage());
    }
    table.rewind();
  }

  private Optional<List<Transfer>> add(Row row) {
    try {
      int flags = flags(row);
      boolean resolves = (flags & RESOLVES) != 0;
      if (!resolves && !row.text(PENDING_ID).isEmpty()) {
        throw new IllegalArgumentException(
            "pending_id requires the flag post_pending_transfer or void_pending_transfer");
      }
      return groups.add(row.text(ID), resolves ? resolution(row, flags) : transfer(row, flags));
    } catch (TallystickException | ArithmeticException | IllegalArgumentException e) {
      String line = "line " + row.line();
      String problem = String.valueOf(e.getMessage());
      throw refused(file, problem.startsWith(line) ? problem : line + ": " + problem);
    }
  }

  private Transfer transfer(Row row, int flags) {
    Details details =
        details(
            row,
            Id.parse(row.required(DEBIT), Id.OPERATOR),
            Id.parse(row.required(CREDIT), Id.OPERATOR));
    return new Transfer(
            ids.next(),
            0,
            0,
            amount(row),
            ledger(ledgers, row.required(CURRENCY)).number(),
            (int) whole(row, CODE, CODE_MAX),
            flags,
            TransferId.NONE,
            (int) whole(row, TIMEOUT, Integer.MAX_VALUE))
        .with(details);
  }

  /** A post or void inherits accounts, ledger and code. The largest amount posts the whole hold. */
  private Transfer resolution(Row row, int flags) {
    TransferId hold = groups.resolve(row.text(PENDING_ID));
    boolean voids = (flags & TransferFlag.VOID_PENDING_TRANSFER.bit()) != 0;
    long amount = voids ? 0 : row.text(AMOUNT).isEmpty() ? Long.MAX_VALUE : amount(row);
    return new Transfer(ids.next(), 0, 0, amount, 0, 0, flags, hold, 0)
        .with(details(row, Id.ZERO, Id.ZERO));
  }

  private Details details(Row row, Id debit, Id credit) {
    return new Details(
        "",
        debit,
        credit,
        row.text(USER_DATA_128).isEmpty()
            ? Id.ZERO
            : Id.parse(row.text(USER_DATA_128), Id.OPERATOR),
        whole(row, USER_DATA_64, Long.MAX_VALUE),
        userData32(row),
        notes ? row.text(NOTE) : "");
  }

  private long amount(Row row) {
    int scale = ledger(ledgers, row.required(CURRENCY)).scale();
    row.required(AMOUNT);
    return row.amount(AMOUNT).movePointRight(scale).longValueExact();
  }

  private static Ledgers.Ledger ledger(Ledgers ledgers, String code) {
    String problem = code + " is no currency of ISO 4217";
    try {
      return ledgers
          .find(code)
          .orElseThrow(
              () ->
                  invalid(
                      problem
                          + " and no ledger of the server: create it with ./tallystick ledger create"));
    } catch (NoServerException e) {
      throw invalid(problem + "; --url must name a server with that ledger: " + e.getMessage());
    }
  }

  private static TallystickException invalid(String problem) {
    return GatlingError.FEED_INVALID.error(problem);
  }

  private long whole(Row row, String column, long max) {
    String text = row.text(column);
    if (text.isEmpty()) {
      return 0;
    }
    BigDecimal value = text.matches("[0-9]{1,19}") ? new BigDecimal(text) : BigDecimal.ONE.negate();
    if (value.signum() < 0 || value.compareTo(BigDecimal.valueOf(max)) > 0) {
      throw invalid("line " + row.line() + ", " + column + ": a whole number up to " + max);
    }
    return value.longValueExact();
  }

  private int userData32(Row row) {
    LocalDate date = row.date(VALUE_DATE);
    return date == null
        ? (int) whole(row, USER_DATA_32, Integer.MAX_VALUE)
        : date.getYear() * YEAR + date.getMonthValue() * MONTH + date.getDayOfMonth();
  }

  private static int flags(Row row) {
    int flags = 0;
    for (String name : row.text(FLAGS).split("[| ]+")) {
      flags |= name.isEmpty() ? 0 : TransferFlags.of(name);
    }
    return flags;
  }
}
