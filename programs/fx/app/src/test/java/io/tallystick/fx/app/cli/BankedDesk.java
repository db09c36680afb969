package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.options.ExitCode;
import io.tallystick.program.cli.ManualScheduler;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.queue.cli.QueueCommandLine;
import io.tallystick.queue.settle.chain.QueueCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * A desk with a queue and a settlement bank, driven by commands. It settles Singapore dollars
 * against Hong Kong dollars at 6, between A, B, D and P. Amounts are whole units.
 */
abstract class BankedDesk {
  private static final Map<String, String> ACCOUNTS = Map.of("SGD", "111111", "HKD", "222222");
  private static final List<String> BANKS = List.of("A", "B", "D", "P");

  @TempDir Path folder;
  private boolean isQueue;

  /** Each program reads through its own filter, as on a node. */
  final InMemoryLedger ledger =
      InMemoryLedger.unsigned(row -> isQueue ? QueueCode.isOurs(row) : Code.isOurs(row));

  private final Map<String, Long> atBank = new HashMap<>();
  private final Map<String, Integer> statements = new HashMap<>();
  private int serial;

  /** The last command's output, with single spaces. */
  String text;

  @BeforeEach
  void loadTables() throws IOException {
    ledger.pass(
        Duration.between(now(), now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(30))));
    table("members", "member,name,aggregate_limit_usd", each("%1$s,Bank %1$s,50000000"));
    table("limits", "member,currency,short_limit", "D,HKD,60000");
    table("currencies", "currency,cut_off,zone,instalments", "SGD,23:59,UTC,1\nHKD,23:59,UTC,1");
    table("matching", "cut_off,zone", "23:59,UTC");
    table(
        "rates",
        "currency,usd_rate,haircut_ppm,valid_from",
        "SGD,0.78,30000,2026-01-01\nHKD,0.13,30000,2026-01-01");
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,zone,from,opening_balance",
        "SGD-1,SGD,fx,NOSTHKHH,111111,TALYHKHH,UTC,%1$s,0\nHKD-1,HKD,fx,NOSTHKHH,222222,TALYHKHH,UTC,%1$s,0"
            .formatted(today()));
    table(
        "settlement-instructions",
        "member,currency,bic,account",
        each("%1$s,SGD,%1$sBNKSGSG,1%1$s\n%1$s,HKD,%1$sBNKSGSG,2%1$s"));
    for (int request = 0; request < 2; request++) {
      run("table import " + folder.resolve("tables"));
      ledger.approveAll();
    }
    assertThat(ok("table import " + folder.resolve("tables"))).doesNotContain("wait");
  }

  private static String each(String rows) {
    return BANKS.stream().map(rows::formatted).collect(Collectors.joining("\n"));
  }

  void table(String name, String titles, String rows) throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("tables")).resolve(name + ".csv"),
        titles + '\n' + rows);
  }

  Instant now() {
    return Instant.ofEpochSecond(0, ledger.newestNs());
  }

  LocalDate today() {
    return LocalDate.ofInstant(now(), ZoneOffset.UTC);
  }

  DeskFolder place() {
    return new DeskFolder(folder.resolve("fx"));
  }

  ClubDesk desk() throws IOException {
    return Desks.club(new DeskOfFolder(place(), this::now).desk(ledger));
  }

  /**
   * Runs a command of {@code fx}, or one that begins with {@code queue}, and returns its exit code.
   */
  int run(String line) {
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written);
    ProgramContext context =
        ManualScheduler.in(new ProgramContext(out, out, options -> ledger, this::now, Map.of()));
    isQueue = line.startsWith("queue");
    boolean hasFolder = !isQueue && !line.matches("bank (order|item) .*");
    String words = hasFolder ? line + " --folder " + place().folder : line;
    if (line.matches("queue (pay-out|serve).*")) {
      words += " --folder " + folder.resolve("queue");
    }
    int exitCode =
        isQueue
            ? QueueCommandLine.create(context).execute(words.replaceFirst("queue ", "").split(" "))
            : FxCommandLine.create(context).execute(words.split(" "));
    isQueue = false;
    out.flush();
    text = written.toString().replaceAll("\\s+", " ");
    return exitCode;
  }

  String ok(String line) {
    assertThat(run(line)).as(line + ": " + text).isZero();
    return text;
  }

  /** Runs a command, has a second person approve it, and repeats it. */
  String approved(String line) {
    assertThat(run(line)).as(line + ": " + text).isIn(ExitCode.DONE, ExitCode.WAITS);
    ledger.approveAll();
    return ok(line);
  }

  String refused(String line) {
    assertThat(run(line)).as(line + ": " + text).isEqualTo(1);
    return text;
  }

  /** Both sides of a trade for today, in which the buyer gets Singapore dollars. */
  void trade(String buyer, String seller, long amount) throws IOException {
    trade(buyer, seller, amount, today());
  }

  void trade(String buyer, String seller, long amount, LocalDate valueDate) throws IOException {
    String terms = "SGD,HKD,%d,%d,6,%s,%s".formatted(amount, 6 * amount, today(), valueDate);
    String rows =
        """
        trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date
        %1$d,%2$s,%3$s,buy,%4$s
        %1$d,%3$s,%2$s,sell,%4$s
        """
            .formatted(++serial, buyer, seller, terms);
    ok("trade import " + Files.writeString(folder.resolve("trades.csv"), rows));
  }

  void close() {
    ok("value-date open " + today());
    run("value-date close " + today());
  }

  /** Returns the references of the bank's entry. */
  String payIn(String bank, String currency, long amount) throws IOException {
    String references = bank + "/in" + ++serial + "//BK" + serial;
    entry(currency, "C", amount, references);
    return references;
  }

  /** Loads a statement with one entry, whose mark is C, D or RC. */
  void entry(String currency, String mark, long amount, String references) throws IOException {
    String day = today().format(DateTimeFormatter.ofPattern("yyMMdd"));
    long before = atBank.getOrDefault(currency, 0L);
    long after = atBank.merge(currency, mark.equals("C") ? amount : -amount, Long::sum);
    LongFunction<String> balance =
        sum -> (sum < 0 ? "D" : "C") + day + currency + Math.abs(sum) + ',';
    String statement =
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
                balance.apply(after));
    // An alarm or an open item makes the exit code 1.
    run("bank import " + Files.writeString(folder.resolve(serial + ".txt"), statement));
    assertThat(text).startsWith(serial + ".txt: 1 ");
  }

  /** Such as {@code A 3600, B 2400}. */
  String payable(String currency) throws IOException {
    return desk().defaults().payOuts().payable(List.of(currency)).stream()
        .map(one -> one.bank() + ' ' + one.amount() / 100)
        .collect(Collectors.joining(", "));
  }

  /** D buys SGD 6,000 from A and 4,000 from B, and pays HKD 6,000 of the 60,000. */
  void closeWithDShort() throws IOException {
    trade("D", "A", 6000);
    trade("D", "B", 4000);
    payIn("A", "SGD", 6000);
    payIn("B", "SGD", 4000);
    payIn("D", "HKD", 6000);
    close();
  }
}
