package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.book.BilateralBook;
import io.tallystick.fx.bilateral.desk.BilateralAccounts;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.formats.swift.Mt370Writer;
import io.tallystick.fx.formats.swift.NetAdvice;
import io.tallystick.fx.formats.swift.Party;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bank A's own desk, driven by commands. It nets euros and dollars with B at 10:00, and settles
 * gross with C. One euro is 1.25 dollars, payments close at 16:00, and all times are UTC. A test
 * begins at 06:00 on its value date. Amounts are whole units.
 */
abstract class OwnDesk {
  static final LocalDate DAY = LocalDate.of(2027, 1, 13);
  static final String NET = "B/N270113-1";
  private static final Map<String, String> ACCOUNTS = Map.of("EUR", "111111", "USD", "222222");
  static final String TRADE_COLUMNS =
      "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date,action,replaces\n";

  @TempDir Path folder;
  final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final Map<String, Long> atBank = new HashMap<>();
  private final Map<String, Integer> statements = new HashMap<>();
  private int serial;
  private String output;

  /** The last command's output, with single spaces. */
  String text;

  @BeforeEach
  void loadTables() throws IOException {
    at(DAY, "06:00");
    table("own-bank", "member", "A");
    limitOfB("");
    table("currencies", "currency,cut_off,zone,instalments", "EUR,16:00,UTC,\nUSD,16:00,UTC,");
    table("rates", "currency,usd_rate,haircut_ppm,valid_from", "EUR,1.25,30000,2026-01-01");
    table("netting", "member,currency,cut_off,zone", "B,EUR,10:00,UTC\nB,USD,10:00,UTC");
    nostros(1_000_000);
    table(
        "settlement-instructions",
        "member,currency,bic,account",
        "B,EUR,BBBBDEFF,1B\nB,USD,BBBBDEFF,2B\nC,EUR,CCCCDEFF,1C\nC,USD,CCCCDEFF,2C");
    importTables();
  }

  void limitOfB(String dollars) throws IOException {
    table(
        "members",
        "member,name,aggregate_limit_usd,bic",
        "A,Bank A,,AAAADEFF\nB,Bank B,%s,BBBBDEFF\nC,Bank C,,CCCCDEFF".formatted(dollars));
  }

  void nostros(long creditLine) throws IOException {
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,zone,from,opening_balance,credit_line,shared",
        "EUR-1,EUR,fx,NOSTDEFF,111111,AAAADEFF,UTC,2027-01-04,0,%1$d,no\nUSD-1,USD,fx,NOSTDEFF,222222,AAAADEFF,UTC,2027-01-04,0,%1$d,no"
            .formatted(creditLine));
  }

  void table(String name, String titles, String rows) throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("tables")).resolve(name + ".csv"),
        titles + '\n' + rows);
  }

  void importTables() {
    for (int request = 0; request < 2; request++) {
      run("table import " + folder.resolve("tables"));
      ledger.approveAll();
    }
    assertThat(ok("table import " + folder.resolve("tables"))).doesNotContain("wait");
  }

  /**
   * Whatever a test has done, the accounts agree with the book, and a snapshot restores the book.
   */
  @AfterEach
  void theAccountsAgreeWithTheBook() throws IOException {
    BilateralDesk desk = desk();

    BilateralBook book = desk.settlements();
    for (String counterparty : List.of("B", "C")) {
      for (String currency : ACCOUNTS.keySet()) {
        assertThat(ledger.balance(BilateralAccounts.of(counterparty, currency)).net())
            .isEqualTo(book.of(counterparty).balance(currency));
      }
    }
    assertThat(desk.save()).isTrue();
    BilateralBook restored = desk().settlements();
    assertThat(restored.fixings()).containsExactlyElementsOf(book.fixings().toList());
    assertThat(restored.runs().all()).isEqualTo(book.runs().all());
    assertThat(restored.of("C").stop()).isEqualTo(book.of("C").stop());
    assertThat(restored.of("B").receipts()).containsExactlyElementsOf(book.of("B").receipts());
    assertThat(restored.of("B").advices()).containsExactlyElementsOf(book.of("B").advices());
    assertThat(restored.trades().all()).isEqualTo(book.trades().all());
    assertThat(restored.messages().progress()).isEqualTo(book.messages().progress());
    assertThat(restored.messages().of("A")).isEqualTo(book.messages().of("A"));
  }

  Instant now() {
    return Instant.ofEpochSecond(0, ledger.newestNs());
  }

  void at(LocalDate day, String time) {
    ledger.pass(
        Duration.between(now(), day.atTime(LocalTime.parse(time)).toInstant(ZoneOffset.UTC)));
  }

  DeskFolder place() {
    return new DeskFolder(folder.resolve("fx"));
  }

  BilateralDesk desk() throws IOException {
    return Desks.own(new DeskOfFolder(place(), this::now).desk(ledger));
  }

  int run(String line) {
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written);
    ProgramContext context = new ProgramContext(out, out, options -> ledger, this::now, Map.of());
    String words =
        line.matches("bank (order|item) .*") ? line : line + " --folder " + place().folder;
    int exitCode = FxCommandLine.inside(context, place()).run(ledger, out, words.split(" "));
    out.flush();
    output = written.toString();
    text = output.replaceAll("\\s+", " ");
    return exitCode;
  }

  String ok(String line) {
    assertThat(run(line)).as(() -> line + ": " + text).isZero();
    return text;
  }

  String refused(String line) {
    assertThat(run(line)).as(() -> line + ": " + text).isEqualTo(1);
    return text;
  }

  /** Requests a step, has a second person approve it alone, and repeats the command. */
  void approved(String line) {
    assertThat(ledger.approve(request(line))).isEqualTo("created");
    assertThat(ok(line)).doesNotContain("waits for a second");
  }

  InMemoryLedger.Request request(String line) {
    List<InMemoryLedger.Request> before = ledger.waiting();
    assertThat(ok(line)).contains("waits for a second person");
    return ledger.waiting().stream()
        .filter(one -> before.stream().noneMatch(old -> old.id().equals(one.id())))
        .findFirst()
        .orElseThrow();
  }

  JsonNode json(String line) throws IOException {
    ok(line + " --json");
    return new ObjectMapper().readTree(output);
  }

  /** Each row as the values of some fields. */
  static List<String> rows(JsonNode array, String... fields) {
    List<String> rows = new ArrayList<>();
    array.forEach(
        row ->
            rows.add(
                Stream.of(fields)
                    .map(field -> row.path(field).asText())
                    .collect(Collectors.joining(" "))
                    .strip()));
    return rows;
  }

  /** Runs a round, and returns its tasks. */
  List<String> tasks() throws IOException {
    return rows(json("fixing run").get("tasks"), "code", "subject");
  }

  List<String> legs() throws IOException {
    return rows(json("fixing list"), "fixing", "currency", "amount", "state").stream()
        .map(row -> row.replace("00 ", " "))
        .toList();
  }

  /** Runs rounds with their approvals, and returns all orders. */
  List<String> pay() throws IOException {
    ok("fixing run");
    ledger.approveAll();
    ok("fixing run");
    return orders().stream().map(one -> one.payOut() + ' ' + one.order().amount() / 100).toList();
  }

  List<OrderBook.Placed> orders() throws IOException {
    DeskRules rules = place().rules(ledger);
    OrderBook book = OrderBook.whole(new PayableOrders(desk()).money());
    return rules.banks().nostros().stream()
        .flatMap(nostro -> book.placed(nostro, 0, Long.MAX_VALUE).stream())
        .toList();
  }

  /**
   * Imports one side's message.
   *
   * @param euros positive if A buys them
   * @param change such as {@code amend,T1}; a comma for a new trade
   */
  int side(String party, String counterparty, String id, long euros, String change)
      throws IOException {
    String row =
        "%s,%s,%s,%s,EUR,USD,%d,%d,1.25,2027-01-11,%s,%s"
            .formatted(
                id,
                party,
                counterparty,
                euros > 0 == party.equals("A") ? "buy" : "sell",
                Math.abs(euros),
                Math.abs(euros) * 5 / 4,
                DAY,
                change);
    return run("trade import " + file(TRADE_COLUMNS + row));
  }

  void ours(String counterparty, String id, long euros, String change) throws IOException {
    assertThat(side("A", counterparty, id, euros, change)).as(text).isZero();
  }

  void theirs(String counterparty, String id, long euros, String change) throws IOException {
    assertThat(side(counterparty, "A", "X" + id, euros, change.replace(",T", ",XT")))
        .as(text)
        .isZero();
  }

  void confirmed(String counterparty, String id, long euros) throws IOException {
    confirmed(counterparty, id, euros, ",");
  }

  void confirmed(String counterparty, String id, long euros, String change) throws IOException {
    ours(counterparty, id, euros, change);
    theirs(counterparty, id, euros, change);
  }

  Path file(String content) throws IOException {
    return Files.writeString(folder.resolve(++serial + ".txt"), content);
  }

  /** B's MT370, by which A receives these euros and dollars. */
  void advice(String reference, String cancels, long euros, long dollars) throws IOException {
    Party none = new Party("", "", "");
    NetAdvice advice =
        new NetAdvice(
            reference,
            cancels,
            cancels.isEmpty() ? NetAdvice.Function.NEW : NetAdvice.Function.CANCEL,
            "BBBBDEFF",
            "AAAADEFF",
            DAY,
            List.of(
                new NetAdvice.Position("EUR", BigDecimal.valueOf(-euros), 0, none),
                new NetAdvice.Position("USD", BigDecimal.valueOf(-dollars), 0, none)));
    ok("trade import " + file(Mt370Writer.write(advice, now(), false)));
  }

  /** A buys 1,000 euros from B, and both agree that net. */
  void agreedNet() throws IOException {
    confirmed("B", "T1", 1000);
    at(DAY, "10:01");
    ok("fixing run");
    advice("ADV1", "", 1000, -1250);
  }

  /** Returns the references of the bank's entry. */
  String receive(String payer, String currency, long amount, String remittance) throws IOException {
    String references = payer + "/in" + ++serial + "//BK" + serial;
    entry(currency, "C", amount, references + "\n:86:" + remittance);
    return references;
  }

  /** Loads a statement with one entry, whose mark is C, D or RC. */
  void entry(String currency, String mark, long amount, String references) throws IOException {
    String day =
        LocalDate.ofInstant(now(), ZoneOffset.UTC).format(DateTimeFormatter.ofPattern("yyMMdd"));
    long before = atBank.getOrDefault(currency, 0L);
    long after = atBank.merge(currency, mark.equals("C") ? amount : -amount, Long::sum);
    Function<Long, String> balance =
        sum -> (sum < 0 ? "D" : "C") + day + currency + Math.abs(sum) + ',';
    ok(
        "bank import "
            + file(
                ":20:S%d\n:25:%s\n:28C:%d/1\n:60F:%s\n:61:%s%s%d,NTRF%s\n:62F:%s\n-\n"
                    .formatted(
                        ++serial,
                        ACCOUNTS.get(currency),
                        statements.merge(currency, 1, Integer::sum),
                        balance.apply(before),
                        day,
                        mark,
                        amount,
                        references,
                        balance.apply(after))));
  }

  /** Each open item as its amount and the first word of its reason. */
  List<String> items() throws IOException {
    return rows(json("bank item list"), "amount", "what").stream()
        .map(row -> row.replaceFirst("00 (\\w+).*", " $1"))
        .toList();
  }

  String item() throws IOException {
    return json("bank item list").get(0).get("entry").asText();
  }

  /** The text of all files for a counterparty, oldest first. */
  String messages(String counterparty) throws IOException {
    StringBuilder all = new StringBuilder();
    for (Path file : MemberFolders.visible(place().messages().resolve(counterparty))) {
      all.append(Files.readString(file));
    }
    return all.toString().replaceAll("\\s+", " ");
  }
}
