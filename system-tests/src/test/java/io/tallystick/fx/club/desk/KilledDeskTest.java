package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.NodeSetup;
import io.tallystick.system.Running;
import io.tallystick.system.TestNode;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * ClubDesk and ledger as separate processes, each killed while trades are captured and while they
 * settle.
 */
@Tag("programs")
class KilledDeskTest {
  private static final List<String> CURRENCIES = List.of("EUR", "USD");

  @TempDir Path folder;
  private final List<Running> desks = new ArrayList<>();
  private TestNode node;

  @AfterEach
  void killAll() {
    desks.forEach(Running::close);
    if (node != null) {
      node.process().close();
    }
  }

  private Running startDesk(URI url) {
    Running desk = Launcher.in(folder).startMain(DeskProcess.class, url, folder.resolve("desk"));
    desks.add(desk);
    return desk;
  }

  private void killAndRestart(NodeSetup setup) {
    node.process().kill();
    node = setup.launch();
  }

  @Test
  void everyTradeSettlesOnceThoughDeskAndLedgerAreKilled() throws Exception {
    NodeSetup setup = TestNode.in(folder.resolve("ledger")).port(FreePorts.next());
    node = setup.launch();
    URI url = node.url();
    try (LedgerClient client = LedgerClient.connect(ClientOptions.of(url))) {
      Ledger ledger = new RemoteLedger(client, Code::isOurs);
      ClubDesk watcher =
          Clubs.open(ledger, DeskProcess.rules(), folder.resolve("watcher"), () -> Samples.CAPTURE);
      for (String currency : CURRENCIES) {
        for (String bank : List.of("A", "B")) {
          var funds = Samples.payment(bank, currency, DeskProcess.FUNDS, "funds");
          assertThat(watcher.payIn(funds).outcome()).isEqualTo(PaymentOutcome.DONE);
        }
      }

      Running desk = startDesk(url);
      desk.awaitOutput("^captured 2000");
      desk.kill();
      desk = startDesk(url);
      desk.awaitOutput("^captured 3000");
      killAndRestart(setup);
      desk.awaitOutput("^open");
      desk.kill();
      desk = startDesk(url);
      desk.awaitOutput("^open");
      killAndRestart(setup);
      desk.awaitOutput("^settled");

      watcher.catchUp();
      assertThat(watcher.book().trades(TradeState.SETTLED)).hasSize(2 * DeskProcess.TRADES);
      List<String> accounts = List.of(Accounts.balance("A", "EUR"), Accounts.balance("A", "USD"));
      assertThat(accounts.stream().map(ledger.balances(accounts, Ledger.NOW)::get))
          .extracting(balance -> balance.net() - DeskProcess.FUNDS)
          .containsExactly(1_000L * DeskProcess.TRADES, -1_100L * DeskProcess.TRADES);
    }
  }
}
