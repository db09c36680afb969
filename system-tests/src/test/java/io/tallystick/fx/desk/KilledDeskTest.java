package io.tallystick.fx.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.e2e.NodeProcess;
import io.tallystick.fx.ledger.Accounts;
import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.trade.TradeState;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.remote.RemoteLedger;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Desk and ledger as separate processes, each killed while trades are captured and while they
 * settle.
 */
class KilledDeskTest {
  private static final List<String> CURRENCIES = List.of("EUR", "USD");

  @TempDir Path folder;
  private final List<Process> processes = new ArrayList<>();

  private Process start(Class<?> main, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    command.addAll(Arrays.asList(arguments));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    processes.add(process);
    return process;
  }

  @AfterEach
  void killAll() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  private Process startNode(int port) throws IOException {
    return start(NodeProcess.class, folder.resolve("ledger").toString(), Integer.toString(port));
  }

  private Process startDesk(URI node) throws IOException {
    return start(DeskProcess.class, node.toString(), folder.resolve("desk").toString());
  }

  /** Reads a process's output until a line starts with this text. */
  private static String await(Process process, String start) throws IOException {
    BufferedReader lines = process.inputReader();
    String line = lines.readLine();
    while (line != null && !line.startsWith(start)) {
      line = lines.readLine();
    }
    assertThat(line).as("a line that starts with " + start).isNotNull();
    return line;
  }

  @Test
  void everyTradeSettlesOnceThoughDeskAndLedgerAreKilled() throws Exception {
    Process node = startNode(0);
    URI url = URI.create(await(node, "http"));
    try (LedgerClient client = LedgerClient.connect(ClientOptions.of(url))) {
      Ledger ledger = new RemoteLedger(client, Code::isOurs);
      Desk watcher =
          Desk.open(ledger, DeskProcess.rules(), folder.resolve("watcher"), () -> Samples.CAPTURE);
      for (String currency : CURRENCIES) {
        for (String bank : List.of("A", "B")) {
          var funds = Samples.payment(bank, currency, DeskProcess.FUNDS, "funds");
          assertThat(watcher.payIn(funds).outcome()).isEqualTo(PaymentOutcome.DONE);
        }
      }

      Process desk = startDesk(url);
      await(desk, "captured 2000");
      desk.destroyForcibly().waitFor();
      desk = startDesk(url);
      await(desk, "captured 3000");
      node.destroyForcibly().waitFor();
      node = startNode(url.getPort());
      await(desk, "open");
      desk.destroyForcibly().waitFor();
      desk = startDesk(url);
      await(desk, "open");
      node.destroyForcibly().waitFor();
      startNode(url.getPort());
      await(desk, "settled");

      watcher.catchUp();
      assertThat(watcher.book().trades(TradeState.SETTLED)).hasSize(2 * DeskProcess.TRADES);
      List<String> accounts = List.of(Accounts.balance("A", "EUR"), Accounts.balance("A", "USD"));
      assertThat(accounts.stream().map(ledger.balances(accounts, Ledger.NOW)::get))
          .extracting(balance -> balance.net() - DeskProcess.FUNDS)
          .containsExactly(1_000L * DeskProcess.TRADES, -1_100L * DeskProcess.TRADES);
    }
  }
}
