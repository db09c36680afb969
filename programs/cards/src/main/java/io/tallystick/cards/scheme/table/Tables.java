package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.iso8583.Dialect;
import io.tallystick.nostro.table.BankTableRows;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.currency.Money;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All tables as of one time, validated individually and together. */
public final class Tables {
  private final NavigableMap<String, Member> members = new TreeMap<>();
  private final Bins bins;
  private final ArnDigits arnDigits;
  private final FeeRules<InterchangeRow> interchange = new FeeRules<>();

  /** By fee and payer. */
  private final Map<String, FeeRules<SchemeFeeRow>> schemeFees = new TreeMap<>();

  private final Caps caps;
  private final SettlementDays days = new SettlementDays();
  private final Holidays holidays;
  private final Reasons reasons = new Reasons();
  private final Set<CloseRow> closes = new HashSet<>();
  private final Map<String, FundingRow> funding = new TreeMap<>();
  private final List<LinkRow> links = new ArrayList<>();
  private final FeeRules<HoldRow> holds = new FeeRules<>();
  private final List<Nostro> nostros;
  private final List<Instruction> instructions;

  /** Creates the tables from their rows. A missing table is empty. */
  public static Tables of(Map<TableName, List<Row>> rows) {
    return new Tables(rows);
  }

  private Tables(Map<TableName, List<Row>> rows) {
    addMembers(rows(rows, TableName.MEMBERS));
    members.computeIfAbsent(MemberName.NETWORK, network -> networkOf(members.values()));
    bins = Bins.of(known(rows, TableName.BINS), members.values());
    arnDigits = new ArnDigits(members, bins);
    distinct(
        rows(rows, TableName.INTERCHANGE),
        InterchangeRow::of,
        row -> interchange.add(row.condition(), row.validFrom(), row));
    distinct(
        rows(rows, TableName.SCHEME_FEES),
        SchemeFeeRow::of,
        row ->
            schemeFees
                .computeIfAbsent(row.rule() + ' ' + row.payer(), fee -> new FeeRules<>())
                .add(row.condition(), row.validFrom(), row));
    caps = new Caps(known(rows, TableName.CAPS), members.values());
    distinct(rows(rows, TableName.DAYS), SettlementDay::of, days::add);
    holidays = new Holidays(rows(rows, TableName.HOLIDAYS));
    distinct(rows(rows, TableName.REASONS), ReasonRow::of, reasons::add);
    rows(rows, TableName.CLOSES).forEach(row -> closes.add(CloseRow.of(row)));
    for (Row row : rows(rows, TableName.FUNDING)) {
      FundingRow rule = FundingRow.of(row);
      if (funding.put(rule.currency(), rule) != null) {
        throw row.malformed("currency", "each currency has one row");
      }
    }
    known(rows, TableName.LINKS).forEach(this::addLink);
    distinct(
        rows(rows, TableName.HOLDS),
        HoldRow::of,
        row -> holds.add(row.condition(), LocalDate.EPOCH, row));
    BankTableRows banks = new BankTableRows(Set.of(Nostro.Use.SETTLEMENT, Nostro.Use.COLLATERAL));
    nostros =
        rows(rows, TableName.NOSTROS).stream()
            .map(row -> banks.nostro(row, Money.scale(row.requiredCurrency())))
            .toList();
    List<Row> payees = known(rows, TableName.SETTLEMENT_INSTRUCTIONS);
    payees.forEach(Row::requiredCurrency);
    instructions = payees.stream().map(banks::instruction).toList();
  }

  private void addMembers(List<Row> rows) {
    Set<String> given = new HashSet<>();
    for (Row row : rows) {
      Member member = Member.of(row);
      if (members.put(member.code(), member) != null) {
        throw row.malformed("member", "each member has one row");
      }
      if (member.arnDigits().isPresent() && !given.add(member.arnDigits().get())) {
        throw row.malformed("arn_digits", "another member has these digits");
      }
    }
  }

  private void addLink(Row row) {
    LinkRow link = LinkRow.of(row);
    if (links(link.certificate()).stream()
        .anyMatch(other -> other.member().equals(link.member()))) {
      throw row.malformed("certificate", "a member has one row for each certificate");
    }
    links.add(link);
    if (!link.dialect().equals(dialect(link.certificate()))) {
      throw row.malformed(
          "dialect",
          "rows with the same certificate, or without one, share their connections: give them the same dialect, or different certificates");
    }
  }

  /** The network is a member like any other, and clears all currencies of the members. */
  private static Member networkOf(Collection<Member> members) {
    SortedSet<String> currencies = new TreeSet<>();
    members.forEach(member -> currencies.addAll(member.currencies()));
    return new Member(
        MemberName.NETWORK, "The network", "", currencies, false, Optional.empty(), true);
  }

  private static List<Row> rows(Map<TableName, List<Row>> rows, TableName name) {
    return rows.getOrDefault(name, List.of());
  }

  /** Rows whose members are in the table of members. */
  private List<Row> known(Map<TableName, List<Row>> rows, TableName name) {
    for (Row row : rows(rows, name)) {
      if (!members.containsKey(row.member("member"))) {
        throw row.malformed("member", "no such member in the table of members");
      }
    }
    return rows(rows, name);
  }

  /**
   * Reads rows and refuses the first that overlaps an earlier one.
   *
   * @param add adds a row, or returns the earlier one that it overlaps
   */
  private static <T> void distinct(
      List<Row> rows, Function<Row, T> read, Function<T, Optional<T>> add) {
    Map<T, Integer> lines = new HashMap<>();
    for (Row row : rows) {
      T next = read.apply(row);
      Optional<T> other = add.apply(next);
      if (other.isPresent()) {
        throw row.overlaps(lines.get(other.get()));
      }
      lines.put(next, row.line());
    }
  }

  /** The members by their short names. */
  public NavigableMap<String, Member> members() {
    return Collections.unmodifiableNavigableMap(members);
  }

  /**
   * The members with a routed range or an issuer's link here that were active and had not switched
   * to forwarded messages in earlier tables, sorted.
   */
  List<String> issuersUnswitchedIn(Tables before) {
    return Stream.concat(
            bins().routedIssuers().stream(),
            links().stream().filter(LinkRow::isIssuer).map(LinkRow::member))
        .filter(before.members::containsKey)
        .filter(code -> !before.members.get(code).hasSwitched() && !before.members.get(code).left())
        .distinct()
        .sorted()
        .toList();
  }

  /** The ranges of card numbers. */
  public Bins bins() {
    return bins;
  }

  public ArnDigits arnDigits() {
    return arnDigits;
  }

  /** Fees between members. */
  public FeeRules<InterchangeRow> interchange() {
    return interchange;
  }

  /** Fees for the network: the rows of each fee and payer. */
  public Collection<FeeRules<SchemeFeeRow>> schemeFees() {
    return Collections.unmodifiableCollection(schemeFees.values());
  }

  private Stream<SchemeFeeRow> schemeFeeRows() {
    return schemeFees.values().stream().flatMap(fee -> fee.rows().stream());
  }

  /**
   * Refuses scheme fees in a currency that members clear and the network does not: without a
   * position there, files could not be finished.
   */
  public void refuseUnpayableFees() {
    SortedSet<String> cleared =
        Member.sharedCurrencies(members.values().stream().filter(member -> !member.left()));
    cleared.removeAll(members.get(MemberName.NETWORK).currencies());
    for (String currency : cleared) {
      for (SchemeFeeRow row : schemeFeeRows().filter(one -> one.ppm() > 0).toList()) {
        if (List.of("", currency).contains(row.condition().get(FeeAttribute.CURRENCY))) {
          throw Member.notOfNetwork("the scheme fee " + row.rule() + " applies to", currency);
        }
      }
    }
  }

  /**
   * Refuses these tables if a previous member or one of its currencies is missing, since its
   * position would be omitted from the nets. A member that leaves has the state {@code left}.
   */
  public void refuseLost(Tables before) {
    for (Member member : before.members().values()) {
      Member now = members.get(member.code());
      if (now == null || !now.currencies().containsAll(member.currencies())) {
        throw CardError.MEMBER_LOST.error(
            member.code()
                + " cleared "
                + String.join(" ", member.currencies())
                + " before, and has to stay in the table of members; to end it, write left into its"
                + " column state");
      }
    }
  }

  /** Refuses fees of disputes that could not be booked. */
  public void refuseUnpayableDisputeFees() {
    reasons.refuseUnpayable(members.values(), members.get(MemberName.NETWORK));
  }

  /** Deadlines and fees of disputes. */
  public Reasons reasons() {
    return reasons;
  }

  /**
   * The members that a connection speaks for.
   *
   * @param certificate as in {@link LinkRow}
   */
  public List<LinkRow> links(String certificate) {
    return links.stream().filter(link -> link.certificate().equals(certificate)).toList();
  }

  public List<LinkRow> links() {
    return Collections.unmodifiableList(links);
  }

  /** The dialect of a certificate's connections; the default if it has no row. */
  public Dialect dialect(String certificate) {
    return links(certificate).stream().findFirst().map(LinkRow::dialect).orElse(Dialect.DEFAULT);
  }

  /**
   * The terms of a hold for a merchant category.
   *
   * @param entry as in clearing files; empty if it is unknown
   */
  public HoldTerms holdTerms(int mcc, String entry) {
    Transaction sale = new Transaction(Map.of(FeeAttribute.ENTRY, entry), mcc);
    return holds.find(sale, LocalDate.EPOCH).map(HoldRow::terms).orElse(HoldTerms.usual(mcc));
  }

  public Caps caps() {
    return caps;
  }

  /** The latest moment of the table {@code closes} up to a time; empty without rows. */
  public Optional<Instant> latestClose(Instant now) {
    return closes.stream().map(row -> row.latest(now)).max(Comparator.naturalOrder());
  }

  /** The next moment of the table {@code closes}; empty without rows. */
  public Optional<Instant> nextClose(Instant now) {
    return closes.stream().map(row -> row.next(now)).min(Comparator.naturalOrder());
  }

  /** The zone in which the network works: that of its first close, or else UTC. */
  public ZoneId zone() {
    return closes.stream().map(CloseRow::zone).findFirst().orElse(ZoneId.of("UTC"));
  }

  /** The currencies whose creditors are paid out after each settlement. */
  public Set<String> paidOut() {
    return funding.values().stream()
        .filter(FundingRow::paysOut)
        .map(FundingRow::currency)
        .collect(Collectors.toSet());
  }

  /** Without a calendar, a window would be held on a day on which no member can pay. */
  void refuseUnknownHolidays() {
    funding.keySet().forEach(holidays::requireKnown);
  }

  /** The currencies that settle by {@code days} alone, and have no deadline after a time. */
  public List<String> withoutFurtherDays(Instant now) {
    return days.all()
        .map(SettlementDay::currency)
        .distinct()
        .filter(currency -> settlementDay(currency, now).isEmpty())
        .toList();
  }

  /**
   * The settlement day of a window by {@code funding}. Without a row there, it is the first of
   * {@code days} with a funding deadline after the close.
   */
  public Optional<SettlementDay> settlementDay(String currency, Instant closed) {
    FundingRow rule = funding.get(currency);
    return rule == null
        ? days.after(currency, closed)
        : Optional.of(rule.settlementDay(closed, days, calendars()));
  }

  /** The business days of all currencies. */
  public Calendars calendars() {
    return holidays.calendars();
  }

  /** The network's accounts at settlement banks; empty if operators enter payments. */
  public List<Nostro> nostros() {
    return nostros;
  }

  /** Settlement instructions of members. */
  public List<Instruction> instructions() {
    return instructions;
  }

  /** A table as CSV, the same for the same content. */
  public String text(TableName table) {
    Stream<String[]> rows =
        switch (table) {
          case MEMBERS -> members.values().stream().map(Member::texts);
          case BINS -> bins.ranges().stream().map(BinRange::texts);
          case INTERCHANGE -> interchange.rows().stream().map(InterchangeRow::texts);
          case SCHEME_FEES -> schemeFeeRows().map(SchemeFeeRow::texts);
          case CAPS -> caps.texts();
          case DAYS -> days.all().map(SettlementDay::texts);
          case SETTLEMENT_INSTRUCTIONS ->
              instructions.stream().map(one -> one.texts().toArray(String[]::new));
          case NOSTROS ->
              nostros.stream()
                  .map(one -> one.texts(Money.scale(one.currency())).toArray(String[]::new));
          case REASONS -> reasons.all().map(ReasonRow::texts);
          case CLOSES -> closes.stream().map(CloseRow::texts);
          case FUNDING -> funding.values().stream().map(FundingRow::texts);
          case LINKS -> links.stream().map(LinkRow::texts);
          case HOLIDAYS -> holidays.texts();
          case HOLDS -> holds.rows().stream().map(HoldRow::texts);
        };
    // Without its last columns while they are unused, a table keeps its version.
    int unused =
        switch (table) {
          case BINS -> bins.routedIssuers().isEmpty() ? 1 : 0;
          case SETTLEMENT_INSTRUCTIONS ->
              instructions.stream().allMatch(one -> one.intermediary().isEmpty()) ? 1 : 0;
          case LINKS -> links.stream().allMatch(LinkRow::hasDefaults) ? 2 : 0;
          case NOSTROS ->
              nostros.stream().mapToInt(Nostro::unusedColumns).min().orElse(Nostro.LATE_COLUMNS);
          default -> 0;
        };
    return Plain.table(table, table.columns().size() - unused, rows);
  }
}
