package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.mt940;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which order a bank's message finds. NORTH and SOUTH have both used two references. */
final class OrderSearchTest {
  private static final List<PayOut> PAY_OUTS =
      List.of(
          new PayOut("NORTH", "EUR", 10_00, "same"),
          new PayOut("SOUTH", "EUR", 10_00, "same"),
          new PayOut("NORTH", "EUR", 20_00, "out_2"),
          new PayOut("SOUTH", "EUR", 30_00, "out_2"));

  @TempDir Path folder;
  private TestBank bank;
  private PayingBank program;

  @BeforeEach
  void payOut() {
    bank = new TestBank(folder);
    TestBank.MEMBERS.forEach(member -> bank.money.type(member, 100_00, "EUR", "in-1"));
    program = new PayingBank(bank, folder.resolve("bank"));
    PAY_OUTS.forEach(program::payApproved);
  }

  /** The orders that are no longer {@code ordered}. */
  private String changed() {
    String text =
        PAY_OUTS.stream()
            .map(program::find)
            .filter(order -> order.number() > 1)
            .map(order -> order.payOut() + ' ' + order.state().text())
            .collect(Collectors.joining(", "));
    return text.isEmpty() ? null : text;
  }

  /** Replaces {@code #N} by the name of order N. */
  private String withNames(String text) {
    String named = text;
    for (int at = 0; at < PAY_OUTS.size(); at++) {
      Placed order = program.find(PAY_OUTS.get(at));
      named = named.replace("#" + at, order.name().instruction());
    }
    return named;
  }

  private static String element(String name, String text) {
    return text == null ? "" : "<" + name + '>' + text + "</" + name + '>';
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # instruction      | message | end to end | amount | changed
          '#1'               |         |            |        | SOUTH/EUR/same rejected
                             | #1      |            |        | SOUTH/EUR/same rejected
          BANKS-OWN          | #1      | same       |        | SOUTH/EUR/same rejected
          '#0'               | #1      |            |        | NORTH/EUR/same rejected
                             |         | out.2      | 30.00  | SOUTH/EUR/out_2 rejected
                             |         | out.2      |        |
                             |         | out.2      | 31.00  |
                             |         | same       | 10.00  |
                             | #1      | out.2      | 30.00  |
          0123456789ABCDEF   |         | out.2      | 30.00  |
          """)
  void aRejectionFinds(
      String instruction, String message, String endToEnd, String amount, String changed)
      throws IOException {
    String stated =
        amount == null ? null : "<IntrBkSttlmAmt Ccy=\"EUR\">" + amount + "</IntrBkSttlmAmt>";
    bank.load(
        withNames(
            "<Document><FIToFIPmtStsRpt><TxInfAndSts>"
                + element("OrgnlGrpInf", element("OrgnlMsgId", message))
                + element("OrgnlInstrId", instruction)
                + element("OrgnlEndToEndId", endToEnd)
                + element("TxSts", "RJCT")
                + element("OrgnlTxRef", stated)
                + "</TxInfAndSts></FIToFIPmtStsRpt></Document>"));

    assertThat(changed()).isEqualTo(changed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # closing | line             | field 86                         | changed
          90,       | D10,NTRF#0       | paid                             | NORTH/EUR/same executed
          90,       | D10,NTRFNONREF   | our order #1 of today            | SOUTH/EUR/same executed
          80,       | D20,NTRFNONREF   | /EREF/out.2                      | NORTH/EUR/out_2 executed
          90,       | D10,NTRFNONREF   | /EREF/same                       |
          90,       | D10,NTRFNONREF   | /EREF/same//CNTP/AT-SOUTH//S//   | SOUTH/EUR/same executed
          80,       | D20,NTRFNONREF   | /EREF/out.2//CNTP/AT-OTHER//X//  |
          120,      | C20,NRTINONREF   | /EREF/out.2                      | NORTH/EUR/out_2 returned
          120,      | C20,NTRFNONREF   | /EREF/out.2                      |
          109,      | C9,NTRF#0        | less charges                     | NORTH/EUR/same returned
          """)
  void anEntryFinds(String closing, String line, String information, String changed)
      throws IOException {
    bank.load(withNames(mt940("1", "100,", closing, ":61:DAY" + line, ":86:" + information)));

    assertThat(changed()).isEqualTo(changed);
    assertThat(bank.suspense() != 0).isEqualTo(changed == null);
  }

  @ParameterizedTest
  @CsvSource({"out.2, 1", "other, 0"})
  void aReturnWithAnOrdersReferenceButNotItsAmountIsAnAlarm(String endToEnd, int alarms)
      throws IOException {
    List<String> raised =
        bank.load(
                "<Document><PmtRtr><TxInf>"
                    + element("OrgnlEndToEndId", endToEnd)
                    + "<RtrdIntrBkSttlmAmt Ccy=\"EUR\">18.50</RtrdIntrBkSttlmAmt>"
                    + "</TxInf></PmtRtr></Document>")
            .alarms();

    assertThat(raised).hasSize(alarms).allMatch(alarm -> alarm.contains("NORTH/EUR/out_2"));
    assertThat(changed()).isNull();
  }
}
