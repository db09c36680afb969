package io.tallystick.nostro.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each group and transaction of a pacs.002 or pacs.004 stands alone. */
final class PacsReaderTest {
  static final String RETURNS =
      """
      <Document><PmtRtr><GrpHdr><MsgId>M</MsgId></GrpHdr>
      <TxInf><RtrId>R</RtrId><OrgnlGrpInf><OrgnlMsgId>A</OrgnlMsgId></OrgnlGrpInf><OrgnlEndToEndId>E</OrgnlEndToEndId>
      <OrgnlIntrBkSttlmAmt Ccy="EUR">400</OrgnlIntrBkSttlmAmt><RtrdIntrBkSttlmAmt Ccy="EUR">385</RtrdIntrBkSttlmAmt>
      <ChrgsInf><Amt Ccy="EUR">10</Amt></ChrgsInf><ChrgsInf><Amt Ccy="EUR">5</Amt></ChrgsInf>
      <RtrRsnInf><Rsn><Cd>AC04</Cd></Rsn></RtrRsnInf></TxInf>
      <TxInf><OrgnlInstrId>B</OrgnlInstrId><RtrdIntrBkSttlmAmt Ccy="JPY">7</RtrdIntrBkSttlmAmt></TxInf>
      </PmtRtr></Document>""";

  @TempDir Path folder;

  /** {@code group MESSAGE STATUS REASONS} or {@code tx INSTRUCTION STATUS REASONS}; - for none. */
  private static String part(String text) {
    String[] words = text.strip().split(" ");
    boolean isGroup = words[0].equals("group");
    StringBuilder xml =
        new StringBuilder(element(isGroup ? "OrgnlMsgId" : "OrgnlInstrId", words[1]));
    xml.append(element(isGroup ? "GrpSts" : "TxSts", words[2]));
    Stream.of(words)
        .skip(3)
        .forEach(code -> xml.append(element("StsRsnInf", element("Rsn", element("Cd", code)))));
    return element(isGroup ? "OrgnlGrpInfAndSts" : "TxInfAndSts", xml.toString());
  }

  private static String element(String name, String content) {
    return content.equals("-") ? "" : "<" + name + ">" + content + "</" + name + ">";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      group A RJCT AM05                          | A RJCT [AM05]
      group A RJCT; tx B ACSC                    | A RJCT [], B ACSC []
      group A RJCT; tx B -                       | A RJCT [], B  []
      tx B ACSC; group A RJCT                    | B ACSC [], A RJCT []
      group A RJCT AC04, group B ACSC            | A RJCT [AC04], B ACSC []
      group A RJCT, group B ACSP, tx B -         | B ACSP [], A RJCT []
      group A RJCT AM05, tx A -                  | A RJCT [AM05]
      group A RJCT, tx - RJCT NARR AM05          | A RJCT [NARR, AM05]
      group A RJCT, tx B RJCT AM05               | B RJCT [AM05], A RJCT [AM05]
      group A PART, tx B ACSC, tx C RJCT AC04    | B ACSC [], C RJCT [AC04]
      """)
  void aStatusAppliesOnlyToItsOwnOrder(String messages, String expected) throws IOException {
    StringBuilder xml = new StringBuilder();
    for (String message : messages.split(";", -1)) {
      xml.append(
          element(
              "FIToFIPmtStsRpt",
              String.join("", Stream.of(message.split(",")).map(PacsReaderTest::part).toList())));
    }
    List<OrderStatus> read = Taken.from(folder, element("All", xml.toString())).statuses;

    assertThat(
            String.join(
                ", ",
                read.stream()
                    .map(
                        one ->
                            (one.original().instruction().isEmpty()
                                    ? one.original().messageId()
                                    : one.original().instruction())
                                + ' '
                                + one.status()
                                + ' '
                                + one.reasons())
                    .toList()))
        .isEqualTo(expected);
  }

  @Test
  void eachReturnHasItsOwnAmountsAndReason() throws IOException {
    assertThat(Taken.from(folder, RETURNS).returns)
        .containsExactly(
            new OrderReturn(
                new OriginalOrder("", "A", "E", "", Optional.of(new Amount(400_00, "EUR"))),
                "R",
                385_00,
                "EUR",
                15_00,
                "AC04"),
            new OrderReturn(
                new OriginalOrder("B", "", "", "", Optional.empty()), "M", 7, "JPY", 0, ""));
  }

  @Test
  void aWholeGroupIsReturnedWithTheHeadersTotal() throws IOException {
    String xml =
        """
        <Document><PmtRtr><GrpHdr><MsgId>M</MsgId><TtlRtrdIntrBkSttlmAmt Ccy="EUR">4</TtlRtrdIntrBkSttlmAmt></GrpHdr>
        <OrgnlGrpInf><OrgnlMsgId>A</OrgnlMsgId></OrgnlGrpInf></PmtRtr></Document>""";

    assertThat(Taken.from(folder, xml).returns)
        .extracting(one -> one.original().messageId(), OrderReturn::amount)
        .containsExactly(tuple("A", 4_00L));
  }
}
