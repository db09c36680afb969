package io.tallystick.nostro.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Checks;
import io.tallystick.nostro.message.StatementBalances.Balance;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A statement with 100,000 entries is read with a heap too small to contain them. */
@Tag("ci")
class LongStatementTest {
  private static final int ENTRIES = 100_000;

  @TempDir Path folder;

  /** Reads the named file and prints the total of its entries. */
  public static final class Reader {
    public static void main(String[] arguments) throws IOException {
      LongSummaryStatistics entries = new LongSummaryStatistics();
      new BankFile(Path.of(arguments[0]), currency -> 2, Year.of(2026))
          .read(
              new BankMessages() {
                @Override
                public void begin(ReportHead head) {}

                @Override
                public void entry(BankEntry entry) {
                  entries.accept(entry.side().signed(entry.amount()));
                }

                @Override
                public void end(StatementBalances balances) {
                  Checks.that(
                      balances.opening().orElseThrow().amount() + entries.getSum()
                          == balances.closing().orElseThrow().amount(),
                      "the statement adds up");
                  Balance closing = balances.closing().orElseThrow();
                  System.out.print(
                      entries.getCount() + " " + closing.amount() + ' ' + closing.currency());
                }
              });
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"camt", "mt"})
  void memoryDoesNotGrowWithAStatement(String form) throws Exception {
    Path file = folder.resolve(form);
    try (Writer out = Files.newBufferedWriter(file)) {
      if (form.equals("camt")) {
        camt(out);
      } else {
        mt(out);
      }
    }
    Process reader =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx24m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Reader.class.getName(),
                file.toString())
            .redirectErrorStream(true)
            .start();
    String output =
        new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    assertThat(output).isEqualTo(ENTRIES + " 12500000 EUR");
  }

  private static void camt(Writer out) throws IOException {
    out.write("<Document><BkToCstmrStmt><Stmt><Id>1</Id><Acct><Id><IBAN>1</IBAN></Id></Acct>");
    balance(out, "OPBD", "0.00");
    balance(out, "CLBD", "125000.00");
    for (int entry = 0; entry < ENTRIES; entry++) {
      out.write(
          "<Ntry><Amt Ccy=\"EUR\">1.25</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><AcctSvcrRef>B"
              + entry
              + "</AcctSvcrRef><NtryDtls><TxDtls><Refs><EndToEndId>inv-1</EndToEndId></Refs>"
              + "</TxDtls></NtryDtls></Ntry>");
    }
    out.write("</Stmt></BkToCstmrStmt></Document>");
  }

  private static void balance(Writer out, String code, String amount) throws IOException {
    out.write(
        "<Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp><Amt Ccy=\"EUR\">%s</Amt><Dt><Dt>2026-12-22</Dt></Dt></Bal>"
            .formatted(code, amount));
  }

  private static void mt(Writer out) throws IOException {
    out.write(":20:1\n:25:1\n:28C:1/1\n:60F:C261222EUR0,00\n");
    for (int entry = 0; entry < ENTRIES; entry++) {
      out.write(":61:261222C1,25NTRFinv-1//B" + entry + "\n:86:invoice\n");
    }
    out.write(":62F:C261222EUR125000,00\n-\n");
  }
}
