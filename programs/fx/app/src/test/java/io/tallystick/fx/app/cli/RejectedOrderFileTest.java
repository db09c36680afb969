package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RejectedOrderFileTest extends ServedDesk {
  @Test
  void theFileLeavesBeforeTheRefundAndARepeatBringsItBackIfThatIsDeclined() throws IOException {
    String payOut = "member pay-out A SGD 1000 --reference own";
    Path out = place().bank().resolve("out");
    payIn("A", "SGD", 1000);
    approved(payOut);
    served();
    assertThat(out).isNotEmptyDirectory();

    ok("bank order reject own --folder " + place().folder);
    assertThat(ledger.waiting()).isNotEmpty();
    assertThat(out).isEmptyDirectory();
    assertThat(place().bank().resolve("set-aside/rejected")).isNotEmptyDirectory();

    ledger.declineAll();
    ok(payOut);
    served();
    assertThat(out).isNotEmptyDirectory();
  }
}
