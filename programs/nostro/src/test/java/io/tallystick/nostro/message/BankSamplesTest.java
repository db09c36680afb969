package io.tallystick.nostro.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The banks' messages in the manual are read with the amounts that their pages state. */
class BankSamplesTest {
  private static final Path PAGES = Path.of("..", "..", "docs", "banks");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\w+\\n(.*?)^```");
  private static final String ORDER = "W0JT5B1Y6Z0FYYQA";

  @TempDir Path folder;

  /** Reads the only code block of a page that contains the mark. */
  private Taken read(String page, String mark) throws IOException {
    List<String> samples =
        BLOCK
            .matcher(Files.readString(PAGES.resolve(page)))
            .results()
            .map(block -> block.group(1))
            .filter(block -> block.contains(mark))
            .toList();
    assertThat(samples).as("samples with %s in %s", mark, page).hasSize(1);
    return Taken.from(folder, samples.get(0));
  }

  /** An entry is its amount, the bank's reference, the other references and the payer's BIC. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      2:O940   |     0 |  99650 | 100000 BANK-1 [A/funding]; -350 BANK-2 []
      camt.053 |     0 |  99650 | 100000 BANK-1 [A/funding]; -350 BANK-2 []
      2:O950   | 99650 | 104650 | 5000 BANK-3 []
      2:O942   |       |        | 5000 BANK-3 []; 7000 BANK-5 [A/funding]
          2:O910   |       |        | 5000 BANK-3 [] AAAAATWW
      camt.054 |       |        | 5000 BANK-3 [] AAAAATWW
      2:O900   |       |        | -40000 BANK-4 [W0JT5B1Y6Z0FYYQA]
      """)
  void statementsAndNotices(String mark, Long opening, Long closing, String entries)
      throws IOException {
    Taken taken = read("statements.md", mark);

    assertThat(taken.heads)
        .extracting(ReportHead::account)
        .containsExactly("DE89370400440532013000");
    StatementBalances balances = taken.balances.get(0);
    assertThat(balances.opening().map(StatementBalances.Balance::amount).orElse(null))
        .isEqualTo(opening);
    assertThat(balances.closing().map(StatementBalances.Balance::amount).orElse(null))
        .isEqualTo(closing);
    assertThat(taken.entries).map(BankSamplesTest::text).containsExactly(entries.split("; "));
  }

  private static String text(BankEntry entry) {
    return "%d %s %s %s"
        .formatted(
            entry.signed(), entry.bankReference(), entry.references(), entry.counterparty().bic())
        .strip();
  }

  @Test
  void theStatusAcceptsTheOrder() throws IOException {
    assertThat(read("order-messages.md", "pacs.002").statuses)
        .map(one -> one.original().instruction() + ' ' + one.status())
        .containsExactly(ORDER + " ACSP");
  }

  @Test
  void theReturnBringsBackTheOrderLessCharges() throws IOException {
    assertThat(read("order-messages.md", "pacs.004").returns)
        .map(one -> one.original().instruction() + ' ' + one.amount() + ' ' + one.currency())
        .containsExactly(ORDER + " 38500 EUR");
  }
}
