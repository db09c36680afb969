package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.cli.CardsMain;
import io.tallystick.options.Invocation;
import io.tallystick.system.TestClock;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Card clearing and the currency desk on one ledger, each with a settlement bank. They have the
 * same members, references and amounts, and neither takes the other's money.
 */
@Tag("programs")
class BanksOfBothProgramsTest {
  private static final List<String> PROGRAMS = List.of("cards", "fx");
  private static final Pattern ORDER =
      Pattern.compile("(\\w)/EUR/(out-\\d) .* ([0-9A-Z]{16})", Pattern.MULTILINE);

  private final Clock clock = TestClock.start();
  private final LocalDate today = LocalDate.now(clock);

  @TempDir Path folder;
  private String url;

  private String run(int expected, String program, String line) {
    String[] arguments = (line + " --url " + url).split(" ");
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written, true);
    Invocation invocation = new Invocation(out, out, Map.of("USER", "anna"), folder, clock);
    int exitCode =
        program.equals("fx")
            ? FxMain.run(invocation, arguments)
            : CardsMain.run(invocation, arguments);
    assertThat(exitCode).as(line + '\n' + written).isEqualTo(expected);
    return written.toString();
  }

  private void load(String program) throws IOException {
    Path tables = Files.createDirectories(folder.resolve(program));
    boolean isCards = program.equals("cards");
    Map<String, String> texts = new LinkedHashMap<>();
    if (isCards) {
      texts.put("members", "member,name,bic,currencies\nA,A,AAAAATWW,EUR\nB,B,BBBBDEFF,EUR\n");
      texts.put("caps", "member,currency,stop_at\nA,EUR,none\nB,EUR,none\n");
      texts.put("bins", "from,to,member,product,country\n541333,541333,A,,AT\n");
      texts.put(
          "interchange",
          "kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max\n"
              + "sale,,,,,,,1,,,\n");
    } else {
      texts.put("members", "member,name,aggregate_limit_usd\nA,A,5000000\nB,B,5000000\n");
      texts.put("rates", "currency,usd_rate,haircut_ppm,valid_from\nEUR,1.1725,50000,2026-01-01\n");
      texts.put("currencies", "currency,cut_off,zone,instalments\nEUR,15:00,Europe/Berlin,1\n");
      texts.put("limits", "member,currency,short_limit\n");
    }
    texts.put(
        "settlement-instructions",
        "member,currency,bic,account\nA,EUR,AAAAATWW,AC-A\nB,EUR,BBBBDEFF,AC-B\n");
    texts.put(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,from,opening_balance\nEUR-1,EUR,%s,%s,%s\n"
            .formatted(
                isCards ? "settlement" : "fx",
                "DEUTDEFF," + account(program) + ",TALYDEFF",
                today + ",0.00"));
    for (Map.Entry<String, String> table : texts.entrySet()) {
      Files.writeString(tables.resolve(table.getKey() + ".csv"), table.getValue());
    }
    run(0, program, "table import " + tables);
  }

  private static String account(String program) {
    return program.equals("cards") ? "111" : "222";
  }

  private Path statement(String program, int number, int from, int to, String... entries)
      throws IOException {
    String day = DateTimeFormatter.ofPattern("uuMMdd").format(today);
    StringBuilder text =
        new StringBuilder(
            ":20:S\n:25:%s\n:28C:%d\n:60F:C%sEUR%d,\n"
                .formatted(account(program), number, day, from));
    for (String entry : entries) {
      text.append(":61:").append(day).append(entry).append('\n');
    }
    text.append(":62F:C%sEUR%d,\n-\n".formatted(day, to));
    return Files.writeString(folder.resolve(program + "-statement-" + number), text);
  }

  /** Names of a program's orders, by pay-out. */
  private Map<String, String> orders(String program) {
    Map<String, String> names = new LinkedHashMap<>();
    Matcher order = ORDER.matcher(run(0, program, "bank order list"));
    while (order.find()) {
      names.put(order.group(1) + ' ' + order.group(2), order.group(3));
    }
    return names;
  }

  @Test
  void neitherTakesTheOthersMoney() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("ledger")).clock(clock).embed()) {
      url = node.url().toString();
      for (String program : PROGRAMS) {
        load(program);
        Path payIns =
            statement(program, 1, 0, 1_500, "C1000,NTRFA/in-1//R-1", "C500,NTRFB/in-1//R-2");
        assertThat(run(0, program, "bank import " + payIns)).contains("2 pay in");
      }
      assertThat(run(1, "fx", "bank import " + folder.resolve("cards-statement-1")))
          .contains("no row of nostros has the account 111 in EUR");
      for (String payOut : List.of("A EUR 100 --reference out-1", "B EUR 100 --reference out-1")) {
        for (String program : PROGRAMS) {
          run(0, program, payOut(program, payOut));
        }
      }
      assertThat(orders("cards").values())
          .hasSize(2)
          .doesNotContainAnyElementsOf(orders("fx").values());
      for (String program : PROGRAMS) {
        answer(program);
      }
      for (String program : PROGRAMS) {
        assertThat(run(0, program, "bank reconcile EUR"))
            .containsPattern("closing balance +1,400.00")
            .containsPattern("in the ledger +1,400.00")
            .contains("Everything matches.");
      }
    }
  }

  private String payOut(String program, String payOut) {
    String line = "member pay-out " + payOut;
    return program.equals("cards") ? line + " --out " + folder.resolve("out") : line;
  }

  /** The bank executes one order and rejects the other; the other program does not know them. */
  private void answer(String program) throws IOException {
    Map<String, String> names = orders(program);
    Path rejection =
        Files.writeString(
            folder.resolve(program + "-rejection"),
            """
            <Document><FIToFIPmtStsRpt><TxInfAndSts><OrgnlInstrId>%s</OrgnlInstrId>
            <TxSts>RJCT</TxSts></TxInfAndSts></FIToFIPmtStsRpt></Document>
            """
                .formatted(names.get("B out-1")));
    String other = program.equals("cards") ? "fx" : "cards";
    assertThat(run(0, other, "bank import " + rejection))
        .contains("1 answer to orders of another program");
    assertThat(run(0, program, "bank import " + rejection)).contains("1 answer to orders");
    Path debits = statement(program, 2, 1_500, 1_400, "D100,NTRF" + names.get("A out-1") + "//R-3");
    assertThat(run(0, program, "bank import " + debits)).contains("1 order executed");
  }
}
