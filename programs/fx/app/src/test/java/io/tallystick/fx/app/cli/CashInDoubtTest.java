package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.program.console.ShownPage;
import java.io.IOException;
import java.nio.file.Files;
import java.time.format.DateTimeFormatter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** B buys SGD 1,000 from A, and both have paid in. Then the bank corrects or sweeps B's HKD. */
class CashInDoubtTest extends BankedDesk {
  private String references;

  @BeforeEach
  void fund() throws IOException {
    trade("B", "A", 1000);
    payIn("A", "SGD", 1000);
    references = payIn("B", "HKD", 6000);
    ok("value-date open " + today());
  }

  /** Corrects B's pay-in to 600, and returns the name of the day's item. */
  private String correct() throws IOException {
    String statement =
        ":20:S\n:25:222222\n:28C:1/1\n:60F:C%1$sHKD0,\n:61:%1$sC600,NTRF%2$s\n:62F:C%1$sHKD600,\n-\n"
            .formatted(today().format(DateTimeFormatter.ofPattern("yyMMdd")), references);
    run("bank import " + Files.writeString(folder.resolve("corrected.txt"), statement));
    Matcher item = Pattern.compile("[0-9a-f]{12}").matcher(text);
    assertThat(item.find()).as(text).isTrue();
    return item.group();
  }

  private String tasks() {
    DeskBank bank = new DeskBank(new DeskOfFolder(place(), this::now));
    return ShownPage.text(
        new FxPages(ledger, () -> ledger, bank, place(), this::now).all(DeskKind.CLUB), "now");
  }

  @ParameterizedTest
  @CsvSource({"dismiss, A 6000", "accept, B 600"})
  void noTradeSettlesOrFailsUntilPeopleHaveDecided(String decision, String payable)
      throws IOException {
    String item = correct();

    assertThat(refused("value-date close " + today()))
        .contains("credit_disputed", "trades of B wait");
    assertThat(desk().settleable()).hasSize(1);
    assertThat(refused("member pay-out B HKD 601 --reference o")).contains("5400.00 is on hold");
    assertThat(tasks()).contains("5400.00 HKD of B is disputed");

    ok("bank item " + decision + ' ' + item);
    ledger.approveAll();
    run("value-date close " + today());
    assertThat(desk().isClosed(today())).isTrue();
    assertThat(payable("HKD")).isEqualTo(payable);
  }

  @Test
  void whatATradeHasSpentStopsItsBankButIsNoDefault() throws IOException {
    assertThat(desk().settle().settled()).hasSize(1);
    String item = correct();
    ok("value-date close " + today());
    desk().defaults().recordArrears();

    assertThat(payable("HKD") + ", " + payable("SGD")).isEqualTo("A 600, B 0");
    assertThat(refused("member pay-out B SGD 1 --reference o")).contains("credit_disputed");
    assertThat(ok("default list"))
        .contains("no bank is in default")
        .doesNotContain("has to pay in");
    assertThat(ledger.net(Accounts.debt("B", "HKD"))).isZero();

    ok("bank item dismiss " + item);
    ledger.approveAll();
    ok("bank import");
    assertThat(payable("HKD") + ", " + payable("SGD")).isEqualTo("A 6000, B 1000");
  }

  @Test
  void theNetworkIsNotAskedForSweptCash() throws IOException {
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,zone,from,opening_balance,sweep_account",
        "SGD-1,SGD,fx,NOSTHKHH,111111,TALYHKHH,UTC,%1$s,0,\nHKD-1,HKD,fx,NOSTHKHH,222222,TALYHKHH,UTC,%1$s,0,777"
            .formatted(today()));
    approved("table import " + folder.resolve("tables"));
    entry("HKD", "D", 5000, "NONREF//S1\n:86:166?00POOL?31777");
    assertThat(tasks()).as("B's trade needs its balance").doesNotContain("swept", "has to pay in");

    ok("value-date close " + today());
    assertThat(tasks())
        .contains("Pay-outs lack 5,000.00 HKD that is swept")
        .doesNotContain("has to pay in");
    assertThat(ok("default list"))
        .contains("is in the sweep account")
        .doesNotContain("has to pay in");
  }
}
