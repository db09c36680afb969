package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.UserData;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.nostro.item.ItemDecisions;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.load.BankFileLoading;
import io.tallystick.nostro.load.LoadedFile;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.reconcile.Reconciler;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.nostro.table.StatementHabits;
import io.tallystick.nostro.table.StatementHabits.Coverage;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Members NORTH and SOUTH with an account at a bank, whose files are given as texts. */
final class TestBank {
  static final List<String> MEMBERS = List.of("NORTH", "SOUTH");
  static final LocalDate DAY =
      LocalDate.ofInstant(Instant.ofEpochSecond(0, InMemoryLedger.BEGIN_NS), ZoneOffset.UTC);
  static final Nostro NOSTRO = nostro("EUR1", "123", 100_00);
  private static final int DAYS_MAX = 20;

  /** Knows transfers by other ids than the program, as with signed requests. */
  final InMemoryLedger ledger = InMemoryLedger.signed(transfer -> true);

  PlainMoney money;
  BankTables tables = tables(List.of(NOSTRO), "AT-NORTH");

  private final Path folder;
  private int files;

  TestBank(Path folder) {
    this(folder, ledger -> ledger);
  }

  private TestBank(Path folder, UnaryOperator<Ledger> ofOrders) {
    this.folder = folder;
    this.money = new PlainMoney(new SignedLedger(ledger), MEMBERS, "EUR");
    money
        .books()
        .shared(
            money.ledger(), OrderBook.class, () -> OrderBook.of(money.on(ofOrders.apply(ledger))));
  }

  /** A bank whose book of orders drops what is old at every read. */
  static TestBank droppingOrders(Path folder) {
    return new TestBank(
        folder,
        ledger ->
            new BusyLedger(ledger) {
              @Override
              public Optional<Path> snapshotFolder() {
                return Optional.empty();
              }
            });
  }

  /** As a new process, which has read nothing. */
  void restart() {
    money = new PlainMoney(new SignedLedger(ledger), MEMBERS, "EUR");
  }

  static Nostro nostro(String name, String account, long opening) {
    return new Nostro(
        name,
        "EUR",
        Use.SETTLEMENT,
        "DEUTDEFF",
        account,
        "TALYDEFF",
        "",
        ZoneOffset.UTC,
        DAY,
        opening);
  }

  static BankTables tables(List<Nostro> nostros, String accountOfNorth) {
    return new BankTables(
        nostros,
        List.of(
            new Instruction("NORTH", "EUR", "NORTATWW", "", accountOfNorth),
            new Instruction("SOUTH", "EUR", "SOUTATWW", "", "AT-SOUTH")),
        MEMBERS);
  }

  LoadedFile load(String text) throws IOException {
    files++;
    Path file = folder.resolve("message-" + files);
    Files.write(file, text.getBytes(StandardCharsets.UTF_8));
    // A statement of the coming days arrives on its closing day.
    for (int days = 1; days <= DAYS_MAX; days++) {
      if (text.contains(":62F:C" + swift(DAY.plusDays(days)))) {
        passTo(days);
      }
    }
    return load(file);
  }

  /** Lets time pass until a day, counted from {@link #DAY}, has begun. */
  void passTo(int days) {
    Instant day = DAY.plusDays(days).atStartOfDay(ZoneOffset.UTC).toInstant();
    if (now().isBefore(day)) {
      ledger.pass(Duration.between(now(), day));
    }
  }

  Instant now() {
    return Instant.ofEpochSecond(0, ledger.newestNs());
  }

  /** Books the credits whose value date has begun, as a command does. */
  List<ForwardCredits.Credit> bookDue() {
    return new ForwardCredits(this::now).bookDue(money, tables);
  }

  long forward() {
    return ledger.net("cards-forward:EUR1");
  }

  LoadedFile load(Path file) throws IOException {
    return new BankFileLoading(money, tables, currency -> 2, this::now).load(file);
  }

  /** Only transfers that exist have a public id. */
  private static final class SignedLedger extends ForwardingLedger {
    SignedLedger(Ledger ledger) {
      super(ledger);
    }

    @Override
    public PublicId publicId(Id id) {
      return find(id).orElseThrow().id();
    }
  }

  /** Writes snapshots of the books now, however little has settled since the last ones. */
  NostroBooks saveBooks() {
    ledger.keepSnapshotsIn(folder.resolve("snapshots"));
    return new BankLedger(money.on(new BusyLedger(ledger)), tables.nostros().get(0), tables)
        .standing()
        .books();
  }

  /** Adds enough irrelevant transfers to a history that a snapshot is worthwhile. */
  private static class BusyLedger extends ForwardingLedger {
    BusyLedger(Ledger ledger) {
      super(ledger);
    }

    @Override
    public void transfersOf(String account, long fromNs, long toNs, Consumer<Settled> each) {
      if (account.equals(Ops.CONTROL) || account.equals("cards-suspense:EUR")) {
        Settled other =
            new Settled(PublicId.NONE, 1, Ops.none("other", account), UserData.NONE, "", 0);
        Collections.nCopies(200, other).forEach(each);
      }
      super.transfersOf(account, fromNs, toNs, each);
    }
  }

  long has(String member) {
    return ledger.net(PlainMoney.settlement(member, "EUR"));
  }

  long suspense() {
    return ledger.net("cards-suspense:EUR");
  }

  /** Declares how the statements of one day relate to each other. */
  void declare(Coverage coverage) {
    StatementHabits habits =
        new StatementHabits(
            coverage, /* skipsNumbers= */ false, /* skipsDays= */ false, Optional.empty());
    tables = tables(List.of(NOSTRO.withHabits(habits)), "AT-NORTH");
  }

  Reconciliation reconcile() {
    return new Reconciler(new BankLedger(money, current(), tables)).latest();
  }

  List<OpenItem> items() {
    return new OpenItems(money, tables, current()).list();
  }

  private Nostro current() {
    return tables.nostros().stream()
        .filter(one -> one.name().equals(NOSTRO.name()))
        .findFirst()
        .orElse(NOSTRO);
  }

  List<ItemKind> kinds() {
    return items().stream().map(OpenItem::kind).toList();
  }

  /** The first open item of an amount. */
  OpenItem item(long amount) {
    return items().stream().filter(item -> item.amount() == amount).findFirst().orElseThrow();
  }

  OpenItem item(ItemKind kind) {
    return items().stream().filter(item -> item.kind() == kind).findFirst().orElseThrow();
  }

  String evidence() {
    return ledger.awaitingApproval().stream()
        .filter(row -> row.code() == Codes.EVIDENCE)
        .map(WaitingRow::note)
        .collect(Collectors.joining());
  }

  ItemDecisions decisions() {
    return new ItemDecisions(new OpenItems(money, tables, current()), "anna");
  }

  /** Announces a manual pay-in as its command does, and returns the chain to submit. */
  List<Posting> announcePayIn(String member, long amount, String reference) {
    return money.request(
        member,
        amount,
        reference,
        new PayingBank(this, folder.resolve("bank"))
            .announcePayIn(ledger, member, "EUR", amount, reference, any -> true));
  }

  void requestPayIn(String member, long amount, String reference) {
    assertThat(ledger.submit(announcePayIn(member, amount, reference)).join().get(0).isWaiting())
        .isTrue();
  }

  /** The second person approves a decision. */
  void approve(PaymentOutcome request) {
    assertThat(request).isEqualTo(PaymentOutcome.WAITING);
    assertThat(ledger.approveAll()).containsExactly("created");
    assertThat(kinds()).doesNotContain(ItemKind.DIFFERENCE);
  }

  /** Nothing is open, and the members have these amounts. */
  void assertReconciled(long north, long south) {
    assertThat(items()).isEmpty();
    assertThat(List.of(has("NORTH"), has("SOUTH"), suspense())).containsExactly(north, south, 0L);
    Reconciliation result = reconcile();
    assertThat(result.isEven()).as(result.toString()).isTrue();
    assertThat(NOSTRO.openingBalance() + ledger.net("cards-bank:EUR1")).isEqualTo(result.closing());
  }

  /**
   * An MT940 in short.
   *
   * @param days of both balances, counted from {@link #DAY}, such as {@code 0-2}
   * @param lines such as {@code 1 C50 NORTH B-1}: day, mark and euros, payer or {@code -}, and
   *     optionally the bank's reference
   */
  static String statement(String days, int opening, int closing, String... lines) {
    String[] ends = days.split("-", -1);
    StringBuilder text = new StringBuilder(":20:S\n:25:123\n:28C:00000/001\n");
    text.append(":60F:C%sEUR%d,\n".formatted(swift(ends[0]), opening));
    for (String line : lines) {
      String[] words = line.split(" ", -1);
      String day = swift(words[0]);
      String payer = words[2].equals("-") ? "NONREF" : words[2] + "/funding";
      String reference = words.length > 3 ? "//" + words[3] : "";
      text.append(
          ":61:%s%s%s,NTRF%s%s\n".formatted(day, day.substring(2), words[1], payer, reference));
    }
    return text + ":62F:C%sEUR%d,\n-\n".formatted(swift(ends[ends.length - 1]), closing);
  }

  static String numbered(int number, String statement) {
    return statement.replace("00000/001", number + "/1");
  }

  static String withoutBookingDates(String statement) {
    return statement.replaceAll("(:61:\\d{6})\\d{4}", "$1");
  }

  static String page(int page, String statement) {
    String text = statement.replace("00000/001", "7/" + page).replace(":62F:", ":62M:");
    return page == 1 ? text : text.replace(":60F:", ":60M:");
  }

  static String lastPage(int page, String statement) {
    return page(page, statement).replace(":62M:", ":62F:");
  }

  private static String swift(String daysLater) {
    return swift(DAY.plusDays(Integer.parseInt(daysLater)));
  }

  static String swift(LocalDate day) {
    return DateTimeFormatter.ofPattern("uuMMdd").format(day);
  }

  /** An MT940 or one of its pages; {@code DAY} stands for the day in the entries. */
  static String mt940(String number, String opening, String closing, String... entries) {
    return mt940On(DAY, number, opening, closing, entries);
  }

  static String mt940On(
      LocalDate day, String number, String opening, String closing, String... entries) {
    return """
        {1:F01TALYDEFFAXXX0000000000}{2:I940DEUTDEFFXXXXN}{4:
        :20:STATEMENT
        :25:123
        :28C:%s
        :60F:C%sEUR%s
        %s
        :62F:C%2$sEUR%s
        -}
        """
        .formatted(number, swift(day), opening, String.join("\n", entries), closing)
        .replace("DAY", swift(day));
  }

  /** An MT900 or MT910 with a field 52A for the payer of a credit. */
  static String notice(String type, String reference, String amount, String... more) {
    return """
        {1:F01TALYDEFFAXXX0000000000}{2:I%sDEUTDEFFXXXXN}{4:
        :20:%s
        :21:NONREF
        :25:123
        :32A:%sEUR%s
        %s
        -}
        """
        .formatted(type, reference, swift(DAY), amount, String.join("\n", more));
  }

  /** A camt.053 with number 1. */
  static String camt053(String opening, String closing, String... entries) {
    return """
        <Document><BkToCstmrStmt><Stmt><Id>S-1</Id><ElctrncSeqNb>1</ElctrncSeqNb>
        <Acct><Id><Othr><Id>123</Id></Othr></Id><Ccy>EUR</Ccy></Acct>%s%s%s
        </Stmt></BkToCstmrStmt></Document>
        """
        .formatted(balance("OPBD", opening), balance("CLBD", closing), String.join("\n", entries));
  }

  static String balance(String code, String amount) {
    return """
        <Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">%s</Amt>
        <CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>%s</Dt></Dt></Bal>"""
        .formatted(code, amount, DAY);
  }

  static String camt054(String... entries) {
    return """
        <Document><BkToCstmrDbtCdtNtfctn><Ntfctn><Id>N-1</Id>
        <Acct><Id><Othr><Id>123</Id></Othr></Id><Ccy>EUR</Ccy></Acct>%s
        </Ntfctn></BkToCstmrDbtCdtNtfctn></Document>
        """
        .formatted(String.join("\n", entries));
  }

  /**
   * An entry of a camt message.
   *
   * @param side {@code CRDT} or {@code DBIT}
   * @param more elements before the details, such as a reference
   */
  static String entry(String amount, String side, String more, String... details) {
    return """
        <Ntry><Amt Ccy="EUR">%s</Amt><CdtDbtInd>%s</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts>
        <ValDt><Dt>%s</Dt></ValDt>%s<NtryDtls>%s</NtryDtls></Ntry>"""
        .formatted(amount, side, DAY, more, String.join("", details));
  }

  /** A payment of a member. */
  static String detail(String amount, String member, String references) {
    return """
        <TxDtls><Refs>%s</Refs><Amt Ccy="EUR">%s</Amt><RltdPties><DbtrAcct><Id><Othr>
        <Id>AT-%s</Id></Othr></Id></DbtrAcct></RltdPties></TxDtls>"""
        .formatted(references, amount, member);
  }
}
