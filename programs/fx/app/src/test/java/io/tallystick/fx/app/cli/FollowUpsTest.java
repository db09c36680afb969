package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What the pay-outs after a close have withheld is paid once it can be, and only once. */
class FollowUpsTest extends ServedDesk {
  @Test
  void aChargeWithholdsOnlyItsOwnAmount() throws IOException {
    payIn("A", "SGD", 1_000_000);
    entry("SGD", "D", 25, "CHARGE//C1");
    close();
    assertThat(served()).containsExactly("day-A 999975");
    assertThat(ok("default list")).contains("the nostro account lacks SGD 25.00");

    payIn("B", "SGD", 700);
    payIn("A", "SGD", 10);
    assertThat(served()).as("pay-ins do not fill the gap").hasSize(1);

    entry("SGD", "C", 25, "FUNDING//F1");
    run("bank item list");
    Matcher item = Pattern.compile("([0-9a-f]{12})(?:(?![0-9a-f]{12}).)* 25[.]00").matcher(text);
    assertThat(item.find()).as(text).isTrue();
    ok("bank item assign " + item.group(1) + " NETWORK");
    ledger.approveAll();
    assertThat(served()).containsExactly("day-A 999975", "day2-A 25");
    assertThat(served()).hasSize(2);
    assertThat(ok("default list")).doesNotContain("lacks");
  }

  @Test
  void whatTheGateWithheldFollowsTheReinstatement() throws IOException {
    payIn("D", "SGD", 500);
    approved("default suspend D");
    close();
    assertThat(served()).isEmpty();
    approved("default reinstate D");
    assertThat(served()).containsExactly("day2-D 500");
  }

  @Test
  void aCoverIsPassedOnButARejectedOrderIsNotRepeated() throws IOException {
    closeWithDShort();
    approved("default suspend D");
    close();
    assertThat(served()).containsExactly("day-A 3600", "day-B 2400");
    approved("bank order reject day-" + today() + "-A");
    payIn("P", "HKD", 30_000);
    assertThat(served()).hasSize(2);

    approved("default cover D HKD 30000 --provider P --pair SGD/HKD --fx-rate 6 --reference c");
    assertThat(served()).containsExactly("day-A 3600", "day-B 2400", "day2-B 12000");
    assertThat(payable("HKD")).isEqualTo("A 21600, B 0");
  }
}
