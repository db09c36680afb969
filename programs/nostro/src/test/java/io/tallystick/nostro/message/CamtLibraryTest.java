package io.tallystick.nostro.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.prowidesoftware.swift.model.mx.AbstractMX;
import com.prowidesoftware.swift.model.mx.MxCamt05300108;
import com.prowidesoftware.swift.model.mx.MxCamt05400108;
import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.nostro.simulator.CamtFile;
import io.tallystick.nostro.simulator.SimulatedBank;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Statements and notices as an independent library reads and writes them. */
final class CamtLibraryTest {
  private static final LocalDate DAY = LocalDate.parse("2026-12-22");

  @TempDir Path folder;
  private final SimulatedBank bank =
      new SimulatedBank(
          new Nostro(
              "EUR1",
              "EUR",
              Use.SETTLEMENT,
              "DEUTDEFF",
              "123",
              "TALYDEFF",
              "",
              ZoneOffset.UTC,
              DAY,
              100_00));

  private void assertSame(Path file, Function<String, AbstractMX> parse, int size)
      throws IOException {
    Path again = folder.resolve("again.xml");
    Files.writeString(again, parse.apply(Files.readString(file)).message());
    assertThat(Taken.from(again).all).hasSize(size).isEqualTo(Taken.from(file).all);
  }

  @Test
  void theLibraryWritesWhatWeRead() throws IOException {
    Counterparty payer = new Counterparty("AT-NORTH", "NORTATWW", "");
    BankBooking credit = bank.receive(DAY, 50_00, payer, "in-1");
    bank.charge(DAY, 1_50);
    bank.reverse(DAY, credit);
    Path statement = folder.resolve("statement.xml");
    CamtFile.statement(statement, bank, 7, DAY, 2);
    Path notices = folder.resolve("notices.xml");
    CamtFile.notices(notices, bank, 8, bank.on(DAY), 2, /* hasReferences= */ true);

    assertSame(statement, MxCamt05300108::parse, 5);
    assertSame(notices, MxCamt05400108::parse, 5);
  }
}
