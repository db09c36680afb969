package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.event.settlement.PayOutDue;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.MemberAccounts;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkMoneyTest {
  @Test
  void theNetworksNetLeavesOnlyOnRequest(@TempDir Path folder) throws IOException {
    Defaults day = new Defaults(folder);
    day.approved("member pay-in NETWORK EUR 1 --reference opening");
    day.owe("B", "A", 990_00, "EUR");
    day.owe("B", "NETWORK", 10_00, "EUR");
    day.payIn("B EUR 1000");
    day.settle();

    day.serve();
    day.ledger.approveAll();
    day.serve();

    assertThat(day.euros("set:A")).isZero();
    assertThat(day.euros("set:NETWORK")).isEqualTo(11_00);
    assertThat(day.now()).doesNotContain("to NETWORK", "from NETWORK");

    day.run("member pay-out NETWORK EUR 10 --reference fees");
    day.ledger.approveAll();
    day.serve();
    assertThat(day.euros("set:NETWORK")).isEqualTo(1_00);
  }

  @Test
  void whatRelease08MadeDueOrWithheldForTheNetworkReservesNoCash(@TempDir Path folder)
      throws IOException {
    Defaults day = new Defaults(folder);
    day.approved("member pay-in NETWORK EUR 1 --reference opening");
    day.ledger.open(List.of(MemberAccounts.withheld("NETWORK", "EUR")));
    Movement net =
        new Movement(Accounts.MARKED, Accounts.withheld("NETWORK", "EUR"), 5_00, Ops.LEDGER);
    day.ledger
        .submit(
            List.of(
                new PayOutDue(new PayOut("NETWORK", "EUR", 90_00, "out-1-NETWORK"))
                    .posting(new Ids()),
                Posting.of(new Ids().of("test/withheld"), Code.NET_WITHHELD, net)))
        .join();
    assertThat(day.ledger.net(net.credit())).isEqualTo(5_00);
    day.owe("B", "A", 990_00, "EUR");
    day.payIn("B EUR 990");
    day.settle();

    day.serve();
    day.ledger.approveAll();
    day.serve();

    assertThat(List.of(day.euros("set:A"), day.euros("set:NETWORK"))).containsExactly(0L, 1_00L);
    assertThat(day.now()).doesNotContain("to NETWORK", "from NETWORK");
  }
}
