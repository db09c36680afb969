package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** B owes A 900.00, and has paid it in. Then the bank corrects that credit, or sweeps the cash. */
class CashInDoubtTest {
  @TempDir Path folder;
  private Defaults day;
  private LocalDate today;

  @BeforeEach
  void open() throws IOException {
    day = new Defaults(folder);
    today = LocalDate.ofInstant(day.scheme.clock.instant(), ZoneOffset.UTC);
    Path tables = Files.createDirectory(folder.resolve("tables"));
    Files.writeString(
        tables.resolve("nostros.csv"),
        "nostro,currency,use,bic,account,own_bic,zone,from,opening_balance,sweep_account,statements\n"
            + "EUR-1,EUR,settlement,DEUTDEFF,123,TALYDEFF,UTC,%s,0,777,separate\n"
                .formatted(today));
    Files.writeString(
        tables.resolve("settlement-instructions.csv"),
        "member,currency,bic,account\nA,EUR,AAAAATWW,AC-A\nB,EUR,BBBBATWW,AC-B\n");
    day.run("table import " + tables);
    day.ledger.approveAll();
    day.run("table import " + tables);
    day.owe("B", "A", 900_00, "EUR");
    assertThat(statement(1, 0, 900, "C900,NTRFB/window//B1")).contains("1 pay in");
  }

  private String statement(int number, int opening, int closing, String line) throws IOException {
    String text =
        ":20:S\n:25:123\n:28C:%2$d/1\n:60F:C%1$sEUR%3$d,\n:61:%1$s%5$s\n:62F:C%1$sEUR%4$d,\n-\n"
            .formatted(
                today.format(DateTimeFormatter.ofPattern("yyMMdd")),
                number,
                opening,
                closing,
                line);
    return day.run("bank import " + Files.writeString(folder.resolve("statement.txt"), text));
  }

  /** Returns the name of the day's item. */
  private String correct() throws IOException {
    Matcher item =
        Pattern.compile("[0-9a-f]{12}").matcher(statement(1, 0, 90, "C90,NTRFB/window//B1"));
    assertThat(item.find()).isTrue();
    return item.group();
  }

  private List<String> orders() throws IOException {
    day.serve();
    day.ledger.approveAll();
    return day.serve();
  }

  @Test
  void aCorrectedCreditSettlesNoWindowUntilTheCorrectionIsDismissed() throws IOException {
    String item = correct();

    assertThat(day.run("member pay-out B EUR 91 --reference own"))
        .contains("B has 90.00 EUR to pay out");
    assertThat(day.settle())
        .contains("HELD", "B owes 900.00 and has 90.00, with another 810.00 on hold");
    assertThat(day.now()).contains("810.00 EUR of B is disputed");

    day.approved("bank item dismiss " + item);
    assertThat(day.run("window settle 1")).contains("SETTLED");
    assertThat(orders()).containsExactly("out-1-A 90000");
  }

  @Test
  void whatAWindowHasSpentIsNoDebtUntilTheCorrectionIsAccepted() throws IOException {
    day.owe("C", "B", 5_00, "USD");
    day.payIn("C USD 5");
    day.settle();
    String item = correct();

    assertThat(orders()).containsExactly("out-1-A 9000");
    assertThat(day.run("member pay-out B USD 5 --reference own")).contains("credit_disputed");
    assertThat(day.euros("cards-owes:B")).isZero();
    assertThat(day.now())
        .contains("A disputed credit holds 810.00 EUR of pay-outs", "5.00 USD is withheld from B")
        .doesNotContain("pay-in NETWORK");

    day.approved("bank item accept " + item);
    day.run("bank import");
    assertThat(List.of(day.euros("cards-owes:B"), day.euros("cards-reserved:set:B")))
        .containsExactly(-810_00L, 0L);
  }

  @Test
  void aNetThatLacksSweptCashHasATaskAndFollowsTheCash() throws IOException {
    assertThat(statement(2, 900, 0, "D900,NTRFNONREF//B2\n:86:166?00POOL?31777"))
        .contains("1 sweep");
    assertThat(day.run("bank reconcile"))
        .containsPattern("in the sweep account +900.00")
        .contains("Everything matches");
    assertThat(day.now()).doesNotContain("swept");

    day.settle();
    assertThat(orders()).isEmpty();
    assertThat(day.now())
        .contains("Pay-outs lack 900.00 EUR that is swept out of EUR-1")
        .doesNotContain("pay-in NETWORK");

    statement(3, 0, 900, "C900,NTRFNONREF//B3\n:86:166?00POOL?31777");
    assertThat(orders()).containsExactly("out-1-A 90000");
  }
}
