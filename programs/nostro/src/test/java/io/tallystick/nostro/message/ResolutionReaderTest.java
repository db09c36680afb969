package io.tallystick.nostro.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms in which banks answer a recall. */
final class ResolutionReaderTest {
  /** Version 3, with a group and two transactions. */
  static final String SAMPLE =
      """
      <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.029.001.03"><RsltnOfInvstgtn>
      <Assgnmt><Id>M-1</Id><Assgnr><Agt><FinInstnId><BIC>DEUTDEFF</BIC></FinInstnId></Agt></Assgnr></Assgnmt>
      <RslvdCase><Id>CASE-1</Id></RslvdCase><Sts><Conf>PECR</Conf></Sts>
      <CxlDtls><OrgnlGrpInfAndSts><OrgnlMsgId>G</OrgnlMsgId></OrgnlGrpInfAndSts>
      <TxInfAndSts><OrgnlInstrId>A</OrgnlInstrId><TxCxlSts>ACCR</TxCxlSts></TxInfAndSts>
      <TxInfAndSts><RslvdCase><Id>CASE-2</Id></RslvdCase><OrgnlEndToEndId>E</OrgnlEndToEndId>
      <TxCxlSts>RJCR</TxCxlSts><CxlStsRsnInf><Orgtr><Id><OrgId><BICOrBEI>NORTATWW</BICOrBEI></OrgId></Id></Orgtr>
      <Rsn><Prtry>NOAS</Prtry></Rsn><AddtlInf>no reply</AddtlInf></CxlStsRsnInf>
      <OrgnlTxRef><IntrBkSttlmAmt Ccy="EUR">4.5</IntrBkSttlmAmt></OrgnlTxRef></TxInfAndSts>
      </CxlDtls></RsltnOfInvstgtn></Document>""";

  @TempDir Path folder;

  @Test
  void aTransactionTakesWhatItLacksFromItsGroupAndMessage() throws IOException {
    assertThat(Taken.from(folder, SAMPLE).resolutions)
        .containsExactly(
            new RecallAnswer(
                new OriginalOrder("A", "G", "", "", Optional.empty()),
                "M-1",
                "CASE-1",
                "CNCL",
                "",
                "DEUTDEFF",
                List.of()),
            new RecallAnswer(
                new OriginalOrder("", "G", "E", "", Optional.of(new Amount(4_50, "EUR"))),
                "M-1",
                "CASE-2",
                "RJCR",
                "NOAS no reply",
                "DEUTDEFF",
                List.of("NORTATWW")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # message | group | transaction | status
          CNCL      |       |             | CNCL
          CNCL      | ACCR  |             | CNCL
          CNCL      |       | RJCR        | RJCR
          PECR      | PACR  | ACCR        | CNCL
          PECR      | PACR  |             | PACR
          PDCR      | RJCR  |             | RJCR
          PDCR      |       | ACCR        | PDCR
          RJCR      |       | ACCR        | PDCR
                    |       | ACCR        | CNCL
                    |       |             | ''
          """)
  void theNarrowestStatusCountsButNeverCancelsAgainstTheMessage(
      String message, String group, String transaction, String status) throws IOException {
    String details =
        element("OrgnlGrpInfAndSts", element("GrpCxlSts", group))
            + element("TxInfAndSts", element("TxCxlSts", transaction));
    String xml =
        "<Assgnmt><Id>M</Id></Assgnmt>"
            + element("Sts", element("Conf", message))
            + element("CxlDtls", details);

    assertThat(Taken.from(folder, element("Document", element("RsltnOfInvstgtn", xml))).resolutions)
        .extracting(RecallAnswer::status)
        .containsExactly(status);
  }

  private static String element(String name, String content) {
    return content == null || content.isEmpty() ? "" : "<%s>%s</%1$s>".formatted(name, content);
  }
}
