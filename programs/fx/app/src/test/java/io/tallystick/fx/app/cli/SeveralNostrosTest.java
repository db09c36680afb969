package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.program.console.ShownPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.format.DateTimeFormatter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SeveralNostrosTest extends BankedDesk {
  @Test
  void moneyInAnotherAccountIsTransferredAndNotPaidInByTheNetwork() throws IOException {
    Files.writeString(
        folder.resolve("tables/nostros.csv"),
        "\nSGD-2,SGD,fx,NOSTHKHH,333333,TALYHKHH,UTC,%s,0".formatted(today()),
        StandardOpenOption.APPEND);
    approved("table import " + folder.resolve("tables"));
    second(0, "C500,NTRFA/funding//S1", 500);

    assertThat(ok("default list"))
        .contains("SGD-1 lacks SGD 500.00", "Transfer the money")
        .doesNotContain("has to pay in");
    assertThat(tasks())
        .contains("SGD-1 lacks 500.00 SGD", "Transfer the money")
        .doesNotContain("has to pay in");

    entry("SGD", "C", 500, "SWEEP//F1");
    assignToNetwork();
    second(500, "D500,NTRFSWEEP//S2", 0);
    assignToNetwork();
    assertThat(ok("default list")).doesNotContain("lacks");
    assertThat(payable("SGD")).isEqualTo("A 500");
  }

  private void second(int opening, String line, int closing) throws IOException {
    String statement =
        ":20:S\n:25:333333\n:28C:%2$d/1\n:60F:C%1$sSGD%2$d,\n:61:%1$s%3$s\n:62F:C%1$sSGD%4$d,\n-\n"
            .formatted(
                today().format(DateTimeFormatter.ofPattern("yyMMdd")), opening, line, closing);
    run("bank import " + Files.writeString(folder.resolve("second.txt"), statement));
    assertThat(text).startsWith("second.txt: 1 ");
  }

  private void assignToNetwork() {
    run("bank item list");
    Matcher item = Pattern.compile("[0-9a-f]{12}").matcher(text);
    assertThat(item.find()).as(text).isTrue();
    ok("bank item assign " + item.group() + " NETWORK");
    assertThat(ledger.approveAll()).containsExactly("created");
  }

  private String tasks() {
    DeskBank bank = new DeskBank(new DeskOfFolder(place(), this::now));
    return ShownPage.text(
        new FxPages(ledger, () -> ledger, bank, place(), this::now).all(DeskKind.CLUB), "now");
  }
}
