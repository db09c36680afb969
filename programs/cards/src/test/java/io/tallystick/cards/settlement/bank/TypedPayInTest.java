package io.tallystick.cards.settlement.bank;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.nostro.desk.OverdueAlarms;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.program.memory.InMemoryLedger;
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
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator types a pay-in that the bank reports, too. */
class TypedPayInTest {
  private static final Instant NOW = Instant.ofEpochSecond(0, InMemoryLedger.BEGIN_NS);
  private static final LocalDate DAY = LocalDate.ofInstant(NOW, ZoneOffset.UTC);
  private static final List<String> PAY_IN =
      List.of("member", "pay-in", "A", "EUR", "50", "--reference", "in-1");

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private Path statement;
  private Instant now = NOW;

  @BeforeEach
  void load() throws IOException {
    write("members", "member,name,bic,currencies\nA,,AAAAATWW,EUR\n");
    write("caps", "member,currency,stop_at\nA,EUR,none\n");
    write("bins", "from,to,member,product,country\n541333,541333,A,,AT\n");
    write(
        "interchange",
        "kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max\nsale,,,,,,,1,,,\n");
    write(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,from\n"
            + "EUR-1,EUR,settlement,DEUTDEFF,123,TALYDEFF,"
            + DAY
            + '\n');
    run(0, List.of("table", "import", folder.toString()));
    String day = DateTimeFormatter.ofPattern("uuMMdd").format(DAY);
    statement = folder.resolve("statement.txt");
    Files.writeString(
        statement,
        ":20:S\n:25:123\n:28C:1\n:60F:CDAYEUR0,\n:61:DAYC50,NTRFA/1\n:62F:CDAYEUR50,\n-\n"
            .replace("DAY", day));
  }

  private void write(String table, String text) throws IOException {
    Files.writeString(folder.resolve(table + ".csv"), text);
  }

  private String run(int exitCode, List<String> command) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    ProgramContext context =
        new ProgramContext(out, out, options -> ledger, () -> now, Map.of("USER", "anna"));
    String[] arguments = command.toArray(String[]::new);
    int code = CardsCommandLine.create(context).execute(arguments);
    out.flush();
    assertThat(code).as(text.toString()).isEqualTo(exitCode);
    return text.toString();
  }

  @Test
  void isCreditedOnceIfTheBankReportsItBeforeTheApproval() {
    assertThat(run(0, PAY_IN)).contains("waits for a second person");
    assertThat(run(0, List.of("bank", "import", statement.toString()))).contains("1 perhaps typed");
    ledger.approveAll();

    assertThat(ledger.net("set:A:EUR")).isEqualTo(50_00);
    Matcher entry =
        Pattern.compile("only the bank has +([0-9a-f]{12})")
            .matcher(run(1, List.of("bank", "reconcile", "EUR")));
    assertThat(entry.find()).isTrue();
    run(0, List.of("bank", "item", "match", entry.group(1), "in-1"));
    ledger.approveAll();
    assertThat(ledger.net("set:A:EUR")).isEqualTo(50_00);
    assertThat(ledger.net("cards-suspense:EUR")).isZero();
  }

  @Test
  void isRefusedIfTheBankHasReportedItBefore() {
    assertThat(run(0, List.of("bank", "import", statement.toString()))).contains("1 pay in");

    assertThat(run(1, PAY_IN))
        .contains("reported_by_bank: the bank reported this amount on " + DAY);
    assertThat(ledger.net("set:A:EUR")).isEqualTo(50_00);
  }

  @Test
  void aSecondRecordOfOnePaymentIsAnAlarmAfterTwoBusinessDays() throws IOException {
    run(0, PAY_IN);
    run(0, List.of("member", "pay-in", "A", "EUR", "50", "--reference", "in-2"));
    ledger.approveAll();
    run(0, List.of("bank", "import", statement.toString()));
    String credit = onlyItem("possible duplicate");
    LocalDate next = importQuietDayAfter(DAY, 2);
    run(0, List.of("bank", "item", "match", credit, "in-1"));
    ledger.approveAll();
    assertThat(items()).isEmpty();
    assertThat(alarms()).isEmpty();

    importQuietDayAfter(next, 3);

    String item = onlyItem("the manual pay-in in-2 of A");
    assertThat(items().get(0).path("alarm").asBoolean()).isTrue();
    assertThat(alarms()).containsOnlyOnce("pay_in_overdue");
    assertThat(run(1, List.of("bank", "item", "assign", item, "A"))).contains("reopen");
    assertThat(ledger.net("set:A:EUR")).isEqualTo(100_00);
    run(0, List.of("bank", "item", "reopen", item));
    ledger.approveAll();
    assertThat(ledger.net("set:A:EUR")).isEqualTo(50_00);
    assertThat(items()).isEmpty();
    run(0, List.of("bank", "reconcile", "EUR"));
  }

  @Test
  void aPayInThatWaitsForItsMatchHasOnlyTheItemOfItsCredit() throws IOException {
    run(0, PAY_IN);
    ledger.approveAll();
    run(0, List.of("bank", "import", statement.toString()));

    importQuietDayAfter(importQuietDayAfter(DAY, 2), 3);

    onlyItem("possible duplicate");
    assertThat(alarms()).isEmpty();
  }

  @Test
  void aStatementThatIsDatedAheadOfTheLedgerMakesNoPayInOverdue() throws IOException {
    run(0, List.of("bank", "import", statement.toString()));
    run(0, List.of("member", "pay-in", "A", "EUR", "60", "--reference", "in-2"));
    ledger.approveAll();
    LocalDate nextWeek = DAY.plusWeeks(1);

    importQuietStatement(DAY, nextWeek, 2);

    assertThat(items()).isEmpty();
    ledger.pass(Duration.ofDays(7));
    importQuietDayAfter(nextWeek, 3);
    onlyItem("the manual pay-in in-2 of A");
  }

  /** Returns the statement's day, which is the next weekday. */
  private LocalDate importQuietDayAfter(LocalDate previous, int number) throws IOException {
    LocalDate day = new Calendars(List.of()).businessDayFrom("EUR", previous.plusDays(1));
    ledger.pass(Duration.ofDays(ChronoUnit.DAYS.between(previous, day)));
    importQuietStatement(previous, day, number);
    return day;
  }

  private void importQuietStatement(LocalDate previous, LocalDate day, int number)
      throws IOException {
    now = day.atTime(23, 0).toInstant(ZoneOffset.UTC);
    Files.writeString(
        statement,
        ":20:S%1$d\n:25:123\n:28C:%1$d\n:60F:C%2$ty%2$tm%2$tdEUR50,\n:62F:C%3$ty%3$tm%3$tdEUR50,\n-\n"
            .formatted(number, previous, day));
    run(0, List.of("bank", "import", statement.toString()));
  }

  private JsonNode items() throws IOException {
    return new ObjectMapper().readTree(run(0, List.of("bank", "item", "list", "--json")));
  }

  private String onlyItem(String reason) throws IOException {
    assertThat(items()).singleElement().asString().contains(reason);
    return items().get(0).path("entry").asText();
  }

  private String alarms() {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    ProgramContext context = new ProgramContext(out, out, options -> ledger, () -> now, Map.of());
    OverdueAlarms alarms =
        new OverdueAlarms(ledger, new CardBank(), () -> now, new ServerLog(context, "cards", true));
    alarms.run();
    alarms.run();
    return text.toString();
  }

  @Test
  void theApproverIsWarnedOfAnEqualPayInAndARepeatAddsNoRequest() {
    List<String> collateral =
        List.of("member", "pay-in", "A", "EUR", "50", "--reference", "in-2", "--collateral");
    run(0, PAY_IN);
    run(0, List.of("member", "pay-in", "A", "EUR", "50", "--reference", "in-3"));
    run(0, PAY_IN);
    assertThat(ledger.waiting()).hasSize(2);
    assertThat(evidence())
        .singleElement()
        .asString()
        .contains("Possible duplicate", "in-1 by anna");
    ledger.approve(ledger.waiting().get(0));
    ledger.declineAll();

    run(0, collateral);

    assertThat(evidence())
        .singleElement()
        .asString()
        .contains("Possible duplicate", "in-1 by anna");
    ledger.approveAll();
    assertThat(run(0, collateral)).contains("before");
  }

  private List<String> evidence() {
    return ledger.awaitingApproval().stream()
        .filter(row -> row.code() == Codes.EVIDENCE)
        .map(WaitingRow::note)
        .toList();
  }
}
