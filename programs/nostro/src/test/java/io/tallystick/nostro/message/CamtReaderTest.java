package io.tallystick.nostro.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parties, references, batches and pages in camt.053 and camt.054. */
final class CamtReaderTest {
  private static final String AGENT =
      "<RltdAgts><DbtrAgt><FinInstnId><BICFI>NORTATWW</BICFI></FinInstnId></DbtrAgt></RltdAgts>";
  private static final String BAKERY =
      "<RltdPties><Dbtr><Pty><Nm>Bakery</Nm></Pty></Dbtr></RltdPties>" + AGENT;

  static final String SAMPLE =
      statement(
          "",
          balance("OPBD", "0")
              + balance("CLBD", "3")
              + entry(
                  "3",
                  detail("1", BAKERY) + detail("2", "<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>")));

  @TempDir Path folder;

  private static String statement(String header, String content) {
    return """
        <?xml version="1.0"?><Document><BkToCstmrStmt><GrpHdr><MsgId>M</MsgId>%s</GrpHdr><Stmt><Id>S</Id>
        <Acct><Id><IBAN>1</IBAN></Id><Ccy>EUR</Ccy></Acct>%s</Stmt></BkToCstmrStmt></Document>"""
        .formatted(header, content);
  }

  /** A type such as {@code CLBD}, or {@code CLBD/INTM} with its subtype. */
  private static String balance(String type, String amount) {
    return """
        <Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry>%s</Tp><Amt Ccy="EUR">%s</Amt>
        <CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2026-12-22</Dt></Dt></Bal>"""
        .formatted(
            type.substring(0, 4),
            type.endsWith("INTM") ? "<SubTp><Cd>INTM</Cd></SubTp>" : "",
            amount);
  }

  private static String entry(String amount, String details) {
    return """
        <Ntry><NtryRef>N</NtryRef><Amt Ccy="EUR">%s</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>
        <AcctSvcrRef>B</AcctSvcrRef><NtryDtls>%s</NtryDtls></Ntry>"""
        .formatted(amount, details);
  }

  private static String detail(String amount, String content) {
    return "<TxDtls><Amt Ccy=\"EUR\">" + amount + "</Amt>" + content + "</TxDtls>";
  }

  private BankEntry read(String amount, String details) throws IOException {
    return Taken.from(folder, statement("", entry(amount, details))).entries.get(0);
  }

  @Test
  void thePayerIsTheDebtorAndNotItsBank() throws IOException {
    String bank =
        "<RltdPties><Dbtr><Agt><FinInstnId><BICFI>SOUTATWW</BICFI></FinInstnId></Agt></Dbtr></RltdPties>";

    assertThat(read("1", detail("1", BAKERY)).counterparty())
        .isEqualTo(new Counterparty("", "", "Bakery", "NORTATWW"));
    assertThat(read("1", detail("1", bank + AGENT)).counterparty())
        .isEqualTo(new Counterparty("", "SOUTATWW", "", "NORTATWW"));
  }

  @Test
  void anEntryHasTheReferencesOfBothLevels() throws IOException {
    BankEntry entry =
        read(
            ".6",
            detail(
                ".6",
                "<Refs><AcctSvcrRef>D</AcctSvcrRef><InstrId>NOTPROVIDED</InstrId><EndToEndId>E</EndToEndId></Refs><RmtInf><Ustrd>thank</Ustrd><Ustrd>you</Ustrd></RmtInf>"));

    assertThat(entry.amount()).isEqualTo(60);
    assertThat(entry.identifiers()).containsExactly("D", "E", "B", "N");
    assertThat(List.of(entry.bankReference(), entry.uetr())).containsExactly("B", "");
    assertThat(entry.text()).isEqualTo("thank you");
  }

  @Test
  void eachPaymentOfABatchHasItsOwnPartyAndReturn() throws IOException {
    assertThat(Taken.from(folder, SAMPLE).entries.get(0).details())
        .extracting(BankEntry::amount, one -> one.counterparty().name(), BankEntry::returnReason)
        .containsExactly(
            tuple(1_00L, "Bakery", Optional.empty()), tuple(2_00L, "", Optional.of("AC04")));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4})
  void aBatchThatDoesNotAddUpHasNoPayer(int details) throws IOException {
    BankEntry entry =
        read("3", "<Btch><NbOfTxs>3</NbOfTxs></Btch>" + detail("1", BAKERY).repeat(details));

    assertThat(entry.details()).isEmpty();
    assertThat(entry.counterparty()).isEqualTo(Counterparty.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({
    "OPBD, CLBD, 100, false, 200, false",
    "CLBD, PRCD, 200, false, 100, false",
    "PRCD, ITBD, 100, false, 200, true",
    "ITBD, ITBD, 100, true, 200, true",
    "ITBD, CLBD, 100, true, 200, false",
    "CLBD, ITBD, 200, true, 100, false",
    "OPBD/INTM, CLBD/INTM, 100, true, 200, true"
  })
  void tellsIntermediateBalancesFromFinalOnes(
      String first,
      String second,
      long opening,
      boolean isContinued,
      long closing,
      boolean continues)
      throws IOException {
    StatementBalances read =
        Taken.from(
                folder,
                statement("", balance(first, "1") + balance(second, "2") + balance("CLAV", "3")))
            .balances
            .get(0);

    assertThat(read.opening().orElseThrow().amount()).isEqualTo(opening);
    assertThat(read.closing().orElseThrow().amount()).isEqualTo(closing);
    assertThat(read.isOpeningIntermediate()).isEqualTo(isContinued);
    assertThat(read.isClosingIntermediate()).isEqualTo(continues);
  }

  @Test
  void pagesAreThoseOfTheStatementOrElseOfItsMessage() throws IOException {
    String message = "<MsgPgntn><PgNb>2</PgNb><LastPgInd>false</LastPgInd></MsgPgntn>";
    String own = "<StmtPgntn><PgNb>3</PgNb><LastPgInd>true</LastPgInd></StmtPgntn>";
    String three = statement(message, "") + statement(message, own) + statement("", "");

    assertThat(
            Taken.from(folder, "<All>" + three.replace("<?xml version=\"1.0\"?>", "") + "</All>")
                .heads)
        .extracting(ReportHead::page, ReportHead::hasMorePages)
        .containsExactly(tuple(2, true), tuple(3, false), tuple(1, false));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n ", "\uFEFF", "\1", "BANKDEFF\ncamt.053\n"})
  void skipsWhatStandsBeforeAndAfterTheDocument(String before) throws IOException {
    assertThat(Taken.from(folder, before + SAMPLE + "\n\3\32").all)
        .isEqualTo(Taken.from(folder, SAMPLE).all);
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, UTF-8",
    "UTF-16, UTF-16",
    "UTF-8, UTF-16LE",
    "UTF-16, UTF-8",
    "UTF-8, windows-1252",
    "IBM850, IBM850"
  })
  void readsTheEncodingOfTheBytes(String declared, String saved) throws IOException {
    String name = "Bäckerei".repeat(1_200);
    String text = SAMPLE.replace("?>", " encoding='" + declared + "'?>").replace("Bakery", name);
    BankEntry batch = Taken.from(folder, text.getBytes(Charset.forName(saved))).entries.get(0);

    assertThat(batch.details().get(0).counterparty().name()).isEqualTo(name);
  }

  @Test
  void refusesAnEndlessComment() {
    assertThatThrownBy(() -> Taken.from(folder, SAMPLE + "<!--" + " ".repeat(5 << 20) + "-->"))
        .isInstanceOf(TallystickException.class);
  }
}
