package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.PressedButton;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.ledger.WaitingRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** If control has approvers, one person changes no table, and enters nothing for a bank. */
class DeskImportApprovalTest extends BankedDesk {
  private String tables;

  @BeforeEach
  void guardImports() {
    ledger.guardImports();
    tables = "table import " + folder.resolve("tables");
  }

  /** Runs a command that has to wait. Returns what the approver reads. */
  private String requested(String line) {
    assertThat(run(line)).as(line + ": " + text).isEqualTo(4);
    return ledger.awaitingApproval().stream().map(WaitingRow::note).collect(Collectors.joining());
  }

  private void approve(String line) {
    assertThat(ledger.approveAll()).containsExactly("created");
    assertThat(run(line)).as(line + ": " + text).isZero();
  }

  private List<ConsolePage> pages() {
    DeskBank bank = new DeskBank(new DeskOfFolder(place(), this::now));
    return new FxPages(ledger, () -> ledger, bank, place(), this::now).all(DeskKind.CLUB);
  }

  private String cutOff(String time) throws IOException {
    table("matching", "cut_off,zone", time + ",UTC");
    return tables;
  }

  /** Two trades whose amounts differ. */
  private String trades() throws IOException {
    String rows =
        """
        trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date
        1,A,B,buy,SGD,HKD,100,600,6,%1$s,%1$s
        1,B,A,sell,SGD,HKD,200,1200,6,%1$s,%1$s
        """
            .formatted(today());
    return "trade import " + Files.writeString(folder.resolve("trades.csv"), rows);
  }

  @Test
  void anApprovalOfTablesCountsOnce() throws IOException {
    for (String time : List.of("22:00", "23:59", "22:00")) {
      assertThat(requested(cutOff(time))).contains("Changed line 2", "to \"" + time);
      assertThat(ok("table show matching")).doesNotContain(time);
      approve(tables);
      assertThat(ok("table show matching")).contains(time);
    }
  }

  @Test
  void ofTwoApprovedRivalsOnlyTheFirstApplies() throws IOException {
    requested(cutOff("21:00"));
    requested(cutOff("22:00"));
    ledger.approveAll();
    ok(tables);
    assertThat(requested(cutOff("21:00"))).contains("cut_off from \"22:00");
    approve(tables);
  }

  @Test
  void oneRequestCoversLimitsAndAccounts() throws IOException {
    table("limits", "member,currency,short_limit", "D,HKD,70000");
    table("settlement-instructions", "member,currency,bic,account", "A,SGD,ABNKSGSG,999");
    assertThat(requested(tables)).contains("from HKD 60000.00 to 70000.00", "Account of A in SGD");
    approve(tables);
    assertThat(ledger.net("line:D:HKD")).isEqualTo(-70_000_00);
  }

  @Test
  void aCutOffThatWaitsForApprovalExpiresNoTrade() throws IOException {
    approved(trades());
    requested(cutOff("00:01"));
    assertThat(ok("trade list")).contains("ALLEGED").doesNotContain("EXPIRED");
  }

  @Test
  void theApproverIsWarnedOfAnImplausibleRate() throws IOException {
    String line = trades();
    assertThat(requested(line)).contains("A; B; amounts sold").doesNotContain("Warning");
    Path file = folder.resolve("trades.csv");
    Files.writeString(file, Files.readString(file).replace("100,600,6", "1,5000,5000"));
    assertThat(requested(line)).containsOnlyOnce("expect a refusal");
  }

  @Test
  void tradesWaitOnEveryRoute() throws IOException {
    assertThat(requested(trades())).contains("A pays HKD 600.00 and receives SGD 100.00 from B");
    assertThat(ok("trade list")).doesNotContain("A/1");
    approve(trades());
    assertThat(requested("trade amend A/1 --like B/1")).contains("A pays HKD 1,200.00");
    assertThat(ok("trade list")).doesNotContain("MATCHED");
    approve("trade amend A/1 --like B/1");
    assertThat(requested("trade cancel B/1")).contains("Cancels B/1", "and its match");
    assertThat(ok("trade list")).contains("MATCHED");
    approve("trade cancel B/1");
    assertThat(ok("trade cancel B/1")).contains("CANCELLED");
  }

  @Test
  void aBanksStatementWaitsAndCreditsOnce() throws IOException {
    String statement =
        ":20:S1\n:25:111111\n:28C:1/1\n:60F:C%1$sSGD0,\n:61:%1$sC500,NTRFB/x//BK1\n:62F:C%1$sSGD500,\n-\n"
            .formatted(today().format(DateTimeFormatter.ofPattern("yyMMdd")));
    String line = "bank import " + Files.writeString(folder.resolve("s.txt"), statement);
    assertThat(requested(line)).contains("Total of credits: SGD 500.00", "B/x");
    requested(line + " --json");
    assertThat(text).contains("\"file\" : \"s.txt\", \"waiting\" : true");
    assertThat(ledger.net("fx:B:SGD")).isZero();
    approve(line);
    ok(line);
    assertThat(ledger.net("fx:B:SGD")).isEqualTo(500_00);
  }

  @Test
  void theQueuesPaymentsWaitOnEveryRoute() throws IOException {
    approved("queue pay-in A SGD 10 --reference 1");
    Path file =
        Files.writeString(
            folder.resolve("p.csv"), "payer,reference,payee,currency,amount\nA,1,B,SGD,5\n");
    for (String line : List.of("queue import " + file, "queue submit A B SGD 5 --reference 2")) {
      long before = ledger.net("pay:A:SGD");
      assertThat(requested(line)).contains("A pays 5.00 SGD to B");
      assertThat(ledger.net("pay:A:SGD")).isEqualTo(before);
      approve(line);
      assertThat(ledger.net("pay:A:SGD")).isEqualTo(before - 5_00);
    }
  }

  @Test
  void theServerLoadsTheApprovedTablesWithTheirLimitsButNoRival() throws IOException {
    table("limits", "member,currency,short_limit", "D,HKD,70000");
    table("settlement-instructions", "member,currency,bic,account", "A,SGD,ABNKSGSG,999");
    requested(tables);
    requested(cutOff("21:00"));
    ledger.approveAll();

    assertThat(ok("serve"))
        .containsOnlyOnce("approved and carried out")
        .containsOnlyOnce("alarm: approved, but not carried out");
    assertThat(ledger.net("line:D:HKD")).isEqualTo(-70_000_00);
    assertThat(ok("table show settlement-instructions")).contains("999");
    assertThat(ok("table show matching")).doesNotContain("21:00");
    assertThat(ledger.waiting()).isEmpty();
  }

  @Test
  void theServerAmendsAndCancelsButOnlyWhatTheApproverSaw() throws IOException {
    approved(trades());
    requested("trade amend A/1 --like B/1");
    requested("trade cancel B/1");
    ledger.approveAll();
    assertThat(ok("serve")).containsOnlyOnce("alarm: approved, but not carried out");
    assertThat(ok("trade list --bank B")).contains("MATCHED");

    String cancel =
        String.join(" ", PressedButton.now(pages(), "Cancel B/1").words().subList(1, 4));
    assertThat(requested(cancel)).contains("and its match");
    ledger.approveAll();
    assertThat(ok("serve")).containsOnlyOnce("approved and carried out");
    assertThat(ok("trade list --bank B")).contains("CANCELLED");
    assertThat(ShownPage.text(pages(), "now")).doesNotContain("An approved");
  }

  @Test
  void theQueuesServerBooksApprovedPaymentsAndPayOutsThatAreStillFunded() {
    approved("queue pay-in A SGD 10 --reference 1");
    requested("queue submit A B SGD 5 --reference 2 --priority urgent");
    requested("queue pay-out A SGD 3 --reference out-1 --fail-if-waiting");
    requested("queue pay-out A SGD 4 --reference out-2 --fail-if-waiting");
    ok("queue serve");
    assertThat(ledger.net("pay:A:SGD")).isEqualTo(10_00);

    ledger.approveAll();
    assertThat(ok("queue serve")).containsOnlyOnce("A has insufficient funds");
    assertThat(ledger.net("pay:A:SGD")).isEqualTo(2_00);
    assertThat(ok("queue pay-out A SGD 3 --reference out-1")).contains("was done before");
    assertThat(ShownPage.text(pages(), "now"))
        .containsOnlyOnce("An approved")
        .contains("A/out-2", "run its command again");
  }
}
