package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.DAY;
import static io.tallystick.nostro.TestBank.detail;
import static io.tallystick.nostro.TestBank.entry;
import static io.tallystick.nostro.TestBank.statement;
import static io.tallystick.nostro.TestBank.swift;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.match.ItemKind;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** However intraday reports overlap, each booked entry counts once. */
final class IntradayReportsTest {
  @TempDir Path folder;
  private int reports;

  /**
   * Every entry is a credit of 50 from NORTH. A file is its type, then its entries: the bank's
   * reference or {@code -}, after {@code ?} if it is pending. {@code /} begins the next page.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # files, in every order               | payments credited at once | on the statement
      942 A, 942 A B, 942 A B C             | 3 | A B C
      052 A, 052 B A, 052 C B A             | 3 | A B C
      # A report that lists both releases an entry that was held.
      942 A, 942 B, 942 B A                 | 2 | A B
      942 A, 942 B, 942 C, 942 C A B        | 3 | A B C
      942 A B, 052 B A, 910 B, 054 B        | 2 | A B
      942 A, 052 A, 910 A, 054 A            | 1 | A
      # Without the bank's references, equal entries are counted.
      942 - -                               | 2 | - -
      942 -, 942 - -, 942 - - -             | 3 | - - -
      052 -, 052 - -, 052 - -               | 2 | - -
      942 - -, 052 - -                      | 2 | - -
      052 - / -, 052 -                      | 2 | - -
      942 -, 910 N1, 052 -                  | 1 | -
      # A notice may have a reference of its own.
      942 A, 910 N1                         | 1 | A
      052 A B, 910 N1, 910 N2               | 2 | A B
      # The second report may be cumulative, so only the statement shows the second payment.
      942 -, 942 -                          | 1 | - -
      # An MT942 that is numbered as the next page may be the next report.
      942 - / -                             | 1 | - -
      942 A / A B                           | 2 | A B
      942 - / - -                           | 2 | - -
      # Formats may differ in their references, so C may be A. The statement decides.
      942 A B, 052 B C                      | 2 | A B C
      # Pending entries.
      942 ?A                                | 0 | A
      052 ?A                                | 0 |
      942 ?A, 942 A ?B, 942 A B             | 2 | A B
      052 ?-, 052 - ?-, 052 -               | 1 | -
      """)
  void eachPaymentCountsOnce(String files, int atOnce, String stated) throws IOException {
    List<String> references = stated == null ? List.of() : List.of(stated.split(" "));
    String statement =
        statement(
            "0",
            100,
            100 + 50 * references.size(),
            references.stream()
                .map(reference -> "0 C50 NORTH" + (reference.equals("-") ? "" : " " + reference))
                .toArray(String[]::new));
    List<String> texts = Stream.of(files.split(", ")).map(this::file).toList();
    for (List<String> order : RepeatedReportsTest.orders(texts)) {
      for (int before = order.size(); before >= 0; before -= order.size()) {
        TestBank bank = new TestBank(folder);
        for (String text : order.subList(0, before)) {
          bank.load(text);
        }

        if (before > 0) {
          assertThat(bank.has("NORTH")).as("%s", order).isEqualTo(50_00L * atOnce);
          assertThat(bank.items()).as("%s", order).isEmpty();
        }
        bank.load(statement);
        for (String text : order) {
          bank.load(text);
        }
        bank.assertReconciled(50_00L * references.size(), 0);
      }
    }
  }

  /** Each of the alternative statements must end the held items. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # files, in every order     | credited at once | held | statements
      942 A, 942 B                | 1 | 1 | A, B, C, A B
      052 A, 052 B                | 1 | 1 | A, B, C, A B
      942 A, 942 B, 942 C         | 1 | 2 | C, A B C
      052 A, 052 B / C            | 2 | 1 | B C
      # As many are credited as one report lists.
      052 A, 052 B C D            | 3 | 1 | B C D
      052 A, 052 B, 052 C B       | 2 | 1 | B C
      052 A, 052 B, 052 C D       | 2 | 2 | C D
      942 X A, 942 X B            | 2 | 1 | X A, X B, X A B
      942 A X, 942 X B            | 2 | 1 | X B, A X B
      942 A X, 942 B X C          | 3 | 1 | B X C
      942 X, 942 X A B, 942 X C D | 3 | 2 | X C D
      # The first reference may be on a page (_) that is in another file.
      052 A / _, 052 _ / B        | 1 | 1 | A B
      """)
  void anEntryWhoseReferenceMayHaveChangedIsHeld(
      String files, int atOnce, int held, String statements) throws IOException {
    List<String> texts = Stream.of(files.split(", ")).map(this::file).toList();
    for (List<String> order : RepeatedReportsTest.orders(texts)) {
      for (String stated : statements.split(", ", -1)) {
        TestBank bank = new TestBank(folder);
        for (String text : order) {
          bank.load(text);
          bank.load(text);
        }
        assertThat(bank.has("NORTH")).as("%s", order).isEqualTo(50_00L * atOnce);
        assertThat(bank.kinds())
            .as("%s", order)
            .isEqualTo(Collections.nCopies(held, ItemKind.HELD_NOTICE));

        String[] lines =
            Stream.of(stated.split(" ")).map("0 C50 NORTH "::concat).toArray(String[]::new);
        bank.load(statement("0", 100, 100 + 50 * lines.length, lines));
        bank.assertReconciled(50_00L * lines.length, 0);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"AT-NORTH, AT-SOUTH, 0", ">50<, >60<, 0", "R-2, R-9, 1"})
  void thePayerAndTheAmountCount(String text, String replacement, int held) throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(file("052 A"));
    bank.load(file("052 B").replace(text, replacement));
    assertThat(bank.items()).hasSize(held);
  }

  @Test
  void entriesWithDifferentUetrsAreTwoPayments() throws IOException {
    TestBank bank = new TestBank(folder);
    String uetr = "<Refs><UETR>00000000-0000-4000-8000-00000000000%d</UETR>";
    bank.load(file("052 A").replace("<Refs>", uetr.formatted(1)));
    bank.load(file("052 B").replace("<Refs>", uetr.formatted(2)));
    assertThat(bank.has("NORTH")).isEqualTo(100_00);
  }

  @Test
  void aReportOfAPastDayReleasesNothing() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(file("942 A"));
    bank.load(file("942 B"));
    bank.load(statement("0", 100, 150, "0 C50 NORTH A"));
    bank.load(file("942 A B"));
    bank.assertReconciled(50_00, 0);
  }

  private String file(String words) {
    String type = words.substring(0, 3);
    String[] pages = words.substring(4).split(" / ");
    StringBuilder text = new StringBuilder();
    reports++;
    for (int page = 1; page <= pages.length; page++) {
      List<String> entries = List.of(pages[page - 1].split(" "));
      if (entries.contains("_")) {
        continue;
      }
      text.append(
          switch (type) {
            case "942" -> mt942(reports, page, each(entries, IntradayReportsTest::line));
            case "052" -> rpt(page, pages.length, each(entries, IntradayReportsTest::ntry));
            case "054" -> TestBank.camt054(ntry(entries.get(0)));
            default -> TestBank.notice("910", entries.get(0), "50,", ":52A:NORTATWW");
          });
    }
    return type.equals("052")
        ? "<Document><BkToCstmrAcctRpt>" + text + "</BkToCstmrAcctRpt></Document>"
        : text.toString();
  }

  private static String each(List<String> entries, UnaryOperator<String> text) {
    return entries.stream().map(text).collect(Collectors.joining());
  }

  private static String mt942(int minute, int page, String lines) {
    return ":20:R\n:25:123\n:28C:1/%d\n:34F:EUR0,\n:13D:%s10%02d+0000\n%s-\n"
        .formatted(page, swift(DAY), minute, lines);
  }

  private static String line(String entry) {
    String reference = entry.replaceAll("[?-]", "");
    return ":61:%s%s50,NTRFNORTH/funding%s\n"
        .formatted(
            swift(DAY),
            entry.startsWith("?") ? "EC" : "C",
            reference.isEmpty() ? "" : "//" + reference);
  }

  private String rpt(int page, int pages, String entries) {
    return """
        <Rpt><Id>R-%d</Id><RptPgntn><PgNb>%d</PgNb><LastPgInd>%b</LastPgInd></RptPgntn>
        <Acct><Id><Othr><Id>123</Id></Othr></Id><Ccy>EUR</Ccy></Acct>%s%s</Rpt>"""
        .formatted(reports, page, page == pages, TestBank.balance("ITBD", "7"), entries);
  }

  private static String ntry(String entry) {
    String reference = entry.replaceAll("[?-]", "");
    String stated = reference.isEmpty() ? "" : "<AcctSvcrRef>" + reference + "</AcctSvcrRef>";
    return entry("50", "CRDT", stated, detail("50", "NORTH", ""))
        .replace("BOOK", entry.startsWith("?") ? "PDNG" : "BOOK");
  }

  @Test
  void aRepeatedEntryAddsNothingToTheLedger() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(file("942 A - -"));
    List<Settled> before = transfers(bank);
    bank.load(file("942 - A -"));
    assertThat(transfers(bank)).hasSameSizeAs(before);
  }

  private static List<Settled> transfers(TestBank bank) {
    List<Settled> all = new ArrayList<>();
    bank.ledger.transfers(0, Long.MAX_VALUE, all::add);
    return all;
  }

  @Test
  void anEqualPaymentOfTheNextDayIsNew() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(file("910 N1"));
    bank.load(statement("0", 100, 150, "0 C50 NORTH"));
    bank.passTo(1);
    bank.load(file("942 -").replace(swift(DAY), swift(DAY.plusDays(1))));
    bank.passTo(2);
    bank.load(file("942 -").replace(swift(DAY), swift(DAY.plusDays(2))));
    assertThat(bank.has("NORTH")).isEqualTo(150_00);
  }

  @Test
  void aNoticeThatTheBankBooksADayLaterIsNotCreditedTwice() throws IOException {
    String late = file("942 A").replace(swift(DAY), swift(DAY.plusDays(1)));
    for (List<String> order : RepeatedReportsTest.orders(List.of(file("910 N1"), late))) {
      TestBank bank = new TestBank(folder);
      bank.passTo(1);
      for (String text : order) {
        bank.load(text);
      }
      assertThat(bank.has("NORTH")).isEqualTo(50_00);
      assertThat(bank.kinds()).containsExactly(ItemKind.HELD_NOTICE);
    }
  }

  @Test
  void theValueDateOfAnAdviceDoesNotOverrideTheBookingDayOfItsEntry() throws IOException {
    String valueDate = swift(DAY.plusDays(2));
    TestBank bank = new TestBank(folder);
    bank.load(
        file("942 A").replace(":61:" + swift(DAY), ":61:" + valueDate + swift(DAY).substring(2)));
    bank.load(file("910 A").replace(swift(DAY), valueDate));
    bank.passTo(1);

    bank.load(
        statement("1", 150, 200, "1 C50 NORTH B")
            .replace("funding", "margin")
            .replace(":61:" + swift(DAY.plusDays(1)), ":61:" + valueDate));

    assertThat(bank.kinds())
        .containsExactly(ItemKind.GAP, ItemKind.UNCONFIRMED, ItemKind.HELD_LINE);
  }

  @Test
  void anEntryThatTheStatementLacksIsAnOpenItem() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(file("052 A"));
    bank.load(statement("0", 100, 100));
    assertThat(bank.kinds()).containsExactly(ItemKind.UNCONFIRMED);
  }

  @Test
  void anEntryWithoutABookingDateIsDueOnItsValueDate() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(file("942 A").replace(swift(DAY), swift(DAY.plusDays(2))));
    for (int day = 0; day <= 2; day++) {
      assertThat(bank.kinds()).doesNotContain(ItemKind.UNCONFIRMED);
      bank.passTo(day);
      bank.load(statement(Integer.toString(day), 100, 100));
    }
    assertThat(bank.kinds()).containsExactly(ItemKind.UNCONFIRMED);
  }
}
