package io.tallystick.cli.demo;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.options.Console;
import io.tallystick.toolkit.format.Quantities;
import java.util.List;

/** Declares a demonstration's ledgers and creates its accounts. */
public final class DemoSetup {
  private final LedgerClient client;
  private final Console console;

  public DemoSetup(LedgerClient client, Console console) {
    this.client = client;
    this.console = console;
  }

  /** Existing ledgers and accounts stay unchanged. */
  public DemoWorkload run(DemoPlan plan) {
    int[] numbers =
        DemoWorkload.LEDGERS.stream()
            .mapToInt(code -> client.createLedger(code).number())
            .toArray();
    console.err().println("ledgers   " + String.join(", ", DemoWorkload.LEDGERS));
    createAccounts(plan.accounts());
    return new DemoWorkload(plan, numbers);
  }

  private void createAccounts(int accounts) {
    for (int from = 0; from < accounts; from += LedgerClient.ROWS_MAX) {
      int to = Math.min(accounts, from + LedgerClient.ROWS_MAX);
      List<NewAccount> rows = DemoWorkload.accounts(from, to);
      List<RowResult> results = client.createAccounts(rows);
      for (int row = 0; row < rows.size(); row++) {
        RowResult result = results.get(row);
        if (!result.isSettled()) {
          throw TallystickException.of(
              ErrorKind.UNPROCESSABLE,
              result.result(),
              "Account " + rows.get(row).id() + " was refused: " + result.result() + ".");
        }
      }
    }
    console.err().println("accounts  " + Quantities.count(accounts));
  }
}
