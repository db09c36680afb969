package io.tallystick.nostro.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A bank reports an account in offshore yuan as CNY. */
final class OffshoreYuanReaderTest {
  @TempDir Path folder;

  static List<String> files() {
    return List.of(
        ":20:S\n:25:1\n:28C:1/1\n:60F:C270113CNY0,\n:61:270113C5,NTRFX\n:62F:C270113CNY5,\n-\n",
        ":20:S\n:25:1\n:28C:1/1\n:34F:CNY0,\n:13D:2701131200+0800\n:61:270113C5,NTRFX\n:90C:1CNY5,\n-\n",
        "{1:F01AAAADEFFAXXX0000000000}{2:I910NOSTHKHHXXXXN}{4:\n:20:N\n:21:X\n:25:1\n:32A:270113CNY5,\n-}",
        """
        <Document><BkToCstmrDbtCdtNtfctn><Ntfctn><Id>N</Id><Acct><Id><Othr><Id>1</Id></Othr></Id><Ccy>CNY</Ccy></Acct>
        <Ntry><Amt Ccy="CNY">5.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts>
        <BookgDt><Dt>2027-01-13</Dt></BookgDt></Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>""",
        """
        <Document><PmtRtr><GrpHdr><MsgId>R</MsgId></GrpHdr><TxInf><OrgnlInstrId>X</OrgnlInstrId>
        <RtrdIntrBkSttlmAmt Ccy="CNY">5.00</RtrdIntrBkSttlmAmt></TxInf></PmtRtr></Document>""");
  }

  /** The currencies of the file's reports, returns and amounts. */
  private Set<String> read(String text, String... own) throws IOException {
    Set<String> seen = new HashSet<>();
    BankMessages messages =
        new BankMessages() {
          @Override
          public void begin(ReportHead head) {
            seen.add(head.currency());
          }

          @Override
          public void returned(OrderReturn money) {
            seen.add(money.currency());
          }
        };
    ToIntFunction<String> scales =
        currency -> {
          seen.add(currency);
          return 2;
        };
    new BankFile(
            Files.writeString(folder.resolve("file"), text), scales, Set.of(own), Year.of(2027))
        .read(messages);
    return seen;
  }

  @ParameterizedTest
  @MethodSource("files")
  void cnyMeansOffshoreYuanUnlessAnAccountIsOnshore(String text) throws IOException {
    assertThat(read(text, "USD", "CNH")).containsExactly("CNH");
    assertThat(read(text, "USD", "CNY")).containsExactly("CNY");
    assertThat(read(text, "CNH", "CNY")).containsExactly("CNY");
  }
}
