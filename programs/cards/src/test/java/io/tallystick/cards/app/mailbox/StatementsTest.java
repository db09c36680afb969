package io.tallystick.cards.app.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Statements of each window add up, and are identical when written again. */
class StatementsTest {
  @TempDir Path folder;

  @Test
  void eachWindowHasItsOwn() throws IOException {
    InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
    Clearer.load(ledger);
    Clearer.clear(
        ledger,
        Samples.file(
            "A",
            1,
            List.of(Samples.sale(1, "100"), Samples.sale(2, "50").set(Field.KIND, "refund"))));
    new WindowClosing(ledger).close("anna");
    Clearer.clear(ledger, Samples.file("A", 2, List.of(Samples.sale(3, "700"))));
    new WindowClosing(ledger).close("anna");

    Statements statements = new Statements(ledger, folder);
    // Three members and the network clear EUR, and all but C clear USD.
    assertThat(statements.write(1)).hasSize(7);
    statements.write(2);
    assertThat(folder.resolve("A/A-EUR-1.csv")).content().contains(",SALE,B,1.00,EUR,");
    String second = Files.readString(folder.resolve("A/A-EUR-2.camt053.xml"));
    assertThat(second).contains("<Cd>SALE</Cd>").doesNotContain("<Cd>REFUND</Cd>");
    statements.write(2);
    assertThat(folder.resolve("A/A-EUR-2.camt053.xml")).content().isEqualTo(second);
  }

  /** Acquirers supply the merchants' names, and other members open them in spreadsheets. */
  @Test
  void aMerchantsNameIsNoFormulaInASpreadsheet() throws IOException {
    InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
    Clearer.load(ledger);
    Clearer.clear(
        ledger, Samples.file("A", 1, List.of(Samples.sale(1, "100").set(Field.NAME, "=1+1"))));
    new WindowClosing(ledger).close("anna");
    new Statements(ledger, folder).write(1);
    assertThat(folder.resolve("B/B-EUR-1.csv")).content().contains(",=1+1,");
    new Statements(ledger, folder, true).write(1);
    assertThat(folder.resolve("B/B-EUR-1.csv")).content().contains(",'=1+1,");
  }
}
