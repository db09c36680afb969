package io.tallystick.fx.week;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.StoredFolders;
import io.tallystick.system.TestClock;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Release 0.7 has left a dollar payable at each stage; {@code stored/README.md} lists them. */
@Tag("ci")
class UpgradedDeskTest {
  private static final LocalDate MONDAY = LocalDate.of(2027, 1, 25);
  private static final LocalDate TUESDAY = MONDAY.plusDays(1);

  @TempDir Path folder;

  @Test
  void eachPayableIsPaidOnce() throws IOException {
    StoredFolders.unpack("payables-efa4322f9", folder);
    try (TestNode node = start(MONDAY);
        BackOffice office = open(node, MONDAY)) {
      assertThat(orders(office))
          .as("ordered, approved, released")
          .containsExactly("B 1100.00", "B 2200.00", "E 5500.00");
      assertThat(office.approveAll()).as("no run repeats the two old requests").isEqualTo(2);
      assertThat(orders(office)).containsExactly("B 3300.00", "D 6000.00");
      decide(office, "release", "C/LIMITED-1");
      assertThat(orders(office)).as("its old approval stands").containsExactly("C 4400.00");
      decide(office, "agree", "F/N270125-1");
      assertThat(orders(office)).isEmpty();
      assertThat(office.approveAll()).isOne();
      assertThat(orders(office)).containsExactly("F 8800.00");
    }
    try (TestNode node = start(TUESDAY);
        BackOffice office = open(node, TUESDAY)) {
      assertThat(orders(office)).isEmpty();
      decide(office, "agree", "D/N270126-2");
      decide(office, "release", "D/N270126-2");
      assertThat(orders(office)).isEmpty();
      assertThat(office.approveAll()).isOne();
      assertThat(orders(office))
          .as("without the dollars that 0.7 fixed with the yen")
          .containsExactly("D 7700.00");
      assertThat(office.approveAll()).isZero();
      assertThat(office.list("bank order list", "")).hasSize(8);
    }
  }

  private static Instant morning(LocalDate day) {
    return day.atTime(10, 0).toInstant(ZoneOffset.UTC);
  }

  private TestNode start(LocalDate day) {
    return TestNode.in(folder.resolve("ledger"))
        .signed(BackOffice.key("operator"))
        .clock(TestClock.from(morning(day)))
        .embed();
  }

  private BackOffice open(TestNode node, LocalDate day) throws IOException {
    return new BackOffice(folder, node.url(), morning(day), later -> {});
  }

  private static void decide(BackOffice office, String verb, String name) {
    office.run(List.of("fixing", verb, name));
    assertThat(office.approveAll()).isOne();
  }

  private static List<String> orders(BackOffice office) throws IOException {
    office.serve();
    return office.collect("bank/out", "xml").stream()
        .map(Payment::ofOrder)
        .map(one -> one.bank() + ' ' + one.currency().decimal(one.amount()))
        .sorted()
        .toList();
  }
}
