package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderDecisions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RefundedFilesTest {
  @TempDir Path folder;

  @Test
  void theServerTakesOutTheFileOfARefundedOrderWheneverItAppears() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(statement("0", 100, 150, "0 C50 NORTH B-1"));
    PayingBank program = new PayingBank(bank, folder.resolve("bank"));
    Placed refunded = program.payApproved(new PayOut("NORTH", "EUR", 40_00, "out-1"));
    Placed other = program.payApproved(new PayOut("NORTH", "EUR", 7_00, "out-2"));
    Path file = program.out.resolve(refunded.fileName());
    Path aside = folder.resolve("bank/set-aside/rejected").resolve(refunded.fileName());
    String order = Files.readString(file);

    // The command has ended between its request and the file.
    bank.approve(new OrderDecisions(bank.money).reject(refunded, "anna"));
    program.serve();
    assertThat(file).doesNotExist();
    assertThat(aside).hasContent(order);

    // A writer that had stalled.
    Files.copy(aside, file);
    program.serve();
    assertThat(file).doesNotExist();
    assertThat(program.out.resolve(other.fileName())).exists();
    assertThat(bank.has("NORTH")).isEqualTo(43_00);
  }
}
