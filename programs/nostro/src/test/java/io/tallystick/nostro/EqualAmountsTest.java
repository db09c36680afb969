package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.camt053;
import static io.tallystick.nostro.TestBank.detail;
import static io.tallystick.nostro.TestBank.entry;
import static io.tallystick.nostro.TestBank.statement;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Payments that differ only in their page, or in the payer's reference within a batch. */
final class EqualAmountsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"123", "132", "213", "231", "312", "321", "3131221"})
  void pagesWithEqualLinesLoadInAnyOrder(String order) throws IOException {
    TestBank bank = new TestBank(folder);
    for (int at = 0; at < order.length(); at++) {
      int page = order.charAt(at) - '0';
      bank.load(
          statement("0", 90 + 10 * page, 100 + 10 * page, "0 C10 NORTH")
              .replace("00000/001", "7/" + page)
              .replace(":60F:", page == 1 ? ":60F:" : ":60M:")
              .replace(":62F:", page == 3 ? ":62F:" : ":62M:"));
    }

    bank.assertReconciled(30_00, 0);
  }

  @ParameterizedTest
  @CsvSource({
    "E-1, false, 0, 5000",
    "E-2, false, 5000, 0",
    "E-1, true, 0, 5000",
    "E-2, true, 5000, 0"
  })
  void aReversalTakesBackThePaymentOfABatchThatItNames(
      String named, boolean isLoadedFirst, long north, long south) throws IOException {
    TestBank bank = new TestBank(folder);
    String batch = "<AcctSvcrRef>T</AcctSvcrRef>";
    String credit =
        entry(
            "100.00",
            "CRDT",
            batch,
            detail("50.00", "NORTH", endToEnd("E-1")),
            detail("50.00", "SOUTH", endToEnd("E-2")));
    String reversal =
        entry(
            "50.00",
            "DBIT",
            "<RvslInd>true</RvslInd>" + batch,
            "<TxDtls><Refs>" + endToEnd(named) + "</Refs></TxDtls>");
    List<String> files =
        new ArrayList<>(
            List.of(camt053("100.00", "200.00", credit), camt053("200.00", "150.00", reversal)));
    if (isLoadedFirst) {
      Collections.reverse(files);
    }
    for (String file : files) {
      bank.load(file);
    }

    bank.assertReconciled(north, south);
  }

  private static String endToEnd(String id) {
    return "<EndToEndId>" + id + "</EndToEndId>";
  }
}
