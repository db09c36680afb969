package io.tallystick.cards.scheme.table;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.event.route.RouteAccounts;
import io.tallystick.cards.scheme.event.table.TableChanged;
import io.tallystick.cards.scheme.event.table.TablePartStored;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Reads the tables in force at a given time from the ledger. Not thread-safe. */
public final class Catalogue {
  private final Ledger ledger;
  private final Map<TableName, NumberedTransfers> changes = new EnumMap<>(TableName.class);

  private final Parsed parsed;

  /** By their time, the versions of {@code bins}; empty for one without a routed range. */
  private final NavigableMap<Long, Optional<Bins>> routed = new TreeMap<>();

  /** The number of the last change of {@code bins} that {@link #routed} includes. */
  private int binsRead;

  private record Version(Id version, List<Row> rows) {}

  private record Combined(Map<TableName, Id> versions, Tables tables) {}

  /** The tables that were read last. Catalogues on several threads may share them. */
  public static final class Parsed {
    private final Map<TableName, Version> byTable = new ConcurrentHashMap<>();
    private final Map<Set<TableName>, Combined> byNames = new ConcurrentHashMap<>();
  }

  public Catalogue(Ledger ledger) {
    this(ledger, new Parsed());
  }

  public Catalogue(Ledger ledger, Parsed parsed) {
    this.ledger = ledger;
    this.parsed = parsed;
    for (TableName table : TableName.values()) {
      changes.put(
          table,
          new NumberedTransfers(ledger, number -> TableChanged.id(table.wireName(), number)));
    }
  }

  /** The tables as of a time, in nanoseconds since 1970. */
  public Tables asOf(long timestampNs) {
    Map<TableName, Settled> inForce = inForce(timestampNs);
    if (!inForce.containsKey(TableName.MEMBERS)) {
      throw missing();
    }
    return tables(EnumSet.allOf(TableName.class), inForce);
  }

  private Tables tables(Set<TableName> names, Map<TableName, Settled> inForce) {
    Map<TableName, Id> versions = new EnumMap<>(TableName.class);
    inForce.forEach((table, change) -> versions.put(table, version(change)));
    Combined known = parsed.byNames.get(names);
    if (known == null || !known.versions().equals(versions)) {
      known = new Combined(versions, Tables.of(rows(inForce)));
      parsed.byNames.put(Set.copyOf(names), known);
    }
    return known.tables();
  }

  /**
   * Some of the tables loaded now; the others are empty. Fee tables can have hundreds of thousands
   * of rows, which not every program needs.
   */
  public Tables latest(Set<TableName> some) {
    return asOf(some, Long.MAX_VALUE);
  }

  /** The same as of a time, in nanoseconds since 1970. */
  public Tables asOf(Set<TableName> some, long timestampNs) {
    return tables(some, inForce(some, timestampNs));
  }

  /**
   * Every version of {@code bins} that has had a routed range, oldest first. An authorisation keeps
   * its route when the table changes.
   */
  public List<Bins> routedEver() {
    return routedBetween(0, Long.MAX_VALUE);
  }

  /** Those that were in force during a period, in nanoseconds since 1970. */
  public List<Bins> routedBetween(long fromNs, long toNs) {
    readRouted();
    long firstNs = Objects.requireNonNullElse(routed.floorKey(fromNs), fromNs);
    return routed.subMap(firstNs, true, toNs, true).values().stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private void readRouted() {
    NumberedTransfers versions = changes.get(TableName.BINS);
    int last = versions.last().number();
    // The account is opened before the first routed range is in force.
    if (last > binsRead && !ledger.cardholderBalances(List.of(RouteAccounts.STEPS)).isEmpty()) {

      for (int number = binsRead + 1; number <= last; number++) {
        Settled change = versions.find(number).orElseThrow();
        Bins bins = Bins.of(parse(TableName.BINS, text(change)), List.of());
        routed.put(
            change.timestampNs(),
            bins.routedIssuers().isEmpty() ? Optional.empty() : Optional.of(bins));
      }
    }
    binsRead = last;
  }

  /** The members now, without the other tables. Fails with {@code tables_missing}. */
  public Collection<Member> members() {
    return membersAsOf(Long.MAX_VALUE);
  }

  /** The members as of a time, without the other tables. */
  public Collection<Member> membersAsOf(long timestampNs) {
    Settled change = inForce(TableName.MEMBERS, timestampNs).orElseThrow(Catalogue::missing);
    Map<TableName, Settled> alone = Map.of(TableName.MEMBERS, change);
    return tables(alone.keySet(), alone).members().values();
  }

  /**
   * Refuses unknown members and currencies that a member does not clear. A transfer to a missing
   * account would use up its reference.
   */
  public void requireMember(String name, String currency) {
    if (find(name).filter(member -> member.currencies().contains(currency)).isEmpty()) {
      throw unknown(name + " is not a member that clears " + currency);
    }
  }

  /**
   * A member by its short name.
   *
   * @throws TallystickException {@code member_unknown}
   */
  public Member member(String name) {
    return find(name).orElseThrow(() -> unknown(name + " is not a member"));
  }

  private Optional<Member> find(String name) {
    return members().stream().filter(member -> member.code().equals(name)).findFirst();
  }

  private static TallystickException unknown(String text) {
    return ProgramError.MEMBER_UNKNOWN.error(text + ": see members.csv");
  }

  /** The rows in force at a time, by table. */
  public Map<TableName, List<Row>> rowsAsOf(long timestampNs) {
    return rows(inForce(timestampNs));
  }

  private static TallystickException missing() {
    return ProgramError.TABLES_MISSING.error("no members are loaded: run cards table import DIR");
  }

  /** The transfers that put the tables of a time in force; see {@link TableStore#inForce}. */
  public Map<TableName, Settled> inForce(long timestampNs) {
    return inForce(EnumSet.allOf(TableName.class), timestampNs);
  }

  private Map<TableName, Settled> inForce(Set<TableName> some, long timestampNs) {
    Map<TableName, Settled> inForce = new EnumMap<>(TableName.class);
    for (TableName table : some) {
      inForce(table, timestampNs).ifPresent(change -> inForce.put(table, change));
    }
    return inForce;
  }

  /** The transfer that put a table of a time in force. */
  public Optional<Settled> inForce(TableName table, long timestampNs) {
    return Optional.ofNullable(changes.get(table).lastAt(timestampNs).transfer());
  }

  private Map<TableName, List<Row>> rows(Map<TableName, Settled> inForce) {
    Map<TableName, List<Row>> rows = new EnumMap<>(TableName.class);
    inForce.forEach((table, change) -> rows.put(table, rows(table, change)));
    return rows;
  }

  private static Id version(Settled change) {
    return change.data().data128();
  }

  private List<Row> rows(TableName table, Settled change) {
    Version known = parsed.byTable.get(table);
    if (known == null || !known.version().equals(version(change))) {
      known = new Version(version(change), parse(table, text(change)));
      parsed.byTable.put(table, known);
    }
    return known.rows();
  }

  /** The text that a change put in force, as CSV. */
  public String text(Settled change) {
    return text(TableChanged.of(change).sha256(), change.timestampNs());
  }

  /** A stored text, whose parts settled between its first part and a time. */
  String text(String sha256, long toNs) {
    long fromNs = ledger.find(TablePartStored.id(sha256, 0)).orElseThrow().timestampNs();
    Query parts =
        Query.of(Code.TABLE_PART).with(TablePartStored.version(sha256)).between(fromNs, toNs);
    return TableStore.text(ledger.find(parts), sha256);
  }

  static List<Row> parse(TableName table, String text) {
    try {
      List<Row> rows =
          TableFiles.read(table, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
      return table == TableName.MEMBERS ? rows.stream().map(Member::stored).toList() : rows;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
