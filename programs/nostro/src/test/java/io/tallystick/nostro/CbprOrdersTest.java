package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.prowidesoftware.swift.model.mx.MxPacs00800108;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.message.PostalAddress;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.table.BankTableRows;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.WaitingRow;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From the bank's report to the order's file, which must pass {@link CbprRules}. */
final class CbprOrdersTest {
  private static final String ACCOUNT = "GB82WEST12345698765432";
  private static final String ADDRESS =
      "<PstlAdr><StrtNm>Große Straße</StrtNm><BldgNb>7</BldgNb><PstCd>50667</PstCd>"
          + "<TwnNm>Köln</TwnNm><Ctry>DE</Ctry></PstlAdr>";
  private static final String LINES =
      "<PstlAdr><AdrLine>Unit 12, The Old Granary Business Park</AdrLine>"
          + "<AdrLine>Leeds GB</AdrLine></PstlAdr>";

  @TempDir Path folder;
  private TestBank bank;
  private PayingBank program;
  private String evidence;

  @BeforeEach
  void open() {
    bank = new TestBank(folder);
    program = new PayingBank(bank, folder.resolve("bank"));
  }

  private void credit(String debtor) throws IOException {
    String detail =
        """
        <TxDtls><RltdPties><Dbtr>%s</Dbtr><DbtrAcct><Id><IBAN>%s</IBAN></Id></DbtrAcct></RltdPties>
        <RltdAgts><DbtrAgt><FinInstnId><BICFI>1CCCGB2L</BICFI></FinInstnId></DbtrAgt></RltdAgts>
        </TxDtls>"""
            .formatted(debtor, ACCOUNT);
    bank.load(TestBank.camt053("100.00", "111.00", TestBank.entry("11.00", "CRDT", "", detail)));
  }

  private CbprRules returned(Counterparty typed) throws IOException {
    program.returns().giveBack(bank.item(11_00).name(), typed, "anna");
    evidence =
        bank.ledger.awaitingApproval().stream()
            .filter(row -> row.code() == Codes.EVIDENCE)
            .map(WaitingRow::note)
            .collect(Collectors.joining());
    bank.ledger.approveAll();
    program.serve();
    CbprRules order = new CbprRules(file());
    assertThat(order.broken()).isEmpty();
    return order;
  }

  private Path file() throws IOException {
    try (Stream<Path> files = Files.list(program.out)) {
      return files.findFirst().orElseThrow();
    }
  }

  private static Counterparty typed(String account, String name, String bank, String... address) {
    return new Counterparty(
        account,
        "",
        name,
        bank,
        address.length == 0 ? PostalAddress.NONE : PostalAddress.of(List.of(address)),
        /* isCompany= */ false);
  }

  @Test
  void theApproverOfAReturnIsWarnedOfAnEqualManualPayIn() throws IOException {
    bank.money.type("NORTH", 11_00, "EUR", "in-1");
    credit("<Pty><Nm>Bakery</Nm>" + ADDRESS + "</Pty>");

    returned(Counterparty.UNKNOWN);

    assertThat(evidence).contains("may be the manual pay-in NORTH/in-1");
  }

  @ParameterizedTest
  @CsvSource({"out-1, out-1", "123456789012345/7, 123456789012345.7", "/a//ü_, .a/.u."})
  void aPayOutNamesTheReleaseInForce(String reference, String sent) throws IOException {
    bank.load(TestBank.statement("0", 100, 150, "0 C50 NORTH"));
    program.payApproved(new PayOut("NORTH", "EUR", 40_00, reference));

    CbprRules order = new CbprRules(file());

    assertThat(order.broken()).isEmpty();
    assertThat(order.text("BizSvc")).isEqualTo("swift.cbprplus.03");
    assertThat(order.text("EndToEndId")).isEqualTo(sent);
  }

  @ParameterizedTest
  @CsvSource({
    "Weiß &amp; Søn, Weiss & Son",
    "Ελληνικά Τρόφιμα, Ellinika Trofima",
    "Борис ☺ Ltd, Boris Ltd",
    "深圳, ShenZhen"
  })
  void aReturnKeepsItsPayersNameAndAddress(String stated, String sent) throws IOException {
    credit("<Pty><Nm>" + stated + "</Nm>" + ADDRESS + "</Pty>");

    CbprRules order = returned(Counterparty.UNKNOWN);

    assertThat(order.text("Cdtr/Nm")).isEqualTo(sent);
    assertThat(Stream.of("AdrLine", "PstCd", "TwnNm", "Ctry").map(order::text))
        .containsExactly("Grosse Strasse 7", "50667", "Koln", "DE");
    assertThat(evidence).endsWith("goes back to " + sent + " at 1CCCGB2L.");
    assertThat(
            MxPacs00800108.parse(Files.readString(file()))
                .getFIToFICstmrCdtTrf()
                .getCdtTrfTxInf()
                .get(0)
                .getInstdAmt()
                .getValue())
        .isEqualTo("11.00");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "swift.cbprplus.03; Unit 12, The Old Granary Business|Park Leeds GB",
        "swift.cbprplus.04; ''"
      })
  void anAddressWithoutATownIsSentOnlyWhereTheServiceAllowsIt(String service, String lines)
      throws IOException {
    Nostro old = TestBank.NOSTRO;
    Nostro nostro =
        new Nostro(
            old.name(),
            "EUR",
            old.use(),
            old.bic(),
            old.account(),
            old.ownBic(),
            service,
            old.zone(),
            old.from(),
            100_00);
    bank.tables = TestBank.tables(List.of(nostro), "AT-NORTH");
    credit("<Pty><Nm>Acme</Nm>" + LINES + "</Pty>");

    assertThat(returned(Counterparty.UNKNOWN).text("AdrLine")).isEqualTo(lines);
  }

  @ParameterizedTest
  @CsvSource({
    "<Pty><Id><OrgId><AnyBIC>ACMEGB22</AnyBIC></OrgId></Id></Pty>, Cdtr/Id/OrgId/AnyBIC",
    "<Pty><Nm>Acme</Nm><Id><OrgId><AnyBIC>ACMEGB22</AnyBIC></OrgId></Id></Pty>, Cdtr/Id/OrgId/AnyBIC",
    "<Agt><FinInstnId><BICFI>ACMEGB22</BICFI></FinInstnId></Agt>, Cdtr/FinInstnId/BICFI"
  })
  void onlyABankIsPaidAsABank(String debtor, String element) throws IOException {
    credit(debtor);

    assertThat(returned(Counterparty.UNKNOWN).text(element)).isEqualTo("ACMEGB22");
  }

  @Test
  void aCompanysBicStillIdentifiesAMember() throws IOException {
    credit("<Pty><Id><OrgId><AnyBIC>NORTATWW</AnyBIC></OrgId></Id></Pty>");

    bank.assertReconciled(11_00, 0);
  }

  @ParameterizedTest
  @CsvSource({
    "50F:/77;1/ACME;2/HIGH STREET 1;3/GB/LEEDS, PstlAdr/TwnNm, LEEDS",
    "50K:/77;ACME;HIGH STREET 1, PstlAdr/AdrLine, HIGH STREET 1",
    "50A:/77;4CMEGB22, Cdtr/Id/OrgId/AnyBIC, 4CMEGB22"
  })
  void aNoticeStatesItsPayerToo(String field, String element, String text) throws IOException {
    bank.load(TestBank.notice("910", "N1", "11,", ':' + field.replace(';', '\n'), ":52A:1CCCGB2L"));

    assertThat(returned(Counterparty.UNKNOWN).text(element)).isEqualTo(text);
  }

  @Test
  void theApproverSeesEachTypedValueBesideTheOriginal() throws IOException {
    credit("<Pty><Nm>Acme</Nm>" + ADDRESS + "</Pty>");

    CbprRules order = returned(typed("77", "Other", "NWBKGB2L", "", "", "Leeds", "gb"));

    assertThat(evidence)
        .contains(
            "Account: the requester entered \"77\"; the open item has \"" + ACCOUNT,
            "Bank: the requester entered \"NWBKGB2L\"; the open item has \"1CCCGB2L\"",
            "Name: the requester entered \"Other\"; the open item has \"Acme\"",
            "Address: the requester entered \"Leeds, GB\"; the open item has \"Große Straße 7");
    assertThat(order.text("TwnNm")).isEqualTo("Leeds");
  }

  @Test
  void aNameOfWhichNothingIsLeftAndHalfAnAddressAreRefused() throws IOException {
    credit("<Pty><Nm>😀 ***</Nm></Pty>");

    assertThatThrownBy(() -> returned(Counterparty.UNKNOWN)).hasMessageContaining("--payer-name");
    assertThatThrownBy(() -> returned(typed("", "Acme", "", "High Street", "", "Leeds", "UK")))
        .hasMessageContaining("--payer-country");
    assertThat(bank.ledger.waiting()).isEmpty();
  }

  @Test
  void anAdviceIsNoOrder() throws IOException {
    Pacs009.Party party = new Pacs009.Party("AAAAATWW", "Bank A");
    Pacs009.Order advice =
        new Pacs009.Order("1", "out-1", BigDecimal.ONE, "EUR", Instant.EPOCH, party, party);

    assertThat(new CbprRules(Pacs009.write(folder, "A", advice)).broken())
        .contains("a header with a service", "a UETR", "a bank's name only with its address");
  }

  @Test
  void anAccountWithoutAServiceIsWarnedOf() {
    Map<String, String> row = Map.of("nostro", "EUR1", "opening_balance", "0", "service", "");

    assertThat(BankTableRows.warnings(row::get)).singleElement().asString().contains("no service");
  }
}
