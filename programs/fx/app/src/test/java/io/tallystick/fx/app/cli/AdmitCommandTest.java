package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.program.console.ShownPage;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AdmitCommandTest extends BankedDesk {
  @Test
  void thePageLeadsThroughTheAdmissionOfYesterdaysLostTrade() throws IOException {
    payIn("A", "HKD", 600);
    payIn("B", "SGD", 100);
    String date = today().toString();
    long keptNs = ledger.newestNs();
    trade("A", "B", 100);
    ledger.pass(Duration.ofDays(1));
    assertThat(refused("trade admit")).contains("admission_closed");
    ledger.recover(keptNs, 0);
    ledger.pass(Duration.ofMinutes(1));

    assertThat(ok("trade import " + folder.resolve("trades.csv"))).contains("admission pending");
    assertThat(tasks()).contains("1 resent trade to admit", "fx trade admit");
    assertThat(ok("trade admit --json")).contains("waiting", "A/5");
    assertThat(tasks()).contains("An admission awaits approval");
    assertThat(ledger.awaitingApproval())
        .anyMatch(row -> row.note().matches("Summary: Admit 1 trade .*, total HKD .* and SGD .*"));
    ledger.approveAll();
    assertThat(tasks()).contains("value-date open " + date);
    ok("value-date open " + date);
    assertThat(ok("value-date settle")).contains("trades settled: 1");
  }

  private String tasks() {
    DeskBank bank = new DeskBank(new DeskOfFolder(place(), this::now));
    return ShownPage.text(
        new FxPages(ledger, () -> ledger, bank, place(), this::now).all(DeskKind.CLUB), "now");
  }
}
