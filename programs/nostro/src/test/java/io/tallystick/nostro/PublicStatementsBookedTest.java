package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.nostro.message.BankFile;
import io.tallystick.nostro.message.BankMessages;
import io.tallystick.nostro.message.ReportHead;
import io.tallystick.nostro.message.StatementBalances;
import io.tallystick.nostro.table.Nostro;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Published files with several statements of a real bank lead to its last balance without a
 * question.
 */
final class PublicStatementsBookedTest {
  private static final Path SAMPLES = Path.of("../../../shared/data/banks/mt940");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ASNB-0708271685_09022020_164516.940.txt",
        "Asn-sample",
        "sns.txt",
        "sparkasse.txt"
      })
  void aFileIsBookedOnce(String name) throws IOException {
    assumeTrue(Files.isDirectory(SAMPLES), "needs the samples in ../shared/data/banks");
    Path file;
    try (Stream<Path> all = Files.walk(SAMPLES)) {
      file = all.filter(one -> one.endsWith(name)).findFirst().orElseThrow();
    }
    List<ReportHead> heads = new ArrayList<>();
    List<StatementBalances> balances = new ArrayList<>();
    new BankFile(file, currency -> 2, Year.of(2026))
        .read(
            new BankMessages() {
              @Override
              public void begin(ReportHead head) {
                heads.add(head);
              }

              @Override
              public void end(StatementBalances stated) {
                balances.add(stated);
              }
            });
    StatementBalances.Balance first = balances.get(0).opening().orElseThrow();
    Nostro nostro =
        new Nostro(
            "EUR1",
            "EUR",
            Nostro.Use.SETTLEMENT,
            "DEUTDEFF",
            heads.get(0).account(),
            "TALYDEFF",
            "",
            ZoneOffset.UTC,
            first.date(),
            first.amount());
    TestBank bank = new TestBank(folder);
    bank.tables = TestBank.tables(List.of(nostro), "AT-NORTH");

    assertThat(bank.load(file).alarms()).isEmpty();
    assertThat(bank.load(file).entries()).isEmpty();
    assertThat(first.amount() + bank.suspense())
        .isEqualTo(balances.get(balances.size() - 1).closing().orElseThrow().amount());
  }
}
