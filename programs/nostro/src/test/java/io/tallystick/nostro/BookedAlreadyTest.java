package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.nostro.order.PayOut;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BookedAlreadyTest {
  @Test
  void theDebitOfAnOrderIsChargedAgainOnlyAsAFurtherPayment(@TempDir Path folder)
      throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(statement("0", 100, 190, "0 C90 NORTH B1"));
    new PayingBank(bank, folder.resolve("bank"))
        .payApproved(new PayOut("NORTH", "EUR", 40_00, "out"));
    bank.load(statement("1", 190, 150, "1 D40 - B2"));
    String debit = bank.item(-40_00).name();

    assertThatThrownBy(() -> bank.decisions().assign(debit, "NORTH"))
        .hasMessageContainingAll("may be the order out", "--further");
    bank.approve(bank.decisions().further().assign(debit, "NORTH"));
    assertThat(bank.has("NORTH")).isEqualTo(10_00);
  }
}
