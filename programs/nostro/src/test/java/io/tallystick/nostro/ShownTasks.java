package io.tallystick.nostro;

import io.tallystick.nostro.console.BankTasks;
import io.tallystick.nostro.console.NostroAccounts;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.PageContent;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;

/** The tasks that a {@link TestBank} adds to its program's first page. */
final class ShownTasks {
  private ShownTasks() {}

  static String of(TestBank bank, Path folder) {
    NostroAccounts accounts =
        new NostroAccounts(
            bank.money, bank.tables, currency -> 2, PayOutFolders.ofBank(folder.resolve("bank")));
    return new PageContent("Now", new PageClock(bank.now(), ZoneOffset.UTC))
        .tasks(new BankTasks(accounts).all("members", (task, debt) -> {}))
        .toJson(Address.parse("now"), List.of())
        .toString();
  }
}
